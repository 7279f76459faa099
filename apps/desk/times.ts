/** Writes times for people, by this machine's clock or by the clocks of a zone. */
import { calendarTime } from '../../core/base/index.ts'
import type { Texts } from '../locales/compiled/desk.ts'

const DATE = { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' } as const

function formatted({ tag }: Texts, ms: number, options: Intl.DateTimeFormatOptions): string {
  const locale = tag === 'en' ? 'en-GB' : tag
  const text = new Intl.DateTimeFormat(locale, { numberingSystem: 'latn', ...options }).format(
    calendarTime(ms),
  )
  // The point of the short form would double the one at the end of a sentence.
  return tag === 'ru' ? text.replace(/\sг\./, ' года') : text
}

function written(texts: Texts, ms: number, options: Intl.DateTimeFormatOptions): string {
  const clock = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const
  const text = formatted(texts, ms, { ...options, ...clock })
  return texts.tag === 'de' ? `${text} Uhr` : text
}

/** Returns a time such as `Sunday, 2 May 2027 at 08:00`. */
export function dateText(texts: Texts, ms: number): string {
  return written(texts, ms, DATE)
}

/** Returns a time on the clocks of a zone, such as `Sunday, 2 May 2027 at 08:00 (Eastern European Time)`. */
export function zonedText(texts: Texts, ms: number, timeZone: string): string {
  return `${written(texts, ms, { ...DATE, timeZone })} (${zoneName(texts, timeZone)})`
}

/** Returns the name that people use for a zone, such as "Eastern European Time". */
export function zoneName({ tag }: Texts, timeZone: string): string {
  // UTC has no summer time, and so no generic name.
  const timeZoneName = timeZone === 'UTC' ? 'long' : 'longGeneric'
  const parts = new Intl.DateTimeFormat(tag, { timeZone, timeZoneName }).formatToParts()
  return parts.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone
}

/** Returns a day such as `Sunday, 2 May 2027`, of one such as `2027-05-02`. */
export function dayText(texts: Texts, day: string): string {
  return formatted(texts, Date.parse(day), { ...DATE, timeZone: 'UTC' })
}

/** Returns only `10:32` for a time of the last hours. */
export function timeText(texts: Texts, ms: number, now: number): string {
  return written(texts, ms, Math.abs(now - ms) > HALF_DAY_MS ? DATE : {})
}

const HALF_DAY_MS = 43_200_000

/** Returns the time that is left as hours and minutes: `2:05`. */
export function leftText(ms: number): string {
  const minutes = Math.max(0, Math.floor(ms / 60_000))
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`
}

/** Returns a length of time, such as `6 days, 12 hours`. */
export function lengthText({ tag }: Texts, ms: number): string {
  const minutes = Math.floor(ms / 60_000)
  const counts = {
    day: Math.floor(minutes / 1440),
    hour: Math.floor(minutes / 60) % 24,
    minute: minutes % 60,
  }
  const units = Object.entries(minutes === 0 ? { second: Math.floor(ms / 1000) } : counts)
  const style = { style: 'unit', unitDisplay: 'long', numberingSystem: 'latn' } as const
  const parts = units
    .filter(([, count]) => count > 0 || minutes === 0)
    .map(([unit, count]) => new Intl.NumberFormat(tag, { ...style, unit }).format(count))
  return new Intl.ListFormat(tag, { type: 'unit' }).format(parts)
}
