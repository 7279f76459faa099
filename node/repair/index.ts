/** Exports the work on a home's data: backups, checks, repairs, and the database's maintenance. */

export { type Backup, backupHome } from '../backup/backup.ts'
export { compactDatabase, type DatabaseFigures, loadDatabaseStats } from '../backup/database-maintenance.ts'
export { listFilesInSettings } from '../backup/inventory.ts'
export { restoreBlocksFromBackup } from '../backup/lost-blocks.ts'
export { type BackupManifest, loadBackupManifest } from '../backup/manifest.ts'
export { copyAndVerifyBackup, restoreHome } from '../backup/restore.ts'
export { formatDatedBackupName } from '../backup/rotation.ts'
export { openAndMigrateChainStore } from '../chain/migration.ts'
export { describeRepairSteps, formatConsentWarning, type RepairAdvice, STOP_THE_OLD } from './advice.ts'
export { loadCheckedState } from './check-chain.ts'
export { type DataConditions, describeDataConditions } from './check-data.ts'
export { inspectHomeFiles } from './check-files.ts'
export { type CheckedHome, checkHome } from './check-home.ts'
export { type ConsentWait, OperatorConsent } from './consent.ts'
export { CONSENT_EFFECT_MS } from './limits.ts'
export { areSigningGuardsSound, inferFinalHeightFromGuards, isNewHome, type RepairChoices } from './plan.ts'
export {
  loadPendingConsentRequest,
  prepareRepair,
  type Repair,
  type RepairOptions,
  requireOperatorNamedLastBlock,
} from './repair.ts'
