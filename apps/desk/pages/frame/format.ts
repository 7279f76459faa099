/** Formats numbers, times and names in the desk's language. */
import type { LocaleFormat } from '../../../../client/format/format.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { localFormat, previewFormat } from '../../../office/base/format/local-time.ts'

/** The texts of a page. On a page about an election, they carry its time zone (`frame/subject.ts`). */
export type LocalTexts = Texts & { readonly timeZone?: string | undefined }

interface DeskFormat extends LocaleFormat {
  /** Writes a time as letters and public pages do, in the zone of the page's election. */
  time(ms: number): string
}

/** Returns the formatter for the language and zone of `texts`. Each time names its zone. */
export function formatOf({ tag, timeZone }: LocalTexts): DeskFormat {
  return inZone(localFormat(tag), timeZone)
}

/** Like {@link formatOf}, for the times that an officer signs. Each also has its offset from UTC. */
export function previewFormatOf({ tag, timeZone }: LocalTexts): DeskFormat {
  return inZone(previewFormat(tag), timeZone)
}

function inZone(format: LocaleFormat, timeZone: string | undefined): DeskFormat {
  return {
    ...format,
    time: (ms) => format.timeWithZone(ms, timeZone),
    timeWithZone: (ms, zone = timeZone) => format.timeWithZone(ms, zone),
    recentTime: (ms, now) => format.recentTime(ms, now, timeZone),
  }
}
