/**
 * Verifies ballots on worker threads. Ballots wait in one queue for each urgency level, and are sent to the
 * threads as batches of bytes. A batch can mix ballots from different elections. The main thread only
 * forwards batches and results. The batch size depends on how long recent batches took, so that each batch
 * finishes quickly and urgent ballots never wait long. Ballots with accelerators (extra data that speeds up
 * verification) are cheap to verify only in large batches, so their batches may be larger.
 *
 * If several callers ask for the same waiting ballot, it is verified once, at the highest urgency requested.
 * A thread that dies is replaced. Its ballots are verified again, each in a batch of its own, because one of
 * them might have killed the thread. A ballot whose verification repeatedly kills its thread gets the answer
 * `busy`. If threads keep dying without returning any result, the node assumes that the machine is faulty and
 * stops.
 *
 * No library for thread pools is used, because priorities, batches and recovery would still need our own
 * code.
 */
import type { Worker } from 'node:worker_threads'
import { appendTo, assert, concatAll, equalBytes, ok, toHex } from '../../../core/base/index.ts'
import type { AnyElection, BallotOutcome, BallotReplacement } from '../../../core/election/index.ts'
import { NodeError } from '../../system/error.ts'
import type { Logger } from '../../system/log/logger.ts'
import type { VerificationPriority } from '../../system/meter.ts'
import { type Meter, NO_METER } from '../../system/meter.ts'
import { startThread } from '../../system/threads/start-thread.ts'
import { VerifierElectionCache } from './election-cache.ts'
import {
  ACCELERATED_BATCH_BYTES,
  FEW_BALLOTS,
  MAX_BALLOT_TRIES,
  MAX_OVERTAKING_BATCHES,
  MAX_THREAD_DEATHS,
  MAX_VERIFIER_BATCH,
  MAX_VERIFIER_JOBS,
  VERIFIER_BATCH_MS,
  WORKER_BATCHES,
  WORKER_YOUNG_MIB,
} from './limits.ts'
import type { BallotJob, BallotVerifier, LimitJob } from './verifier.ts'
import type { BatchElection, BatchResults, VerifierBatch } from './verifier-worker.ts'

export interface VerifierPoolOptions {
  readonly threads: number
  readonly logger: Logger
  readonly onFailure: (error: unknown) => void
  readonly maxJobs?: number
  readonly meter?: Meter
  /** Replaces the program that the threads run. Only for tests. */
  readonly program?: URL
}

type BallotResult = BallotOutcome | 'busy'

/** A call to `verify` that is waiting for its results. */
interface Call {
  readonly outcomes: BallotOutcome[]
  missingCount: number
  isBusy: boolean
  readonly resolve: (outcomes: readonly BallotOutcome[] | 'busy') => void
}

/**
 * One request for a ballot's result: the call to `verify`, and the ballot's index in that call. `earlier`
 * links to the previous request for the same ballot.
 */
interface Caller {
  readonly call: Call
  readonly index: number
  readonly earlier: Caller | undefined
  /**
   * Whether the accelerator that this call passed is the one that the thread checks. Two calls can pass
   * different accelerators for the same ballot.
   */
  readonly isAcceleratorChecked: boolean
}

/** A ballot that is queued or being verified. */
interface PendingBallot {
  readonly job: BallotJob
  urgency: VerificationPriority
  isOnThread: boolean
  tries: number
  lastCaller: Caller
  /** When the ballot's verification was first requested, by the monotonic clock. */
  readonly requestedAt: number
}

interface Thread {
  readonly worker: Worker
  /** The elections that the thread has cached, so that their JSON need not be sent again. */
  readonly elections: VerifierElectionCache<true>
  /** The thread's batches by number, in the order in which it processes them. */
  readonly batches: Map<number, readonly PendingBallot[]>
  /** When the thread began its current batch, by the monotonic clock. */
  batchStartedAt: number
}

const VALID: BallotOutcome = { verdict: ok(undefined), accelerator: 'right' }
const NO_ACCELERATOR = new Uint8Array()
const URGENCIES: readonly VerificationPriority[] = ['urgent', 'normal', 'background']

/** Starts the threads and returns the verifier at once. Ballots wait until a thread is ready. */
export function createVerifierPool(options: VerifierPoolOptions): BallotVerifier {
  return new VerifierPool(options)
}

