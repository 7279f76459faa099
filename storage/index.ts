/**
 * Exports the `Database` interface and its LevelDB implementation, the chain store, the journal and the
 * last-signed record.
 */

export { openChainStore, storedHeight } from './chain-store.ts'
export { StorageError, type StorageErrorCode } from './errors.ts'
export { openFileDatabase } from './file-database.ts'
export { copyAside, moveAside, syncDirectory, systemFiles } from './files.ts'
export { type GuardPaths, openGuards } from './guards.ts'
export { digestBlocks, digestState } from './history-digest.ts'
export { memoryJournal, openJournal, readJournal, saveJournal } from './journal.ts'
export type { JournalContent } from './journal-format.ts'
export {
  compareSlots,
  type LastSignedContent,
  memoryLastSigned,
  openLastSigned,
  readLastSigned,
  type SignedSlot,
  saveLastSigned,
} from './last-signed.ts'
export { copyLevelDatabase } from './level-copy.ts'
export { checkLevelTables, mendLevelDatabase, openLevelDatabase, requireUnlocked } from './level-database.ts'
export {
  MAX_BATCH_OPERATIONS,
  MAX_JOURNAL_BYTES,
  MAX_JOURNAL_RECORD_BYTES,
  MAX_KEY_BYTES,
  MAX_VALUE_BYTES,
} from './limits.ts'
export { memoryFiles } from './memory-files.ts'
export type { Upgrade } from './migrations.ts'
export { type DataKind, sizeOfHeights, sizesByKind } from './sizes.ts'
export type {
  ChainStore,
  Database,
  Files,
  FinalisedHeight,
  Journal,
  LastSigned,
  OpenFile,
  Operation,
  Place,
  Range,
  SigningSlot,
  Upkeep,
} from './types.ts'
