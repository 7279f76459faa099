/**
 * The texts that explain custody, that is, who can decrypt an election. The build compiles the English texts
 * from `apps/locales/en/custody.json`.
 */
import { TEXTS, type Texts } from '../compiled/custody.ts'

/** The type of the custody texts, which is the same for every language. */
export type CustodyTexts = Texts

/** The English texts. */
export const CUSTODY_TEXTS: CustodyTexts = TEXTS

/** The custody texts of one language, with that language's formatters for numbers and names. */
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
