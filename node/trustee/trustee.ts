/**
 * Runs a trustee, either inside a validator's daemon or on its own (`psephos trustee run`).
 *
 * It schedules the duties that the key holder finds (`keys/trustee/holder.ts`), asks the holder for each
 * transaction, and submits it. It knows only the trustee's public key.
 *
 * After a restart the trustee repeats all work that is not final yet (T23). Each administrator's elections have
 * their own queue of work, and the trustee keeps polling for new duties while that work runs.
 *
 * Remaining risks (docs/security/risks.md):
 * - An honest trustee can miss a deadline because of many invented trustees, four administrators' long counts
 *   at once, or repeated restarts. An exchange soon excludes an offline trustee.
 */

import { toHex } from '../../core/base/bytes.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { encodeTransaction, transactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { DueDuty, TrusteeKeyHolder } from '../keys/trustee-port.ts'
import { MAX_TRUSTEE_LANES, TRUSTEE_RETRY_MS } from '../safety/limits.ts'
import { JobLanes } from '../system/job-lanes.ts'
import type { Logger } from '../system/log/logger.ts'
import { retainKeys } from '../system/retain-keys.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import type { TrusteeBoard } from './board.ts'
import { MAX_ACTS_PER_ADMINISTRATOR } from './limits.ts'

export interface TrusteeDependencies {
  readonly clock: Clock
  readonly board: Pick<TrusteeBoard, 'submit' | 'isWaiting' | 'hasLeft'>
  readonly logger: Logger
  /** Called once for a fatal error, such as a damaged disk or a fork. */
  readonly onFailure: (error: unknown) => void
}

/** A transaction that is ready to be submitted, or was submitted. */
interface Submission {
  readonly bytes: Uint8Array
  readonly id: string
  /** When it was created or last submitted, by the monotonic clock. */
  readonly at: number
}

export class Trustee {
  readonly #dependencies: TrusteeDependencies
  readonly #holder: TrusteeKeyHolder
  /** The submitted transactions that are not final yet, by task key. A retry submits the same bytes. */
  readonly #submissions = new Map<string, Submission>()
  /** For each task that could not be done, the earliest time of the next attempt. */
  readonly #retryAt = new Map<string, number>()
  readonly #lanes = new JobLanes(MAX_TRUSTEE_LANES)
  /** The keys of all tasks that the latest read of the duties found. */
  #taskKeys: ReadonlySet<string> = new Set()
  /**
   * The work, keyed by administrator. `#dueTasks` holds the tasks that the latest read found and that have not
   * started yet. `#passes` holds a promise for the current pass through the administrator's tasks.
   */
  #dueTasks = new Map<string, DueDuty[]>()
  readonly #passes = new Map<string, Promise<void>>()
  /** The administrators whose duties must be read again when their current pass ends. */
  readonly #outdated = new Set<string>()
  #timer: Timer | undefined
  readonly #refreshLock = new Mutex()
  #isAllowed = true
  #isRefreshQueued = false
  #isStopped = false

  /** The trustee stops the holder when it stops itself. */
  constructor(holder: TrusteeKeyHolder, dependencies: TrusteeDependencies) {
    this.#holder = holder
    this.#dependencies = dependencies
    holder.onChange((administrator) => this.#refreshAfterPass(administrator))
  }

  /**
   * Starts polling for duties. They are read now, after each call to `refreshDuties`, and on a timer. The
   * timer is needed because a submitted transaction might be lost at a time when no new blocks arrive.
   */
  start(): void {
    this.refreshDuties()
    this.#timer = this.#dependencies.clock.setTimer(TRUSTEE_RETRY_MS, () => this.start())
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#timer?.cancel()

    await this.#holder.stop()
    await this.#refreshLock.waitForUnlock()
    await Promise.all(this.#passes.values())
  }

  /**
   * Allows or forbids the trustee to act. Acting is allowed by default. A node forbids it while the node's
   * chain might be out of date.
   */
  setMayAct(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.refreshDuties()
  }

  /**
   * Reads the duties again, because a new block may have changed them. Any number of calls during one read
   * cause only one further read.
   */
  refreshDuties(): void {
    if (this.#isRefreshQueued || !this.#isActive()) return

    this.#isRefreshQueued = true
    void this.#refreshLock.runExclusive(async () => {
      this.#isRefreshQueued = false
      try {
        await this.#startDuePasses()
      } catch (error) {
        this.#stopOnFatalError(error)
      }
    })
  }

  /**
   * Like `refreshDuties`, but waits for the end of the administrator's current pass, before which no new task
   * could start. A read covers all elections, so a read for each task of a pass would take quadratic time.
   */
  #refreshAfterPass(administrator: string | undefined): void {
    if (administrator !== undefined && this.#passes.has(administrator)) this.#outdated.add(administrator)
    else this.refreshDuties()
  }

  #stopOnFatalError(error: unknown): void {
    if (this.#isStopped) return
    this.#isStopped = true
    this.#timer?.cancel()
    this.#dependencies.onFailure(error)
  }

  #isActive(): boolean {
    return this.#isAllowed && !this.#isStopped
  }

