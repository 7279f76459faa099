/** The limits of this folder, each with its reason. */

/**
 * Longest key. Our keys consist of a bucket number and at most a few ids of 32 bytes. LevelDB repeats keys in
 * its indexes.
 */
export const MAX_KEY_BYTES = 512

/**
 * Largest value. It is above the largest block and the largest record in the ledger's state, and memory has
 * room for several of them.
 */
export const MAX_VALUE_BYTES: number = 64 * 1024 * 1024

/**
 * Larger blocks are not deflated. They come with large ballots, which gain little, or with more than a
 * thousand ballots a second, when time is scarcer than space.
 */
export const MAX_DEFLATED_BYTES: number = 384 * 1024

/**
 * Attempts to copy the database. One takes some milliseconds, and under full load LevelDB reorganises its
 * files several times a second.
 */
export const MAX_COPY_TRIES = 100

/**
 * Blocks that a migration converts in one batch. After a kill, about a second of work is repeated. A batch
 * stays below its limit of operations.
 */
export const BLOCKS_A_PIECE = 200

/**
 * Most operations in one batch: many times what the transactions of a full block and their changes need.
 * LevelDB holds a batch in memory.
 */
export const MAX_BATCH_OPERATIONS = 1_000_000

/**
 * Files that LevelDB keeps open: the minimum that it accepts. LevelDB maps each open table of 2 MB into
 * memory. With its default limit of 1,000 files, a node that reads the whole chain would take half a
 * gigabyte. 64 tables take 130 MB, and opening a table again takes about 50 microseconds.
 */
export const MAX_OPEN_FILES = 74

/** Largest journal record. It is above the largest message of the network. */
export const MAX_JOURNAL_RECORD_BYTES: number = 8 * 1024 * 1024

/**
 * Largest journal file, read into memory as a whole: weeks of standstill with four validators. A height
 * usually takes some kilobytes.
 */
export const MAX_JOURNAL_BYTES: number = 256 * 1024 * 1024

/** Largest last-signed file that is read. Valid files have less than 200 bytes. */
export const MAX_LAST_SIGNED_BYTES = 4096

/**
 * How long a page waits until another one releases its database. A page that is being closed does so within
 * moments.
 */
export const LOCK_TIMEOUT_MS = 2000
