/**
 * The texts that explain custody, that is, who can decrypt an election. The build compiles the English texts
 * from `apps/locales/en/custody.json`.
 */
import { TEXTS, type Texts } from '../compiled/custody.ts'
import type { CountLocale } from '../counting/texts.ts'

/** The type of the custody texts, which is the same for every language. */
export type CustodyTexts = Texts

/** The English texts. */
export const CUSTODY_TEXTS: CustodyTexts = TEXTS

/** The custody texts of one language, with that language's formatters for numbers and names. */
export interface CustodyLocale extends Omit<CountLocale, 'texts'> {
  readonly texts: CustodyTexts
}

/** English, for terminals and reports. */
export const ENGLISH_CUSTODY: CustodyLocale = {
  texts: CUSTODY_TEXTS,
  number: String,
  name: (name) => name,
  all: (names) => names.join(', '),
}
