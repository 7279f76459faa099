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
import { assert, concatAll, equalBytes, ok, toHex } from '../../core/base/index.ts'
import type {
  AnyElection,
  BallotOutcome,
  BallotRefusal,
  BallotReplacement,
} from '../../core/election/index.ts'
import { NodeError } from '../error.ts'
import { type Meter, NO_METER } from '../metrics/meter.ts'
import type { Logger } from '../system/log/logger.ts'
import { startThread } from '../system/threads/start-thread.ts'
import { VerifierElectionCache } from './election-cache.ts'
import {
  ACCELERATED_BATCH_BYTES,
  CROWD_GAP_MS,
  FEW_BALLOTS,
  MAX_BALLOT_TRIES,
  MAX_OVERTAKING_BATCHES,
  MAX_THREAD_DEATHS,
  MAX_VERIFIER_BATCH,
  MAX_VERIFIER_JOBS,
  VERIFIER_BATCH_MS,
  VERIFIER_GATHER_MS,
  WORKER_BATCHES,
  WORKER_YOUNG_MIB,
} from './limits.ts'
import type { BallotJob, BallotVerifier, VerificationPriority } from './verifier.ts'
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
  readonly given: BallotOutcome[]
  missing: number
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
  readonly isChecked: boolean
}

/** A ballot that is queued or being verified. */
interface Item {
  readonly job: BallotJob
  urgency: VerificationPriority
  isUnderWay: boolean
  tries: number
  asker: Caller
  /** When the ballot's verification was first requested, by the monotonic clock. */
  readonly since: number
}

