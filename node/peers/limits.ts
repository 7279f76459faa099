/** Limits and delays of gossip and of answers to peers. */
import { assert } from '../../core/base/index.ts'
import { KIB, MIB } from '../limits.ts'
import { MAX_POOL_BYTES, PEER_TRANSACTIONS_BURST } from '../pool/limits.ts'

/**
 * How much each transaction of a gossiped batch delays the next batch, up to `GOSSIP_BATCH_INTERVAL_MS` in
 * total. So a lone ballot is sent at once, while under load many ballots share the fixed cost of a batch.
 */
export const GOSSIP_BATCH_TRANSACTION_MS = 40
/** Maximum time between two batches that are not full. */
export const GOSSIP_BATCH_INTERVAL_MS = 200
/**
 * Maximum bytes of a gossiped batch. A node must verify all proofs of a batch before gossip forgets the
 * message. `MAX_GOSSIP_BATCH_TRANSACTIONS` yes/no ballots still fit, because sending a small remainder
 * separately would cost nearly as much as a full batch.
 */
export const MAX_GOSSIP_BATCH_BYTES: number = 320 * KIB
/** Maximum number of transactions in a gossiped batch. Equal to `MAX_VERIFIER_BATCH`. */
export const MAX_GOSSIP_BATCH_TRANSACTIONS = 256
/**
 * The node gossips a transaction again if it is not final after this time, because gossip may have lost it
 * (T27).
 */
export const REPUBLISH_AFTER_MS = 5000
/**
 * Maximum pause before a transaction is gossiped again. The pause doubles with each repeat, because most late
 * transactions are only waiting in a queue and are not lost.
 */
export const REPUBLISH_PAUSE_MAX_MS = 40_000
/**
 * Maximum number of transactions that are gossiped again at once: a tenth of what a fast network can process
 * in `REPUBLISH_AFTER_MS`.
 */
export const MAX_REPUBLISHED_TRANSACTIONS = 512
/**
 * How many transactions must have become final for each transaction that is gossiped again. This keeps
 * repeats from taking most of a slow network's capacity.
 */
export const SETTLED_PER_REPUBLISHED = 4
/**
 * This many transactions may always be gossiped again, however few became final. The reason that few became
 * final may be that the other validators lack them.
 */
export const MIN_REPUBLISHED_TRANSACTIONS = 128

/** Maximum length of an accelerator, as a multiple of its ballot's length. */
export const MAX_ACCELERATOR_RATIO = 2

/**
 * Maximum number of elections that are proved between two pauses while a list of elections is served. Proving
 * them takes some milliseconds.
 */
export const LISTED_AT_ONCE = 64
/** Size of one piece of an archive. Small pieces keep a stream's buffers small. */
export const ARCHIVE_PIECE_BYTES: number = 64 * KIB
/**
 * Maximum number of archives that are served at once. Each archive needs memory for a few pieces and part of
 * a processor core.
 */
export const MAX_ARCHIVES_AT_ONCE = 16
/** Minimum speed at which a client must read an archive while other clients wait: half a megabit a second. */
export const MIN_ARCHIVE_BYTES_PER_SECOND: number = 64 * KIB
/**
 * How long a client may read an archive more slowly than the minimum speed. It is also how long a refused
 * client counts as waiting.
 */
export const ARCHIVE_PATIENCE_MS = 60_000
/** Maximum bytes of blocks in one answer. The peer asks again for the rest. */
export const MAX_BLOCKS_ANSWER_BYTES: number = 16 * MIB

assert(MAX_GOSSIP_BATCH_BYTES <= MAX_POOL_BYTES, 'what is gossiped at once fits the pool')
assert(PEER_TRANSACTIONS_BURST >= MAX_GOSSIP_BATCH_TRANSACTIONS, 'a peer may bring a whole batch')
assert(ARCHIVE_PIECE_BYTES <= MAX_BLOCKS_ANSWER_BYTES, 'pieces are smaller than answers')
