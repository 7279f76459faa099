/** Limits and delays of gossip and of answers to peers. */
import { assert } from '../../core/base/index.ts'
import { KIB, MIB } from '../limits.ts'
import { MAX_POOL_BYTES, PEER_TRANSACTIONS_BURST } from '../pool/limits.ts'

/**
 * How long the next batch waits for each transaction of the last one, up to `GOSSIP_BATCH_INTERVAL_MS`. So a
 * single ballot is sent at once, and under load many share the fixed cost of a batch.
 */
export const GOSSIP_BATCH_TRANSACTION_MS = 40
/** Maximum time between two batches that are not full. */
export const GOSSIP_BATCH_INTERVAL_MS = 200
/**
 * Maximum bytes of a gossiped batch. A node must verify all its proofs while gossip still remembers the
 * message. A full batch of yes/no ballots fits, because a small remainder would cost nearly as much as a
 * batch.
 */
export const MAX_GOSSIP_BATCH_BYTES: number = 320 * KIB
/** Maximum transactions in a gossiped batch: as many ballots as are verified at once. */
export const MAX_GOSSIP_BATCH_TRANSACTIONS = 256
/**
 * The node gossips a transaction again if it is not final after this time, because gossip may have lost it
 * (T27).
 */
export const REPUBLISH_AFTER_MS = 5000
/**
 * Maximum pause before a transaction is gossiped again. The pause doubles each time, because most late
 * transactions are not lost but queued.
 */
export const REPUBLISH_PAUSE_MAX_MS = 40_000
/** Maximum transactions gossiped again at once: a tenth of what a fast network can process meanwhile. */
export const MAX_REPUBLISHED_TRANSACTIONS = 512
/**
 * How many transactions must have become final for each one that is gossiped again. This keeps repeats from
 * taking most of a slow network's capacity.
 */
export const SETTLED_PER_REPUBLISHED = 4
/**
 * This many transactions may always be gossiped again. If few became final, the other validators may lack
 * them.
 */
export const MIN_REPUBLISHED_TRANSACTIONS = 128

/** Maximum length of an accelerator, as a multiple of its ballot's length. */
export const MAX_ACCELERATOR_RATIO = 2

/** Maximum elections of a list that are proved between two pauses. This takes some milliseconds. */
export const LISTED_AT_ONCE = 64
/** Size of one piece of an archive. Small pieces keep a stream's buffers small. */
export const ARCHIVE_PIECE_BYTES: number = 64 * KIB
/** Maximum archives served at once. Each needs memory for a few pieces and a share of a core. */
export const MAX_ARCHIVES_AT_ONCE = 16
/** Minimum speed of an archive's reader while other readers wait: half a megabit a second. */
export const MIN_ARCHIVE_BYTES_PER_SECOND: number = 64 * KIB
/**
 * How long a reader may be below the minimum speed. A refused reader also counts as waiting for this long.
 */
export const ARCHIVE_PATIENCE_MS = 60_000
/** Maximum bytes of blocks in one answer. The peer asks again for the rest. */
export const MAX_BLOCKS_ANSWER_BYTES: number = 16 * MIB

assert(MAX_GOSSIP_BATCH_BYTES <= MAX_POOL_BYTES, 'what is gossiped at once fits the pool')
assert(PEER_TRANSACTIONS_BURST >= MAX_GOSSIP_BATCH_TRANSACTIONS, 'a peer may bring a whole batch')
assert(ARCHIVE_PIECE_BYTES <= MAX_BLOCKS_ANSWER_BYTES, 'pieces are smaller than answers')
