/** Converts and formats local times. The rules for summer time come from Node.js' IANA time zone data. */

import { calendarTime, isoTime } from '../../core/base/index.ts'

export function machineTimeZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone
}

/** Whether Node.js knows a time zone such as `Europe/Athens`. */
export function isTimeZone(name: string): boolean {
  try {
    // Refuse offsets such as +02:00, because they do not say when summer time begins.
    return (
      new Intl.DateTimeFormat('en', { timeZone: name }) !== undefined && /^(?:UTC|[A-Z]\w+\/.+)$/i.test(name)
    )
  } catch {
    return false
  }
}

/** Writes a time in words: `Sunday 2 May 2027, 08:00 (Europe/Athens)`. */
export function localTimeText(ms: number, timeZone: string, language = 'en-GB'): string {
  const date = new Intl.DateTimeFormat(language, {
    timeZone,
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    year: 'numeric',
  })
  const clock = new Intl.DateTimeFormat(language, {
    timeZone,
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
  return `${date.format(calendarTime(ms))}, ${clock.format(calendarTime(ms))} (${timeZone})`
}

/** Writes a time in words, in this machine's time zone. */
export function localTime(ms: number): string {
  return localTimeText(ms, machineTimeZone())
}

/**
 * Writes a time in this machine's zone with a fixed width, for tables that name the zone: `2027-05-02
 * 08:00:00`.
 */
export function clockTime(ms: number): string {
  return isoTime(clockAt(calendarTime(ms), machineTimeZone()))
    .slice(0, 19)
    .replace('T', ' ')
}

/**
 * Returns the moments (ms since 1970) at which a zone's clocks show `clock`, a local time given as if it were
 * UTC. There is no such moment when summer time skips the hour, and there are two when it repeats the hour.
 */
export function momentsOf(clock: number, timeZone: string): readonly number[] {
  const offsets = new Set([clock - DAY_MS, clock + DAY_MS].map((ms) => clockAt(ms, timeZone) - ms))
  return [...offsets]
    .map((offset) => clock - offset)
    .filter((ms) => clockAt(ms, timeZone) === clock)
    .sort((a, b) => a - b)
}

const DAY_MS = 86_400_000

/** Returns the time that a zone's clocks show at the moment `ms`, encoded as if that time were UTC. */
function clockAt(ms: number, timeZone: string): number {
  const parts = new Intl.DateTimeFormat('en', {
    timeZone,
    hourCycle: 'h23',
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
    hour: 'numeric',
    minute: 'numeric',
    second: 'numeric',
  }).formatToParts(ms)
  const of = (type: string): number => Number(parts.find((part) => part.type === type)?.value)
  return (
    Date.UTC(of('year'), of('month') - 1, of('day'), of('hour'), of('minute'), of('second')) + (ms % 1000)
  )
}
