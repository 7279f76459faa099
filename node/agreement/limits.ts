/** Limits and delays of agreement. */
import { assert } from '../../core/base/index.ts'
import { MIB } from '../limits.ts'

/** How far a block's time may be ahead of this validator's clock (design, section 4). */
export const MAX_CLOCK_LEAD_MS = 2000
/**
 * Maximum age of a new block on arrival in round 0. It applies only if an election was due to change after
 * the block's time. Equal to `MAX_CLOCK_LEAD_MS`.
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
 * How much each transaction of the last block lengthens the interval before the next block. One transaction
 * takes about this long to process if four daemons share two cores.
 */
export const BLOCK_INTERVAL_TRANSACTION_MS = 1
/** Maximum interval between blocks, so that finality stays well below two seconds under any load. */
export const BLOCK_INTERVAL_MAX_MS = 550
/**
 * Share of the maximum block size from which a block counts as full. The rest holds fewer than ten ordinary
 * ballots.
 */
export const FULL_BLOCK_SHARE = 0.98
/**
 * How long a validator pauses after a commit if agreement took longer than the block interval. The pause is
 * short, because it delays a ballot that has just missed a block.
 */
export const COMMIT_PAUSE_MS = 10
/**
 * Building a block may take the round timeout divided by this number. The rest of the round is needed because
 * the other validators must execute the block, too.
 */
export const BUILD_ROUND_FRACTION = 8
/**
 * Agreement on a block may take the round timeout divided by this number. If the last block took longer, the
 * next blocks are smaller, so that no round times out.
 */
export const AGREEMENT_ROUND_FRACTION = 2
/**
 * The proposer never limits a block to fewer transactions than this. Blocks with fewer transactions are not
 * used to measure the build time.
 */
export const MIN_PROPOSED_TRANSACTIONS = 64

/**
 * Maximum number of future heights whose messages are kept. Other validators are usually at most one block
 * ahead.
 */
export const MAX_HEIGHTS_AHEAD = 3
/**
 * Minimum interval between verifications of one validator's votes for finished heights. These votes show that
 * the validator is alive.
 */
export const LATE_VOTE_INTERVAL_MS = 1000
/** Maximum number of messages for future heights from one validator: 4 kinds, 2 rounds, 3 heights. */
export const MAX_INBOX_PER_VALIDATOR = 24
/** Maximum bytes of blocks for future heights from one validator: a few of the largest blocks. */
export const MAX_INBOX_BYTES_PER_VALIDATOR: number = 4 * MIB
/** Maximum number of proposed blocks that are kept for one height. */
export const MAX_BLOCKS_PER_HEIGHT = 32
/**
 * Maximum number of consensus messages that wait for the core. Further messages are ignored; their authors
 * will repeat them.
 */
export const MAX_MAILBOX = 4096
/** Maximum number of remembered hashes of consensus messages. A hash lets the node drop a repeat cheaply. */
export const MAX_SEEN_MESSAGES = 16_384
/** How long after a message its repeats are dropped. Honest validators repeat messages twice a round. */
export const REPEAT_INTERVAL_MS = 400
/**
 * Maximum rate and burst of one peer's consensus messages, including forwarded ones. Enough for 100
 * validators and several rounds.
 */
export const PEER_MESSAGES_PER_SECOND = 500
export const PEER_MESSAGES_BURST = 4096
/**
 * Maximum rate and burst of one validator's unusual statements at one height. A statement is unusual if it is
 * more than one round from this node's round, or if its slot already has two statements.
 */
export const SIGNER_STATEMENTS_PER_SECOND = 10
export const SIGNER_STATEMENTS_BURST = 64
/**
 * Minimum interval and maximum burst of a validator's round changes for rounds far ahead of this node's. They
 * are limited because each one is written to the journal. The interval is the longest default round.
 */
export const FAR_ROUND_INTERVAL_MS = 30_000
export const FAR_ROUNDS_BURST = 8
/**
 * Maximum rate and burst at which this node forwards one validator's repeated statements and its statements
 * for distant rounds. Enough for the statements of two rounds in each `REPEAT_INTERVAL_MS`.
 */
export const SIGNER_FORWARDS_PER_SECOND = 20
export const SIGNER_FORWARDS_BURST = 32
/**
 * Maximum number of remembered budgets: enough for each validator of the largest set, at each height whose
 * messages are kept.
 */
export const MAX_SIGNER_BUDGETS = 2048
/**
 * Number of recent blocks whose certificates are read at the start. A running validator has signed at least
 * one of these certificates.
 */
export const RECALLED_CERTIFICATES = 16

/** Maximum number of messages that wait for the transactions of their blocks, from all strangers together. */
export const MAX_ASSEMBLIES = 16
/** Maximum number of one peer's messages that wait for transactions. Each round needs one message. */
export const MAX_ASSEMBLIES_PER_PEER = 4
/** Maximum number of completed blocks that are remembered: the proposals of a few rounds. */
export const MAX_WHOLE_BLOCKS = 4
/**
 * Maximum number of incomplete blocks that are remembered for each sender, and maximum numbers of kept peers
 * and of strangers among these senders.
 */
export const MAX_PARTIAL_BLOCKS_PER_PEER = 2
export const MAX_PARTIAL_KEPT_PEERS = 128
export const MAX_PARTIAL_STRANGERS = 4
/** How long fetching the transactions of a block may take. It must fit into a round. */
export const ASSEMBLY_TIMEOUT_MS = 2000
/**
 * How long the node asks only the sender of a block for its transactions. It waits twice the sender's usual
 * answer time if that is longer. Then it also asks up to `ASSEMBLY_HEDGE_PEERS` other peers.
 */
export const ASSEMBLY_HEDGE_MS = 150
export const ASSEMBLY_HEDGE_PEERS = 3
/**
 * How long the node asks a peer with the older `transactions` protocol, which has no accelerators, after
 * finding that the peer lacks the `offered` protocol.
 */
export const OLDER_PEER_MS = 60_000

/** Penalty points for a statement with an invalid signature. Honest nodes never store one. */
export const PENALTY_BAD_STATEMENT = 100

assert(MAX_ASSEMBLIES_PER_PEER < MAX_ASSEMBLIES, 'one peer cannot take all places')
assert(ASSEMBLY_HEDGE_MS < ASSEMBLY_TIMEOUT_MS, 'others are asked before the time is over')
