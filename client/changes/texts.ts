/** The texts of changes. The build compiles the English ones from `apps/locales/en/changes.json`. */
import { TEXTS, type Texts } from '../compiled/changes.ts'
import { createFormat, type LocaleFormat } from '../format/format.ts'

export type ChangeTexts = Texts

/** The texts of changes in one language, with that language's formatter. */
export interface ChangeLocale {
  readonly changes: ChangeTexts
  readonly format: LocaleFormat
  /** Prepares a name or reason for use inside a sentence, so that it keeps its writing direction. */
  readonly name: (name: string) => string
  /** The zone in which times are written. This device must know it; the default is the device's own. */
  readonly timeZone?: string | undefined
}

/** The English words. */
export const ENGLISH_CHANGES: ChangeLocale = {
  changes: TEXTS,
  format: /* @__PURE__ */ createFormat('en'),
  name: (name) => name,
}

export function changeTime(ms: number, { format, timeZone }: ChangeLocale): string {
  return format.timeWithZone(ms, timeZone)
}
