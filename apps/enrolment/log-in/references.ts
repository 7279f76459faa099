/**
 * Keeps the token of a log-in until the voter's device fetches it.
 *
 * The token must not appear in a URL, because a browser saves every URL in its history, and a page cannot
 * delete it from there. So the redirect after the log-in carries only a random reference to the token. The
 * reference can be used once, and expires after a short time.
 */
import { randomBytes } from 'node:crypto'
import { REFERENCE_MS, REFERENCES_MAX } from '../limits.ts'

export class TokenReferences {
  /** The tokens by reference, oldest first. They are only in memory: after a restart, people log in again. */
  readonly #tokens = new Map<string, { readonly token: string; readonly until: number }>()
  readonly #now: () => number

  constructor(now: () => number) {
    this.#now = now
  }

  /**
   * Stores a token, and returns a random reference to it in hexadecimal. If the store is full, the oldest
   * token is dropped.
   */
  keep(token: string): string {
    for (const [reference, { until }] of this.#tokens) {
      if (until >= this.#now() && this.#tokens.size < REFERENCES_MAX) break
      this.#tokens.delete(reference)
    }

    const reference = randomBytes(32).toString('hex')
    this.#tokens.set(reference, { token, until: this.#now() + REFERENCE_MS })
    return reference
  }

  /** Returns a token and forgets it. Undefined if the reference is unknown, used or too old. */
  take(reference: string): string | undefined {
    const stored = this.#tokens.get(reference)
    this.#tokens.delete(reference)
    return stored !== undefined && stored.until >= this.#now() ? stored.token : undefined
  }
}
