/** Warns about opening and closing times that a draft may have, but that are often a mistake. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { isKeyGapLong } from '../../../office/diagnostics/key-gap.ts'
import { clockAt, isMidnight } from '../../../office/format/local-time.ts'
import { readTime } from '../../../office/reading/tables/times.ts'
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
  const [begin, end] = [partsAt(opens.value, timeZone), partsAt(closes.value, timeZone)]
  const days = (opens.value - now) / DAY_MS
  const isAtMidnight = isMidnight(closes.value, timeZone)
  const found: readonly (readonly [DraftWarning, boolean])[] = [
    ['letters-late', exchange === undefined && days < LETTER_DAYS],
    ['short', closes.value - opens.value < DAY_MS],
    ['soon', exchange === undefined && days >= LETTER_DAYS && days < PREPARATION_DAYS],
    // Voters can enrol as soon as the draft is published.
    ['key-gap', exchange !== undefined && isKeyGapLong(now, opens.value)],
    ['weekend', [begin, end].some(({ isWeekend }) => isWeekend)],
    // The plan of the publication warns of an end at midnight.
    ['night', begin.hour < 6 || (end.hour < 6 && !isAtMidnight)],
    ['clock-change', begin.offset !== end.offset],
  ]
  return found.flatMap(([warning, isTrue]) => (isTrue ? [warning] : []))
}

/** Returns the kind of day, the hour and the UTC offset of a timestamp in a time zone. */
function partsAt(
  ms: number,
  timeZone: string,
): { readonly isWeekend: boolean; readonly hour: number; readonly offset: number } {
  const clock = new Date(clockAt(ms, timeZone))
  return { isWeekend: [0, 6].includes(clock.getUTCDay()), hour: clock.getUTCHours(), offset: +clock - ms }
}
