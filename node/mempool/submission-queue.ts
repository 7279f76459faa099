/**
 * Queues the transactions that clients submit. A node admits ballots to its mempool no faster than the
 * network makes them final. So even under overload, all validators have verified a ballot before it is
 * proposed. Ballots wait in this queue until they are admitted. Their clients get a delayed answer, so they
 * need not send the same ballots again and again.
 *
 * Requests take turns, a few transactions at a time, so that a voter does not wait behind thousands of
 * ballots from a single client.
 *
 * Gossiped ballots bypass this queue, and can take all the places that the mempool has for ballots. Even
 * then, the queue admits a ballot if its election holds less than its fair share of those places
 * (`shares.ts`). While the verifier is busy, the queue admits a transaction only if the transaction's group
 * has guaranteed space left (`space.ts`).
 *
 * The transactions in a request keep their order. They go to the mempool only when it is the client's turn to
 * use the main thread (`network/fair-scheduler.ts`).
 */
import type { OfferedTransaction } from '../../network/messages/transactions.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import type { Chain } from '../chain/chain.ts'
import { MAX_SUBMITTED_JOBS } from '../chain/verifier/limits.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import type { MempoolOutcome, QuotaClaim } from './entry.ts'
import {
  MIN_WAITING_TRANSACTIONS,
  ROOM_SHARE,
  SUBMISSION_LOOK_MS,
  SUBMISSION_PATIENCE_MS,
  SUBMISSION_QUANTUM,
  WAITING_BLOCKS,
  WAITING_BLOCKS_MEMORY,
} from './limits.ts'
import type { Mempool } from './mempool.ts'

export interface SubmissionQueueDependencies {
  readonly clock: Clock
  readonly chain: Pick<Chain, 'onCommit'>
  readonly mempool: Pick<
    Mempool,
    | 'waitingBallotCount'
    | 'verifyingCount'
    | 'addMany'
    | 'findShare'
    | 'countSharePlaces'
    | 'hasGuaranteedRoom'
  >
  readonly transport?: Pick<Transport, 'takeTurn'>
}

/** A client's request in the queue. */
interface Submission {
  readonly from: PeerName
  readonly batch: readonly OfferedTransaction[]
  /** When the request arrived, by the monotonic clock. */
  readonly receivedAt: number
  /** When the request times out, by the monotonic clock. */
  readonly deadline: number
  /** How many of the request's transactions were given to the mempool so far. */
  offered: number
  /** The outcomes of each part that was given to the mempool. */
  readonly partOutcomes: Promise<readonly MempoolOutcome[]>[]
  /** The group and share (`shares.ts`) of the request's next transaction. Computed only when needed. */
  claim: QuotaClaim | undefined
}

const BUSY: MempoolOutcome = { code: 'busy', detail: 'the network gets more than it can process; try again' }

/**
 * Maximum number of transactions under verification before clients must wait. The mempool applies the same
 * limit to any single sender (`unverified-quota.ts`).
 */
const MAX_VERIFYING = Math.floor((MAX_SUBMITTED_JOBS * ROOM_SHARE) / (ROOM_SHARE + 1))

export class SubmissionQueue {
  readonly #dependencies: SubmissionQueueDependencies
  /** Number of requests in the queue. */
  #length = 0
  /** The requests that are waiting for space in the mempool. Each maps to the function that wakes it. */
  readonly #sleeping = new Map<Submission, () => void>()
  /** Number of transactions in each recent block. */
  #blockSizes: readonly number[] = []
  #maxWaitingBallots = MIN_WAITING_TRANSACTIONS
  #timer: Timer | undefined

  constructor(dependencies: SubmissionQueueDependencies) {
    this.#dependencies = dependencies
    dependencies.chain.onCommit(({ block }) => {
      this.#blockSizes = [...this.#blockSizes, block.transactions.length].slice(-WAITING_BLOCKS_MEMORY)
      this.#maxWaitingBallots = Math.max(
        MIN_WAITING_TRANSACTIONS,
        WAITING_BLOCKS * Math.max(...this.#blockSizes),
      )
    })
  }

