/** Lets a command write files without loading the database, the WAL and their compression. */
export { createDirectoryDurably, writeAllBytes } from './files.ts'
