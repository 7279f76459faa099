/**
 * Counts the entries that an enrolment server accepts and the requests that it refuses, and logs the counts
 * once a day. Individual events are not logged, because their times could reveal which person was behind
 * them.
 */

import { hasFields } from '../../../core/base/collections.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import type { Logger } from '../../../node/system/log/logger.ts'

/** How often to check whether a new day has begun. */
const LOOK_MS = 60_000

export interface DayCount {
  /** When a request last failed with an internal error, in milliseconds since 1970. */
  failedAt: number
  /** Returns the counts of the last whole day; empty on the first day. */
  lastDay(): Readonly<Record<string, number>>
  /** Counts one more, and returns the count of the current day. */
  add(event: string): number
  /** Stops the timer, and logs the counts of the current day. */
  stop(): void
}

export function startDayCount(logger: Logger, now: () => number): DayCount {
  let day = dayOf(now())
  let counts: Record<string, number> = {}
  let lastDay = {}

  const logCounts = (): void => {
    if (hasFields(counts)) logger.info('entries and refusals of a day', { day, ...counts })
    counts = {}
  }
  const rollOver = (): void => {
    const today = dayOf(now())
    if (today === day) return
    lastDay = counts
    logCounts()
    day = today
  }
  const timer = setInterval(rollOver, LOOK_MS).unref()

  return {
    failedAt: 0,
    lastDay: () => {
      rollOver()
      return lastDay
    },
    add: (event) => {
      rollOver()
      counts[event] = (counts[event] ?? 0) + 1
      return counts[event]
    },
    stop: () => {
      clearInterval(timer)
      logCounts()
    },
  }
}

/** Returns the day (UTC) of a time, such as `2027-04-19`. */
export function dayOf(ms: number): string {
  return isoTime(ms).slice(0, 10)
}