class VerifierPool implements BallotVerifier {
  readonly #options: VerifierPoolOptions
  readonly #maxJobs: number
  readonly #meter: Meter
  readonly #threads = new Set<Thread>()
  /** The waiting ballots by urgency, in order of arrival. */
  readonly #queues: Readonly<Record<VerificationPriority, PendingBallot[]>> = {
    urgent: [],
    normal: [],
    background: [],
  }
  /** The ballots that are queued or being verified, by id. */
  readonly #pending = new Map<string, PendingBallot>()
  readonly #roomWaiters: (() => void)[] = []
  #nextBatchNumber = 0
  /** Average time to verify one ballot, in milliseconds. The initial value is a guess. */
  #ballotMs = 1
  /** Number of threads that have died since the last result arrived. */
  #deaths = 0
  /** Number of consecutive batches that have overtaken the ballots in the `background` queue. */
  #overtaken = 0
  /** When a call last had few ballots, and the timer that runs while such ballots are gathered. */
  #dispatch: NodeJS.Immediate | undefined
  #isStopped = false

  constructor(options: VerifierPoolOptions) {
    assert(options.threads >= 1, 'a pool has a thread')
    this.#options = options
    this.#maxJobs = options.maxJobs ?? MAX_VERIFIER_JOBS
    this.#meter = options.meter ?? NO_METER
    for (let count = 0; count < options.threads; count++) this.#startThread()
  }

  verify(
    jobs: readonly BallotJob[],
    urgency: VerificationPriority,
  ): Promise<readonly BallotOutcome[] | 'busy'> {
    const isFull = urgency !== 'urgent' && this.#queues[urgency].length + jobs.length > this.#maxJobs
    if (isFull) this.#meter.countRefusedBallots(jobs.length)
    if (this.#isStopped || isFull) return Promise.resolve('busy')
    if (jobs.length === 0) return Promise.resolve([])

    // One promise for the whole call, because a promise for each ballot would cost several objects.
    return new Promise((resolve) =>
      this.#enqueueAll(jobs, urgency, { outcomes: [], missingCount: jobs.length, isBusy: false, resolve }),
    )
  }

  countPending(): number {
    return [...this.#pending.values()].filter(({ urgency }) => urgency !== 'background').length
  }

  waitForRoom(): Promise<void> {
    if (this.#hasRoom()) return Promise.resolve()
    return new Promise((resolve) => this.#roomWaiters.push(resolve))
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    clearImmediate(this.#dispatch)

    const threads = [...this.#threads]
    this.#threads.clear()
    await Promise.all(threads.map(({ worker }) => worker.terminate()))

    for (const queue of Object.values(this.#queues)) queue.length = 0
    for (const ballot of this.#pending.values()) deliverBallotResult(ballot, 'busy')
    this.#pending.clear()
    this.#wakeRoomWaiters()
  }

  #hasRoom(): boolean {
    return this.#isStopped || this.#queues.normal.length < this.#maxJobs / 2
  }

  #wakeRoomWaiters(): void {
    if (this.#hasRoom()) for (const wake of this.#roomWaiters.splice(0)) wake()
  }

  #enqueueAll(jobs: readonly BallotJob[], urgency: VerificationPriority, call: Call): void {
    const now = performance.now()
    for (const [index, job] of jobs.entries()) this.#enqueueBallot(job, urgency, now, call, index)

    const areFew = urgency === 'normal' && this.#queues.normal.length <= FEW_BALLOTS
    if (!areFew) return void this.#dispatchBatches()

    // The ballots that `cast-batches.ts` has held arrive one by one in this turn of the event loop.
    this.#dispatch ??= setImmediate(() => {
      this.#dispatch = undefined
      this.#dispatchBatches()
    })
  }

  #enqueueBallot(
    job: BallotJob,
    urgency: VerificationPriority,
    requestedAt: number,
    call: Call,
    index: number,
  ): void {
    const known = this.#pending.get(job.id)
    const isAcceleratorChecked =
      known === undefined ||
      equalBytes(known.job.accelerator ?? NO_ACCELERATOR, job.accelerator ?? NO_ACCELERATOR)
    const lastCaller: Caller = { call, index, earlier: known?.lastCaller, isAcceleratorChecked }

    if (known === undefined) {
      const ballot: PendingBallot = { job, urgency, isOnThread: false, tries: 0, lastCaller, requestedAt }
      this.#pending.set(job.id, ballot)
      this.#queues[urgency].push(ballot)
      return
    }

    known.lastCaller = lastCaller
    const isMoreUrgent = URGENCIES.indexOf(urgency) < URGENCIES.indexOf(known.urgency)
    if (!isMoreUrgent) return

    if (!known.isOnThread) {
      const queue = this.#queues[known.urgency]
      this.#queues[urgency].push(...queue.splice(queue.indexOf(known), 1))
    }
    known.urgency = urgency
  }

  /**
   * Gives batches to the threads that have space, starting with the thread that has the fewest batches. This
   * makes room in the queues.
   */
  #dispatchBatches(): void {
    for (;;) {
      const [thread] = [...this.#threads].sort((a, b) => a.batches.size - b.batches.size)
      if (thread === undefined || thread.batches.size >= WORKER_BATCHES) break

      const ballots = this.#takeNextBatch(thread.batches.size > 0)
      if (ballots.length === 0) break
      this.#sendBatch(thread, groupBallotsByElection(ballots))
    }

    this.#wakeRoomWaiters()
  }

  /**
   * Takes the next batch of the most urgent ballots. A busy thread normally gets a batch only if the batch is
   * full or urgent, because a partly filled batch can keep growing until the thread is free.
   */
  #takeNextBatch(isThreadBusy: boolean): readonly PendingBallot[] {
    const highestUrgency = URGENCIES.find((urgency) => this.#queues[urgency].length > 0)
    if (highestUrgency === undefined) return []

    const isOverdue = highestUrgency !== 'urgent' && this.#overtaken >= MAX_OVERTAKING_BATCHES
    const urgency = isOverdue && this.#queues.background.length > 0 ? 'background' : highestUrgency
    const queue = this.#queues[urgency]
    const { count, isFull } = chooseBatchSize(queue, Math.floor(VERIFIER_BATCH_MS / this.#ballotMs))
    if (isThreadBusy && !isFull && urgency !== 'urgent' && !isOverdue) return []

    if (urgency === 'background' || this.#queues.background.length === 0) this.#overtaken = 0
    else this.#overtaken++

    const ballots = queue.splice(0, count)
    for (const ballot of ballots) ballot.isOnThread = true
    return ballots
  }

  #sendBatch(thread: Thread, groups: ReadonlyMap<AnyElection, readonly PendingBallot[]>): void {
    const number = this.#nextBatchNumber++
    const elections = [...groups].map(([election, { length }]): BatchElection => {
      const hash = toHex(election.hash)
      if (thread.elections.get(hash) === true) return { hash, ballots: length }
      thread.elections.add(hash, election, true)
      return { hash, json: election.json, ballots: length }
    })

    const ballots = ([] as PendingBallot[]).concat(...groups.values())
    const parts: Uint8Array[] = []
    for (const { job } of ballots) parts.push(job.encoded, job.accelerator ?? NO_ACCELERATOR)
    const bytes = concatAll(parts)
    const lengths = parts.map(({ length }) => length)

    const replacements = new Map<number, BallotReplacement>()
    const limited = new Map<number, LimitJob>()
    for (const [index, { job }] of ballots.entries()) {
      if (job.replacement) replacements.set(index, job.replacement)
      if (job.limited) limited.set(index, job.limited)
    }

    const wantsAccelerator = ballots.map(({ job }) => job.wantsAccelerator === true)
    const batch: VerifierBatch = {
      number,
      elections,
      bytes,
      lengths,
      wantsAccelerator,
      replacements,
      limited,
    }

    if (thread.batches.size === 0) thread.batchStartedAt = performance.now()
    thread.batches.set(number, ballots)
    thread.worker.postMessage(batch, [bytes.buffer as ArrayBuffer])
  }

  #startThread(): void {
    const worker = startThread(this.#options.program ?? 'verifier-worker', import.meta.url, undefined, {
      resourceLimits: { maxYoungGenerationSizeMb: WORKER_YOUNG_MIB },
    })
    const thread: Thread = {
      worker,
      elections: new VerifierElectionCache(),
      batches: new Map(),
      batchStartedAt: 0,
    }
    this.#threads.add(thread)

    worker.on('message', (results: BatchResults) => this.#receiveResults(thread, results))
    worker.on('error', (error: Error) => this.#replaceThread(thread, error.message))
    worker.on('exit', (code) => this.#replaceThread(thread, `it ended with code ${code}`))
  }

  #receiveResults(thread: Thread, { number, outcomes }: BatchResults): void {
    const ballots = thread.batches.get(number)
    if (ballots === undefined) return

    assert(ballots.length === outcomes.length, 'a verdict comes for each ballot')
    thread.batches.delete(number)
    this.#deaths = 0
    this.#recordBatchTime(thread, ballots)

    for (const [index, ballot] of ballots.entries()) {
      this.#pending.delete(ballot.job.id)
      const outcome = outcomes[index] ?? 'busy'
      deliverBallotResult(ballot, outcome === true ? VALID : outcome)
    }

    this.#dispatchBatches()
  }

  #recordBatchTime(thread: Thread, ballots: readonly PendingBallot[]): void {
    const now = performance.now()
    const tookMs = now - thread.batchStartedAt
    // Average this batch's time per ballot with the previous estimate.
    this.#ballotMs = Math.max(0.01, (this.#ballotMs + tookMs / ballots.length) / 2)

    const [first] = ballots
    assert(first !== undefined, 'a batch has a ballot')
    const waitedMs = thread.batchStartedAt - first.requestedAt
    this.#meter.recordVerifiedBatch({ ballots: ballots.length, urgency: first.urgency, waitedMs, tookMs })
    thread.batchStartedAt = now
  }

  /** Replaces a thread that died, and puts its ballots at the front of their queues. */
  #replaceThread(thread: Thread, reason: string): void {
    if (!this.#threads.delete(thread)) return
    const { logger, onFailure } = this.#options
    logger.warn('a thread that verifies ballots died', { reason })

    const ballots = [...thread.batches.values()].flat()
    for (const urgency of URGENCIES) this.#requeueBallots(urgency, ballots)

    this.#deaths++
    if (this.#deaths >= MAX_THREAD_DEATHS) {
      onFailure(new NodeError('failed', `threads that verify ballots die one after the other: ${reason}`))
      return
    }

    this.#startThread()
    this.#dispatchBatches()
  }

  #requeueBallots(urgency: VerificationPriority, ballots: readonly PendingBallot[]): void {
    const toRetry: PendingBallot[] = []
    for (const ballot of ballots) {
      if (ballot.urgency !== urgency) continue

      ballot.tries++
      ballot.isOnThread = false
      if (ballot.tries < MAX_BALLOT_TRIES) {
        toRetry.push(ballot)
      } else {
        this.#pending.delete(ballot.job.id)
        deliverBallotResult(ballot, 'busy')
      }
    }
    this.#queues[urgency].unshift(...toRetry)
  }
}

/** Gives a ballot's result to all calls that asked for it. */
function deliverBallotResult(ballot: PendingBallot, result: BallotResult): void {
  for (let caller: Caller | undefined = ballot.lastCaller; caller !== undefined; caller = caller.earlier) {
    const { call, index, isAcceleratorChecked } = caller
    if (result === 'busy') call.isBusy = true
    else call.outcomes[index] = isAcceleratorChecked ? result : { ...result, accelerator: 'none' }

    call.missingCount--
    if (call.missingCount === 0) call.resolve(call.isBusy ? 'busy' : call.outcomes)
  }
}

/**
 * Returns how many ballots from a queue go into the next batch. `inTime` is the number of ballots that a
 * thread can verify in `VERIFIER_BATCH_MS`; a batch of ballots with accelerators may exceed it. The batch's
 * size in bytes is also limited, because `inTime` might have been measured with much smaller ballots. A
 * ballot that was on a thread that died gets a batch of its own.
 */
function chooseBatchSize(
  queue: readonly PendingBallot[],
  inTime: number,
): { readonly count: number; readonly isFull: boolean } {
  let acceleratedBytes = 0
  let ballotBytes = 0
  for (const [count, { job, tries }] of queue.entries()) {
    if (tries > 0) return { count: Math.max(1, count), isFull: true }

    acceleratedBytes += job.encoded.length + (job.accelerator?.length ?? Number.POSITIVE_INFINITY)
    ballotBytes += job.encoded.length
    const fits = count === 0 || (count < inTime ? ballotBytes : acceleratedBytes) <= ACCELERATED_BATCH_BYTES
    if (!fits || count === MAX_VERIFIER_BATCH) return { count, isFull: true }
  }
  return { count: queue.length, isFull: queue.length === MAX_VERIFIER_BATCH }
}

/** Groups ballots by election, because a batch names each election only once. */
function groupBallotsByElection(
  ballots: readonly PendingBallot[],
): ReadonlyMap<AnyElection, readonly PendingBallot[]> {
  const groups = new Map<AnyElection, PendingBallot[]>()
  for (const ballot of ballots) {
    appendTo(groups, ballot.job.election, ballot)
  }
  return groups
}
