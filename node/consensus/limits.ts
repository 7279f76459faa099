/** Defines the limits and delays that apply while validators agree on a block. */
import { assert } from '../../core/base/assert.ts'
import { MIB } from '../system/limits.ts'

/** How far a block's time may be ahead of this validator's clock. */
export const MAX_CLOCK_LEAD_MS = 2000
/**
 * Maximum age of a newly proposed block when it arrives in round 0. The limit applies only if the block's old
 * timestamp would postpone an election's opening, its closing, or a deadline of its key ceremony. Equal to
 * `MAX_CLOCK_LEAD_MS`.
 */
export const MAX_BLOCK_DELAY_MS = 2000
/**
 * Each round multiplies `MAX_BLOCK_DELAY_MS` by this factor, so that a block is eventually accepted. The
 * seventh round allows more than an hour.
 */
export const BLOCK_DELAY_GROWTH = 4
/**
 * How long before a closing the block of its last ballots is dated [T5]. Each block is at least 1 ms after its
 * parent, so this leaves room for as many blocks.
 */
export const LAST_BALLOTS_LEAD_MS = 100
/**
 * How often a validator rereads its clock while it waits because a block's timestamp is too far ahead.
 * Rereading is needed because the clock may be corrected during the wait.
 * If all clocks are set back, the chain's time stands still until they have caught up. If half are set ahead
 * shortly before an election opens or closes, blocks can take a minute or more each.
 */
export const CLOCK_LOOK_MS = 500
/** How often a validator checks whether the proposer for which it waits has become absent [R24] [R25]. */
export const ABSENCE_LOOK_MS = 100
/** Minimum time between a late proposer's answer and the next question [R25]. */
export const MIN_QUESTION_GAP_MS = 200
/**
 * How long a newly connected validator may be slow because it has just started [R25]. Its answers are timed from then
 * on, and its silence is judged after as long again.
 */
export const NEW_LINK_MS = 10_000
/** How long a slow answer makes a validator more patient with that proposer [R25]. */
export const SLOW_ANSWER_MEMORY_MS = 600_000
/** Maximum number of recent rounds whose durations are remembered [R25]. */
export const MAX_TIMED_ROUNDS = 32
/** Maximum number of waiting ballots, beyond twice the largest recent block, that cannot stall a proposer [R25]. */
export const MAX_SURPLUS_BALLOTS = 256
/** How long a validator's last signatures may wait in queues, or take a detour, after it has crashed [R25]. */
export const LAST_SIGNATURE_LAG_MS = 500
/**
 * How the interval between blocks grows with each ballot a second. It grows by `steepMs` up to `unnoticedMs`, at
 * which a receipt still comes within 0.4 seconds. It also grows by `gentleMs`, because ballots leave ever less
 * processor time for the fixed cost of blocks. So it is 140 ms at 30 a second, 280 at 100, 500 at 1,300 and 710 at 2,500.
 */
export const CROWD_INTERVAL = { steepMs: 4.5, unnoticedMs: 260, gentleMs: 0.18 } as const
/**
 * Minimum interval between blocks under load, as a multiple of the time that an agreement takes. Blocks without a
 * pause would cost a quarter more, and shorten a voter's wait by less than a tenth.
 */
export const AGREEMENTS_PER_INTERVAL = 1.25
/**
 * Milliseconds added to the longest interval between blocks, for each transaction in the last block.
 * Processing one transaction takes about this long when four nodes share two CPU cores.
 */
export const BLOCK_INTERVAL_TRANSACTION_MS = 1
/**
 * Further milliseconds for each ballot that became final in the last `RECENT_BALLOTS_MS`, beyond
 * `CALM_BALLOTS`. So from about five ballots a second on, a proposer may wait for a slow validator. All validators
 * need the same numbers here, because they start their timers by them.
 */
export const BLOCK_INTERVAL_BALLOT_MS = 100
export const RECENT_BALLOTS_MS = 3000
export const CALM_BALLOTS = 6
/** Maximum interval between blocks under load, so that a ballot becomes final in under two seconds. */
export const BLOCK_INTERVAL_MAX_MS = 1000
/** How long a node and the next proposer need to verify a small batch of ballots, beside the time of its journey. */
export const BATCH_LEAD_MS = 15
/** Maximum time by which held ballots leave before their block: enough for a journey between continents. */
export const MAX_BATCH_LEAD_MS = 200
/**
 * A block counts as full once it reaches this fraction of the maximum block size. The remaining space would
 * hold fewer than ten ordinary ballots.
 */
export const FULL_BLOCK_SHARE = 0.98
/**
 * Minimum pause between a commit and the next height, so that a slow validator can import missed blocks. The
 * pause is short, because it delays each ballot that has just missed a block. A proposer that waits for a slow
 * validator looks again after the same pause.
 */
export const COMMIT_PAUSE_MS = 10
/**
 * Building a block may take the round timeout divided by this number, and the proposer sizes the block to
 * fit. The other validators need the rest of the round to execute the block and to vote.
 */
