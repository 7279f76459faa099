/**
 * Shares a trustee between administrators. The work of one administrator is done piece by piece, in its own
 * lane. The lanes run side by side, so no piece waits for the end of another administrator's, however long
 * that takes. Only if too many lanes have work do they take turns, one piece each.
 */
import { MAX_TRUSTEE_LANES } from './limits.ts'

export class Lanes {
  /** The end of the last piece in each lane that has work. */
  readonly #ends = new Map<string, Promise<void>>()
  /** Each starts the next piece of a lane that waits for its turn. */
  readonly #waiting: (() => void)[] = []
  #running = 0

  /** Does this work after all earlier work of its lane. */
  run<T>(lane: string, work: () => Promise<T>): Promise<T> {
    const done = (this.#ends.get(lane) ?? Promise.resolve()).then(() => this.#inTurn(work))
    const leave = (): void => {
      if (this.#ends.get(lane) === end) this.#ends.delete(lane)
    }
    const end = done.then(leave, leave)
    this.#ends.set(lane, end)
    return done
  }

  isBusy(lane: string): boolean {
    return this.#ends.has(lane)
  }

  /** Resolves when all work that was given so far has ended. */
  async ended(): Promise<void> {
    await Promise.all(this.#ends.values())
  }

  async #inTurn<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running < MAX_TRUSTEE_LANES) this.#running++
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
