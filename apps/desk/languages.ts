/**
 * Chooses languages. The desk uses the clerk's chosen language, or else the browser's. Texts for voters can
 * be in a different language.
 */

import { loadTexts, type Texts } from '../locales/compiled/desk.ts'
import { bestLanguage, isDeskLanguage, LANGUAGES, type Language } from '../locales/languages.ts'
import { type Html, html } from '../office/base/format/html.ts'
import type { LocalTexts } from './pages/frame/format.ts'
import type { DeskPageRequest } from './pages/page.ts'
import type { LetterSettings } from './store/election.ts'

/**
 * Returns the texts in the chosen language. Falls back to the first language in the `Accept-Language` header
 * that the desk supports.
 */
export function textsFor(chosen: string, accepted = ''): Promise<Texts> {
  const wanted = [chosen, ...accepted.split(',')].map((range) => range.split(/[;-]/)[0]!.trim().toLowerCase())
  return loadTexts(wanted.find(isDeskLanguage) ?? 'en')
}

/**
 * Returns the language for voters that the clerk has chosen on the page. Falls back to the language of the
 * voters' letters, and then to the clerk's language.
 */
export function votersLanguage(
  { texts, query }: Pick<DeskPageRequest, 'texts' | 'query'>,
  letters?: Pick<LetterSettings, 'language'>,
): Language {
  return bestLanguage([query.language ?? letters?.language ?? texts.tag])
}

/** Returns the desk's texts in the voters' language, or in the clerk's if the desk lacks that language. */
export async function votersTexts(
  request: Pick<DeskPageRequest, 'texts' | 'query'>,
  letters?: Pick<LetterSettings, 'language'>,
): Promise<LocalTexts> {
  const { tag, timeZone } = request.texts
  return { ...(await textsFor(votersLanguage(request, letters), tag)), timeZone }
}

/** Returns a text that the clerk copies for the public. In a practice, its first line says so. */
export function publicText({ network }: DeskPageRequest, { practice }: Texts, text: string): string {
  return network?.isPractice ? `${practice.notice}\n\n${text}` : text
}

/** Returns the attributes `lang` and `dir` for the language of the given texts. */
export function languageOf({ tag }: Texts): Html {
  return html` lang="${tag}" dir="${LANGUAGES[tag].direction}"`
}
