/**
 * Converts and formats local times, with the newest data about time zones (`node/system/time/time-zones.ts`).
 * `Intl` and `Date` know only the data of Node.js, so commands, desk and letters write all local times with
 * this file.
 */

import { createFormat, type LocaleFormat } from '../../../../client/format/format.ts'
import { getOrInsert, setOf } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { sortNumbers } from '../../../../core/base/lists.ts'
import { calendarTime } from '../../../../core/base/text.ts'
import { computeIntlZoneOffset, loadTimeZoneData } from '../../../../node/system/time/time-zones.ts'

const DAY_MS = 86_400_000

export function machineTimeZone(): string {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
  // The variable TZ can name a zone that does not exist. Node.js then uses UTC.
  return timeZone === undefined || timeZone === 'Etc/Unknown' ? 'UTC' : timeZone
}

/** Whether Node.js knows a time zone such as `Europe/Athens`. */
export function isTimeZone(name: string): boolean {
  // Refuse offsets such as +02:00, because they do not say when summer time begins.
  return canShowTimesIn(name) && /^(?:UTC|[A-Z]\w+\/.+)$/i.test(name)
}

/** Like {@link isTimeZone}, but also accepts names such as `CET` and `Japan`. */
export function canShowTimesIn(name: string): boolean {
  try {
    return Number.isFinite(computeIntlZoneOffset(0, name))
  } catch {
    return false
  }
}

/** Formats a time for people to read: `Sunday 2 May 2027, 08:00 (Europe/Athens, UTC+03:00)`. */
export function localTimeText(ms: number, timeZone: string, language = 'en-GB'): string {
  const clock = new Intl.DateTimeFormat(language, {
    timeZone: 'UTC',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
  const zone = isUtc(timeZone) ? timeZone : `${timeZone}, ${offsetText(ms, timeZone)}`
  return `${localDateText(ms, timeZone, language)}, ${clock.format(clockAt(ms, timeZone))} (${zone})`
}

/** Formats a day for people to read: `Sunday 2 May 2027`. */
export function localDateText(ms: number, timeZone: string, language = 'en-GB'): string {
  const date = new Intl.DateTimeFormat(language, {
    timeZone: 'UTC',
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    year: 'numeric',
  })
  return date.format(clockAt(ms, timeZone))
}

/** Whether a day begins at this moment in a time zone. */
export function isMidnight(ms: number, timeZone: string): boolean {
  return clockAt(ms, timeZone) % DAY_MS === 0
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
  return isoTime(clockAt(ms, timeZone)).slice(0, 19).replace('T', ' ')
}

/**
 * Returns the moments (ms since 1970) at which the clocks in a time zone show `clock`. `clock` is a local
 * time, encoded as if it were UTC. The result is empty if a change to summer time skips that time, and has
 * two moments if the change back repeats it.
 */
export function findMoments(clock: number, timeZone: string): readonly number[] {
  const offsets = setOf([clock - DAY_MS, clock + DAY_MS], (ms) => offsetAt(ms, timeZone))
  const moments = [...offsets].map((offset) => clock - offset)
  return sortNumbers(moments.filter((ms) => ms + offsetAt(ms, timeZone) === clock))
}

/** Returns the time that a zone's clocks show at the moment `ms`, encoded as if that time were UTC. */
export function clockAt(ms: number, timeZone: string): number {
  return calendarTime(ms) + offsetAt(ms, timeZone)
}

/** Writes a moment as a local time such as `2027-05-02 08:00`. */
export function fieldTime(ms: number, timeZone: string): string {
  return clockTime(ms, timeZone).slice(0, 16)
}

/** Writes a moment briefly, and alike in all languages: `2027-05-02 08:00 UTC+03:00`. */
export function briefTime(ms: number, timeZone: string): string {
  return `${fieldTime(ms, timeZone)} ${isUtc(timeZone) ? 'UTC' : offsetText(ms, timeZone)}`
}

/** The formatter of each language. It keeps its `Intl` objects, which are slow to create. */
const formats = new Map<string, LocaleFormat>()

/** Returns the client's formatter for a language, with times by the newest data. Each names its zone. */
export function localFormat(tag: string): LocaleFormat {
  const format = getOrInsert(formats, tag, () => createFormat(tag))
  return {
    ...format,
    recentTime: (ms, now, timeZone = machineTimeZone()) =>
      format.recentTime(ms, now, zoneForIntl(ms, timeZone)),
    timeWithZone: (ms, timeZone = machineTimeZone()) => format.timeWithZone(ms, zoneForIntl(ms, timeZone)),
  }
}

/** Like {@link localFormat}, but a time with a zone also has its offset, so that an officer can check it. */
export function previewFormat(tag: string): LocaleFormat {
  const format = localFormat(tag)
  return {
    ...format,
    timeWithZone: (ms, timeZone = machineTimeZone()) => {
      const text = format.timeWithZone(ms, timeZone)
      return /GMT|UTC/.test(text) ? text : `${text} (${offsetText(ms, timeZone)})`
    },
  }
}

/** Whether a zone is UTC itself, which has no rules that could change. */
export function isUtc(timeZone: string): boolean {
  return /^(?:Etc\/)?UTC$/i.test(timeZone)
}

function offsetAt(ms: number, timeZone: string): number {
  return isUtc(timeZone) ? 0 : loadTimeZoneData().offsetAt(calendarTime(ms), timeZone)
}

/** Writes `UTC+05:45`. */
function offsetText(ms: number, timeZone: string): string {
  const offset = offsetAt(ms, timeZone)
  return `UTC${offset < 0 ? '-' : '+'}${isoTime(Math.abs(offset)).slice(11, 16)}`
}

/** Returns the zone itself if `Intl` has its right offset at `ms`, and otherwise that offset. */
export function zoneForIntl(ms: number, timeZone: string): string {
  const isRight = computeIntlZoneOffset(calendarTime(ms), timeZone) === offsetAt(ms, timeZone)
  return isRight ? timeZone : offsetText(ms, timeZone).slice('UTC'.length)
}
