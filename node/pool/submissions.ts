/**
 * The line of clients that submit transactions. A node takes no more than the network makes final, so that
 * under overload all validators have verified the ballots of the next blocks. The other ballots wait in this
 * line. Their clients get the answer later, instead of sending the same ballots again and again.
 *
 * Requests take turns with a few transactions each, so that a voter does not wait behind thousands of ballots
 * of one client.
 *
 * Gossip bypasses this line, and can use up the common places. The line then still admits ballots of shares
 * that are below their part of the places. While the verifier is busy, the line admits only guaranteed
 * minimums (`space.ts`). The transactions of one request keep their order. Each part goes to the pool in its
 * client's turn on the thread (`network/thread.ts`).
 */
import type { OfferedTransaction, PeerName, Transport } from '../../network/index.ts'
import type { Chain } from '../chain/chain.ts'
import type { Clock, Timer } from '../clock.ts'
import { MAX_SUBMITTED_JOBS } from '../verifier/limits.ts'
import type { Claim, PoolOutcome } from './entry.ts'
import {
  MIN_WAITING_TRANSACTIONS,
  ROOM_SHARE,
  SUBMISSION_LOOK_MS,
  SUBMISSION_PATIENCE_MS,
  SUBMISSION_TURN,
  WAITING_BLOCKS,
  WAITING_BLOCKS_MEMORY,
} from './limits.ts'
import type { Pool } from './pool.ts'

export interface SubmissionsDependencies {
  readonly clock: Clock
  readonly chain: Pick<Chain, 'onCommit'>
  readonly pool: Pick<Pool, 'ballots' | 'verifying' | 'addMany' | 'claimOf' | 'placesOf' | 'hasMinimum'>
  readonly transport?: Pick<Transport, 'takeTurn'>
}

/** A request in the line. */
interface Waiting {
  readonly from: PeerName
  readonly batch: readonly OfferedTransaction[]
  /** When the request times out, by the monotonic clock. */
  readonly until: number
  /** How many of the request's transactions the pool has got. `parts` has their outcomes. */
  taken: number
  readonly parts: Promise<readonly PoolOutcome[]>[]
  /** The claim of its next transaction, if the line has read it. */
  claim: Claim | undefined
}

const BUSY: PoolOutcome = { code: 'busy', detail: 'the network gets more than it can process; try again' }

/**
 * Maximum number of ballots that are verified at once: as many as the pool takes from one sender
 * (`arrivals.ts`).
 */
const MAX_VERIFYING = Math.floor((MAX_SUBMITTED_JOBS * ROOM_SHARE) / (ROOM_SHARE + 1))

export class Submissions {
  readonly #dependencies: SubmissionsDependencies
  /** Number of requests in the line. */
  #length = 0
  /** The requests that wait for a place, each with the function that wakes it. */
  readonly #sleeping = new Map<Waiting, () => void>()
  /** Number of transactions in each of the last blocks. */
  #blocks: readonly number[] = []
  /** Maximum number of ballots that wait for a block. */
  #most = MIN_WAITING_TRANSACTIONS
  #timer: Timer | undefined

  constructor(dependencies: SubmissionsDependencies) {
    this.#dependencies = dependencies
    dependencies.chain.onCommit(({ block }) => {
      this.#blocks = [...this.#blocks, block.transactions.length].slice(-WAITING_BLOCKS_MEMORY)
      this.#most = Math.max(MIN_WAITING_TRANSACTIONS, WAITING_BLOCKS * Math.max(...this.#blocks))
    })
  }

  /**
   * Gives a client's transactions to the pool as soon as it has places. Returns their outcomes in order:
   * `busy` if there was no place for too long.
   */
  async take(
    batch: readonly OfferedTransaction[],
    from: PeerName,
    signal?: AbortSignal,
  ): Promise<readonly PoolOutcome[]> {
    const { clock } = this.#dependencies
    const until = clock.monotonic() + SUBMISSION_PATIENCE_MS
    const one: Waiting = { from, batch, until, taken: 0, parts: [], claim: undefined }
    this.#length += 1
    try {
      // If a timer runs, earlier requests are still waiting.
      let isServed = this.#timer === undefined && this.#serve(one)
      while (one.taken < batch.length && clock.monotonic() < until) {
        if (!isServed) await this.#sleep(one, signal)
        if (!(await this.#getsTurn(from, signal))) break
        isServed = this.#serve(one)
      }
    } finally {
      this.#length -= 1
    }
    const outcomes = (await Promise.all(one.parts)).flat()
    return [...outcomes, ...batch.slice(outcomes.length).map(() => BUSY)]
  }

  /** Waits for the client's turn on the thread. Returns false if the client leaves first. */
  async #getsTurn(from: PeerName, signal: AbortSignal | undefined): Promise<boolean> {
    await this.#dependencies.transport?.takeTurn?.(from, 'transactions', signal).catch(() => undefined)
    return signal?.aborted !== true
  }

  /**
   * Counts the free common places. Waiting drafts and rolls do not take a place, because they could keep
   * voters out.
   */
  #places(): number {
    const { pool } = this.#dependencies
    return Math.min(this.#most - pool.ballots, MAX_VERIFYING) - pool.verifying
  }

  /** Whether the next transaction of a request may come although the common places are used up. */
  #mayPass({ claim, from }: Waiting): boolean {
    const { pool } = this.#dependencies
    // An empty request or a malformed transaction needs no place.
    if (claim === undefined) return true
    if (pool.verifying < MAX_VERIFYING && pool.verifying < pool.placesOf(claim, this.#most)) return true
    return pool.hasMinimum(claim, from)
  }

  /** Gives the next part of a request to the pool. Returns false if there is no place for it. */
  #serve(one: Waiting): boolean {
    const { pool } = this.#dependencies
    const places = this.#places()
    if (places <= 0) {
      const next = one.batch[one.taken]
      one.claim ??= next && pool.claimOf(next.bytes)
      if (!this.#mayPass(one)) return false
    }
    // Verifying many at once costs less for each, so a request takes turns only if others wait.
    const turn = this.#length === 1 ? one.batch.length : SUBMISSION_TURN
    const part = one.batch.slice(one.taken, one.taken + Math.max(1, Math.min(turn, places)))
    one.taken += part.length
    one.claim = undefined
    const outcomes = pool.addMany(part, one.from, true)
    // `take` passes on a failure only when the request has left the line.
    outcomes.catch(() => undefined)
    one.parts.push(outcomes)
    return true
  }

  /** Resolves when a request may have a place, has waited too long, or is cancelled. */
  #sleep(one: Waiting, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted) return resolve()
      const wake = (): void => {
        signal?.removeEventListener('abort', wake)
        this.#sleeping.delete(one)
        resolve()
      }
      signal?.addEventListener('abort', wake, { once: true })
      this.#sleeping.set(one, wake)
      this.#lookSoon()
    })
  }

  /**
   * Schedules a check for free places. The timer only wakes requests, because it runs outside the peers'
   * turns on the thread.
   */
  #lookSoon(): void {
    const { clock } = this.#dependencies
    this.#timer ??= clock.setTimer(SUBMISSION_LOOK_MS, () => {
      this.#timer = undefined
      const hasPlaces = this.#places() > 0
      const now = clock.monotonic()
      for (const [one, wake] of this.#sleeping)
        if (hasPlaces || one.until <= now || this.#mayPass(one)) wake()
      if (this.#sleeping.size > 0) this.#lookSoon()
    })
  }
}
