/** Limits of the threads that verify ballots. */
import { assert } from '../../../core/base/assert.ts'
import { KIB, MIB } from '../../system/limits.ts'

/**
 * Maximum number of ballots that may wait for verification. Verifying this many takes between one second and
 * a few seconds.
 */
export const MAX_VERIFIER_JOBS = 2048
/**
 * Maximum number of ballots under verification before clients get the answer `busy`. A single sender may use
 * up to eight ninths of this limit. Ballots gossiped by other nodes are subject to the higher limit
 * `MAX_VERIFIER_JOBS` instead.
 */
export const MAX_SUBMITTED_JOBS = 512
/**
 * How long one batch should take on a thread. The time is short, because an urgent ballot must wait for the
 * running batch to finish.
 */
export const VERIFIER_BATCH_MS = 20
/**
 * Maximum total size of the ballots in one batch, in bytes.
 *
 * A batch is normally also limited by `VERIFIER_BATCH_MS`. But if all its ballots have accelerators (extra
 * data that speeds up verification), it may exceed that time, as long as the ballots and accelerators
 * together fit in this size. Smaller batches would cost more per ballot. An idle core verifies such a batch
 * in about 10 ms.
 */
export const ACCELERATED_BATCH_BYTES: number = 320 * KIB
/** Maximum number of ballots in a small batch. Most of the cost of such a batch is fixed. */
export const FEW_BALLOTS = 32
/** Maximum number of ballots in one batch. Larger batches are no faster per ballot. */
export const MAX_VERIFIER_BATCH = 256
/**
 * Maximum number of batches that a thread holds: the current batch and the next one, so that the thread never
 * waits for the main thread.
 */
export const WORKER_BATCHES = 2
/**
 * Maximum number of consecutive batches that may overtake waiting ballots whose urgency is `background`. The
 * trustee cannot decrypt until those ballots are verified, so a flood of new ballots must not starve them.
 */
export const MAX_OVERTAKING_BATCHES = 8
/**
 * Maximum memory for a thread's parsed elections: enough for 2,700 elections with a yes/no question, or 300
 * with 25 answers. Parsing an evicted election again takes 0.7 ms.
 */
export const MAX_WORKER_ELECTIONS_BYTES: number = 64 * MIB
/** Maximum size of a thread's young generation. With V8's default, each thread keeps 25 MB more. */
export const WORKER_YOUNG_MIB = 12
/** Maximum number of attempts to verify a ballot if its thread dies: once in a batch, then twice alone. */
export const MAX_BALLOT_TRIES = 3
/** The node stops if this many verifier threads die in a row without returning any result. */
export const MAX_THREAD_DEATHS = 8
/**
 * How much the verifier threads lower their priority, so that consensus gets the CPU first. A higher value
 * would starve the threads: with two busy programs running, one verification took 1.2 seconds at a niceness
 * of 4, but 5 seconds at a niceness of 10.
 */
export const WORKER_NICENESS = 4

assert(MAX_BALLOT_TRIES < MAX_THREAD_DEATHS, 'one ballot alone does not stop a node')
assert(MAX_VERIFIER_BATCH * WORKER_BATCHES <= MAX_VERIFIER_JOBS, 'a thread can be kept busy')
