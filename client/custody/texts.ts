/**
 * The texts that say who can decrypt. The build compiles the English ones from
 * `apps/locales/en/custody.json`.
 */
import { TEXTS, type Texts } from '../compiled/custody.ts'

/** The type of the custody texts, which is the same for every language. */
export type CustodyTexts = Texts

/** The English texts. */
export const CUSTODY_TEXTS: CustodyTexts = TEXTS

/** The custody texts of a language, and its formats for numbers and names. */
export interface CustodyWords {
  readonly texts: CustodyTexts
  readonly number: (value: number) => string
  /** Formats a name so that it keeps its own writing direction inside a sentence. */
  readonly name: (name: string) => string
  /** Joins names, as in `A, B and C`. */
  readonly all: (names: readonly string[]) => string
}

/** English, for terminals and reports. */
export const ENGLISH_CUSTODY: CustodyWords = {
  texts: CUSTODY_TEXTS,
  number: String,
  name: (name) => name,
  all: (names) => names.join(', '),
}
