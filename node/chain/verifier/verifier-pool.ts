/**
 * Verifies ballots on worker threads. Ballots wait in one queue for each urgency level, and are sent to the
 * threads as batches of bytes. A batch can mix ballots from different elections. The main thread only
 * forwards batches and results. The batch size depends on how long recent batches took, so that each batch
 * finishes quickly and urgent ballots never wait long. Ballots with accelerators (extra data that speeds up
 * verification) are cheap to verify only in large batches, so their batches may be larger.
 *
 * A proposal and gossip often bring the same ballots at about the same time. So an urgent call joins the
 * ballots that already wait and moves them forward, and later calls join the urgent ballots. Other ballots need
 * no index, because the mempool drops duplicates.
 *
 * A thread that dies is replaced. Its ballots are verified again, each in a batch of its own, because one of
 * them might have killed the thread. A ballot whose verification repeatedly kills its thread gets the answer
 * `busy`. If threads keep dying without returning any result, the node assumes that the machine is faulty and
 * stops.
 *
 * No library for thread pools is used, because priorities, batches and recovery would still need our own
 * code.
 */
import type { Worker } from 'node:worker_threads'
import { assert } from '../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { ok } from '../../../core/base/result.ts'
import type { BallotReplacement } from '../../../core/election/ballots/replacement.ts'
import type { BallotOutcome } from '../../../core/election/batch-verification/verify-accelerated.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { NodeError } from '../../system/error.ts'
import type { Logger } from '../../system/log/logger.ts'
import { type Meter, NO_METER, type VerificationPriority } from '../../system/meter.ts'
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
  readonly urgency: VerificationPriority
  /** When the call was made, by the monotonic clock. */
  readonly madeAt: number
  readonly outcomes: BallotOutcome[]
  missingCount: number
  isBusy: boolean
  readonly resolve: (outcomes: readonly BallotOutcome[] | 'busy') => void
}

/** A ballot that is queued or being verified for a call, in which it has this index. */
interface PendingBallot {
  readonly job: BallotJob
  readonly call: Call
  readonly index: number
  tries: number
  /** The same ballot in another call, which waits for this one's result. Only urgent work is joined. */
  joined: PendingBallot | undefined
}

