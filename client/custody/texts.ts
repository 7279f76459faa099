/**
 * The texts that say who can decrypt. The build compiles the English ones from
 * `apps/locales/en/custody.json`.
 */
import { TEXTS, type Texts } from '../compiled/custody.ts'

/** The form of the texts in every language. */
export type CustodyTexts = Texts

/** The English texts. */
export const CUSTODY_TEXTS: CustodyTexts = TEXTS

/** The texts of a language, and how it writes numbers and names. */
export interface CustodyWords {
  readonly texts: CustodyTexts
  readonly number: (value: number) => string
  /** Writes a name so that it keeps its direction of writing in a sentence. */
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
