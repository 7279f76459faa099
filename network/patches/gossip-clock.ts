/**
 * Clears gossipsub's timed tables when the wall clock is set back, because gossipsub expires their entries by
 * that clock. Otherwise, setting the clock back by an hour would make gossipsub drop every repeated vote as a
 * duplicate for that hour.
 */
import { internalsOf } from './internals.ts'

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
 * How often the clock is checked, and also the smallest backward step that clears the tables. NTP corrects
 * smaller errors gradually.
 */
const CHECK_MS = 1000

/**
 * Returns a watch that clears gossipsub's tables when the wall clock is set back. It runs from `start` to
 * `stop`.
 */
export function forgetOnClockStep(service: object): { start(): void; stop(): void } {
  const table = { clear: 'function' } as const
  const pubsub = internalsOf<Tables>(service, 'gossipsub', {
    seenCache: table,
    publishedMessageIds: table,
    backoff: 'map',
    score: { deliveryRecords: table },
  })
  const forget = (): void => {
    const { seenCache, publishedMessageIds, backoff, score } = pubsub
    for (const one of [seenCache, publishedMessageIds, backoff, score.deliveryRecords]) one.clear()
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