  /**
   * Gives a client's transactions to the mempool as soon as the mempool has space. Returns their outcomes in
   * order. A transaction gets `busy` if no space becomes free within `SUBMISSION_PATIENCE_MS`.
   */
  async submit(
    batch: readonly OfferedTransaction[],
    from: PeerName,
    signal?: AbortSignal,
    receivedAt: number = this.#dependencies.clock.monotonic(),
  ): Promise<readonly MempoolOutcome[]> {
    const { clock } = this.#dependencies
    const deadline = clock.monotonic() + SUBMISSION_PATIENCE_MS
    const submission: Submission = {
      from,
      batch,
      receivedAt,
      deadline,
      offered: 0,
      partOutcomes: [],
      claim: undefined,
    }

    this.#length += 1
    try {
      // A running timer means that earlier requests are still waiting, and this request must not overtake
      // them.
      let isServed = this.#timer === undefined && this.#offerNextChunk(submission)
      while (submission.offered < batch.length && clock.monotonic() < deadline) {
        if (!isServed) await this.#waitForMempoolRoom(submission, signal)
        if (!(await this.#waitForTurn(from, signal))) break
        isServed = this.#offerNextChunk(submission)
      }
    } finally {
      this.#length -= 1
    }

    const outcomes = (await Promise.all(submission.partOutcomes)).flat()
    return [...outcomes, ...batch.slice(outcomes.length).map(() => BUSY)]
  }

  /** Waits for the client's turn to use the main thread. Returns false if the request is cancelled first. */
  async #waitForTurn(from: PeerName, signal: AbortSignal | undefined): Promise<boolean> {
    await this.#dependencies.transport?.takeTurn?.(from, 'transactions', signal).catch(() => undefined)
    return signal?.aborted !== true
  }

  /**
   * Returns how many more transactions the mempool can take from clients. Waiting ballots count against the
   * limit, but other waiting transactions do not, so that drafts and rolls cannot keep voters out.
   */
  #countFreeMempoolPlaces(): number {
    const { mempool } = this.#dependencies
    return (
      Math.min(this.#maxWaitingBallots - mempool.waitingBallotCount, MAX_VERIFYING) - mempool.verifyingCount
    )
  }

  /**
   * Whether a request's next transaction may enter although the mempool is crowded. It may if its share
   * (`shares.ts`) holds less than a fair part of the places, or if it fits into guaranteed space
   * (`space.ts`).
   */
  #mayEnterCrowdedMempool({ claim, from }: Submission): boolean {
    // An empty request or a malformed transaction needs no place.
    if (claim === undefined) return true

    const { mempool } = this.#dependencies
    const isBelowFairShare =
      mempool.verifyingCount < MAX_VERIFYING &&
      mempool.verifyingCount < mempool.countSharePlaces(claim, this.#maxWaitingBallots)
    return isBelowFairShare || mempool.hasGuaranteedRoom(claim, from)
  }

  /** Gives the next part of a request to the mempool. Returns false if there is no place for it. */
  #offerNextChunk(submission: Submission): boolean {
    const { mempool } = this.#dependencies
    const { batch, offered, from } = submission
    const freePlaces = this.#countFreeMempoolPlaces()
    if (freePlaces <= 0) {
      const next = batch[offered]
      submission.claim ??= next && mempool.findShare(next.bytes)
      if (!this.#mayEnterCrowdedMempool(submission)) return false
    }

    // Split a request into small parts only if other requests wait, because a large batch is cheaper to
    // verify per ballot.
    const maxPartLength = this.#length === 1 ? batch.length : SUBMISSION_QUANTUM
    const part = batch.slice(offered, offered + Math.max(1, Math.min(maxPartLength, freePlaces)))
    submission.offered += part.length
    submission.claim = undefined

    const outcomes = mempool.addMany(part, from, true, submission.receivedAt)
    // Prevents an unhandled rejection: `submit` awaits the outcomes only after the request leaves the queue.
    outcomes.catch(() => undefined)
    submission.partOutcomes.push(outcomes)
    return true
  }

  /**
   * Resolves when the mempool may have space for the request, or the request has timed out or is cancelled.
   */
  #waitForMempoolRoom(submission: Submission, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted) return resolve()

      const wake = (): void => {
        signal?.removeEventListener('abort', wake)
        this.#sleeping.delete(submission)
        resolve()
      }
      signal?.addEventListener('abort', wake, { once: true })
      this.#sleeping.set(submission, wake)
      this.#scheduleWakeUp()
    })
  }

  /**
   * Schedules a check for free space in the mempool. The timer only wakes the requests. Each request is
   * served later, when it is its client's turn to use the main thread.
   */
  #scheduleWakeUp(): void {
    const { clock } = this.#dependencies
    this.#timer ??= clock.setTimer(SUBMISSION_LOOK_MS, () => {
      this.#timer = undefined

      // Each request needs a place, so waking more of them would only cost turns.
      let freePlaces = this.#countFreeMempoolPlaces()
      const now = clock.monotonic()
      for (const [submission, wake] of this.#sleeping)
        if (freePlaces-- > 0 || submission.deadline <= now || this.#mayEnterCrowdedMempool(submission)) wake()

      if (this.#sleeping.size > 0) this.#scheduleWakeUp()
    })
  }
}
