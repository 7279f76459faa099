/** The clerk's desk: web pages on the clerk's own machine that guide the clerk through an election. */

export { lockFileOf } from './instance-lock.ts'
export { writeDossierTables } from './pages/results/dossier-tables.ts'
export { type DeskOptions, defaultFolder, type RunningDesk, startDesk } from './server.ts'
