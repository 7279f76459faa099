/** Runs asynchronous work one piece after the other, in the order of the calls. */
export class Turns {
  #tail: Promise<unknown> = Promise.resolve()

  /**
   * Runs the work after all earlier work has ended, even if that failed. Settles with the result of the work.
   */
  take<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#tail.then(work, work)
    this.#tail = turn.catch(() => undefined)
    return turn
  }

  /** Resolves when all work that was given so far has ended. */
  async ended(): Promise<void> {
    await this.#tail
  }
}
