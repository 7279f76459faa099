/** Exports the storage code that works in browsers. The full entry point, `index.ts`, needs Node.js. */
export { StorageError } from './errors.ts'
export { openIndexedDatabase, openSharedIndexedDatabase } from './indexed-database.ts'
export { MAX_KEY_BYTES } from './limits.ts'
export type { BatchOperation, Database, DatabaseRange } from './types.ts'
