/**
 * Exports the `Database` interface and its LevelDB implementation, the chain store, the WAL and the
 * last-signed record.
 */

export { loadLastHeight, openChainStore, type RewritableChainStore, type StoreParts } from './chain-store.ts'
export { type GuardPaths, prepareDoubleSignGuards } from './double-sign-guards.ts'
export type { BlockCutter } from './erase-blocks.ts'
export { loadErasedSubjects, noteErasedSubjects } from './erased-subjects.ts'
export { type Erasure, type ErasureProgress, eraseFromStore } from './erasure.ts'
export { StorageError, type StorageErrorCode } from './errors.ts'
export { openAppendOnlyFileDatabase } from './file-database.ts'
export { copyAside, moveAside, systemFiles } from './files.ts'
export { loadHistoryDigestOffset, ZERO_DIGEST_OFFSET } from './history-check.ts'
export {
  compareSlots,
  createMemoryLastSigned,
  createSignedSlot,
  highestSlotOf,
  openLastSigned,
  readLastSigned,
  type SignedSlot,
  saveLastSigned,
} from './last-signed.ts'
export { copyLevelDatabase } from './level-copy.ts'
export {
  openChainDatabase,
  openLevelDatabase,
  repairLevelDatabase,
  requireDatabaseUnlocked,
  requireWellFormedLevelTables,
} from './level-database.ts'
export { previewChainDatabase } from './level-preview.ts'
export { openScrubbedLevelDatabase, type ScrubListener } from './level-scrub.ts'
export {
  MAX_BATCH_OPERATIONS,
  MAX_KEY_BYTES,
  MAX_VALUE_BYTES,
  MAX_WAL_BYTES,
  MAX_WAL_RECORD_BYTES,
} from './limits.ts'
export { createMemoryFiles } from './memory-files.ts'
export type { MigrationProgress } from './migrations.ts'
export { countMissingBlocks, findGap } from './missing-history.ts'
export { withSegmentFiles } from './segment-files.ts'
export { type DataKind, estimateDiskSizeByKind, measureRecords } from './sizes.ts'
export type {
  BatchOperation,
  ChainDatabase,
  ChainStore,
  Database,
  DatabaseMaintenance,
  DurableFiles,
  FinalisedHeight,
  Gap,
  IndexedBlock,
  InstalledState,
  LastSigned,
  MissingHistory,
  OpenFile,
  SegmentFiles,
  SigningSlot,
  Staging,
  StateChange,
  WriteAheadLog,
} from './types.ts'
export { createMemoryWal, openWal, readWal, saveWal } from './wal.ts'
