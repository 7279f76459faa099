/** Formats numbers and names for the texts that say who can decrypt. The clerk's desk also uses this file. */
import type { CustodyLocale, CustodyTexts } from '../../../client/custody/texts.ts'
import { LANGUAGES, type Language } from '../../locales/languages.ts'

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/

/** Bundles `texts` with the language's formatters for numbers and names. */
export function custodyLocale(language: Language, texts: CustodyTexts): CustodyLocale {
  const isRightToLeft = LANGUAGES[language].direction === 'rtl'
  return {
    texts,
    number: String,
    // Wrap the name in Unicode directional isolates. Otherwise, a right-to-left name in a left-to-right
    // sentence (or vice versa) could reorder the words around it.
    name: (name) => (isRightToLeft || RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name),
    all: (names) => new Intl.ListFormat(language === 'en' ? 'en-GB' : language).format(names),
  }
}
