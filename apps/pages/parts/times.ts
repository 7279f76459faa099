/** Writes times for people, with the day of the week and the time zone of the device. */
import { calendarTime } from '../../../core/base/index.ts'
import { type Language, localeOf } from '../../locales/index.ts'

/** Returns a time such as `Sunday 3 January 2027 at 20:00 CET`. Takes milliseconds since 1970. */
export function writeTime(language: Language, time: number, timeZone?: string): string {
  return new Intl.DateTimeFormat(localeOf(language), {
    weekday: 'long',
    year: 'numeric',
    month: 'long',
    day: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
    timeZoneName: 'short',
    // Voting codes and the texts have these digits, too.
    numberingSystem: 'latn',
    ...(timeZone !== undefined && { timeZone }),
  }).format(calendarTime(time))
}
