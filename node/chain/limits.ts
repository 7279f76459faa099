/** Limits of importing, executing and rechecking blocks. */
import { assert } from '../../core/base/index.ts'
import { MAX_VERIFIER_JOBS } from '../verifier/limits.ts'

/** How often a long-running task logs its progress. */
export const PROGRESS_INTERVAL_MS = 5000

/**
 * Maximum number of remembered ids of verified transactions that are not final yet: enough for a full pool
 * and some proposals.
 */
export const MAX_VERIFIED_IDS = 65_536

/**
 * Maximum number of ballots that the recheck of past blocks gives to the verifier at once. It is small, so
 * that the recheck soon notices a stop or a failure.
 */
export const RECHECK_BALLOTS = 16
/**
 * Maximum number of blocks that the recheck passes without saving its progress, if they have no unverified
 * ballots. Saving after every block would cost more than checking the block.
 */
export const RECHECK_BLOCKS = 256

/**
 * Maximum number of cached executions of proposals. A height needs one, and one more for each round change.
 */
export const MAX_EXECUTED_BLOCKS = 8
/** Maximum number of decoded blocks that are cached while replaced ballots are looked up. */
export const MAX_CACHED_BLOCKS = 8

/**
 * Number of blocks over which the time per block is averaged, to estimate the time until an upgrade. These
 * blocks take a minute or more.
 */
export const PACE_BLOCKS = 64

assert(RECHECK_BALLOTS <= MAX_VERIFIER_JOBS, 'the background is never refused for its size')
