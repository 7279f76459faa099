/**
 * The languages of the desk: the clerk's choice, else that of the browser; and the one of texts for voters,
 * which can be another.
 */

import { loadTexts, type Texts } from '../locales/compiled/desk.ts'
import { bestLanguage, LANGUAGES } from '../locales/index.ts'
import { type Html, html } from '../office/html.ts'
import type { LetterSettings } from './folder/election.ts'
import type { Visit } from './page.ts'

/**
 * Returns the texts in the chosen language, or in the first one of the browser's (`Accept-Language`) that the
 * desk has.
 */
export function textsFor(chosen: string, accepted = ''): Promise<Texts> {
  const language = bestLanguage([chosen, ...accepted.split(',').map((one) => one.split(';')[0]!.trim())])
  return loadTexts(language)
}

/**
 * Returns the texts for what voters read: in the language that the clerk has chosen on the page, else in that
 * of the letters, else in the clerk's own.
 */
export function votersTexts(
  { texts, query }: Pick<Visit, 'texts' | 'query'>,
  letters?: Pick<LetterSettings, 'language'>,
): Promise<Texts> {
  return textsFor(query.language ?? letters?.language ?? texts.tag)
}

/** The attributes of a document or a part in the language of these texts. */
export function languageOf({ tag }: Texts): Html {
  return html` lang="${tag}" dir="${LANGUAGES[tag].direction}"`
}
