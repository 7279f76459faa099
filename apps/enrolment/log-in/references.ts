/**
 * Keeps the token of a log-in until the voter's device fetches it.
 *
 * The token must not appear in a URL, because a browser saves every URL in its history, and a page cannot
 * delete it from there. So the redirect after the log-in carries only a random reference to the token. The
 * reference can be used once, and expires after a short time.
 */
import { randomBytes } from 'node:crypto'
import { REFERENCE_MS, REFERENCES_MAX } from '../limits.ts'

export interface TokenReferences {
  /**
   * Stores a token, and returns a random reference to it in hexadecimal. If the store is full, the oldest
   * token is dropped.
   */
  keep(token: string): string
  /** Returns a token and forgets it. Undefined if the reference is unknown, used or too old. */
  take(reference: string): string | undefined
}

export function createTokenReferences(now: () => number): TokenReferences {
  /** The tokens by reference, oldest first. They are only in memory: after a restart, people log in again. */
  const tokens = new Map<string, { readonly token: string; readonly until: number }>()
  return {
    keep(token) {
      for (const [reference, { until }] of tokens) {
        if (until >= now() && tokens.size < REFERENCES_MAX) break
        tokens.delete(reference)
      }

      const reference = randomBytes(32).toString('hex')
      tokens.set(reference, { token, until: now() + REFERENCE_MS })
      return reference
    },
    take(reference) {
      const stored = tokens.get(reference)
      tokens.delete(reference)
      return stored && stored.until >= now() ? stored.token : undefined
    },
  }
}
