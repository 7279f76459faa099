/** Limits and delays of the mempool. */
import { MIB } from '../system/limits.ts'

/**
 * Maximum number of transactions in the mempool: one minute of ballots at the target rate of 500 a second.
 */
export const MAX_MEMPOOL_TRANSACTIONS = 30_000
/**
 * Maximum bytes of the mempool: enough for `MAX_MEMPOOL_TRANSACTIONS` ordinary ballots of 2 kB, or for a few
 * hundred of the largest ballots.
 */
export const MAX_MEMPOOL_BYTES: number = 64 * MIB
/**
 * Maximum number of ballots that may wait for a block, measured in blocks. One block here means the number of
 * transactions in the largest recent block. Beyond this limit, the node makes clients wait.
 *
 * The value is above 1, so that blocks can grow. It is small, so that an overloaded mempool holds only a few
 * seconds of work, and so that all validators have verified a ballot before a proposal refers to it.
 */
export const WAITING_BLOCKS = 3
/** Number of recent blocks that `WAITING_BLOCKS` considers when it refers to the largest recent block. */
export const WAITING_BLOCKS_MEMORY = 4
/** Number of ballots that may always wait for a block, even after small blocks: about a second of load. */
export const MIN_WAITING_TRANSACTIONS = 1024
/**
 * How long a client's transactions wait for a place in the mempool. The wait is long because refusing a
 * ballot saves no work: the client resends it, and a resent ballot costs as much as a new one. It is no
 * longer than `MAX_CAST_WAIT_MS`, so that proxies wait for the answer.
 */
export const SUBMISSION_PATIENCE_MS = 12_000
/** How often a node checks for free places in the mempool while clients wait: several times per block. */
export const SUBMISSION_LOOK_MS = 50
/**
 * Maximum number of transactions that are taken from one client's request while other requests wait.
 * Verifying this many takes a millisecond or two.
 */
export const SUBMISSION_QUANTUM = 32
/**
 * The mempool space that one party (an election, an institution or a sender) may use, as a multiple of the
 * space that is still free. So a single busy party can fill eight ninths of the mempool, and two busy parties
 * can fill nearly half each.
 */
export const ROOM_SHARE = 8
/**
 * The fraction of the mempool that only governance transactions and evidence may use. Without it, several
 * busy elections could fill the whole mempool.
 */
export const VALIDATORS_RESERVE: number = 1 / 64
/**
 * Maximum number of waiting ballots per credential. Three ballots let a voter change their mind twice between
 * two blocks (T10). The limit also applies to a trustee's transactions of one kind.
 */
export const MAX_MEMPOOL_PER_SLOT = 3
/**
 * Maximum number of ballots that wait for the next minute because their voters have reached the per-minute
 * limit. It applies per administrator, across all of that administrator's elections. The number is small,
 * because these ballots occupy their space for up to a minute. Further ballots are refused as `busy`, and
 * their clients resend them.
 */
export const MAX_MEMPOOL_EARLY = 64
/** Maximum number of waiting evidence transactions against one validator. One is enough to convict it. */
export const MAX_MEMPOOL_EVIDENCE = 1
/**
 * Maximum number of remembered ids of invalid transactions. A remembered transaction is not verified again if
 * it is resent.
 */
export const MAX_REFUSED_IDS = 8192
/**
 * Maximum number of transactions per second from one peer. One peer, such as a sentry, may forward all ballots.
 * At this rate, a million voters take about four minutes.
 */
export const PEER_TRANSACTIONS_PER_SECOND = 4000
/** Maximum burst of transactions from one peer, for example after a delay: a few seconds at the full rate. */
export const PEER_TRANSACTIONS_BURST = 16_384
/**
 * The penalty for sending a ballot with a wrong accelerator: this many extra transactions are charged to the
 * sender's rate limit. Verifying the ballot without the accelerator takes about as long as this many
 * accelerated verifications.
 */
export const WRONG_ACCELERATOR_TRANSACTIONS = 8

/**
 * The mempool space that is guaranteed to each party (a "group" in `shares.ts`), as a fraction of the
 * mempool: 58 transactions or 128 KiB. This space comes on top of the mempool's limits. An administrator has
 * three groups: its own transactions, its elections' ballots, and the transactions of those elections'
 * trustees. A registrar or validator has one group.
 */
export const GROUP_MINIMUM: number = 1 / 512
/**
 * Maximum bytes of peers' transactions that are being verified, not counting guaranteed space
 * (`GROUP_MINIMUM`). The limit is low because a new ballot must wait behind all these transactions.
 */
export const MAX_VERIFYING_BYTES: number = 8 * 2 ** 20

/**
 * For each kind of transaction whose check is costly, the maximum number of waiting transactions that are
 * checked again after one block (`rechecks.ts`).
 */
export const MAX_RECHECKS: ReadonlyMap<string, number> = new Map([
  ['draft', 32],
  ['request', 32],
  ['ticketStrike', 2],
])
