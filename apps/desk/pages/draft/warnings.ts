/** Warns about opening and closing times that a draft may have, but that are often a mistake. */
import { calendarTime } from '../../../../core/base/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { isKeyGapLong } from '../../../office/key-gap.ts'
import { isMidnight } from '../../../office/local-time.ts'
import { readTime } from '../../../office/reading/times.ts'
import type { DraftContent } from '../../store/draft.ts'

const DAY_MS = 86_400_000
/** The number of days that the registrars, the printer and the postal service need before voting opens. */
const PREPARATION_DAYS = 10
/**
 * Minimum number of days until a voter's letter arrives: one to sign the roll, one to print, two to deliver.
 */
const LETTER_DAYS = 4

export type DraftWarning = keyof Texts['draft']['warnings']

/** Returns the warnings about a draft's times, the most serious first; none if a time is invalid. */
export function warningsOf(
  { opensAt, closesAt, timeZone, exchange }: DraftContent,
  now: number,
): readonly DraftWarning[] {
  const [opens, closes] = [opensAt, closesAt].map((text) => readTime(text, now, timeZone))
  if (!opens?.ok || !closes?.ok || closes.value <= opens.value) return []
  const [begin, end] = [clockAt(opens.value, timeZone), clockAt(closes.value, timeZone)]
  const days = (opens.value - now) / DAY_MS
  const isAtMidnight = isMidnight(closes.value, timeZone)
  const found: readonly (readonly [DraftWarning, boolean])[] = [
    ['letters-late', exchange === undefined && days < LETTER_DAYS],
    ['short', closes.value - opens.value < DAY_MS],
    ['soon', exchange === undefined && days >= LETTER_DAYS && days < PREPARATION_DAYS],
    // Voters can enrol as soon as the draft is published.
    ['key-gap', exchange !== undefined && isKeyGapLong(now, opens.value)],
    ['weekend', [begin, end].some(({ day }) => day === 'Sat' || day === 'Sun')],
    // The plan of the publication warns of an end at midnight.
    ['night', begin.hour < 6 || (end.hour < 6 && !isAtMidnight)],
    ['clock-change', begin.offset !== end.offset],
  ]
  return found.flatMap(([warning, isTrue]) => (isTrue ? [warning] : []))
}

/** Returns the weekday, hour and UTC offset of a timestamp in a time zone. */
function clockAt(
  ms: number,
  timeZone: string,
): { readonly day: string; readonly hour: number; readonly offset: string } {
  const format = new Intl.DateTimeFormat('en', {
    timeZone,
    weekday: 'short',
    hour: 'numeric',
    hourCycle: 'h23',
    timeZoneName: 'longOffset',
  })
  const parts = Object.fromEntries(
    format.formatToParts(calendarTime(ms)).map(({ type, value }) => [type, value]),
  )
  return { day: parts.weekday ?? '', hour: Number(parts.hour), offset: parts.timeZoneName ?? '' }
}
