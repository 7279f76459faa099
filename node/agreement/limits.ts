/** Limits and delays of agreement. */
import { assert } from '../../core/base/index.ts'
import { MIB } from '../limits.ts'

/** How far a block's time may be ahead of this validator's clock (design, section 4). */
export const MAX_CLOCK_LEAD_MS = 2000
/**
 * Maximum age of a new block that arrives in round 0, if an election was due to change since its time. Equal
 * to `MAX_CLOCK_LEAD_MS`.
 */
export const MAX_BLOCK_DELAY_MS = 2000
/**
 * Each round multiplies `MAX_BLOCK_DELAY_MS` by this factor, so that a block is eventually accepted. The
 * seventh round allows more than an hour.
 */
export const BLOCK_DELAY_GROWTH = 4
/**
 * How often a validator reads its clock while a block's time is too far ahead, because the clock may be
 * corrected meanwhile.
 */
export const CLOCK_LOOK_MS = 500
/**
 * How much each transaction of the last block lengthens the interval before the next block. This is about the
 * cost of a transaction for four daemons on two cores.
 */
export const BLOCK_INTERVAL_TRANSACTION_MS = 1
/** Maximum interval between blocks, so that finality stays well below two seconds under any load. */
export const BLOCK_INTERVAL_MAX_MS = 550
/** A block counts as full from this share of the maximum size on. Ten more ordinary ballots would not fit. */
export const FULL_BLOCK_SHARE = 0.98
/**
 * How long a validator pauses after a commit if agreement took longer than the interval. It is short, because
 * it delays a ballot that has just missed a block.
 */
export const COMMIT_PAUSE_MS = 10
/**
 * Building a block may take the round's time divided by this number, because the other validators must
 * execute the block in the same round.
 */
export const BUILD_ROUND_FRACTION = 8
/**
 * Agreement on a block may take the round's time divided by this number. If the last block took longer, the
 * next blocks are smaller, so that no round is lost.
 */
export const AGREEMENT_ROUND_FRACTION = 2
/** A block may always have this many transactions. Smaller blocks are not used to measure the speed. */
export const MIN_PROPOSED_TRANSACTIONS = 64

/** Maximum future heights whose messages are kept. Other validators are usually at most a block ahead. */
export const MAX_HEIGHTS_AHEAD = 3
/** How often a late vote of a validator is verified, to see that the validator is alive. */
export const LATE_VOTE_INTERVAL_MS = 1000
/** Maximum messages for future heights from one validator: four kinds in two rounds for each height. */
export const MAX_INBOX_PER_VALIDATOR = 24
/** Maximum bytes of blocks for future heights from one validator: a few of the largest blocks. */
export const MAX_INBOX_BYTES_PER_VALIDATOR: number = 4 * MIB
/** Maximum proposed blocks kept for one height. */
export const MAX_BLOCKS_PER_HEIGHT = 32
/** Maximum consensus messages that wait for the core. More are ignored, because their authors repeat them. */
export const MAX_MAILBOX = 4096
/** Maximum remembered hashes of consensus messages. They make immediate repeats cheap. */
export const MAX_SEEN_MESSAGES = 16_384
/** How long repeats of a message are dropped. Honest validators repeat twice a round. */
export const REPEAT_INTERVAL_MS = 400
/**
 * Maximum rate and burst of one peer's consensus messages, including forwarded ones. Enough for 100
 * validators and several rounds.
 */
export const PEER_MESSAGES_PER_SECOND = 500
export const PEER_MESSAGES_BURST = 4096
/**
 * Maximum rate and burst of one validator's unusual statements at one height. A statement is unusual if its
 * round is not near ours, or if its slot already has two statements.
 */
export const SIGNER_STATEMENTS_PER_SECOND = 10
export const SIGNER_STATEMENTS_BURST = 64
/**
 * Minimum interval and maximum burst of a validator's round changes for far rounds, because each is
 * journalled. The interval is the longest default round.
 */
export const FAR_ROUND_INTERVAL_MS = 30_000
export const FAR_ROUNDS_BURST = 8
/**
 * Maximum rate and burst at which one validator's repeats and early statements are forwarded. Enough for the
 * statements of two rounds in each repeat interval.
 */
export const SIGNER_FORWARDS_PER_SECOND = 20
export const SIGNER_FORWARDS_BURST = 32
/** Maximum remembered budgets of validators: the largest set, for each height whose messages are kept. */
export const MAX_SIGNER_BUDGETS = 2048
/**
 * Number of recent blocks whose certificates are read at the start. A running validator has signed at least
 * one of them.
 */
export const RECALLED_CERTIFICATES = 16

/** Maximum messages that wait for the transactions of their blocks, from all peers that are not kept. */
export const MAX_ASSEMBLIES = 16
/** Maximum messages from one peer that wait for transactions. Each round of a height needs one. */
export const MAX_ASSEMBLIES_PER_PEER = 4
/** Maximum complete blocks that are remembered: the proposals of a few rounds. */
export const MAX_WHOLE_BLOCKS = 4
/** Maximum incomplete blocks remembered for each sender, and maximum senders of each kind. */
export const MAX_PARTIAL_BLOCKS_PER_PEER = 2
export const MAX_PARTIAL_KEPT_PEERS = 128
export const MAX_PARTIAL_STRANGERS = 4
/** How long fetching the transactions of a block may take. It must fit into a round. */
export const ASSEMBLY_TIMEOUT_MS = 2000
/**
 * How long only the sender of a block is asked for its transactions, or twice its usual answer time if that
 * is longer. Then up to `ASSEMBLY_HEDGE_PEERS` other peers are asked, too.
 */
export const ASSEMBLY_HEDGE_MS = 150
export const ASSEMBLY_HEDGE_PEERS = 3
/** How long the node uses the older protocol, without accelerators, with a peer that lacks the newer one. */
export const OLDER_PEER_MS = 60_000

/** Penalty points for a statement with an invalid signature. Honest nodes never store one. */
export const PENALTY_BAD_STATEMENT = 100

assert(MAX_ASSEMBLIES_PER_PEER < MAX_ASSEMBLIES, 'one peer cannot take all places')
assert(ASSEMBLY_HEDGE_MS < ASSEMBLY_TIMEOUT_MS, 'others are asked before the time is over')
