/**
 * The line of clients that submit transactions. A node takes no more than the network makes final, so that under overload all validators have verified the
 * ballots of the next blocks. The other ballots wait in this line. Their clients get the answer later, instead of sending the same ballots again and again.
 *
 * Requests take turns with a few transactions each, so that a voter does not wait behind thousands of ballots of one client.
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
import type { PoolOutcome } from './entry.ts'
import type { Pool } from './pool.ts'

export interface SubmissionsDependencies {
  readonly clock: Clock
  readonly chain: Pick<Chain, 'onCommit'>
  readonly pool: Pick<Pool, 'ballots' | 'verifying' | 'addMany'>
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
      const one: Waiting = { from, batch, until, taken: 0, parts, leave }
      signal?.addEventListener('abort', leave, { once: true })
      this.#line.add(one)
      // If a timer runs, earlier requests are still waiting.
      if (this.#timer === undefined) this.#serve()
    })
    const outcomes = (await Promise.all(parts)).flat()
    return [...outcomes, ...batch.slice(outcomes.length).map(() => BUSY)]
  }

  /** How many more transactions may come now. Waiting drafts and rolls do not count, or they could keep voters out. */
  #places(): number {
    const { ballots, verifying } = this.#dependencies.pool
    const most = Math.max(MIN_WAITING_TRANSACTIONS, WAITING_BLOCKS * Math.max(0, ...this.#blocks))
    return Math.min(most - ballots - verifying, MAX_VERIFYING - verifying)
  }

  /** Serves the line while there are places, and looks again soon if somebody still waits. */
  #serve(): void {
    const { clock, pool } = this.#dependencies
    this.#timer = undefined
    let places = this.#places()
    // The loop also reaches requests that go back to the end of the line.
    for (const one of this.#line) {
      if (places <= 0) break
      // Verifying many at once costs less for each, so a request takes turns only if others wait.
      const turn = this.#line.size === 1 ? one.batch.length : SUBMISSION_TURN
      const part = one.batch.slice(one.taken, one.taken + Math.min(turn, places))
      one.taken += part.length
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
