/** The clerk's desk: pages on the clerk's own machine that lead through an election. */
export { lockFileOf } from './folder/instance-lock.ts'
export { type DeskOptions, defaultFolder, type RunningDesk, startDesk } from './server.ts'
