/**
 * Reads dates and times as people type them: "2027-05-02 08:00", "2 May 2027, 8 am", "2.5.2027 8:00",
 * "2027年5月2日 8時". Each step takes its part out of the text, and a text with a word left over is refused. A
 * text that can be read in two ways is refused, too, and the error shows both readings.
 */

import { compact } from '../../../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../../../core/base/result.ts'
import { normalised } from '../../../../core/base/unicode.ts'
import { findMoments, isTimeZone, localDateText } from '../../base/format/local-time.ts'
import { TIME_LENGTH_MAX } from '../../base/limits.ts'
import { asciiDigits } from './numbers.ts'
import {
  ANTE_MERIDIEM,
  type DayPart,
  findMonths,
  findWeekdays,
  isNameOfZone,
  NIGHT,
  PARTS_AFTER,
  PARTS_BEFORE,
  tokenizeTime,
} from './time-words.ts'

/** A number of milliseconds, or what is wrong with the text. */
type Reading = number | string

/** Removes the first match of a pattern from the unread text, and returns it. Leaves `mark` in its place. */
type Take = (pattern: RegExp, mark?: string) => readonly (string | undefined)[]

const UNIT_MS = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const
const NO_TIME = 'is not a date and time; write for example 2027-05-02 08:00'

/**
 * Parses a time and returns it in milliseconds since 1970. A relative time such as `+10m` counts from `now`.
 * A time that names an offset or a zone uses it. All other times need `timeZone`; the zone is never guessed.
 */
export function readTime(
  text: string,
  now: number,
  timeZone?: string,
): Result<number, CodedError<'time-unclear'>> {
  if (text.length > TIME_LENGTH_MAX)
    return refuse('time-unclear', `a text of more than ${TIME_LENGTH_MAX} characters ${NO_TIME}`)

  const [, amount, unit] = /^\+([0-9]{1,6})([smhd])$/.exec(text.trim()) ?? []
  if (unit) return ok(now + Number(amount) * UNIT_MS[unit as keyof typeof UNIT_MS])

  const plain = asciiDigits(normalised(text, 'NFKC'))
    .replace(/\p{Cf}/gu, '')
    .replace(/[\s|]+/g, ' ')
    .replaceAll('’', "'")
    .replace(/[−‐]/g, '-')
  const time = parseTime(plain.trim(), timeZone)
  return typeof time === 'number' ? ok(time) : refuse('time-unclear', `${JSON.stringify(text)} ${time}`)
}

/** Nobody lives at the offset -12:00, so "2027-05-02 08:00-12:00" is a period. */
const ISO = /^\d{4}-\d\d-\d\d(?:T| (?!\d\d:\d\d ?-12))\d\d:/i
const ZONE = /\b(?:[a-z]{3,}|US)(?:\/[a-z][\w+-]*)+/i
const DATE =
  /(?<![\d:])(\d{1,4}) ?([-/.年년]) ?(\d{1,2}) ?(?:\2|[月월]) ?(\d{1,4})(?![\d:])(?:T(?=\d)| ?[日일号])?/i

function parseTime(text: string, timeZone: string | undefined): Reading {
  // The German "am 5. Mai" means "on 5 May", and "a" is a word in several languages.
  if (/(?<![\d:.])12(?:[:.]\d\d)?(?: am (?:\d\d?\.|\w+tag|mittwoch|sonnabend)| ?a$)/i.test(text))
    return 'can be at noon or at midnight; write for example 2027-05-02 12:00'

  let unread = text
  const take: Take = (pattern, mark = ' ') => {
    const match = pattern.exec(unread) ?? []
    unread = unread.replace(pattern, mark)
    return match
  }

  const [named] = take(ZONE)
  const numbers = take(DATE)
  const clock = takeClock(take)
  const offset = takeOffset(take, ISO.test(text))
  const date = numbers.length > 0 ? parseNumericDate(numbers) : takeDateInWords(take, tokenizeTime(unread))
  if (typeof date === 'string') return date
  if (typeof clock === 'string') return clock
  if (typeof offset === 'string') return offset

  const rest = tokenizeTime(unread).filter((word) => !findWeekdays(word).includes(new Date(date).getUTCDay()))
  if (rest.length > 0 && rest.every((word) => findWeekdays(word).length > 0))
    return `names another day of the week with "${rest.join(' ')}": it is a ${localDateText(date, 'UTC')}`
  if (offset === 0 && /\bGMT\b(?! ?[+-])/i.test(text) && hasLeftGmt(timeZone, date + clock))
    return `says GMT, but ${timeZone} has summer time on that day; leave out "GMT", or write UTC`
  if (offset !== undefined && !named && rest.length === 0) return date + clock - offset
  return resolveMoment(named ?? timeZone, date + clock, offset, rest)
}

