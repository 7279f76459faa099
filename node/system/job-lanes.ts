/**
 * Shares time among parties. Each party has a "lane": a queue whose jobs run one after the other. The lanes
 * run in parallel, so a slow job does not delay the jobs of other parties. If more than `maxRunning` lanes have
 * work, they take turns, one job each.
 */
export class JobLanes {
  /** For each busy lane, a promise that resolves when its last job ends. */
  readonly #ends = new Map<string, Promise<void>>()
  /** One callback for each lane that waits for its turn. Calling it starts the lane's next job. */
  readonly #waiting: (() => void)[] = []
  readonly #maxRunning: number
  #running = 0

  constructor(maxRunning: number) {
    this.#maxRunning = maxRunning
  }

  /** Runs `work` after all earlier work of the same lane has ended. */
  run<T>(lane: string, work: () => Promise<T>): Promise<T> {
    const result = (this.#ends.get(lane) ?? Promise.resolve()).then(() => this.#runInSlot(work))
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

  async #runInSlot<T>(work: () => Promise<T>): Promise<T> {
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
