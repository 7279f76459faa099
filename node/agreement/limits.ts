/** Limits and delays of agreement. */
import { assert } from '../../core/base/index.ts'
import { MIB } from '../limits.ts'

/** How far a block's time may be ahead of this validator's clock (design, section 4). */
export const MAX_CLOCK_LEAD_MS = 2000
/**
 * Maximum age of a newly proposed block when it arrives in round 0. The limit applies only if the block's
 * early time would postpone an election's opening, closing or ceremony deadline. Equal to
 * `MAX_CLOCK_LEAD_MS`.
 */
export const MAX_BLOCK_DELAY_MS = 2000
/**
 * Each round multiplies `MAX_BLOCK_DELAY_MS` by this factor, so that a block is eventually accepted. The
 * seventh round allows more than an hour.
 */
export const BLOCK_DELAY_GROWTH = 4
/**
 * How often a validator rereads its clock while it waits for a block's time that is too far ahead. The
 * validator's clock may be corrected during the wait.
 */
export const CLOCK_LOOK_MS = 500
/**
 * Milliseconds that each transaction of the last block adds to the interval before the next block. Processing
 * one transaction takes about this long if four daemons share two cores.
 */
export const BLOCK_INTERVAL_TRANSACTION_MS = 1
/** Maximum interval between blocks under load, so that a ballot becomes final in well under two seconds. */
export const BLOCK_INTERVAL_MAX_MS = 550
/**
 * A block counts as full if it has at least this share of the maximum block size. The remaining space would
 * hold fewer than ten ordinary ballots.
 */
export const FULL_BLOCK_SHARE = 0.98
/**
 * Minimum pause between a commit and the next height, so that a slow validator can import missed blocks. The
 * pause is short, because it delays each ballot that has just missed a block.
 */
export const COMMIT_PAUSE_MS = 10
/**
 * The proposer sizes a block so that building it takes at most the round timeout divided by this number. The
 * other validators need the rest of the round to execute the block and to vote.
 */
export const BUILD_ROUND_FRACTION = 8
/**
 * Agreement on a block may take the round timeout divided by this number. If the last block took longer, the
 * next blocks are smaller, so that no round times out.
 */
export const AGREEMENT_ROUND_FRACTION = 2
/**
 * Lower bound of the proposer's limit on transactions in a block. Blocks with fewer transactions are not used
 * to measure the build time.
 */
export const MIN_PROPOSED_TRANSACTIONS = 64

/**
 * Maximum number of future heights whose messages are kept. Other validators are usually at most one block
 * ahead.
 */
export const MAX_HEIGHTS_AHEAD = 3
/**
 * Minimum interval at which the node verifies one validator's votes for heights that are already final. Such
 * votes only serve to show that the validator is alive.
 */
export const LATE_VOTE_INTERVAL_MS = 1000
/** Maximum number of one validator's messages for future heights: 4 kinds × 2 rounds × 3 heights. */
export const MAX_INBOX_PER_VALIDATOR = 24
/** Maximum bytes of blocks for future heights from one validator: a few of the largest blocks. */
export const MAX_INBOX_BYTES_PER_VALIDATOR: number = 4 * MIB
/** Maximum number of proposed blocks that are kept for one height. */
export const MAX_BLOCKS_PER_HEIGHT = 32
/**
 * Maximum number of messages that wait for the consensus core. Further messages are ignored, which is safe
 * because validators repeat their messages.
 */
export const MAX_MAILBOX = 4096
/** Maximum number of remembered hashes of consensus messages. A hash lets the node drop a repeat cheaply. */
export const MAX_SEEN_MESSAGES = 16_384
/** How long the node drops further copies of a message. Honest validators repeat messages twice a round. */
export const REPEAT_INTERVAL_MS = 400
/**
 * Maximum rate and burst of consensus messages from one peer, including the messages that it forwards. The
 * values suffice for 100 validators and several rounds.
 */
export const PEER_MESSAGES_PER_SECOND = 500
export const PEER_MESSAGES_BURST = 4096
/**
 * Maximum rate and burst of one validator's unusual statements at one height. A statement is unusual if it is
 * more than one round away from this node's round, or if the validator has already signed two statements of
 * the same kind in that round.
 */
export const SIGNER_STATEMENTS_PER_SECOND = 10
export const SIGNER_STATEMENTS_BURST = 64
/**
 * Minimum interval and maximum burst of a validator's round changes for rounds far ahead of this node's
 * round. Such round changes are limited because each is written to the journal. The interval equals the
 * longest round timeout of the default parameters.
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
 * Maximum number of rate limits that the node tracks for signers, one for each validator and height. The
 * number suffices for the largest validator set at all heights whose messages are kept.
 */
export const MAX_SIGNER_BUDGETS = 2048
/**
 * Number of recent blocks whose certificates the node reads at its start, to learn each validator's latest
 * vote. An active validator has signed at least one of these certificates.
 */
export const RECALLED_CERTIFICATES = 16

/**
 * Maximum number of messages that wait for their blocks' transactions, from all peers together that are
 * neither validators nor configured.
 */
export const MAX_ASSEMBLIES = 16
/** Maximum number of one peer's messages that wait for transactions. Each round needs one message. */
export const MAX_ASSEMBLIES_PER_PEER = 4
/** Maximum number of completed blocks that are remembered: the proposals of a few rounds. */
export const MAX_WHOLE_BLOCKS = 4
/**
 * Limits of the cache of incomplete blocks (`fetched.ts`): the maximum number of blocks for each sender, of
 * senders that are validators or configured peers, and of other senders.
 */
export const MAX_PARTIAL_BLOCKS_PER_PEER = 2
export const MAX_PARTIAL_KEPT_PEERS = 128
export const MAX_PARTIAL_STRANGERS = 4
/** How long fetching the transactions of a block may take. It must fit into a round. */
export const ASSEMBLY_TIMEOUT_MS = 2000
/**
 * How long the node asks only a block's sender for the missing transactions, before it also asks up to
 * `ASSEMBLY_HEDGE_PEERS` other peers. It waits twice the sender's usual answer time if that is longer.
 */
export const ASSEMBLY_HEDGE_MS = 150
export const ASSEMBLY_HEDGE_PEERS = 3
/**
 * How long the node remembers that a peer lacks the `offered` protocol. During this time it asks the peer
 * with the older `transactions` protocol.
 */
export const OLDER_PEER_MS = 60_000

/** Penalty points for a peer that reports a vote of ours with an invalid signature. No honest node does. */
export const PENALTY_BAD_STATEMENT = 100

assert(MAX_ASSEMBLIES_PER_PEER < MAX_ASSEMBLIES, 'one peer cannot take all places')
assert(ASSEMBLY_HEDGE_MS < ASSEMBLY_TIMEOUT_MS, 'others are asked before the time is over')
