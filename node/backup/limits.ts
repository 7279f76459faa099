/** Limits of backups. */
import { MIB } from '../limits.ts'

/** Maximum number of files in a backup. This is enough for one terabyte of 2 MB LevelDB table files. */
export const MAX_BACKUP_FILES = 500_000
/** Maximum bytes of a backup's manifest: one line of about 130 characters for each file. */
export const MAX_BACKUP_MANIFEST_BYTES: number = 80 * MIB
/**
 * Free disk space that a backup needs in addition to the copied files. The space is for the manifest, and for
 * the table file that LevelDB creates from its write-ahead log.
 */
export const BACKUP_SLACK_BYTES: number = 32 * MIB
