/**
 * Formats times for programs and logs. This file uses `Date` only to convert a number, and reads no clock.
 */
import { calendarTime } from './text.ts'

/** Formats a time like `2027-05-02T06:00:00.000Z`. Times after the year 9999 become the end of that year. */
export function isoTime(ms: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: reads no clock
  return new Date(calendarTime(ms)).toISOString()
}