interface Thread {
  readonly worker: Worker
  /** The elections that the thread has cached, so that their JSON need not be sent again. */
  readonly elections: VerifierElectionCache<true>
  /** The thread's batches by number, in the order in which it processes them. */
  readonly batches: Map<number, readonly PendingBallot[]>
  /** When the thread began its current batch, by the monotonic clock. */
  batchStartedAt: number
  /** The buffers that came back with results. The next batches reuse them. */
  readonly spareBuffers: ArrayBuffer[]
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
  readonly #queues: Record<VerificationPriority, PendingBallot[]> = {
    urgent: [],
    normal: [],
    background: [],
  }
  /** The ballots that are queued or being verified for an urgent call, by id. */
  readonly #urgent = new Map<string, PendingBallot>()
  readonly #roomWaiters: (() => void)[] = []
  #nextBatchNumber = 0
  /** Average time to verify one ballot, in milliseconds. The initial value is a guess. */
  #ballotMs = 1
  /** Number of threads that have died since the last result arrived. */
  #deaths = 0
  /** Number of consecutive batches that have overtaken the ballots in the `background` queue. */
  #overtaken = 0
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
    const { promise, resolve } = Promise.withResolvers<readonly BallotOutcome[] | 'busy'>()
    const madeAt = performance.now()
    const outcomes = Array<BallotOutcome>(jobs.length)
    const call: Call = { urgency, madeAt, outcomes, missingCount: jobs.length, isBusy: false, resolve }
    const ballots = jobs.map(
      (job, index): PendingBallot => ({ job, call, index, tries: 0, joined: undefined }),
    )
    if (urgency === 'urgent') this.#enqueueUrgent(ballots)
    else this.#queues[urgency].push(...ballots.filter((ballot) => !this.#joinUrgent(ballot)))

    const areFew = urgency === 'normal' && this.#queues.normal.length <= FEW_BALLOTS
    if (areFew) this.#dispatchAfterTurn()
    else this.#dispatchBatches()
    return promise
  }

  countPending(): number {
    return this.#listPending().filter((ballot) => urgencyOf(ballot) !== 'background').length
  }

  waitForRoom(): Promise<void> {
    if (this.#hasRoom()) return Promise.resolve()
    return new Promise((resolve) => this.#roomWaiters.push(resolve))
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    clearImmediate(this.#dispatch)

    const pending = this.#listPending()
    const threads = [...this.#threads]
    this.#threads.clear()
    for (const urgency of URGENCIES) this.#queues[urgency] = []
    await Promise.all(threads.map(({ worker }) => worker.terminate()))

    for (const ballot of pending) this.#deliverResult(ballot, 'busy')
    this.#wakeRoomWaiters()
  }

  #hasRoom(): boolean {
    return this.#isStopped || this.#queues.normal.length < this.#maxJobs / 2
  }

  #wakeRoomWaiters(): void {
    if (this.#hasRoom()) for (const wake of this.#roomWaiters.splice(0)) wake()
  }

  /** Lists the ballots that are being verified or queued. */
  #listPending(): readonly PendingBallot[] {
    const batches = [...this.#threads].flatMap(({ batches }) => [...batches.values()])
    return ([] as PendingBallot[]).concat(...batches, ...Object.values(this.#queues))
  }

  /** Lets a ballot wait for the result of an equal urgent ballot. Returns false if there is none. */
  #joinUrgent(ballot: PendingBallot): boolean {
    const urgent = this.#urgent.get(ballot.job.id)
    if (urgent === undefined || !hasSameAccelerator(urgent, ballot)) return false

    ballot.joined = urgent.joined
    urgent.joined = ballot
    return true
  }

  #enqueueUrgent(ballots: readonly PendingBallot[]): void {
    const added = new Set<PendingBallot>()
    for (const ballot of ballots) {
      if (this.#joinUrgent(ballot)) continue
      this.#urgent.set(ballot.job.id, ballot)
      added.add(ballot)
    }

    for (const earlier of this.#listPending()) {
      const ballot = this.#urgent.get(earlier.job.id)
      if (ballot === undefined || earlier.joined !== undefined) continue
      if (!hasSameAccelerator(earlier, ballot) || !added.delete(ballot)) continue
      earlier.joined = ballot
      this.#urgent.set(earlier.job.id, earlier)
    }

    const queues = this.#queues
    for (const urgency of ['normal', 'background'] as const) {
      queues.urgent = queues.urgent.concat(queues[urgency].filter(({ joined }) => joined !== undefined))
      queues[urgency] = queues[urgency].filter(({ joined }) => joined === undefined)
    }
    queues.urgent = queues.urgent.concat([...added])
  }

  /** Waits for more ballots, because those that `cast-batches.ts` has held arrive one by one in this turn. */
  #dispatchAfterTurn(): void {
    this.#dispatch ??= setImmediate(() => {
      this.#dispatch = undefined
      this.#dispatchBatches()
    })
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
      this.#sendBatch(
        thread,
        Map.groupBy(ballots, ({ job }) => job.election),
      )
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

    return queue.splice(0, count)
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
    const batch: VerifierBatch = { number, elections, ...packBallots(ballots, thread.spareBuffers.pop()) }

    if (thread.batches.size === 0) thread.batchStartedAt = performance.now()
    thread.batches.set(number, ballots)
    thread.worker.postMessage(batch, [batch.bytes.buffer])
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
      spareBuffers: [],
    }
    this.#threads.add(thread)

    worker.on('message', (results: BatchResults) => this.#receiveResults(thread, results))
    worker.on('error', (error: Error) => this.#replaceThread(thread, error.message))
    worker.on('exit', (code) => this.#replaceThread(thread, `it ended with code ${code}`))
  }

  #receiveResults(thread: Thread, { number, isUsual, unusual, buffer }: BatchResults): void {
    const ballots = thread.batches.get(number)
    if (ballots === undefined) return

    assert(ballots.length === isUsual.length, 'a verdict comes for each ballot')
    thread.batches.delete(number)
    this.#deaths = 0
    this.#recordBatchTime(thread, ballots)
    if (buffer.byteLength <= ACCELERATED_BATCH_BYTES) thread.spareBuffers.push(buffer)

    ballots.forEach((ballot, index) => {
      this.#deliverResult(ballot, isUsual[index] === 1 ? VALID : (unusual.get(index) ?? 'busy'))
    })
    this.#dispatchBatches()
  }

  #recordBatchTime(thread: Thread, ballots: readonly PendingBallot[]): void {
    const now = performance.now()
    const tookMs = now - thread.batchStartedAt
    // Average this batch's time per ballot with the previous estimate.
    this.#ballotMs = Math.max(0.01, (this.#ballotMs + tookMs / ballots.length) / 2)

    const [first] = ballots
    assert(first !== undefined, 'a batch has a ballot')
    const waitedMs = thread.batchStartedAt - first.call.madeAt
    this.#meter.recordVerifiedBatch({ ballots: ballots.length, urgency: urgencyOf(first), waitedMs, tookMs })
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
      if (urgencyOf(ballot) !== urgency) continue

      ballot.tries++
      if (ballot.tries < MAX_BALLOT_TRIES) toRetry.push(ballot)
      else this.#deliverResult(ballot, 'busy')
    }
    this.#queues[urgency].unshift(...toRetry)
  }

  /** Gives a ballot's result to all calls that asked for it. */
  #deliverResult(verified: PendingBallot, result: BallotResult): void {
    if (this.#urgent.get(verified.job.id) === verified) this.#urgent.delete(verified.job.id)

    for (let ballot: PendingBallot | undefined = verified; ballot !== undefined; ballot = ballot.joined) {
      const { call, index } = ballot
      if (result === 'busy') call.isBusy = true
      else call.outcomes[index] = result

      call.missingCount--
      if (call.missingCount === 0) call.resolve(call.isBusy ? 'busy' : call.outcomes)
    }
  }
}

