/** The default letters in the languages of the voters' page, whose words they use. */
import { LETTERS as ARABIC } from './texts/ar.ts'
import { LETTERS as GERMAN } from './texts/de.ts'
import { LETTERS as ENGLISH, type LetterTexts } from './texts/en.ts'
import { LETTERS as SPANISH } from './texts/es.ts'
import { LETTERS as FRENCH } from './texts/fr.ts'
import { LETTERS as JAPANESE } from './texts/ja.ts'
import { LETTERS as RUSSIAN } from './texts/ru.ts'

/** By primary language subtag (BCP 47). */
export const LETTER_TEXTS: Readonly<Record<string, LetterTexts>> = {
  ar: ARABIC,
  de: GERMAN,
  en: ENGLISH,
  es: SPANISH,
  fr: FRENCH,
  ja: JAPANESE,
  ru: RUSSIAN,
}
