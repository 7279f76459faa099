/** Formats times for display. Times are shown in the device's time zone, with the day of the week. */
import { createFormat } from '../../../client/format/format.ts'
import { type Language, localeOf } from '../../locales/languages.ts'

/** Returns a time such as `Sunday 3 January 2027 at 20:00 CET`. Takes milliseconds since 1970. */
export function writeTime(language: Language, time: number): string {
  return createFormat(localeOf(language)).timeWithZone(time)
}
