/** Limits of the threads that verify ballots. */
import { assert } from '../../core/base/index.ts'
import { KIB, MIB } from '../limits.ts'

/** Maximum ballots that wait for verification: one to a few seconds of work. Further ballots are refused. */
export const MAX_VERIFIER_JOBS = 2048
/**
 * Maximum ballots in verification before clients get the answer `busy`; one sender may use eight ninths.
 * Ballots from other nodes are still accepted.
 */
export const MAX_SUBMITTED_JOBS = 512
/** Maximum threads that verify ballots. No validator's machine has more cores to spare. */
export const MAX_VERIFIER_THREADS = 64
/** How long a thread's batch should take. It is short, so that an urgent ballot does not wait long. */
export const VERIFIER_BATCH_MS = 20
/**
 * A batch of accelerated ballots may always have this many bytes, which is about 10 ms of a core. On a busy
 * machine it takes longer, but smaller batches would cost more for each ballot. This is also the maximum of a
 * batch's ballots without their accelerators.
 */
export const ACCELERATED_BATCH_BYTES: number = 320 * KIB
/** Maximum ballots in one batch. Larger batches are not faster for each ballot. */
export const MAX_VERIFIER_BATCH = 256
/** Maximum batches of a thread: the current and the next one, so that it never waits for the event loop. */
export const WORKER_BATCHES = 2
/**
 * Maximum batches that overtake background work. The trustee waits for that work, so a flood must not stop
 * it.
 */
export const MAX_OVERTAKING_BATCHES = 8
/**
 * Maximum memory for a thread's parsed elections: 2,700 with a yes/no question, or 300 with 25 answers.
 * Parsing an election again costs 0.7 ms.
 */
export const MAX_WORKER_ELECTIONS_BYTES: number = 64 * MIB
/** Maximum tries of a ballot whose thread dies: once with other ballots, then twice alone. */
export const MAX_BALLOT_TRIES = 3
/** The node gives up after this many threads have died in a row without a result. */
export const MAX_THREAD_DEATHS = 8
/**
 * How much the verifying threads lower their priority, so that agreement gets a core. Beside two busy
 * programs, verification took 1.2 s with 4, and 5 s with 10.
 */
export const WORKER_NICENESS = 4

assert(MAX_BALLOT_TRIES < MAX_THREAD_DEATHS, 'one ballot alone does not stop a node')
assert(MAX_VERIFIER_BATCH * WORKER_BATCHES <= MAX_VERIFIER_JOBS, 'a thread can be kept busy')
