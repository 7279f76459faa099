/** Lets a command write files without loading the database, the journal and their compression. */
export { writeWhole } from './files.ts'