/** Whether a zone has GMT in January, but not at this local time. People there often say "GMT" all year. */
function hasLeftGmt(zone: string | undefined, local: number): boolean {
  if (!zone || !isTimeZone(zone)) return false
  const hasGmt = (ms: number): boolean => findMoments(ms, zone).includes(ms)
  return hasGmt(new Date(local).setUTCMonth(0)) && !hasGmt(local)
}

/** Returns the moment at which a zone has the time `local`. The offset and the words must fit this zone. */
function resolveMoment(
  zone: string | undefined,
  local: number,
  offset: number | undefined,
  words: readonly string[],
): Reading {
  if (zone === undefined)
    return 'does not say in which time zone; add for example "timeZone": "Europe/Athens" to the file'
  if (!isTimeZone(zone))
    return `cannot be read: there is no time zone ${JSON.stringify(zone)}; write for example Europe/Athens`

  const moments = findMoments(local, zone)
  if (moments.length === 0)
    return `does not exist in ${zone}: the clocks skip this hour when summer time begins`
  const fitting = moments.filter((ms) => words.length === 0 || isNameOfZone(words, zone, ms))
  if (fitting.length === 0)
    return (
      `has "${words.join(' ')}", which psephos cannot read as a part of a time in ${zone} on that day; ` +
      'write for example 2027-05-02 20:00, and for another zone add UTC, +09:00 or Asia/Tokyo'
    )

  const [moment, second] = fitting.filter((ms) => offset === undefined || ms === local - offset)
  if (moment === undefined)
    return `names an offset that ${zone} does not have on that day; name only one zone`
  if (second === undefined) return moment
  return (
    `happens twice in ${zone}, because summer time ends; write ${new Date(moment).toISOString()} ` +
    `for the first, or ${new Date(second).toISOString()} for the second`
  )
}

/** Returns midnight (UTC) of a date that matches {@link DATE}. */
function parseNumericDate([, a = '', sign, b = '', c = '']: ReturnType<Take>): Reading {
  const [first, second, third] = [Number(a), Number(b), Number(c)]
  if (a.length === 4) return makeDate(first, second, third)
  if (c.length !== 4) return 'has a year of two digits; write all four'
  const dayFirst = makeDate(third, second, first)
  const monthFirst = makeDate(third, first, second)
  // If dots separate the numbers, the day always comes first.
  if (sign === '.' || first === second || first > 12) return dayFirst
  if (typeof dayFirst === 'string' || typeof monthFirst === 'string') return monthFirst
  return `can be ${localDateText(dayFirst, 'UTC')} or ${localDateText(monthFirst, 'UTC')}; write the month as a word`
}

/** Takes a date whose month is one of `words`, and returns its midnight (UTC). */
function takeDateInWords(take: Take, words: readonly string[]): Reading {
  const names = words.filter((word) => findMonths(word).length > 0)
  // "mar." is March only if no other word is a month, because it is also Tuesday.
  const name = names.find((word) => findWeekdays(word).length === 0) ?? names[0]

  const [year] = take(/(?<!\d)[1-9]\d{3}(?!\d)/)
  const [, day] = take(/(?<!\d)(\d{1,2})(?!\d)(?:(?:st|nd|rd|th|er|°|-?го)(?!\p{L}))?/iu)
  if (!name || !year || !day) return NO_TIME

  take(new RegExp(`(?<!\\p{L})${name}(?!\\p{L})`, 'iu'))
  const [month, otherMonth] = findMonths(name)
  if (otherMonth) return `has "${name}", which can be month ${month} or ${otherMonth}; write the whole name`
  return makeDate(Number(year), month!, Number(day))
}