interface Thread {
  readonly worker: Worker
  /** The elections that the thread has cached, so that their JSON need not be sent again. */
  readonly known: VerifierElectionCache<true>
  /** The thread's batches by number, in the order in which it processes them. */
  readonly batches: Map<number, readonly Item[]>
  since: number
}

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
  readonly #queues: Readonly<Record<VerificationPriority, Item[]>> = {
    urgent: [],
    normal: [],
    background: [],
  }
  /** The ballots that are queued or being verified, by id. */
  readonly #items = new Map<string, Item>()
  #waiting: (() => void)[] = []
  #numbers = 0
  /** Average time to verify one ballot, in milliseconds. The initial value is a guess. */
  #ballotMs = 1
  /** Number of threads that have died since the last result arrived. */
  #deaths = 0
  /** Number of consecutive batches that have overtaken the ballots in the `background` queue. */
  #overtaken = 0
  /** When a call last had few ballots, and the timer that runs while such ballots are gathered. */
  #fewAt = Number.NEGATIVE_INFINITY
  #gathering: NodeJS.Timeout | undefined
  #isStopped = false

  constructor(options: VerifierPoolOptions) {
    assert(options.threads >= 1, 'a pool has a thread')
    this.#options = options
    this.#maxJobs = options.maxJobs ?? MAX_VERIFIER_JOBS
    this.#meter = options.meter ?? NO_METER
    for (let count = 0; count < options.threads; count++) this.#start()
  }

  verify(
    jobs: readonly BallotJob[],
    urgency: VerificationPriority,
  ): Promise<readonly BallotOutcome[] | 'busy'> {
    const isFull = urgency !== 'urgent' && this.#queues[urgency].length + jobs.length > this.#maxJobs
    if (isFull) this.#meter.turnedAway(jobs.length)
    if (this.#isStopped || isFull) return Promise.resolve('busy')
    if (jobs.length === 0) return Promise.resolve([])
    // One promise for the whole call, because a promise for each ballot would cost several objects.
    return new Promise((resolve) =>
      this.#enqueueAll(jobs, urgency, { given: [], missing: jobs.length, isBusy: false, resolve }),
    )
  }

  pending(): number {
    return [...this.#items.values()].filter(({ urgency }) => urgency !== 'background').length
  }

  room(): Promise<void> {
    if (this.#isStopped || this.#hasRoom()) return Promise.resolve()
    return new Promise((resolve) => this.#waiting.push(resolve))
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    clearTimeout(this.#gathering)
    const threads = [...this.#threads]
    this.#threads.clear()
    await Promise.all(threads.map(({ worker }) => worker.terminate()))
    const items = [...this.#items.values()]
    for (const queue of Object.values(this.#queues)) queue.length = 0
    this.#items.clear()
    for (const item of items) deliverResult(item, 'busy')
    this.#tellWaiting()
  }

  #hasRoom(): boolean {
    return this.#queues.normal.length < this.#maxJobs / 2
  }

  #tellWaiting(): void {
    if (!this.#isStopped && !this.#hasRoom()) return
    const waiting = this.#waiting
    this.#waiting = []
    for (const tell of waiting) tell()
  }

  #enqueueAll(jobs: readonly BallotJob[], urgency: VerificationPriority, call: Call): void {
    const since = performance.now()
    for (const [index, job] of jobs.entries()) this.#enqueue(job, urgency, since, call, index)
    // Separate voters come a few at a time. If they keep coming, wait a moment, because a batch costs less.
    const areFew = urgency === 'normal' && this.#queues.normal.length <= FEW_BALLOTS
    const isCrowd = areFew && since - this.#fewAt < CROWD_GAP_MS
    if (areFew) this.#fewAt = since
    if (!areFew) this.#dispatch()
    // The ballots that `cast-batches.ts` has held arrive one by one in this turn of the event loop.
    else if (!isCrowd) setImmediate(() => this.#dispatch())
    else
      this.#gathering ??= setTimeout(() => {
        this.#gathering = undefined
        this.#dispatch()
      }, VERIFIER_GATHER_MS)
  }

  #enqueue(job: BallotJob, urgency: VerificationPriority, since: number, call: Call, index: number): void {
    const known = this.#items.get(job.id)
    const isChecked =
      known === undefined ||
      equalBytes(known.job.accelerator ?? NO_ACCELERATOR, job.accelerator ?? NO_ACCELERATOR)
    const asker: Caller = { call, index, earlier: known?.asker, isChecked }
    if (known === undefined) {
      const item: Item = { job, urgency, isUnderWay: false, tries: 0, asker, since }
      this.#items.set(job.id, item)
      this.#queues[urgency].push(item)
      return
    }
    known.asker = asker
    if (URGENCIES.indexOf(urgency) >= URGENCIES.indexOf(known.urgency)) return
    if (!known.isUnderWay) {
      const queue = this.#queues[known.urgency]
      this.#queues[urgency].push(...queue.splice(queue.indexOf(known), 1))
    }
    known.urgency = urgency
  }

  /**
   * Gives batches to the threads that have space, starting with the thread that has the fewest batches. This
   * makes room in the queues.
   */
  #dispatch(): void {
    for (;;) {
      const [thread] = [...this.#threads].sort((a, b) => a.batches.size - b.batches.size)
      if (thread === undefined || thread.batches.size >= WORKER_BATCHES) break
      const items = this.#nextItems(thread.batches.size > 0)
      if (items.length === 0) break
      this.#hand(thread, byElection(items))
    }
    this.#tellWaiting()
  }

  /**
   * Takes the next batch of the most urgent ballots. A busy thread normally gets a batch only if the batch is
   * full or urgent, because a partly filled batch can keep growing until the thread is free.
   */
  #nextItems(isBusy: boolean): readonly Item[] {
    const first = URGENCIES.find((one) => this.#queues[one].length > 0)
    if (first === undefined) return []
    const isOverdue = first !== 'urgent' && this.#overtaken >= MAX_OVERTAKING_BATCHES
    const urgency = isOverdue && this.#queues.background.length > 0 ? 'background' : first
    const queue = this.#queues[urgency]
    const { count, isFull } = batchOf(queue, Math.floor(VERIFIER_BATCH_MS / this.#ballotMs))
    if (isBusy && !isFull && urgency !== 'urgent' && !isOverdue) return []
    if (urgency === 'background' || this.#queues.background.length === 0) this.#overtaken = 0
    else this.#overtaken++
    const items = queue.splice(0, count)
    for (const item of items) item.isUnderWay = true
    return items
  }

  #hand(thread: Thread, groups: ReadonlyMap<AnyElection, readonly Item[]>): void {
    const number = this.#numbers++
    const elections = [...groups].map(([election, { length }]): BatchElection => {
      const hash = toHex(election.hash)
      if (thread.known.get(hash) === true) return { hash, ballots: length }
      thread.known.add(hash, election, true)
      return { hash, json: election.json, ballots: length }
    })
    const items = ([] as Item[]).concat(...groups.values())
    const parts: Uint8Array[] = []
    for (const { job } of items) parts.push(job.encoded, job.accelerator ?? NO_ACCELERATOR)
    const bytes = concatAll(parts)
    const lengths = parts.map(({ length }) => length)
    const replacements = new Map<number, BallotReplacement>()
    for (const [index, { job }] of items.entries())
      if (job.replacement) replacements.set(index, job.replacement)
    const batch: VerifierBatch = {
      number,
      elections,
      bytes,
      lengths,
      wanted: items.map(({ job }) => job.wantsAccelerator === true),
      replacements,
    }
    if (thread.batches.size === 0) thread.since = performance.now()
    thread.batches.set(number, items)
    thread.worker.postMessage(batch, [bytes.buffer as ArrayBuffer])
  }

  #start(): void {
    const worker = startThread(this.#options.program ?? 'verifier-worker', import.meta.url, undefined, {
      resourceLimits: { maxYoungGenerationSizeMb: WORKER_YOUNG_MIB },
    })
    const thread: Thread = { worker, known: new VerifierElectionCache(), batches: new Map(), since: 0 }
    this.#threads.add(thread)
    worker.on('message', (results: BatchResults) => this.#take(thread, results))
    worker.on('error', (error) => this.#replace(thread, error.message))
    worker.on('exit', (code) => this.#replace(thread, `it ended with code ${code}`))
  }

  #take(thread: Thread, { number, faults, accelerators, made }: BatchResults): void {
    const items = thread.batches.get(number)
    if (items === undefined) return
    assert(items.length === faults.length, 'a verdict comes for each ballot')
    thread.batches.delete(number)
    this.#deaths = 0
    const now = performance.now()
    // Average this batch's time per ballot with the previous estimate.
    this.#ballotMs = Math.max(0.01, (this.#ballotMs + (now - thread.since) / items.length) / 2)
    const { urgency, since } = items[0]!
    const [waitedMs, tookMs] = [thread.since - since, now - thread.since]
    this.#meter.verified({ ballots: items.length, urgency, waitedMs, tookMs })
    thread.since = now
    for (const [index, item] of items.entries()) {
      this.#items.delete(item.job.id)
      deliverResult(
        item,
        outcomeOf(faults[index] ?? null, accelerators[index] ?? 'none', made[index] ?? null),
      )
    }
    this.#dispatch()
  }

  /** Replaces a thread that died, and puts its ballots at the front of their queues. */
  #replace(thread: Thread, reason: string): void {
    if (!this.#threads.delete(thread)) return
    const { logger, onFailure } = this.#options
    logger.warn('a thread that verifies ballots died', { reason })
    const items = [...thread.batches.values()].flat()
    for (const urgency of URGENCIES) this.#putBack(urgency, items)
    this.#deaths++
    if (this.#deaths >= MAX_THREAD_DEATHS) {
      onFailure(new NodeError('failed', `threads that verify ballots die one after the other: ${reason}`))
      return
    }
    this.#start()
    this.#dispatch()
  }

  #putBack(urgency: VerificationPriority, items: readonly Item[]): void {
    const again: Item[] = []
    for (const item of items.filter((one) => one.urgency === urgency)) {
      item.tries++
      item.isUnderWay = false
      if (item.tries < MAX_BALLOT_TRIES) {
        again.push(item)
        continue
      }
      this.#items.delete(item.job.id)
      deliverResult(item, 'busy')
    }
    this.#queues[urgency].unshift(...again)
  }
}

/** Gives a ballot's result to all calls that asked for it. */
function deliverResult(item: Item, verdict: BallotResult): void {
  for (let asker: Caller | undefined = item.asker; asker !== undefined; asker = asker.earlier) {
    const { call, index, isChecked } = asker
    if (verdict === 'busy') call.isBusy = true
    else call.given[index] = isChecked ? verdict : { ...verdict, accelerator: 'none' }
    call.missing--
    if (call.missing === 0) call.resolve(call.isBusy ? 'busy' : call.given)
  }
}

/**
 * Returns how many ballots from a queue go into the next batch. `inTime` is the number of ballots that a
 * thread can verify in `VERIFIER_BATCH_MS`; a batch of ballots with accelerators may exceed it. The batch's
 * size in bytes is also limited, because `inTime` might have been measured with much smaller ballots. A
 * ballot that was on a thread that died gets a batch of its own.
 */
function batchOf(
  queue: readonly Item[],
  inTime: number,
): { readonly count: number; readonly isFull: boolean } {
  let bytes = 0
  let ballotBytes = 0
  for (const [count, { job, tries }] of queue.entries()) {
    if (tries > 0) return { count: Math.max(1, count), isFull: true }
    bytes += job.encoded.length + (job.accelerator?.length ?? Number.POSITIVE_INFINITY)
    ballotBytes += job.encoded.length
    const fits = count === 0 || (count < inTime ? ballotBytes : bytes) <= ACCELERATED_BATCH_BYTES
    if (!fits || count === MAX_VERIFIER_BATCH) return { count, isFull: true }
  }
  return { count: queue.length, isFull: queue.length === MAX_VERIFIER_BATCH }
}

function outcomeOf(
  fault: BallotRefusal | null,
  accelerator: BallotOutcome['accelerator'],
  made: Uint8Array | null,
): BallotOutcome {
  const verdict: BallotOutcome['verdict'] = fault === null ? ok(undefined) : { ok: false, error: fault }
  return made === null ? { verdict, accelerator } : { verdict, accelerator, made }
}

/** Groups ballots by election, because a batch names each election only once. */
function byElection(items: readonly Item[]): ReadonlyMap<AnyElection, readonly Item[]> {
  const groups = new Map<AnyElection, Item[]>()
  for (const item of items) {
    const group = groups.get(item.job.election)
    if (group === undefined) groups.set(item.job.election, [item])
    else group.push(item)
  }
  return groups
}
