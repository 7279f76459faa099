/** Writes times for programs and logs. `Date` only converts a number here, and reads no clock. */
import { calendarTime } from './words.ts'

/** Returns a time such as `2027-05-02T06:00:00.000Z`, at the latest the end of the year 9999. */
export function isoTime(ms: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: reads no clock
  return new Date(calendarTime(ms)).toISOString()
}