  /**
   * Reads the duties, forgets the finished ones, and starts a pass through each administrator's tasks. Does
   * not wait for these passes.
   */
  async #startDuePasses(): Promise<void> {
    if (!this.#isActive()) return
    const tasks = await this.#holder.readDuties()

    this.#taskKeys = new Set(tasks.map(({ key }) => key))
    retainKeys(this.#submissions, this.#taskKeys)
    retainKeys(this.#retryAt, this.#taskKeys)

    this.#dueTasks = Map.groupBy(tasks, ({ administrator }) => administrator)
    for (const administrator of [...this.#dueTasks.keys()])
      if (!this.#passes.has(administrator)) this.#startPass(administrator)
  }

  #startPass(administrator: string): void {
    const tasks = this.#dueTasks.get(administrator)
    if (tasks === undefined || !this.#isActive()) return
    this.#dueTasks.delete(administrator)

    const pass = this.#runPass(administrator, tasks)
      .catch((error: unknown) => this.#stopOnFatalError(error))
      .then(() => {
        this.#passes.delete(administrator)
        if (this.#outdated.delete(administrator)) this.refreshDuties()
        this.#startPass(administrator)
      })
    this.#passes.set(administrator, pass)
  }

  /**
   * Makes one pass over the duties in an administrator's elections. Submits at most
   * `MAX_ACTS_PER_ADMINISTRATOR` transactions. In a backlog, it makes those that can wait last, and submits
   * them together. They then share blocks, and each block makes every node read all live elections.
   */
  async #runPass(administrator: string, tasks: DueDuty[]): Promise<void> {
    const lastTriedAt = ({ key }: DueDuty): number =>
      this.#submissions.get(key)?.at ?? this.#retryAt.get(key) ?? -1
    const hasBacklog = tasks.length > MAX_ACTS_PER_ADMINISTRATOR
    const rank = (isDeferred: boolean | undefined): number => (hasBacklog && isDeferred ? 1 : 0)
    const byUrgency = (a: DueDuty, b: DueDuty): number =>
      rank(a.canWait) - rank(b.canWait) ||
      lastTriedAt(a) - lastTriedAt(b) ||
      rank(a.isStandby) - rank(b.isStandby)

    const batch: (readonly [DueDuty, Submission])[] = []
    let acts = 0
    await this.#holder.beginPass(administrator)
    for (const task of tasks.sort(byUrgency)) {
      if (!this.#isActive()) return
      if (acts === MAX_ACTS_PER_ADMINISTRATOR) {
        this.#outdated.add(administrator)
        break
      }
      await this.#lanes.run(administrator, async () => {
        const submission = await this.#prepareSubmission(task)
        if (submission === undefined || this.#isStopped) return
        acts++
        if (hasBacklog && task.canWait) batch.push([task, submission])
        else await this.#submit(task, submission)
      })
    }

    for (const [task, submission] of batch)
      await this.#lanes.run(
        administrator,
        async () => this.#isTaskStillNeeded(task) && this.#submit(task, submission),
      )
    await this.#holder.finishPass(administrator)
  }

  #isTaskStillNeeded({ key }: DueDuty): boolean {
    return this.#isActive() && this.#taskKeys.has(key)
  }

  /** Returns the transaction for a duty, unless it must wait or an earlier submission may still succeed. */
  async #prepareSubmission(task: DueDuty): Promise<Submission | undefined> {
    const { clock, board } = this.#dependencies
    if (!this.#isTaskStillNeeded(task)) return undefined

    const previous = this.#submissions.get(task.key)
    if (previous === undefined) return await this.#createSubmission(task)
    return board.isWaiting(previous.id) || clock.monotonic() - previous.at < TRUSTEE_RETRY_MS
      ? undefined
      : previous
  }

  async #submit({ key, fields }: DueDuty, submission: Submission): Promise<void> {
    const { clock, board } = this.#dependencies
    const logger = this.#dependencies.logger.child(fields)

    this.#submissions.set(key, { ...submission, at: clock.monotonic() })
    const { code, detail: reason } = await board.submit(submission.bytes)

    if (code === 'accepted' || code === 'known') logger.info('trustee: submitted its transaction', { code })
    // A peer can give any reason, so ask the board whether this one is true.
    else if (code === 'unknown-trustee' && (await board.hasLeft(this.#holder.publicKey))) {
      this.#submissions.delete(key)
      this.#retryAt.set(key, Number.POSITIVE_INFINITY)
      logger.warn('trustee: the validators have removed its key, so it takes no part in this key ceremony')
    } else logger.warn('trustee: its transaction was refused; submits it again', { code, reason })
  }

  async #createSubmission({ key, request, fields }: DueDuty): Promise<Submission | undefined> {
    const { clock } = this.#dependencies
    if (clock.monotonic() < (this.#retryAt.get(key) ?? 0)) return undefined

    const created = await this.#holder[request](key)
    if (created === undefined) return undefined

    if (created.ok) {
      await clock.pause()
      const id = toHex(transactionId(created.value))
      return { bytes: encodeTransaction(created.value), id, at: clock.monotonic() }
    }

    const logger = this.#dependencies.logger.child(fields)
    const { code, detail: reason } = created.error
    const isTemporary = code === 'later'
    this.#retryAt.set(key, isTemporary ? clock.monotonic() + TRUSTEE_RETRY_MS : Number.POSITIVE_INFINITY)
    if (isTemporary) logger.warn('trustee: cannot do its part yet and tries again', { reason })
    else if (code === 'refused') logger.error('trustee: refuses its part', { reason })
    else logger.error('trustee: cannot do its part with the seed of this home', { reason })
    return undefined
  }
}
