/** Writes times, numbers and names in the language of the page, for people. */
import { calendarTime } from '../../../core/base/index.ts'
import { type Language, localeOf } from '../../locales/index.ts'
import { writeTime } from '../parts/times.ts'

/** The formats of one language. */
export interface Format {
  /** With the day of the week and the time zone of this device. */
  time(ms: number): string
  /** The days (UTC) from one time up to another, which is excluded. */
  days(from: number, to: number): string
  number(value: number | bigint): string
  /** A percentage with one decimal; empty if the whole is zero. */
  share(part: number | bigint, whole: number | bigint): string
  /** A size in bytes, in the unit that suits it. */
  size(bytes: number): string
  /** Joins names, as in `A, B and C`. */
  all(names: readonly string[]): string
  /** Joins names, as in `A, B or C`. */
  any(names: readonly string[]): string
}

/** Names in these scripts are isolated, so that they do not turn the sentence around. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/

/** Creates the formats of a language. */
export function createFormat(language: Language): Format {
  const locale = localeOf(language)
  const days = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeZone: 'UTC' })
  const number = new Intl.NumberFormat(locale)
  const percent = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 1 })
  const unit = (name: string): Intl.NumberFormat =>
    new Intl.NumberFormat(locale, { style: 'unit', unit: name, maximumSignificantDigits: 2 })
  const [kilobytes, megabytes] = [unit('kilobyte'), unit('megabyte')]
  const joined = (type: 'conjunction' | 'disjunction', names: readonly string[]): string =>
    new Intl.ListFormat(locale, { type }).format(names.map(isolated))
  return {
    time: (ms) => writeTime(language, ms),
    days: (from, to) => days.formatRange(calendarTime(from), calendarTime(to - 1)),
    number: (value) => number.format(value),
    share: (part, whole) => (BigInt(whole) === 0n ? '' : percent.format(Number(part) / Number(whole))),
    size: (bytes) =>
      bytes < 1_000_000 ? kilobytes.format(Math.ceil(bytes / 1000)) : megabytes.format(bytes / 1_000_000),
    all: (names) => joined('conjunction', names),
    any: (names) => joined('disjunction', names),
  }
}

function isolated(name: string): string {
  return RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name
}
