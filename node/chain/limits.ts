/** Limits of importing, executing and rechecking blocks. */
import { assert } from '../../core/base/index.ts'
import { MAX_VERIFIER_JOBS } from '../verifier/limits.ts'

/** How often long work logs its progress. */
export const PROGRESS_INTERVAL_MS = 5000

/** Maximum remembered ids of verified transactions that are not final: a full pool and some proposals. */
export const MAX_VERIFIED_IDS = 65_536

/**
 * Maximum ballots of past blocks in one call of the verifier, so that the node soon notices a stop or a
 * failure.
 */
export const RECHECK_BALLOTS = 16
/**
 * Maximum blocks without unverified ballots between two saves of the progress. Saving after every block would
 * cost more than checking it.
 */
export const RECHECK_BLOCKS = 256

/** Maximum remembered executed proposals. A height needs one, and one more for each round change. */
export const MAX_EXECUTED_BLOCKS = 8
/** Maximum decoded blocks that are cached while replaced ballots are looked up. */
export const MAX_CACHED_BLOCKS = 8

/**
 * Number of blocks over which the pace is averaged to estimate the time until an upgrade: a minute or more.
 */
export const PACE_BLOCKS = 64

assert(RECHECK_BALLOTS <= MAX_VERIFIER_JOBS, 'the background is never refused for its size')