function urgencyOf({ call, joined }: PendingBallot): VerificationPriority {
  return joined === undefined ? call.urgency : 'urgent'
}

/** Whether two copies of a ballot can share a result, which also says whether the accelerator is right. */
function hasSameAccelerator({ job }: PendingBallot, other: PendingBallot): boolean {
  return equalBytes(job.accelerator ?? NO_ACCELERATOR, other.job.accelerator ?? NO_ACCELERATOR)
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
  for (let count = 0; count < queue.length; count++) {
    const { job, tries } = queue[count]!
    if (tries > 0) return { count: Math.max(1, count), isFull: true }

    acceleratedBytes += job.encoded.length + (job.accelerator?.length ?? Number.POSITIVE_INFINITY)
    ballotBytes += job.encoded.length
    const fits = count === 0 || (count < inTime ? ballotBytes : acceleratedBytes) <= ACCELERATED_BATCH_BYTES
    if (!fits || count === MAX_VERIFIER_BATCH) return { count, isFull: true }
  }
  return { count: queue.length, isFull: queue.length === MAX_VERIFIER_BATCH }
}

/** Writes ballots in the form in which a thread gets them. Uses the spare buffer if they fit into it. */
function packBallots(
  ballots: readonly PendingBallot[],
  spare: ArrayBuffer | undefined,
): Omit<VerifierBatch, 'number' | 'elections'> {
  const size = ballots.reduce((sum, { job }) => sum + job.encoded.length + (job.accelerator?.length ?? 0), 0)
  const buffer = spare !== undefined && spare.byteLength >= size ? spare : new ArrayBuffer(size)
  const bytes = new Uint8Array(buffer, 0, size)
  const lengths = new Uint32Array(2 * ballots.length)
  const wantingAccelerator = new Set<number>()
  const replacements = new Map<number, BallotReplacement>()
  const limited = new Map<number, LimitJob>()

  for (let index = 0, at = 0; index < ballots.length; index++) {
    const { job } = ballots[index]!
    const { encoded, accelerator = NO_ACCELERATOR } = job
    bytes.set(encoded, at)
    bytes.set(accelerator, at + encoded.length)
    at += encoded.length + accelerator.length
    lengths[2 * index] = encoded.length
    lengths[2 * index + 1] = accelerator.length

    if (job.wantsAccelerator === true && accelerator.length === 0) wantingAccelerator.add(index)
    if (job.replacement) replacements.set(index, job.replacement)
    if (job.limited) limited.set(index, job.limited)
  }
  return { bytes, lengths, wantingAccelerator, replacements, limited }
}
