/** Limits of backups, checks and repairs. */
import { MIB } from '../system/limits.ts'

/** Maximum number of files in a backup. This is enough for one terabyte of 2 MB LevelDB table files. */
export const MAX_BACKUP_FILES = 500_000
/** Maximum bytes of a backup's manifest: one line of about 130 characters for each file. */
export const MAX_BACKUP_MANIFEST_BYTES: number = 80 * MIB
/**
 * Free disk space that a backup needs in addition to the copied files. The space is for the manifest, and for
 * the table file that LevelDB creates from its write-ahead log.
 */
export const BACKUP_SLACK_BYTES: number = 32 * MIB
/** Maximum length of the reason in the note about a failed backup. */
export const MAX_NOTED_REASON_LENGTH = 600
/** Maximum number of older backups in a home's note. Later ones are noted once these are deleted. */
export const MAX_NOTED_BACKUPS = 100
/** How long a backup may take. An unfinished copy of this age was left by a killed process. */
export const MAX_BACKUP_MS = 86_400_000

/** Maximum number of faults that are listed. Further faults are only counted. */
export const MAX_REPORTED_ERRORS = 50
/** How long `repair --confirm-block` waits for the node to act. */
export const CONSENT_EFFECT_MS = 30_000
