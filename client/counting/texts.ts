/**
 * The texts with which a count explains itself. The build compiles the English ones from
 * `apps/locales/en/counting.json`.
 */
import { TEXTS, type Texts } from '../compiled/counting.ts'

/** The form of the texts in every language. */
export type CountTexts = Texts

/** The English texts. */
export const COUNT_TEXTS: CountTexts = TEXTS

/** The texts of a language, and how it writes numbers and lists of names. */
export interface CountWords {
  readonly texts: CountTexts
  /** Writes a number with this many decimal places, or none. */
  readonly number: (value: number, places?: number) => string
  /** Writes an answer or a grade so that it keeps its direction of writing in a sentence. */
  readonly name: (name: string) => string
  /** Joins names, as in `A, B and C`. */
  readonly all: (names: readonly string[]) => string
}

/** English with plain digits, for terminals and tables. */
export const PLAIN_ENGLISH: CountWords = {
  texts: COUNT_TEXTS,
  number: (value, places = 0) => value.toFixed(places),
  name: (name) => name,
  all: (names) =>
    names.length < 2 || names.some((name) => name.includes(','))
      ? names.join('; ')
      : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`,
}
