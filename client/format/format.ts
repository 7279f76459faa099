/**
 * Formats numbers, times and names for the clerk's desk, reports and pages. Numbers use the digits 0 to 9 in
 * every language, to match the voting codes and the translated texts. The text-direction marks that `Intl`
 * puts into Arabic numbers are removed, because the desk's pages would show them as replacement characters.
 */

import { getOrInsert } from '../../core/base/collections.ts'
import { calendarTime } from '../../core/base/text.ts'
import { roundShare, type ShareThreshold } from './shares.ts'

/** The formatting functions for one locale. Times are in milliseconds since 1970. */
export interface LocaleFormat {
  /** Writes `2,320`, with exactly `places` decimal places. */
  number(value: number | bigint, places?: number): string
  /**
   * Writes `part / whole` as a percentage such as `61.2%`, rounded half up to one decimal place. Uses more
   * places if rounding would reach or cross none, a half, two thirds, all, or one of `thresholds`. Returns an
   * empty string if `whole` is 0.
   */
  share(part: number | bigint, whole: number | bigint, thresholds?: readonly ShareThreshold[]): string
  /** Writes `5%` for 5/100 and `2.5%` for 25/1000, and other fractions as `2/3`. */
  fraction(fraction: ShareThreshold): string
  /** Writes `12 kB` or `7.1 MB`. */
  size(bytes: number): string
  /** Like `timeWithZone`, but leaves out the date if `ms` is within twelve hours of `now`. */
  recentTime(ms: number, now: number, timeZone?: string): string
  /**
   * Writes `Sunday, 2 May 2027 at 8:00 CEST`, in the locale's 12- or 24-hour format. `timeZone` defaults to
   * this device's zone.
   */
  timeWithZone(ms: number, timeZone?: string): string
  /** Writes the common name of a time zone, such as `Eastern European Time`. */
  zone(timeZone: string): string
  /** Writes `Sunday, 2 May 2027` for `2027-05-02`. */
  day(isoDay: string): string
  /** Writes the range of days (UTC) from `from` up to, but excluding, `to`. */
  days(from: number, to: number): string
  /** Writes `6 days, 12 hours`. */
  duration(ms: number): string
  /** Writes `A, B, C`, using the language's own comma character. */
  names(names: readonly string[]): string
  /** Writes `A, B and C`. */
  all(names: readonly string[]): string
}

