/** The limits of this folder, each with its reason. */

/**
 * Maximum length of a key. Keys consist of a bucket number and a few ids of 32 bytes. LevelDB repeats keys in
 * its indexes.
 */
export const MAX_KEY_BYTES = 512

/**
 * Maximum size of a value: more than the largest block and the largest record of the state. Several such
 * values fit into memory.
 */
export const MAX_VALUE_BYTES: number = 64 * 1024 * 1024

/**
 * Maximum size of a block that is deflated. A larger block either has large ballots, which hardly shrink, or
 * comes at a load of more than a thousand ballots a second, when time matters more than space.
 */
export const MAX_DEFLATED_BYTES: number = 384 * 1024

/**
 * Maximum attempts to copy the database. One takes some milliseconds, and under full load LevelDB reorganises
 * its files several times a second.
 */
export const MAX_COPY_TRIES = 100

/**
 * Maximum blocks that a migration converts in one batch. After a kill, about a second of work is repeated. A
 * batch stays below its limit of operations.
 */
export const BLOCKS_A_PIECE = 200

/** Maximum operations in one batch, which LevelDB holds in memory. A full block needs far fewer. */
export const MAX_BATCH_OPERATIONS = 1_000_000

/**
 * Maximum files that LevelDB keeps open; it accepts no lower limit. It maps each open table of 2 MB into
 * memory, so with its default of 1,000 files, a node that reads the whole chain would take half a gigabyte.
 * 64 tables take 130 MB, and opening a table again takes about 50 microseconds.
 */
export const MAX_OPEN_FILES = 74

/** Maximum size of a journal record: more than the largest message of the network. */
export const MAX_JOURNAL_RECORD_BYTES: number = 8 * 1024 * 1024

/**
 * Maximum size of the journal, which is read into memory whole. It lasts for weeks of standstill with four
 * validators. A height usually takes some kilobytes.
 */
export const MAX_JOURNAL_BYTES: number = 256 * 1024 * 1024

/** Maximum size of a last-signed file. Valid files have less than 200 bytes. */
export const MAX_LAST_SIGNED_BYTES = 4096

/** How long a page waits for another page to release the database. A closing page needs only moments. */
export const LOCK_TIMEOUT_MS = 2000
