/** Limits and delays of gossip and of responses to peers. */
import { assert } from '../../core/base/index.ts'
import { KIB, MIB } from '../limits.ts'
import { MAX_MEMPOOL_BYTES, PEER_TRANSACTIONS_BURST } from '../mempool/limits.ts'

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

/**
 * Maximum number of elections for which the node builds Merkle proofs without pausing, while it serves the
 * list of elections. This many proofs take a few milliseconds.
 */
export const LISTED_AT_ONCE = 64
/** Maximum number of elections whose encoded proofs the node keeps until the next block. */
export const MAX_CACHED_ELECTION_PROOFS = 8
/** How often the node checks whether a response to `cast` has waited long enough, if no block comes. */
export const CAST_LOOK_MS = 250
/** Maximum number of ballots that wait for one batch. More could not all reach the proposer in time. */
export const MAX_HELD_CASTS = 24
/** Maximum number of held answers that the node proves without a pause: about ten milliseconds of work. */
export const PROOFS_AT_ONCE = 64
/** How long other answers to `watch` wait if many telephones get their proofs. */
export const HALL_LEAD_MS = 700
/**
 * Maximum number of elections whose last change the node remembers for `watch`, in each scope. A client that
 * asks about older changes is told to read everything again.
 */
export const MAX_RECENT_CHANGES = 1024
/**
 * Bytes of each chunk in which an election's archive is sent. Small chunks keep the stream's buffers small.
 */
export const ARCHIVE_CHUNK_BYTES: number = 64 * KIB
/**
 * Maximum number of archives that are served at once. Each archive needs memory for a few chunks and part of
 * a processor core.
 */
export const MAX_ARCHIVES_AT_ONCE = 16
/** Minimum speed at which a client must read an archive while other clients wait: half a megabit a second. */
export const MIN_ARCHIVE_BYTES_PER_SECOND: number = 64 * KIB
/**
 * How long a client may read an archive more slowly than `MIN_ARCHIVE_BYTES_PER_SECOND`. The node also
 * assumes that a refused client keeps waiting for this long.
 */
export const ARCHIVE_PATIENCE_MS = 60_000
/** Maximum bytes of blocks in one response. A peer that needs more blocks sends another request. */
export const MAX_BLOCKS_RESPONSE_BYTES: number = 16 * MIB

assert(MAX_GOSSIP_BATCH_BYTES <= MAX_MEMPOOL_BYTES, 'what is gossiped at once fits the pool')
assert(PEER_TRANSACTIONS_BURST >= MAX_GOSSIP_BATCH_TRANSACTIONS, 'a peer may bring a whole batch')
assert(ARCHIVE_CHUNK_BYTES <= MAX_BLOCKS_RESPONSE_BYTES, 'pieces are smaller than answers')

/** How long a relay waits for each hop. All hops fit into the time that the asker gives one peer. */
export const RELAY_HOP_MS = 800
/** Maximum number of nodes that a relay asks besides the validators and the peers of its settings. */
export const MAX_RELAY_STRANGERS = 16
/**
 * Maximum size of the proof of offices in the response to `voter`, which is small. A client requests a larger
 * one.
 */
export const MAX_ENCLOSED_OFFICES_BYTES = 131_072
