/** Writes times from the chain for programs and logs. */
import { calendarTime } from '../core/base/index.ts'

/** Returns a time such as `2027-05-02T06:00:00.000Z`, at the latest the end of the year 9999. */
export function isoTime(ms: number): string {
  return new Date(calendarTime(ms)).toISOString()
}
