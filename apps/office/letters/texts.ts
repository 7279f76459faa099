/**
 * Provides the default letters. They come in the same languages as the voters' page, and use the same terms.
 */
import { ALL_TEXTS } from '../../locales/compiled/letters.ts'
import { FIELDS, type Field } from './fields.ts'

/**
 * The templates for one language. `psephos credentials template` prints them, so that a city can adapt them.
 */
export interface LetterTexts {
  /** The basic letter, in which `--where` says where to vote. */
  readonly plain: string
  /** The letter whose QR code opens a voters' page (`--page`). */
  readonly withPage: string
  /** The letter for an exchange. */
  readonly exchange: string
}

/**
 * Maps each field to its own placeholder, such as `voter` to `{voter}`. Filling in a translated message with
 * these values leaves the placeholders in the text, which turns the message into a template.
 */
const UNFILLED = Object.fromEntries(Object.keys(FIELDS).map((field) => [field, `{${field}}`])) as Record<
  Field,
  string
>

function templatesWith(isOneBallot: boolean): Readonly<Record<string, LetterTexts>> {
  const fields = { ...UNFILLED, isOneBallot }
  return Object.fromEntries(
    Object.entries(ALL_TEXTS).map(([language, { plain, withPage, exchange }]) => [
      language,
      { plain: plain(fields), withPage: withPage(fields), exchange: exchange(fields) },
    ]),
  )
}

/** The default templates by primary language subtag (BCP 47). */
export const LETTER_TEXTS: Readonly<Record<string, LetterTexts>> = templatesWith(false)
/** The same for elections in which the first ballot is final. */
export const ONE_BALLOT_TEXTS: Readonly<Record<string, LetterTexts>> = templatesWith(true)

/** Returns the phrases that fill a letter's fields; in English if psephos lacks the language. */
export function phrasesIn(tag: string): (typeof ALL_TEXTS)['en']['phrases'] {
  return textsIn(tag).phrases
}

/** Returns the texts around the check numbers; in English if psephos lacks the language. */
export function backTextsIn(tag: string): (typeof ALL_TEXTS)['en']['back'] {
  return textsIn(tag).back
}

function textsIn(tag: string): (typeof ALL_TEXTS)['en'] {
  const { language } = new Intl.Locale(tag)
  return Object.entries(ALL_TEXTS).find(([key]) => key === language)?.[1] ?? ALL_TEXTS.en
}
