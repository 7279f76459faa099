/**
 * Provides the default letters. They come in the same languages as the voters' page, and use the same terms.
 */

import { mapValues, objectFrom } from '../../../../core/base/collections.ts'
import { ALL_TEXTS } from '../../../locales/compiled/letters.ts'
import { FIELDS, type LetterField } from './fields.ts'

/**
 * The templates for one language. `psephos credentials template` prints them, so that a city can adapt them.
 */
export interface LetterTexts {
  /** The basic letter, in which `--where` says where to vote. */
  readonly plain: string
  /** The letter whose QR code opens a voters' page (`--page`). */
  readonly page: string
  /** The letter for an exchange. */
  readonly exchange: string
}

/**
 * Maps each field to its own placeholder, such as `voter` to `{voter}`. Filling in a translated message with
 * these values leaves the placeholders in the text, which turns the message into a template.
 */
const UNFILLED = objectFrom(Object.keys(FIELDS), (field) => `{${field}}`) as Record<LetterField, string>

/** The provisions of an election that change the words of its letters. */
export interface LetterRules {
  readonly oneBallot?: boolean | undefined
  /** Includes `oneBallot`. */
  readonly returnCodes?: boolean | undefined
}

/** Returns the default templates by primary language subtag (BCP 47). */
export function buildTemplates({
  oneBallot = false,
  returnCodes = false,
}: LetterRules): Readonly<Record<string, LetterTexts>> {
  const fields = { ...UNFILLED, isOneBallot: oneBallot || returnCodes, hasReturnCodes: returnCodes }
  return mapValues(ALL_TEXTS, ({ plain, withPage, exchange }) => ({
    plain: plain(fields),
    page: withPage(fields),
    exchange: exchange(fields),
  }))
}

/** Returns the phrases that fill a letter's fields; in English if psephos lacks the language. */
export function phrasesIn(tag: string): (typeof ALL_TEXTS)['en']['phrases'] {
  return textsIn(tag).phrases
}

/** Returns the texts of letters and e-mails; in English if psephos lacks the language. */
export function textsIn(tag: string): (typeof ALL_TEXTS)['en'] {
  const { language } = new Intl.Locale(tag)
  return new Map(Object.entries(ALL_TEXTS)).get(language) ?? ALL_TEXTS.en
}
