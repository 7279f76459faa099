/**
 * Reads dates and times as people type them: "2027-05-02 08:00", "2 May 2027, 8 am", "2.5.2027 8:00",
 * "2027年5月2日 8時". A text that can be read in two ways is refused, and the error shows both readings.
 */
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { isTimeZone, localTimeText, momentsOf } from '../local-time.ts'

type TimeRefusal = Refusal<'time-unclear'>

/** The languages in which the names of months and weekdays are recognised. */
const LANGUAGES = [
  'en',
  'de',
  'fr',
  'es',
  'it',
  'pt',
  'nl',
  'pl',
  'cs',
  'ru',
  'uk',
  'tr',
  'el',
  'sv',
  'da',
  'fi',
  'hu',
  'ro',
  'ar',
  'he',
  'fa',
]

const UNIT_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/**
 * Parses a time and returns it in milliseconds since 1970. A relative time such as `+10m` counts from `now`.
 * An ISO 8601 time with an offset needs no time zone. All other times need `timeZone`; the zone is never
 * guessed.
 */
export function readTime(text: string, now: number, timeZone?: string): Result<number, TimeRefusal> {
  const unclear = (detail: string): Result<never, TimeRefusal> =>
    refuse('time-unclear', `${JSON.stringify(text)} ${detail}`)
  const relative = /^\+([0-9]{1,6})([smhd])$/.exec(text.trim())
  if (relative !== null) return ok(now + Number(relative[1]) * (UNIT_MS[relative[2]!] ?? 0))
  const plain = text.normalize('NFKC').replace(/\s+/g, ' ').trim()
  const iso =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:[.,]\d{1,9})?)?) ?(?:(Z|UTC)|([+-]\d\d):?(\d\d)?)$/i.exec(
      plain,
    )
  const days = dateIn(iso?.[1] ?? plain)
  if (typeof days === 'string') return unclear(days)
  if (iso !== null) {
    const [, date, clock = '', , hours, minutes = '00'] = iso
    const offset = hours === undefined ? 'Z' : `${hours}:${minutes}`
    const time = Date.parse(`${date}T${clock.replace(/[.,](\d{1,3})\d*$/, '.$1')}${offset}`)
    return Number.isNaN(time) ? unclear('has no such time of day') : ok(time)
  }
  const clock = clockIn(plain)
  if (typeof clock === 'string') return unclear(clock)
  if (timeZone === undefined)
    return unclear('does not say in which time zone; add for example "timeZone": "Europe/Athens" to the file')
  if (!isTimeZone(timeZone))
    return refuse(
      'time-unclear',
      `there is no time zone ${JSON.stringify(timeZone)}; write for example Europe/Athens or Asia/Tokyo`,
    )
  const [moment, second] = momentsOf(days + clock, timeZone)
  if (moment === undefined)
    return unclear(`does not exist in ${timeZone}: the clocks skip this hour when summer time begins`)
  if (second !== undefined)
    return unclear(
      `happens twice in ${timeZone}, because summer time ends; write ${new Date(moment).toISOString()} ` +
        `for the first, or ${new Date(second).toISOString()} for the second`,
    )
  return ok(moment)
}

