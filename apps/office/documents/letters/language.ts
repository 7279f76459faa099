/** Describes the language of a letter, including its writing direction and how it formats times. */

import * as z from 'zod'
import { say } from '../../base/diagnostics/message.ts'
import { wrongSetting } from '../../base/diagnostics/refusal.ts'
import { canShowTimesIn, clockTime, localFormat } from '../../base/format/local-time.ts'
import { buildTemplates, type LetterRules, type LetterTexts } from './texts.ts'

/** Modern scripts that are written from right to left (ISO 15924). */
const RIGHT_TO_LEFT = new Set([
  'Adlm',
  'Arab',
  'Hebr',
  'Mand',
  'Nkoo',
  'Rohg',
  'Samr',
  'Syrc',
  'Thaa',
  'Yezi',
])

export interface LetterLanguage {
  /** The language tag (BCP 47). */
  readonly tag: string
  readonly direction: 'ltr' | 'rtl'
  /** The texts that come with psephos, if it has this language. */
  readonly templates?: LetterTexts | undefined
}

/** Parses a language tag such as `de`, `fr-CA` or `ar`. */
export function readLanguage(tag: string, rules: LetterRules = {}): LetterLanguage {
  let locale: Intl.Locale
  try {
    locale = new Intl.Locale(tag)
  } catch {
    throw wrongSetting('language', say.letters.badValue({ value: tag, what: 'language' }))
  }

  return {
    tag: locale.toString(),
    direction: RIGHT_TO_LEFT.has(locale.maximize().script ?? '') ? 'rtl' : 'ltr',
    templates: buildTemplates(rules)[locale.language],
  }
}

/** Returns a function that formats times for letters and e-mails, with the weekday and the zone. */
export function createTimeWriter(
  { tag }: Pick<LetterLanguage, 'tag'>,
  timeZone: string,
): (time: number) => string {
  if (!canShowTimesIn(timeZone))
    throw wrongSetting('timeZone', say.letters.badValue({ value: timeZone, what: 'timeZone' }))
  return (time) => localFormat(tag).timeWithZone(time, timeZone)
}

/** Whether a text is a day of the calendar, such as `2027-04-19`. */
export function isDay(text: string): boolean {
  return z.iso.date().safeParse(text).success
}

/** Formats a letter's date. The default is today in `timeZone`. */
export function letterDate({ tag }: LetterLanguage, timeZone: string, day?: string): string {
  if (day !== undefined && !isDay(day))
    throw wrongSetting('date', say.letters.badValue({ value: day, what: 'date' }))
  return localFormat(tag).day(day ?? clockTime(Date.now(), timeZone).slice(0, 10))
}