function makeDate(year: number, month: number, day: number): Reading {
  const date = new Date(Date.UTC(year, month - 1, day))
  if (date.getUTCMonth() === month - 1 && date.getUTCDate() === day) return date.getTime()
  return `has no such day: there is no ${day} in month ${month} of ${year}`
}

const HOUR_WORD = "(?:h|heures?|horas?|hrs|uhr|uur|o'clock|ч|часа?|часов)(?!\\p{L})"

/** The ways to write a time of day. The groups are hour, minute, second and the fraction of a second. */
const CLOCK = new RegExp(
  `(?<![\\d:+])(\\d{1,2})(?:${[
    `[:.](\\d\\d)(?:[:.](\\d\\d)(?:[.,](\\d{1,9}))?)?(?!\\d)(?: ?${HOUR_WORD})?`,
    ' ?[時时시点點](?: ?(\\d{1,2}|半|반)[分분]?(?: ?(\\d{1,2})[秒초])?)?',
    ` ?${HOUR_WORD}(?: ?(\\d\\d)(?!\\d|.*\\d{4})(?: ?(?:min|мин)\\p{L}*)?|(\\d\\d)(?!\\d))?`,
    `(?= ?(?:${PARTS_AFTER.map(([names]) => names).join('|')})(?!\\p{L}))`,
  ].join('|')})`,
  'iu',
)

/** Takes the time of day, and returns the time since midnight. Leaves "|" in its place. */
function takeClock(take: Take): Reading {
  // In "20 Uhr am 5. Mai", the German "am" means "on".
  take(/(?<=uhr) am\b/i)
  const [, written, minutes = '0', seconds = '0', fraction = ''] = compact(take(CLOCK, '|'))
  if (!written) return 'has no time of day; add it, for example 08:00'

  const isTaken = (pattern: string): boolean => take(new RegExp(pattern, 'iu'), '|').length > 0
  const part =
    PARTS_BEFORE.find(([names]) => isTaken(`(?:${names}) ?\\|`)) ??
    PARTS_AFTER.find(([names]) => isTaken(`\\|[ ,(]*(?:${names})(?![\\p{L}\\p{M}])\\.?`))

  const hour = part ? resolveHour(part, Number(written)) : Number(written)
  const minute = /\d/.test(minutes) ? Number(minutes) : 30
  const ms = Number(seconds) * UNIT_MS.s + Number(fraction.padEnd(3, '0').slice(0, 3))
  const clock = (hour ?? 0) * UNIT_MS.h + minute * UNIT_MS.m + ms
  if (hour === undefined || minute > 59 || ms >= UNIT_MS.m || clock > UNIT_MS.d)
    return 'has no such time of day; write one from 00:00 to 24:00'

  if (clock === 0 || hour >= 20) isTaken(`\\|[ ,(]*(?:${NIGHT})(?!\\p{L})`)
  return clock
}

function resolveHour(part: DayPart, hour: number): number | undefined {
  const [, first, last] = part
  if (part === ANTE_MERIDIEM && hour === 12) return 0
  return [hour, hour + 12].find((candidate) => candidate >= first && candidate <= last)
}

/** Takes "UTC" or an offset after the time of day, and returns how far the clocks are ahead of UTC. */
function takeOffset(take: Take, isIso: boolean): Reading | undefined {
  // Except in ISO 8601, "8:00-12:00" is a period, and so is "8:00 -12:00".
  const before = `(?:(?:UTC|GMT) ?|\\|${isIso ? '' : '(?!-| -[1-9]\\d?:)'}[ ,(]*)`
  const [, sign, hours, minutes = '0'] = take(
    new RegExp(`${before}([+-])(\\d\\d?)(?::?([0-5]\\d))?(?!\\d)`, 'i'),
  )
  if (!sign) return take(/\b(?:UTC|GMT)\b|\| ?Z\b/i).length > 0 ? 0 : undefined
  if (Number(hours) > (sign === '+' ? 14 : 12))
    return 'has an offset that no time zone has; write only one time'
  return Number(`${sign}1`) * (Number(hours) * UNIT_MS.h + Number(minutes) * UNIT_MS.m)
}
