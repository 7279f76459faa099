/**
 * Clears gossipsub's caches when the wall clock is set back, because gossipsub uses that clock to expire
 * their entries. Otherwise, setting the clock back by an hour would make gossipsub drop every repeated vote
 * as a duplicate for that hour.
 */
import { requireLibp2pInternals } from './internals.ts'

interface Table {
  clear(): void
}

interface Tables {
  readonly seenCache: Table
  readonly publishedMessageIds: Table
  readonly backoff: Map<string, unknown>
  readonly score: { readonly deliveryRecords: Table }
}

/**
 * How often the clock is checked, and also the smallest backward step that clears the caches. NTP corrects
 * smaller errors gradually.
 */
const CHECK_MS = 1000

/**
 * Returns a watcher that clears gossipsub's caches when the wall clock is set back. It is active between the
 * calls to `start` and `stop`.
 */
export function clearCachesOnClockRollback(service: object): { start(): void; stop(): void } {
  const table = { clear: 'function' } as const
  const pubsub = requireLibp2pInternals<Tables>(service, 'gossipsub', {
    seenCache: table,
    publishedMessageIds: table,
    backoff: 'map',
    score: { deliveryRecords: table },
  })

  const forget = (): void => {
    const { seenCache, publishedMessageIds, backoff, score } = pubsub
    for (const cache of [seenCache, publishedMessageIds, backoff, score.deliveryRecords]) cache.clear()
  }
  const offset = (): number => Date.now() - performance.now()
  let timer: ReturnType<typeof setInterval> | undefined
  return {
    start: () => {
      let before = offset()
      timer = setInterval(() => {
        const now = offset()
        if (now < before - CHECK_MS) forget()
        before = now
      }, CHECK_MS)
    },
    stop: () => clearInterval(timer),
  }
}
