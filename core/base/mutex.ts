/** Runs asynchronous tasks one at a time, in the order in which they were queued. */
export class Mutex {
  #tail: Promise<unknown> = Promise.resolve()

  /** Runs `work` after all previously queued work has succeeded or failed, and returns its result. */
  runExclusive<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#tail.then(work, work)
    this.#tail = result.catch(() => undefined)
    return result
  }

  /** Resolves when all work queued so far has ended. */
  async waitForUnlock(): Promise<void> {
    await this.#tail
  }
}
