/** How the texts that say who can decrypt write numbers and names. The clerk's desk uses this, too. */
import type { CustodyTexts, CustodyWords } from '../../../client/custody/index.ts'
import { LANGUAGES, type Language } from '../../locales/index.ts'

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/

/** Returns the texts with the ways in which their language writes numbers and names. */
export function custodyWords(language: Language, texts: CustodyTexts): CustodyWords {
  const isRightToLeft = LANGUAGES[language].direction === 'rtl'
  return {
    texts,
    number: String,
    // Marks around a name keep it from turning the sentence around.
    name: (name) => (isRightToLeft || RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name),
    all: (names) => new Intl.ListFormat(language === 'en' ? 'en-GB' : language).format(names),
  }
}
