/**
 * The line of clients that submit transactions. A node takes no more than the network makes final, so that under overload all validators have verified the
 * ballots of the next blocks. The other ballots wait in this line. Their clients get the answer later, instead of sending the same ballots again and again.
 *
 * Requests take turns with a few transactions each, so that a voter does not wait behind thousands of ballots of one client.
 *
 * Gossip does not pass this line, and can use up its common places. Then the line holds back only the ballots of
 * shares that have their part of the places. While the verifier is busy, it serves only minimums (`space.ts`).
 * The transactions of one request keep their order.
 */
import type { OfferedTransaction, PeerName } from '../../network/index.ts'
import type { Chain } from '../chain/chain.ts'
import type { Clock, Timer } from '../clock.ts'
import {
  MAX_SUBMITTED_JOBS,
  MIN_WAITING_TRANSACTIONS,
  ROOM_SHARE,
  SUBMISSION_LOOK_MS,
  SUBMISSION_PATIENCE_MS,
  SUBMISSION_TURN,
  WAITING_BLOCKS,
  WAITING_BLOCKS_MEMORY,
} from '../limits.ts'
import type { Claim, PoolOutcome } from './entry.ts'
import type { Pool } from './pool.ts'

export interface SubmissionsDependencies {
  readonly clock: Clock
  readonly chain: Pick<Chain, 'onCommit'>
  readonly pool: Pick<Pool, 'ballots' | 'verifying' | 'addMany' | 'claimOf' | 'placesOf' | 'hasMinimum'>
}

/** A request in the line. */
interface Waiting {
  readonly from: PeerName
  readonly batch: readonly OfferedTransaction[]
  /** When it leaves the line in any case, by the monotonic clock. */
  readonly until: number
  /** The number of its transactions that the pool got, and their outcomes in parts. */
  taken: number
  readonly parts: Promise<readonly PoolOutcome[]>[]
  /** The claim of its next transaction, if the line has read it. */
  claim: Claim | undefined
  readonly leave: () => void
}

const BUSY: PoolOutcome = { code: 'busy', detail: 'the network gets more than it can process; try again' }

/** Maximum number of ballots that are verified at once: as many as the pool takes from one sender (`arrivals.ts`). */
const MAX_VERIFYING = Math.floor((MAX_SUBMITTED_JOBS * ROOM_SHARE) / (ROOM_SHARE + 1))

export class Submissions {
  readonly #dependencies: SubmissionsDependencies
  readonly #line = new Set<Waiting>()
  /** Number of transactions in each of the last blocks. */
  #blocks: readonly number[] = []
  #timer: Timer | undefined

  constructor(dependencies: SubmissionsDependencies) {
    this.#dependencies = dependencies
    dependencies.chain.onCommit(({ block }) => {
      this.#blocks = [...this.#blocks, block.transactions.length].slice(-WAITING_BLOCKS_MEMORY)
    })
  }

  /** Gives a client's transactions to the pool as soon as it has places. Returns their outcomes in order: `busy` if there was no place for too long. */
  async take(
    batch: readonly OfferedTransaction[],
    from: PeerName,
    signal?: AbortSignal,
  ): Promise<readonly PoolOutcome[]> {
    const parts: Waiting['parts'] = []
    await new Promise<void>((resolve) => {
      const leave = (): void => {
        signal?.removeEventListener('abort', leave)
        this.#line.delete(one)
        resolve()
      }
      const until = this.#dependencies.clock.monotonic() + SUBMISSION_PATIENCE_MS
      const one: Waiting = { from, batch, until, taken: 0, parts, claim: undefined, leave }
      signal?.addEventListener('abort', leave, { once: true })
      this.#line.add(one)
      // If a timer runs, earlier requests are still waiting.
      if (this.#timer === undefined) this.#serve()
    })
    const outcomes = (await Promise.all(parts)).flat()
    return [...outcomes, ...batch.slice(outcomes.length).map(() => BUSY)]
  }

  /** Whether the next transaction of a request may come although the common places are used up. */
  #mayPass(one: Waiting, most: number): boolean {
    const { pool } = this.#dependencies
    const next = one.batch[one.taken]
    one.claim ??= next && pool.claimOf(next.bytes)
    // An empty request or a malformed transaction needs no place.
    if (one.claim === undefined) return true
    if (pool.verifying < MAX_VERIFYING && pool.verifying < pool.placesOf(one.claim, most)) return true
    return pool.hasMinimum(one.claim, one.from)
  }

  /** Serves the requests that have places, and looks again soon if others still wait. */
  #serve(): void {
    const { clock, pool } = this.#dependencies
    this.#timer = undefined
    const most = Math.max(MIN_WAITING_TRANSACTIONS, WAITING_BLOCKS * Math.max(0, ...this.#blocks))
    // Waiting drafts and rolls do not count, or they could keep voters out.
    let places = Math.min(most - pool.ballots, MAX_VERIFYING) - pool.verifying
    // The loop also reaches requests that go back to the end of the line.
    for (const one of this.#line) {
      if (places <= 0 && !this.#mayPass(one, most)) continue
      // Verifying many at once costs less for each, so a request takes turns only if others wait.
      const turn = this.#line.size === 1 ? one.batch.length : SUBMISSION_TURN
      const part = one.batch.slice(one.taken, one.taken + Math.max(1, Math.min(turn, places)))
      one.taken += part.length
      one.claim = undefined
      places -= part.length
      one.parts.push(pool.addMany(part, one.from, true))
      this.#line.delete(one)
      if (one.taken < one.batch.length) this.#line.add(one)
      else one.leave()
    }
    const now = clock.monotonic()
    for (const one of this.#line) if (one.until <= now) one.leave()
    if (this.#line.size > 0) this.#timer = clock.setTimer(SUBMISSION_LOOK_MS, () => this.#serve())
  }
}
