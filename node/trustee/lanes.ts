/**
 * Divides a trustee's time among the administrators of elections. Each administrator has a "lane": a queue
 * whose jobs run one after the other. The lanes run in parallel, so a slow job does not delay the jobs of
 * other administrators. If too many lanes have work, they take turns, one job each.
 *
 * Remaining risks (docs/security/risks.md):
 * - An honest trustee can miss a deadline because of many invented trustees, four administrators' long counts
 *   at once, or repeated restarts. An exchange soon excludes an offline trustee.
 */
import { MAX_TRUSTEE_LANES } from './limits.ts'

export class JobLanes {
  /** For each busy lane, a promise that resolves when its last job ends. */
  readonly #ends = new Map<string, Promise<void>>()
  /** One callback for each lane that waits for its turn. Calling it starts the lane's next job. */
  readonly #waiting: (() => void)[] = []
  readonly #maxRunning: number
  #running = 0

  constructor(maxRunning: number = MAX_TRUSTEE_LANES) {
    this.#maxRunning = maxRunning
  }

  /** Runs `work` after all earlier work of the same lane has ended. */
  run<T>(lane: string, work: () => Promise<T>): Promise<T> {
    const result = (this.#ends.get(lane) ?? Promise.resolve()).then(() => this.#runInTurn(work))
    const leave = (): void => {
      if (this.#ends.get(lane) === end) this.#ends.delete(lane)
    }
    const end = result.then(leave, leave)
    this.#ends.set(lane, end)
    return result
  }

  isBusy(lane: string): boolean {
    return this.#ends.has(lane)
  }

  /** Resolves when all work that was queued so far has ended. */
  async waitUntilIdle(): Promise<void> {
    await Promise.all(this.#ends.values())
  }

  async #runInTurn<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running < this.#maxRunning) this.#running++
    else await new Promise<void>((start) => this.#waiting.push(start))

    try {
      return await work()
    } finally {
      const next = this.#waiting.shift()
      if (next === undefined) this.#running--
      else next()
    }
  }
}
