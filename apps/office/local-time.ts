/** Converts and formats local times. The rules for summer time come from Node.js' IANA time zone data. */

import { calendarTime, isoTime } from '../../core/base/index.ts'

export function machineTimeZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone
}

/** Whether Node.js knows a time zone such as `Europe/Athens`. */
export function isTimeZone(name: string): boolean {
  // Refuse offsets such as +02:00, because they do not say when summer time begins.
  return canShowTimesIn(name) && /^(?:UTC|[A-Z]\w+\/.+)$/i.test(name)
}

/** Like {@link isTimeZone}, but also accepts names such as `CET` and `Japan`. */
export function canShowTimesIn(name: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }) !== undefined
  } catch {
    return false
  }
}

/** Formats a time for people to read: `Sunday 2 May 2027, 08:00 (Europe/Athens)`. */
export function localTimeText(ms: number, timeZone: string, language = 'en-GB'): string {
  const clock = new Intl.DateTimeFormat(language, {
    timeZone,
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
  return `${localDateText(ms, timeZone, language)}, ${clock.format(calendarTime(ms))} (${timeZone})`
}

/** Formats a day for people to read: `Sunday 2 May 2027`. */
export function localDateText(ms: number, timeZone: string, language = 'en-GB'): string {
  const date = new Intl.DateTimeFormat(language, {
    timeZone,
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    year: 'numeric',
  })
  return date.format(calendarTime(ms))
}

/** Whether a day begins at this moment in a time zone. */
export function isMidnight(ms: number, timeZone: string): boolean {
  return clockAt(calendarTime(ms), timeZone) % DAY_MS === 0
}

/**
 * Returns the time that letters and e-mails give as the end of voting. Midnight becomes 23:59, because
 * "Monday, 0:00" makes people come on Monday.
 */
export function announcedEnd(closesAt: number, timeZone: string): number {
  return isMidnight(closesAt, timeZone) ? closesAt - 60_000 : closesAt
}

/** Formats a time for people to read, in this machine's time zone. */
export function localTime(ms: number): string {
  return localTimeText(ms, machineTimeZone())
}

/**
 * Formats a time like `2027-05-02 08:00:00`, by default in this machine's zone. It has a fixed width and
 * omits the zone, so it suits tables that state the zone separately.
 */
export function clockTime(ms: number, timeZone: string = machineTimeZone()): string {
  return isoTime(clockAt(calendarTime(ms), timeZone))
    .slice(0, 19)
    .replace('T', ' ')
}

/**
 * Returns the moments (ms since 1970) at which the clocks in a time zone show `clock`. `clock` is a local
 * time, encoded as if it were UTC. The result is empty if a change to summer time skips that time, and has
 * two moments if the change back repeats it.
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

/** Writes a moment as a local time such as `2027-05-02 08:00`. Swedish dates have just that format. */
export function fieldTime(ms: number, timeZone: string): string {
  return new Date(ms).toLocaleString('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' })
}
