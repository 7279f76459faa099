/** Limits and delays of gossip and of answers to peers. */
import { assert } from '../../core/base/index.ts'
import { MAX_POOL_BYTES, PEER_TRANSACTIONS_BURST } from '../pool/limits.ts'
import { KIB, MIB } from '../limits.ts'

/**
 * After a batch, the next one waits this long for each transaction in it, up to the interval below. So a
 * single ballot leaves at once, and under load each batch carries many, because each has a fixed cost.
 */
export const GOSSIP_BATCH_TRANSACTION_MS = 40
/** Longest time between two batches that are not full. */
export const GOSSIP_BATCH_INTERVAL_MS = 200
/**
 * Bytes of a gossiped batch. A node verifies all its proofs before it forwards the batch, and must finish
 * while gossip still remembers the message. A full batch of yes/no ballots fits, because a small rest would
 * wait, and cost every node nearly as much as the batch.
 */
export const MAX_GOSSIP_BATCH_BYTES: number = 320 * KIB
/** Transactions in a gossiped batch: as many ballots as are verified at once. */
export const MAX_GOSSIP_BATCH_TRANSACTIONS = 256
/**
 * The node gossips a transaction again if it is not final after this time, because gossip may have lost it
 * (T27).
 */
export const REPUBLISH_AFTER_MS = 5000
/**
 * The longest pause before a transaction is gossiped again. The pause doubles each time, because most
 * transactions that wait for long wait for their turn.
 */
export const REPUBLISH_PAUSE_MAX_MS = 40_000
/**
 * Transactions that are gossiped again each time at most: a tenth of what a fast network can process
 * meanwhile.
 */
export const MAX_REPUBLISHED_TRANSACTIONS = 512
/**
 * One transaction is gossiped again for this many that became final since the last time. So repeats do not
 * take most of a slow network's capacity.
 */
export const SETTLED_PER_REPUBLISHED = 4
/**
 * At least this many are gossiped again. If few became final, the other validators may not have received
 * them.
 */
export const MIN_REPUBLISHED_TRANSACTIONS = 128

/** The longest accelerator of any ballot, as a multiple of the ballot's length. */
export const MAX_ACCELERATOR_RATIO = 2

/** Elections of a list that are proved before other work gets a turn: some milliseconds. */
export const LISTED_AT_ONCE = 64
/** Size of one piece of an archive. Small pieces keep a stream's buffers small. */
export const ARCHIVE_PIECE_BYTES: number = 64 * KIB
/** Archives that are read at the same time. Each needs memory for a few pieces and a share of a core. */
export const MAX_ARCHIVES_AT_ONCE = 16
/** Lowest speed of an archive's reader while other readers wait for its place: half a megabit a second. */
export const MIN_ARCHIVE_BYTES_PER_SECOND: number = 64 * KIB
/**
 * How long a reader may be slower than that. A reader that was told to come back later also counts as waiting
 * for this long.
 */
export const ARCHIVE_PATIENCE_MS = 60_000
/** Bytes of blocks in one answer. The peer asks again for the rest. */
export const MAX_BLOCKS_ANSWER_BYTES: number = 16 * MIB

assert(MAX_GOSSIP_BATCH_BYTES <= MAX_POOL_BYTES, 'what is gossiped at once fits the pool')
assert(PEER_TRANSACTIONS_BURST >= MAX_GOSSIP_BATCH_TRANSACTIONS, 'a peer may bring a whole batch')
assert(ARCHIVE_PIECE_BYTES <= MAX_BLOCKS_ANSWER_BYTES, 'pieces are smaller than answers')