/** Returns midnight (UTC) of the date in `text` as milliseconds since 1970, or an error message. */
function dateIn(text: string): number | string {
  const numbers = /(?<!\d)(\d{1,4})\s?([-/.年년])\s?(\d{1,2})\s?(?:\2|[月월])\s?(\d{1,4})(?!\d)/.exec(text)
  if (numbers !== null) {
    const [, a = '', sign, b = '', c = ''] = numbers
    if (a.length === 4) return dateOf(Number(a), Number(b), Number(c))
    if (c.length !== 4) return 'has a year of two digits; write all four'
    // If dots separate the numbers and the year is last, the day always comes first. With other separators,
    // the month can come first.
    if (sign === '.' || a === b || Number(a) > 12) return dateOf(Number(c), Number(b), Number(a))
    if (Number(b) > 12) return dateOf(Number(c), Number(a), Number(b))
    const readings = [dateOf(Number(c), Number(b), Number(a)), dateOf(Number(c), Number(a), Number(b))]
    return (
      'can be ' +
      `${readings.map((date) => localTimeText(Number(date), 'UTC').replace(/, \d\d:.*/, '')).join(' or ')}` +
      '; write the month as a word'
    )
  }
  const words = text.toLowerCase().match(/\p{L}[\p{L}\p{M}'’]*/gu) ?? []
  const month = words.map((word) => MONTHS.get(word)).find((found) => found !== undefined)
  const year = /(?<!\d)\d{4}(?!\d)/.exec(text)?.[0]
  const day = /(?<![\d:.])(\d{1,2})(?!\d|:|\.\d| ?(?:am|pm|a\.m|p\.m|h\b|uhr))/i.exec(text)?.[1]
  if (month === undefined || year === undefined || day === undefined)
    return 'is not a date and time; write for example 2027-05-02 08:00'
  const date = dateOf(Number(year), month, Number(day))
  const weekday = words.map((word) => WEEKDAYS.get(word)).find((found) => found !== undefined)
  if (typeof date === 'string' || weekday === undefined || new Date(date).getUTCDay() === weekday) return date
  return `names another day of the week: it is a ${localTimeText(date, 'UTC').split(',')[0]}`
}

function dateOf(year: number, month: number, day: number): number | string {
  const date = new Date(Date.UTC(year, month - 1, day))
  if (date.getUTCMonth() === month - 1 && date.getUTCDate() === day && month >= 1) return date.getTime()
  return `has no such day: there is no ${day} in month ${month} of ${year}`
}

/** Returns the time of day in `text` as milliseconds since midnight, or an error message. */
function clockIn(text: string): number | string {
  const [, hour, minute = '0', second = '0', half] =
    /(?<![\d.])(\d{1,2})(?:[:.h時시](?=\d\d)(\d\d)(?!\d|\.)(?::(\d\d))?|(?= ?(?:[ap]\.?m|h\b|uhr|時|시|点)))(?: ?([ap])\.?m\b)?/iu.exec(
      text.replace(/\d{1,4}[-/.年년] ?\d{1,2}[-/.月월] ?\d{1,4}[日일]?/, ' '),
    ) ?? []
  if (hour === undefined) return 'has no time of day; add it, for example 08:00'
  const hours =
    half === undefined ? Number(hour) : (Number(hour) % 12) + (half.toLowerCase() === 'p' ? 12 : 0)
  const isEndOfDay = hours === 24 && Number(minute) === 0
  if ((hours > 23 && !isEndOfDay) || Number(minute) > 59 || (half !== undefined && Number(hour) > 12))
    return 'has no such time of day'
  return hours * UNIT_MS.h! + Number(minute) * UNIT_MS.m! + Number(second) * 1000
}

/** Maps the names of months or weekdays in all `LANGUAGES` to their numbers, which start at `first`. */
function namesOf(count: number, first: number, part: 'month' | 'weekday'): ReadonlyMap<string, number> {
  const names = new Map<string, number>()
  // Format each month with and without a day, because some languages inflect the month's name beside a day.
  // Skip the short names of weekdays, such as "h" or "mar", because they also have other meanings.
  for (const language of LANGUAGES)
    for (const width of part === 'month' ? (['long', 'short'] as const) : (['long'] as const))
      for (const day of [undefined, 'numeric'] as const) {
        const format = new Intl.DateTimeFormat(language, {
          timeZone: 'UTC',
          [part]: width,
          ...(day && { day }),
        })
        for (let i = 0; i < count; i++) {
          const ms = part === 'month' ? Date.UTC(2027, i, 15) : Date.UTC(2027, 0, 3 + i)
          const name = format.formatToParts(ms).find(({ type }) => type === part)?.value
          const key = name?.toLowerCase().replace(/\.$/, '')
          if (key !== undefined && /^\p{L}/u.test(key) && !names.has(key)) names.set(key, i + first)
        }
      }
  return names
}

const MONTHS = namesOf(12, 1, 'month')
const WEEKDAYS = namesOf(7, 0, 'weekday')