const DATE = { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' } as const
const CLOCK = { hour: 'numeric', minute: '2-digit', timeZoneName: 'short' } as const
const DIGITS = { numberingSystem: 'latn' } as const
const HALF_DAY_MS = 43_200_000
const COMMAS: Readonly<Record<string, string>> = { ar: '، ', ja: '、' }

/**
 * Creates the formatting functions for a locale, given as a BCP 47 tag. Plain `en` is treated as British
 * English.
 */
export function createFormat(tag: string): LocaleFormat {
  const locale = tag === 'en' ? 'en-GB' : tag
  // English counts and shares are written without `Intl`, whose first formatter takes 30 ms to create.
  const isEnglish = locale === 'en-GB'
  const [language = ''] = tag.split('-')

  // Formatters are cached, because creating one takes longer than using it and a table can have thousands of
  // numbers.
  const formatters = new Map<string, Intl.NumberFormat>()
  const number = (value: number | bigint, options: Intl.NumberFormatOptions): string => {
    const key = JSON.stringify(options)
    const formatter = getOrInsert(
      formatters,
      key,
      () => new Intl.NumberFormat(locale, { ...DIGITS, ...options }),
    )
    return formatter.format(value).replace(/\p{Bidi_Control}/gu, '')
  }

  const dateFormatters = new Map<string, Intl.DateTimeFormat>()
  const dates = (options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat => {
    const key = JSON.stringify(options)
    const formatter = dateFormatters.get(key) ?? new Intl.DateTimeFormat(locale, { ...DIGITS, ...options })
    // A formatter without a zone would keep the device's zone after that has changed.
    if (options.timeZone !== undefined) dateFormatters.set(key, formatter)
    return formatter
  }
  const date = (ms: number, options: Intl.DateTimeFormatOptions): string => {
    const text = dates(options).format(calendarTime(ms))
    // Spell out the Russian word for "year". Its abbreviation ends in a full stop, so a sentence that ends
    // with a date would have two full stops.
    return language === 'ru' ? text.replace(/\sг\./, ' года') : text
  }

  const zone = (timeZone: string): string => {
    // `Intl` has no generic name for UTC, which has no summer time, so use the long name.
    const parts = dates({
      timeZone,
      timeZoneName: timeZone === 'UTC' ? 'long' : 'longGeneric',
    }).formatToParts()
    return parts.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone
  }
  const list = (type: Intl.ListFormatType, parts: readonly string[]): string =>
    new Intl.ListFormat(locale, { type }).format(parts)

  return {
    number: (value, places = 0) =>
      isEnglish && places === 0 && isCount(value)
        ? String(value).replace(/\B(?=(?:\d{3})+$)/g, ',')
        : number(value, decimals(places)),
    share: (part, whole, thresholds = []) => {
      if (BigInt(whole) === 0n) return ''
      const { value, places } = roundShare(BigInt(part), BigInt(whole), thresholds)
      if (isEnglish && value >= 0 && value <= 1) return `${(100 * value).toFixed(places)}%`
      return number(value, { style: 'percent', ...decimals(places) })
    },
    fraction: ({ numerator, denominator }) =>
      /^100+$/.test(String(denominator))
        ? number(numerator / denominator, { style: 'percent', maximumFractionDigits: 6 })
        : `${numerator}/${denominator}`,
    size: (bytes) =>
      bytes < 1e6
        ? number(Math.ceil(bytes / 1e3), { style: 'unit', unit: 'kilobyte' })
        : number(bytes / 1e6, { style: 'unit', unit: 'megabyte', maximumFractionDigits: 1 }),
    recentTime: (ms, now, timeZone) =>
      date(ms, { ...(Math.abs(now - ms) > HALF_DAY_MS && DATE), ...CLOCK, timeZone }),
    timeWithZone: (ms, timeZone) => date(ms, { ...DATE, ...CLOCK, timeZone }),
    zone,
    day: (isoDay) => date(Date.parse(isoDay), { ...DATE, timeZone: 'UTC' }),
    days: (from, to) =>
      dates({ dateStyle: 'medium', timeZone: 'UTC' }).formatRange(calendarTime(from), calendarTime(to - 1)),
    duration: (ms) => {
      const parts = splitDuration(ms).map(([unit, count]) =>
        number(count, { style: 'unit', unit, unitDisplay: 'long' }),
      )
      return list('unit', parts)
    },
    names: (names) => names.join(COMMAS[language] ?? ', '),
    all: (names) => list('conjunction', names.map(isolateName)),
  }
}

/**
 * Wraps a name in Unicode isolation marks if it contains right-to-left characters, so that the name does not
 * reorder the sentence around it.
 */
function isolateName(name: string): string {
  return /[\u0590-\u08ff\ufb1d-\ufefc]/.test(name) ? `\u2068${name}\u2069` : name
}

function isCount(value: number | bigint): boolean {
  return typeof value === 'bigint' || (Number.isSafeInteger(value) && !Object.is(value, -0))
}

function decimals(places: number): Intl.NumberFormatOptions {
  return { minimumFractionDigits: places, maximumFractionDigits: places }
}

/**
 * Splits a duration into days, hours and minutes, and omits units that are zero. Below one minute, returns
 * the seconds.
 */
function splitDuration(ms: number): readonly (readonly [unit: string, count: number])[] {
  const minutes = Math.floor(ms / 60_000)
  if (minutes === 0) return [['second', Math.floor(ms / 1000)]]

  const counts = {
    day: Math.floor(minutes / 1440),
    hour: Math.floor(minutes / 60) % 24,
    minute: minutes % 60,
  }
  return Object.entries(counts).filter(([, count]) => count > 0)
}

/** Joins sentences. A Japanese full stop takes no blank after it. */
export function joinSentences(sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ').replaceAll('。 ', '。')
}
