/** Limits of importing, executing and rechecking blocks. */
import { assert } from '../../core/base/assert.ts'
import { MIB } from '../system/limits.ts'
import { MAX_VERIFIER_JOBS } from './verifier/limits.ts'

/** How often a long-running task logs its progress. */
export const PROGRESS_INTERVAL_MS = 5000

/**
 * Maximum number of transaction ids that the chain remembers as verified until the transactions are final.
 * This is enough for a full mempool and a few proposed blocks.
 */
export const MAX_VERIFIED_IDS = 65_536

/**
 * Maximum number of ballots that `ballot-recheck.ts` gives to the verifier at once. The limit is small, so
 * that the recheck reacts quickly when the node stops or a proof fails.
 */
export const RECHECK_BALLOTS = 16
/**
 * Maximum number of blocks that `ballot-recheck.ts` reads before it saves its progress, when the blocks have
 * no ballots to verify. Saving after every such block would take longer than reading the block.
 */
export const RECHECK_BLOCKS = 256

/** Maximum number of executed proposals that are cached. A height has one proposal for each round. */
export const MAX_EXECUTED_BLOCKS = 8
/** Maximum number of decoded blocks that are cached for reading finalised ballots by id. */
export const MAX_CACHED_BLOCKS = 8
/** Maximum number of the newest blocks that are served from memory. Peers that keep up ask for no others. */
export const MAX_FRESH_BLOCKS = 4
/** Maximum number of stored blocks that the node remembers as checked. Each takes about 150 bytes. */
export const MAX_CHECKED_BLOCKS = 4096
/**
 * Maximum number of damaged blocks that the node notes and fetches again. Their heights fit into a note of
 * the home. It refuses further ones too, and notes them at a later read.
 */
export const MAX_DAMAGED_BLOCKS = 1024
/** How long an execution waits for a damaged block to be fetched again. That is enough for a silent peer. */
export const MEND_WAIT_MS = 25_000

/**
 * Number of recent blocks used for the average block interval, from which the time until an upgrade is
 * estimated. The network needs at least a minute to produce this many blocks.
 */
export const PACE_BLOCKS = 64

/** How often a node that is catching up logs its progress. */
export const SYNC_PROGRESS_MS = 5000

/**
 * Penalty points for a peer that reports a vote of ours with an invalid signature. No honest node does that.
 */
export const PENALTY_BAD_STATEMENT = 100

assert(RECHECK_BALLOTS <= MAX_VERIFIER_JOBS, 'the background is never refused for its size')
/** How long a node waits before it repeats a failed job of a count, or submits its finding again. */
export const REVIEW_RETRY_MS = 5000
/** Maximum number of pieces of one work that a node or trustee offers at a time: enough for two blocks. */
export const PIECES_AT_ONCE = 8

/** Maximum number of ballots in the fetched blocks that share one write. They execute without a pause. */
export const MAX_BALLOTS_PER_IMPORT = 256

/** Maximum memory for the cached lists of ended elections, besides the largest vote (`list-cache.ts`). */
export const MAX_CACHED_LIST_BYTES: number = 24 * MIB
/** How long unused lists stay in the cache. */
export const LIST_IDLE_MS: number = 30 * 60_000
/** Maximum memory of lists that count as small. They load in a few hundredths of a second. */
export const SMALL_LIST_BYTES: number = MIB
/** How long a request waits for lists. A client gives up after ten seconds. */
export const LIST_WAIT_MS = 8000
/**
 * Maximum number of requests that wait for lists. Each holds one of its protocol's 64 streams, and the voters
 * of live elections need the others.
 */
export const MAX_LIST_WAITERS = 48
/**
 * Minimum number of ended elections that the start cache must lack to be written. Fewer hardly delay a start.
 */
export const MIN_UNCACHED_ELECTIONS = 32

/** How long the scrub of blocks works, and how long it then rests. It reads a gigabyte in about a minute. */
export const SCRUB_SLICE_MS = 2
export const SCRUB_PAUSE_MS = 100

/** How long a validator waits before it executes a proposal again whose old ballots no peer has sent. */
export const LACKING_RETRY_MS = 500
