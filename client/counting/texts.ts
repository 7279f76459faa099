/**
 * The texts that explain a count. The build compiles the English ones from `apps/locales/en/counting.json`.
 */
import { TEXTS, type Texts } from '../compiled/counting.ts'

/** The type of the counting texts, which is the same for every language. */
export type CountTexts = Texts

/** The English texts. */
export const COUNT_TEXTS: CountTexts = TEXTS

/** The counting texts of one language, with that language's formatters for numbers and names. */
export interface CountLocale {
  readonly texts: CountTexts
  /** Formats a number with `decimals` decimal places; none by default. */
  readonly number: (value: number, decimals?: number) => string
  /** Formats an answer or a grade so that it keeps its own writing direction inside a sentence. */
  readonly name: (name: string) => string
  /** Joins names, as in `A, B and C`. */
  readonly all: (names: readonly string[]) => string
}

/** English texts with unformatted numbers, for terminals and tables. */
export const PLAIN_ENGLISH: CountLocale = {
  texts: COUNT_TEXTS,
  number: (value, decimals = 0) => value.toFixed(decimals),
  name: (name) => name,
  all: (names) =>
    names.length < 2 || names.some((name) => name.includes(','))
      ? names.join('; ')
      : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`,
}