export const BUILD_ROUND_FRACTION = 8
/**
 * The proposer never lowers its limit on transactions in a block below this number. Blocks with fewer
 * transactions are not used to measure the build time.
 */
export const MIN_PROPOSED_TRANSACTIONS = 64

/**
 * Maximum number of future heights whose messages are kept. Other validators are usually at most one block
 * ahead.
 */
export const MAX_HEIGHTS_AHEAD = 3
/**
 * Minimum interval between verifying two late votes of the same validator and height. A late vote is one for
 * a height that is already final. It only serves to show that the validator is alive and keeps up.
 */
export const LATE_VOTE_INTERVAL_MS = 1000
/** Maximum number of blocks by which a vote or pulse may be late, and still show that its author is alive. */
export const MAX_LIFE_LAG_BLOCKS = 32
/** Maximum number of one validator's messages for future heights: 4 kinds × 2 rounds × 3 heights. */
export const MAX_INBOX_PER_VALIDATOR = 24
/**
 * Maximum total bytes of the blocks that are kept from one validator for future heights. Enough for a few of
 * the largest blocks.
 */
export const MAX_INBOX_BYTES_PER_VALIDATOR: number = 4 * MIB
/** Maximum number of proposed blocks that are kept for one height. */
export const MAX_BLOCKS_PER_HEIGHT = 32
/**
 * Maximum number of messages that wait for the consensus core. Further messages are ignored, which is safe
 * because validators repeat their messages.
 */
export const MAX_MAILBOX = 4096
/**
 * Maximum number of consensus messages whose hashes are remembered. The hash lets the node drop a duplicate
 * cheaply.
 */
export const MAX_SEEN_MESSAGES = 16_384
/** Maximum number of verified statements that are remembered: eight heights of the largest validator set. */
export const MAX_KNOWN_STATEMENTS = 4096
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
 * Rate limit (minimum interval and maximum burst) on one validator's round changes to rounds far ahead of
 * this node's round. The limit exists because each such message is written to the WAL. The interval
 * equals the longest round timeout under the default parameters.
 */
export const FAR_ROUND_INTERVAL_MS = 30_000
export const FAR_ROUNDS_BURST = 8
/**
 * Maximum rate and burst at which this node forwards one validator's statements if they are repeats or are
 * for rounds far from its own. The rate is enough for two rounds' worth of statements in each
 * `REPEAT_INTERVAL_MS`.
 */
export const SIGNER_FORWARDS_PER_SECOND = 20
export const SIGNER_FORWARDS_BURST = 32
/**
 * Maximum number of rate limits that the node tracks for signers, one for each validator and height. The
 * number suffices for the largest validator set at all heights whose messages are kept.
 */
export const MAX_SIGNER_RATE_LIMITERS = 2048
/**
 * Number of recent blocks whose certificates the node reads at its start, to learn each validator's latest
 * vote. An active validator has signed at least one of these certificates.
 */
export const RECALLED_CERTIFICATES = 16

/**
 * Maximum number of messages that may wait for their blocks' transactions. The limit is shared by all peers
 * that are neither validators nor configured peers.
 */
export const MAX_ASSEMBLIES = 16
/** Maximum number of one peer's messages that wait for transactions. Each round needs one message. */
export const MAX_ASSEMBLIES_PER_PEER = 4
/** Maximum number of completed blocks that are remembered: the proposals of a few rounds. */
export const MAX_WHOLE_BLOCKS = 4
/**
 * Limits on the cache of incomplete blocks (`partial-blocks.ts`), in this order:
 * - Maximum number of blocks for each sender.
 * - Maximum number of senders that are validators or configured peers.
 * - Maximum number of other senders.
 */
export const MAX_PARTIAL_BLOCKS_PER_PEER = 2
export const MAX_PARTIAL_PERSISTENT_PEERS = 128
export const MAX_PARTIAL_STRANGERS = 4
/** How long fetching the transactions of a block may take. It must fit into a round. */
export const ASSEMBLY_TIMEOUT_MS = 2000
/**
 * How long the node waits for a block's sender to supply the missing transactions, before it also asks up to
 * `ASSEMBLY_HEDGE_PEERS` other peers. If twice the sender's usual response time is longer, the node waits
 * that long instead.
 */
export const ASSEMBLY_HEDGE_MS = 150
export const ASSEMBLY_HEDGE_PEERS = 3

/**
 * Round changes travel in the short form (`short-round-change.ts`) from this many validators on. Fewer
 * validators would save too little to risk a round trip.
 */
export const SHORT_FORM_VALIDATORS = 7
/** How long a short form waits for the answer to another one's request: a round trip between continents. */
export const PREPARED_HEDGE_MS = 400

assert(MAX_ASSEMBLIES_PER_PEER < MAX_ASSEMBLIES, 'one peer cannot take all places')
assert(ASSEMBLY_HEDGE_MS < ASSEMBLY_TIMEOUT_MS, 'others are asked before the time is over')
