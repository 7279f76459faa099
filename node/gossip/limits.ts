/** Limits and delays of gossip. */
import { assert } from '../../core/base/assert.ts'
import { MAX_MEMPOOL_BYTES, PEER_TRANSACTIONS_BURST } from '../mempool/limits.ts'
import { KIB } from '../system/limits.ts'

/**
 * How long the node pauses after it gossips a batch, per transaction in that batch. The whole pause is capped
 * at `GOSSIP_BATCH_INTERVAL_MS`. So a lone ballot is sent at once, while under load many ballots share the
 * fixed cost of a batch.
 */
export const GOSSIP_BATCH_TRANSACTION_MS = 40
/** Maximum time that a node collects transactions before it gossips a batch that is not full. */
export const GOSSIP_BATCH_INTERVAL_MS = 350
/**
 * Maximum bytes of a gossiped batch. The limit is low enough that a node verifies a whole batch before the
 * gossip layer forgets the message. It is high enough for `MAX_GOSSIP_BATCH_TRANSACTIONS` yes/no ballots,
 * because an extra batch for a few leftover ballots would cost nearly as much as a full batch.
 */
export const MAX_GOSSIP_BATCH_BYTES: number = 320 * KIB
/** Maximum number of transactions in a gossiped batch. Equal to `MAX_VERIFIER_BATCH`. */
export const MAX_GOSSIP_BATCH_TRANSACTIONS = 256
/**
 * How long the node waits for a transaction to become final before it gossips the transaction again.
 * Resending is needed because gossip can lose messages (T27).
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
 * Limits resending: for every this many of its own transactions that became final, the node may resend one
 * transaction. The ratio keeps resent transactions from taking most of a slow network's capacity.
 */
export const SETTLED_PER_REPUBLISHED = 4
/**
 * Number of transactions that the node may always resend at once, even if few or none have become final. This
 * minimum is needed because transactions may be stuck precisely because the other validators never received
 * them.
 */
export const MIN_REPUBLISHED_TRANSACTIONS = 128
/**
 * Maximum length of a ballot's accelerator (extra data that speeds up verification), as a multiple of the
 * ballot's length.
 */
export const MAX_ACCELERATOR_RATIO = 2

assert(MAX_GOSSIP_BATCH_BYTES <= MAX_MEMPOOL_BYTES, 'what is gossiped at once fits the pool')
assert(PEER_TRANSACTIONS_BURST >= MAX_GOSSIP_BATCH_TRANSACTIONS, 'a peer may bring a whole batch')
