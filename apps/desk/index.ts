/** The clerk's desk: web pages on the clerk's own machine that guide the clerk through an election. */

export { lockFileOf } from './instance-lock.ts'
export { type DeskOptions, defaultFolder, type RunningDesk, startDesk } from './server.ts'
