/** Limits and delays of agreement. */
import { assert } from '../../core/base/index.ts'
import { MIB } from '../limits.ts'

/** How far a block's time may be ahead of this validator's clock (design, section 4). */
export const MAX_CLOCK_LEAD_MS = 2000
/**
 * How old a new block may be when it arrives in round 0, if an election was due to change since its time. The
 * same as `MAX_CLOCK_LEAD_MS`.
 */
export const MAX_BLOCK_DELAY_MS = 2000
/**
 * Each round multiplies `MAX_BLOCK_DELAY_MS` by this, so that a block is accepted in the end. The seventh
 * round allows more than an hour.
 */
export const BLOCK_DELAY_GROWTH = 4
/**
 * How often a validator reads its clock while a block's time is too far ahead, because the clock may be
 * corrected meanwhile.
 */
export const CLOCK_LOOK_MS = 500
/**
 * Each transaction of the last block lengthens the interval before the next block by this: about its cost for
 * four daemons on two cores.
 */
export const BLOCK_INTERVAL_TRANSACTION_MS = 1
/** The longest interval, so that finality stays well below two seconds under any load. */
export const BLOCK_INTERVAL_MAX_MS = 550
/**
 * A block with this share of the largest size counts as full: it has no room for ten more ordinary ballots.
 */
export const FULL_BLOCK_SHARE = 0.98
/**
 * The pause after a commit if agreement took longer than the interval. Short, because a ballot that just
 * missed a block waits for it.
 */
export const COMMIT_PAUSE_MS = 10
/**
 * A proposer takes as many transactions as it can build in this fraction of a round, because the others
 * execute them in the same round.
 */
export const BUILD_ROUND_FRACTION = 8
/**
 * The part of a round that agreement on a block may take. If the last block took longer, the next ones are
 * smaller, so that no round is lost.
 */
export const AGREEMENT_ROUND_FRACTION = 2
/** A block may always have this many transactions. Smaller blocks do not count for these measurements. */
export const MIN_PROPOSED_TRANSACTIONS = 64

/** Future heights whose messages are kept. The others are at most a block ahead while we finish ours. */
export const MAX_HEIGHTS_AHEAD = 3
/**
 * Of a validator whose votes all come too late, one vote is verified in this interval to see that it is
 * alive.
 */
export const LATE_VOTE_INTERVAL_MS = 1000
/** Messages kept for one validator and future heights: its four kinds in two rounds, for each height. */
export const MAX_INBOX_PER_VALIDATOR = 24
/** Bytes of blocks kept for one validator and future heights: a few of the largest blocks. */
export const MAX_INBOX_BYTES_PER_VALIDATOR: number = 4 * MIB
/** Proposed blocks kept for one height. */
export const MAX_BLOCKS_PER_HEIGHT = 32
/** Consensus messages that wait for the core. Further ones are ignored, because their authors repeat them. */
export const MAX_MAILBOX = 4096
/** Hashes of recent consensus messages, so that immediate repeats cost nothing. */
export const MAX_SEEN_MESSAGES = 16_384
/**
 * Time after which a repeated message is processed and forwarded again. Honest validators repeat twice a
 * round. Faster repeats are dropped.
 */
export const REPEAT_INTERVAL_MS = 400
/**
 * Consensus messages that one peer may send: its own and those it forwards, for 100 validators and several
 * rounds.
 */
export const PEER_MESSAGES_PER_SECOND = 500
export const PEER_MESSAGES_BURST = 4096
/**
 * Unusual statements of one validator at one height that are processed: for later rounds, or a slot's third.
 */
export const SIGNER_STATEMENTS_PER_SECOND = 10
export const SIGNER_STATEMENTS_BURST = 64
/**
 * Each round change for a far round is journalled. A validator may send them as fast as the longest default
 * round.
 */
export const FAR_ROUND_INTERVAL_MS = 30_000
export const FAR_ROUNDS_BURST = 8
/**
 * Repeats and early statements of one validator that are forwarded: those of two rounds, in each repeat
 * interval.
 */
export const SIGNER_FORWARDS_PER_SECOND = 20
export const SIGNER_FORWARDS_BURST = 32
/** Validators whose limits are remembered: the largest set, for each height whose messages are kept. */
export const MAX_SIGNER_BUDGETS = 2048
/**
 * Blocks whose certificates are read at the start. A running validator appears in at least one of this many
 * in a row.
 */
export const RECALLED_CERTIFICATES = 16

/** Maximum messages that wait for the transactions of their blocks, from all peers that are not kept. */
export const MAX_ASSEMBLIES = 16
/** Maximum such messages from one peer, kept or not. A height needs one, and one more for each round. */
export const MAX_ASSEMBLIES_PER_PEER = 4
/** Complete blocks that are kept while their height may still need them: proposals of a few rounds. */
export const MAX_WHOLE_BLOCKS = 4
/** Incomplete blocks whose transactions are kept: for each sender, and for how many senders. */
export const MAX_PARTIAL_BLOCKS_PER_PEER = 2
export const MAX_PARTIAL_KEPT_PEERS = 128
export const MAX_PARTIAL_STRANGERS = 4
/** How long fetching the transactions of a block may take. It must fit into a round. */
export const ASSEMBLY_TIMEOUT_MS = 2000
/**
 * How long only the sender of a block is asked for its transactions, or twice as long as peers took to answer
 * before. Then some others are asked too.
 */
export const ASSEMBLY_HEDGE_MS = 150
export const ASSEMBLY_HEDGE_PEERS = 3
/** How long a peer that does not speak the protocol with accelerators is asked for transactions alone. */
export const OLDER_PEER_MS = 60_000

/** Points for a statement with an invalid signature. Honest nodes never store one. */
export const PENALTY_BAD_STATEMENT = 100

assert(MAX_ASSEMBLIES_PER_PEER < MAX_ASSEMBLIES, 'one peer has not all blocks by reference')
assert(ASSEMBLY_HEDGE_MS < ASSEMBLY_TIMEOUT_MS, 'others are asked before the time is over')
