/** Limits of the threads that verify ballots. */
import { assert } from '../../core/base/index.ts'
import { KIB, MIB } from '../limits.ts'

/** Ballots that wait for verification: one to a few seconds of work. Further ballots are refused. */
export const MAX_VERIFIER_JOBS = 2048
/**
 * When this many ballots wait (eight ninths of it for one election), clients get the answer `busy`, and only
 * other nodes' ballots are accepted.
 */
export const MAX_SUBMITTED_JOBS = 512
/** Threads that verify ballots. No validator's machine has more cores to spare. */
export const MAX_VERIFIER_THREADS = 64
/**
 * Work that a thread gets at once, in milliseconds. Short, so that an urgent ballot does not wait long behind
 * others.
 */
export const VERIFIER_BATCH_MS = 20
/**
 * Bytes of ballots and accelerators that a thread always gets at once if they wait: some 10 ms of a core. On
 * a busy machine, batches take longer by the clock. Smaller ones would cost more for each ballot, and so make
 * the machine busier. No batch has more bytes of ballots alone.
 */
export const ACCELERATED_BATCH_BYTES: number = 320 * KIB
/** Ballots in one batch of a thread. Larger batches are not faster for each ballot. */
export const MAX_VERIFIER_BATCH = 256
/** Batches of a thread: the current and the next one, so that it never waits for the event loop. */
export const WORKER_BATCHES = 2
/**
 * Maximum batches that go before the background. The trustee waits for that work, so a flood must not stop
 * it.
 */
export const MAX_OVERTAKING_BATCHES = 8
/**
 * Memory for the elections that a thread remembers: 2,700 with a yes/no question, or 300 with 25 answers. An
 * election that it has forgotten costs 0.7 ms.
 */
export const MAX_WORKER_ELECTIONS_BYTES: number = 64 * MIB
/** How often a ballot is tried if its thread dies: first with others, then alone, then alone once more. */
export const MAX_BALLOT_TRIES = 3
/** The node gives up after this many threads have died in a row without a result. */
export const MAX_LIFELESS_THREADS = 8
/**
 * How much nicer the threads that verify ballots are than the node, so that agreement gets a core. Beside two
 * busy programs, 4 was faster (1.2 s) than 10 (5 s).
 */
export const WORKER_NICENESS = 4

assert(MAX_BALLOT_TRIES < MAX_LIFELESS_THREADS, 'one ballot alone does not stop a node')
assert(MAX_VERIFIER_BATCH * WORKER_BATCHES <= MAX_VERIFIER_JOBS, 'a thread can be kept busy')
