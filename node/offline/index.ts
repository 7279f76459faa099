/** Exports the work on a home's data: backups, checks, repairs, and the database's maintenance. */

export { openMigratedStore } from '../chain/migration.ts'
export {
  describeRepairSteps,
  describeSoundHome,
  formatConsentWarning,
  type RepairAdvice,
  STOP_THE_OLD,
} from './advice.ts'
export { type Backup, backupHome } from './backup.ts'
export { loadCheckedState, type OnHeight } from './check-chain.ts'
export { type DataConditions, describeDataConditions } from './check-data.ts'
export { inspectHomeFiles } from './check-files.ts'
export { type CheckedHome, checkHome } from './check-home.ts'
export { isInLastBackup } from './compare-backup.ts'
export { compactDatabase, type DatabaseFigures, loadDatabaseStats } from './database-maintenance.ts'
export { listFilesInSettings } from './inventory.ts'
export { CONSENT_EFFECT_MS } from './limits.ts'
export { restoreBlocksFromBackup } from './lost-blocks.ts'
export { type BackupManifest, loadBackupManifest } from './manifest.ts'
export { areSigningGuardsSound, inferGuardedHeight, isNewHome, type RepairChoices } from './plan.ts'
export {
  loadPendingConsentRequest,
  prepareRepair,
  type Repair,
  type RepairOptions,
  requireNamedLastBlock,
} from './repair.ts'
export { copyAndVerifyBackup, restoreHome } from './restore.ts'
export { formatDatedBackupName } from './rotation.ts'
