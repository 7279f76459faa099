/** Limits for the storage code. */
import type { StoreSizes } from './types.ts'

/**
 * Maximum length of a key. A key needs only a bucket number and a few ids of 32 bytes. Long keys waste space,
 * because LevelDB repeats keys in its indexes.
 */
export const MAX_KEY_BYTES = 512

/**
 * Maximum size of a value. The limit is above the size of the largest block and of the largest state record,
 * yet several values of this size fit in memory.
 */
export const MAX_VALUE_BYTES: number = 64 * 1024 * 1024

/**
 * Maximum size of a block that the store compresses. A larger block means either large ballots, which hardly
 * compress, or a load of over a thousand ballots a second. Under such a load, speed matters more than disk
 * space.
 */
export const MAX_DEFLATED_BYTES: number = 384 * 1024

/**
 * Maximum number of attempts to copy the database. An attempt takes some milliseconds, and fails if LevelDB
 * reorganises its files meanwhile. Under full load, LevelDB reorganises them several times a second.
 */
export const MAX_COPY_TRIES = 100

/** The sizes at which the chain store moves its data. */
export const STORE_SIZES: StoreSizes = {
  // A backup can share all segments but the open one, and a chain of 15 GB has a thousand files.
  segmentBytes: 16 * 1024 * 1024,
  // A second sync would write at least a page of the file, and one of the file system's journal.
  smallRecordBytes: 8 * 1024,
  // A candidate costs one more batch, and delays the vote by two syncs.
  candidateBytes: 128 * 1024,
  // A start reads these records.
  waitingBytes: 128 * 1024,
  // The list then takes 5 MB of memory, and each page gets 1 kB.
  recentIds: 2 ** 18,
}

/** Minimum number of ids in each chunk of the recent list but the last. A block rewrites a shorter chunk. */
export const MIN_CHUNK_IDS = 32

/**
 * Maximum number of blocks, and about how many keys of the index, that a migration converts in one batch. An
 * interrupted migration then loses less than a second of work, and a batch stays below `MAX_BATCH_OPERATIONS`.
 */
export const BLOCKS_PER_MIGRATION_CHUNK = 200
export const KEYS_PER_MIGRATION_CHUNK = 50_000

/** Maximum bytes of blocks that a migration moves before LevelDB must return their space. */
export const MIGRATION_COMPACTION_BYTES: number = 64 * 1024 * 1024

/** Free space that a migration needs for LevelDB's logs, in addition to its copies. */
export const MIGRATION_SLACK_BYTES: number = 16 * 1024 * 1024

/**
 * Maximum number of operations in one batch, because LevelDB holds a batch in memory. A full block needs far
 * fewer operations.
 */
export const MAX_BATCH_OPERATIONS = 1_000_000

/**
 * Maximum number of files that LevelDB keeps open. 74 is the lowest value that LevelDB accepts, and leaves
 * room for 64 table files.
 *
 * The limit is low to save memory, because LevelDB maps each open table (2 MB) into memory. With the default
 * of 1,000 files, a node that reads the whole chain would use half a gigabyte. 64 tables use only 130 MB, and
 * reopening a table takes about 50 microseconds.
 */
export const MAX_OPEN_FILES = 74

/** How long a scrub in the background rests after each table (2 MB). It then reads a gigabyte in a minute. */
export const SCRUB_PAUSE_MS = 100

/** Maximum size of a WAL record. The limit is above the size of the largest network message. */
export const MAX_WAL_RECORD_BYTES: number = 8 * 1024 * 1024

/**
 * Maximum size of the WAL, because the whole file is read into memory. A height usually needs a few kilobytes.
 * With four validators, the limit is reached only if consensus is stuck at one height for weeks.
 */
export const MAX_WAL_BYTES: number = 256 * 1024 * 1024

/**
 * Maximum bytes of finished heights that stay in the WAL. Dropping them costs one more sync, so the limit has room
 * for a hundred small blocks. It is no higher, because damage to them also makes the WAL unusable.
 */
export const MAX_WAL_HISTORY_BYTES: number = 256 * 1024

/** Size of each copy of the last-signed record: a page, so that a torn write cannot reach another copy. */
export const LAST_SIGNED_COPY_BYTES = 4096

/** Maximum size of a last-signed file, which has four copies. */
export const MAX_LAST_SIGNED_BYTES: number = 4 * LAST_SIGNED_COPY_BYTES

/** How long a page waits for another page to release the database. A closing page needs only moments. */
export const LOCK_TIMEOUT_MS = 2000

/** Maximum size of a database in one file. All its content is also held in memory. */
export const MAX_FILE_DATABASE_BYTES: number = 256 * 1024 * 1024

/**
 * Maximum number of records or entries, and about how many bytes, that an erasure writes in one batch. A commit
 * may have to wait for that batch, which costs about as much as a full block.
 */
export const ERASURE_STEP_ITEMS = 512
export const ERASURE_STEP_BYTES = 1_048_576

/** Maximum number of entries, and about how many bytes, that a scan reads at once. */
export const SCAN_ENTRIES = 4096
export const SCAN_BYTES = 1_048_576
