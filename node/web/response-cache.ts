/**
 * Gives the same response to all clients that send the same query within a short time, so that a thousand
 * browsers cause no more work than one.
 */

interface Shared<T> {
  readonly answer: Promise<T | undefined>
  /** Set when the response has arrived. */
  found?: T | undefined
  bytes: number
  timer?: NodeJS.Timeout
}

/** Recent responses, by query. */
export class ResponseCache<T> {
  readonly #answers = new Map<string, Shared<T>>()
  readonly #ms: number
  readonly #maxBytes: number
  readonly #bytesOf: (answer: T) => number
  #bytes = 0

  /**
   * Caches answers for `ms` milliseconds, up to `maxBytes` in total. If `bytesOf` returns infinity for a
   * response, that response goes to the clients that are already waiting for it, but is not cached.
   */
  constructor(ms: number, maxBytes: number, bytesOf: (answer: T) => number) {
    this.#ms = ms
    this.#maxBytes = maxBytes
    this.#bytesOf = bytesOf
  }

  /** Returns the cached response to a query, or undefined if there is none or it is still being loaded. */
  known(query: string): T | undefined {
    return this.#answers.get(query)?.found
  }

  /** Forgets all answers, including those that are still being loaded. */
  clear(): void {
    for (const { timer } of this.#answers.values()) clearTimeout(timer)
    this.#answers.clear()
    this.#bytes = 0
  }

  /**
   * Returns the cached response, or else calls `load`. If `load` resolves to undefined, nothing is cached.
   */
  get(query: string, load: () => Promise<T | undefined>): Promise<T | undefined> {
    const known = this.#answers.get(query)
    if (known !== undefined) return known.answer
    const forget = (): void => {
      if (this.#answers.get(query) !== shared) return
      this.#answers.delete(query)
      this.#bytes -= shared.bytes
    }
    const answer = load().then(
      (found) => {
        const bytes = found === undefined ? Number.POSITIVE_INFINITY : query.length + this.#bytesOf(found)
        if (this.#bytes + bytes > this.#maxBytes) forget()
        else if (this.#answers.get(query) === shared) {
          shared.bytes = bytes
          shared.found = found
          this.#bytes += bytes
          shared.timer = setTimeout(forget, this.#ms).unref()
        }
        return found
      },
      (error) => {
        forget()
        throw error
      },
    )
    const shared: Shared<T> = { answer, bytes: 0 }
    this.#answers.set(query, shared)
    return answer
  }
}
