/** Formats numbers, times and names in the desk's language. */
import { createFormat, type Format } from '../../../../client/format/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { machineTimeZone } from '../../../office/local-time.ts'

/** The texts of a page. On a page about an election, they carry its time zone (`frame/subject.ts`). */
export type LocalTexts = Texts & { readonly timeZone?: string | undefined }

/** Returns the formatter for the language and zone of `texts`. Each time names its zone. */
export function formatOf({ tag, timeZone }: LocalTexts): Format {
  const format = createFormat(tag)
  return {
    ...format,
    time: (ms) => format.timeInZone(ms, timeZone ?? machineTimeZone()),
    timeWithZone: (ms, zone) => format.timeInZone(ms, zone ?? timeZone ?? machineTimeZone()),
    recentTime: (ms, now) => format.recentTime(ms, now, timeZone ?? machineTimeZone()),
  }
}

/** Formats the remaining time as hours and minutes, such as `2:05`. */
export function leftText(ms: number): string {
  const minutes = Math.max(0, Math.floor(ms / 60_000))
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`
}
