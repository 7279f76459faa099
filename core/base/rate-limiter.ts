/** Limits how often each peer or other key may do something. */
import { LruMap } from './lru-map.ts'

/**
 * A rate limit for each key (token bucket). A key may take `burst` units at once, and `perSecond` units a
 * second on average. The constructor's `keys` is the maximum number of keys that are tracked.
 */
export class RateLimiter {
  readonly #perSecond: number
  readonly #burst: number
  readonly #levels: LruMap<{ readonly level: number; readonly at: number }>

  constructor(options: { readonly perSecond: number; readonly burst: number; readonly keys: number }) {
    this.#perSecond = options.perSecond
    this.#burst = options.burst
    this.#levels = new LruMap(options.keys)
  }

  /** Takes `amount` from the bucket of a key. Returns false and takes nothing if it has too little. */
  consume(key: string, amount: number, nowMs: number): boolean {
    const bucket = this.#levels.get(key)
    const refilled =
      bucket === undefined
        ? this.#burst
        : Math.min(this.#burst, bucket.level + (Math.max(0, nowMs - bucket.at) / 1000) * this.#perSecond)
    const isEnough = refilled >= amount
    this.#levels.set(key, { level: isEnough ? refilled - amount : refilled, at: nowMs })
    return isEnough
  }
}
