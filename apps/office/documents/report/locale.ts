/** Provides the texts and formats that a report needs in one language. */

import { type CustodyLocale, ENGLISH_CUSTODY } from '../../../../client/custody/texts.ts'
import type { LocaleFormat } from '../../../../client/format/format.ts'
import type { ActLocale } from '../../../../client/records/phrases.ts'
import type { VerdictLocale } from '../../../../client/verdict/texts.ts'
import { TEXTS as ACTS, loadTexts as loadActs } from '../../../locales/compiled/acts.ts'
import { TEXTS as CAUSES, loadTexts as loadCauses } from '../../../locales/compiled/causes.ts'
import { loadTexts as loadChanges } from '../../../locales/compiled/changes.ts'
import { loadTexts as loadCustody } from '../../../locales/compiled/custody.ts'
import { loadTexts, TEXTS, type Texts } from '../../../locales/compiled/report.ts'
import { loadTexts as loadResults, TEXTS as RESULTS } from '../../../locales/compiled/results.ts'
import { localeOf } from '../../../locales/languages.ts'
import { loadVerdictTexts } from '../../../locales/verdict-texts.ts'
import { ENGLISH_CHANGES, ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { type Html, html } from '../../base/format/html.ts'
import { canShowTimesIn, localFormat, localTimeText, machineTimeZone } from '../../base/format/local-time.ts'
import { printable } from '../../base/format/text.ts'
import type { Language } from './languages.ts'

export interface ReportLocale {
  readonly texts: Texts
  /** The texts that a report shares with the observers' pages. */
  readonly results: typeof RESULTS
  readonly format: LocaleFormat
  readonly verdicts: VerdictLocale
  readonly custody: CustodyLocale
  readonly changes: ActLocale
}

const format = localFormat('en')

export const ENGLISH: ReportLocale = {
  texts: TEXTS,
  results: RESULTS,
  format,
  verdicts: { ...ENGLISH_VERDICTS, format, name: isolated },
  custody: ENGLISH_CUSTODY,
  changes: { ...ENGLISH_CHANGES, acts: ACTS, causes: CAUSES, format, name: isolated },
}

/** Loads the texts and formats of a language. `timeZone` is the election's, if it has one. */
export async function loadReportLocale(language: Language = 'en', timeZone?: string): Promise<ReportLocale> {
  const locale = await loadWords(language)
  if (timeZone === undefined || !canShowTimesIn(timeZone)) return locale
  return { ...locale, changes: { ...locale.changes, timeZone }, verdicts: { ...locale.verdicts, timeZone } }
}

/** Returns the zone of a report's times: the election's, or else this machine's. */
export function zoneOf({ changes }: ReportLocale): string {
  return changes.timeZone ?? machineTimeZone()
}

async function loadWords(language: Language): Promise<ReportLocale> {
  if (language === 'en') return ENGLISH
  const format = localFormat(language)
  return {
    texts: await loadTexts(language),
    results: await loadResults(language),
    format,
    verdicts: { ...(await loadVerdictTexts(language)), format, name: isolated },
    changes: {
      changes: await loadChanges(language),
      acts: await loadActs(language),
      causes: await loadCauses(language),
      format,
      name: isolated,
    },
    custody: { texts: await loadCustody(language), number: String, name: isolated, all: format.names },
  }
}

/**
 * Wraps a name in Unicode isolation marks. `lineHtml` turns the marks into `<bdi>` tags, so that a
 * right-to-left name does not reorder the text around it.
 */
export function isolated(name: string): string {
  return `\u2068${printable(name)}\u2069`
}

/** Formats a time for the report's language and zone. */
export function timeText(locale: ReportLocale, ms: number): string {
  return localTimeText(ms, zoneOf(locale), `${localeOf(locale.texts.tag, [])}-u-nu-latn`)
}

/**
 * Escapes a technical text that has no translation. If the report is in another language, also marks the text
 * as English.
 */
export function inEnglish({ texts }: ReportLocale, text: string): Html {
  return texts.tag === 'en' ? html`${text}` : html`<bdi lang="en">${text}</bdi>`
}
