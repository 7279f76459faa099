/** Exports the storage code that works in browsers. The full entry point, `index.ts`, needs Node.js. */
export { StorageError, type StorageErrorCode } from './errors.ts'
export { type IndexedDb, openIndexedDatabase, openSharedDatabase } from './indexed-database.ts'
export { MAX_BATCH_OPERATIONS, MAX_KEY_BYTES, MAX_VALUE_BYTES } from './limits.ts'
export type { BatchOperation, Database, DatabaseRange } from './types.ts'
