/** Lets a command write files without loading the database, the WAL and their compression. */
export { createDirectoryDurably, createPrivateDirectory, removeRecursively, writeAllBytes } from './files.ts'
