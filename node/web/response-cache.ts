/**
 * Gives the same response to all clients that send the same query within a short time, so that a thousand
 * browsers cause no more work than one.
 */

interface CacheEntry<T> {
  readonly loading: Promise<T>
  /** Set when the response has arrived. */
  response?: T | undefined
  bytes: number
  timer?: NodeJS.Timeout
}

/** Recent responses, by query. */
export class ResponseCache<T> {
  readonly #entries = new Map<string, CacheEntry<T>>()
  readonly #lifetimeMs: number
  readonly #maxBytes: number
  readonly #bytesOf: (response: T) => number
  #bytes = 0

  /**
   * If `bytesOf` returns infinity for a response, that response goes to the clients that are already waiting
   * for it, but is not cached.
   */
  constructor(lifetimeMs: number, maxBytes: number, bytesOf: (response: T) => number) {
    this.#lifetimeMs = lifetimeMs
    this.#maxBytes = maxBytes
    this.#bytesOf = bytesOf
  }

  /** Returns the cached response to a query, or undefined if there is none or it is still being loaded. */
  get(query: string): T | undefined {
    return this.#entries.get(query)?.response
  }

  /** Forgets all responses, including those that are still being loaded. */
  clear(): void {
    for (const { timer } of this.#entries.values()) clearTimeout(timer)
    this.#entries.clear()
    this.#bytes = 0
  }

  /** Returns the response that is cached or being loaded, or else calls `load`. */
  getOrLoad(query: string, load: () => Promise<T>): Promise<T> {
    const cached = this.#entries.get(query)
    if (cached !== undefined) return cached.loading

    const loading = load().then(
      (response) => {
        this.#storeResponseIfRoom(query, entry, response)
        return response
      },
      (error) => {
        this.#removeEntry(query, entry)
        throw error
      },
    )
    const entry: CacheEntry<T> = { loading, bytes: 0 }
    this.#entries.set(query, entry)
    return loading
  }

  #storeResponseIfRoom(query: string, entry: CacheEntry<T>, response: T): void {
    // The cache may have been cleared while the response was being loaded.
    if (this.#entries.get(query) !== entry) return
    const bytes = query.length + this.#bytesOf(response)
    if (this.#bytes + bytes > this.#maxBytes) return void this.#removeEntry(query, entry)

    entry.bytes = bytes
    entry.response = response
    entry.timer = setTimeout(() => this.#removeEntry(query, entry), this.#lifetimeMs).unref()
    this.#bytes += bytes
  }

  #removeEntry(query: string, entry: CacheEntry<T>): void {
    if (this.#entries.get(query) !== entry) return
    this.#entries.delete(query)
    this.#bytes -= entry.bytes
  }
}
