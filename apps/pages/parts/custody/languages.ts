/** The texts that say who can decrypt, each language loaded on demand. The clerk's desk has them, too. */
import type { CustodyTexts, CustodyWords } from '../../../../client/custody/index.ts'
import type { Language, Translations } from '../languages.ts'

export const CUSTODY_OTHERS: Translations<CustodyTexts> = {
  ar: () => import('./texts/ar.ts'),
  de: () => import('./texts/de.ts'),
  es: () => import('./texts/es.ts'),
  fr: () => import('./texts/fr.ts'),
  ja: () => import('./texts/ja.ts'),
  ru: () => import('./texts/ru.ts'),
}

/** Loads the texts of one language. */
export async function custodyTexts(language: Language): Promise<CustodyTexts> {
  return (await (language === 'en' ? import('./texts/en.ts') : CUSTODY_OTHERS[language]())).TEXTS
}

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/

/** Returns the texts with the ways in which their language writes numbers and names. */
export function custodyWords(language: Language, texts: CustodyTexts): CustodyWords {
  return {
    texts,
    number: String,
    // Marks around a name keep it from turning the sentence around.
    name: (name) => (language === 'ar' || RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name),
    all: (names) => new Intl.ListFormat(language === 'en' ? 'en-GB' : language).format(names),
  }
}
