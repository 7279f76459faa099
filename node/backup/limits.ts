/** Limits of backups. */
import { MIB } from '../limits.ts'

/** Maximum number of files in a backup: enough for a terabyte in LevelDB tables of 2 MB. */
export const MAX_BACKUP_FILES = 500_000
/** Maximum bytes of a backup's manifest: one line of about 130 characters for each file. */
export const MAX_BACKUP_MANIFEST_BYTES: number = 80 * MIB
/**
 * Free disk space that a backup needs beyond the copied files: for its manifest, and for the table file into
 * which LevelDB converts its write-ahead log.
 */
export const BACKUP_SLACK_BYTES: number = 32 * MIB
