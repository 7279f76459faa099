/** The texts of this page in other languages, each loaded when somebody wants it. */
import type { Translations } from '../../parts/languages.ts'
import type { Texts } from './en.ts'

export const OTHERS: Translations<Texts> = {
  ar: () => import('./ar.ts'),
  de: () => import('./de.ts'),
  es: () => import('./es.ts'),
  fr: () => import('./fr.ts'),
  ja: () => import('./ja.ts'),
  ru: () => import('./ru.ts'),
}
