/**
 * The texts with which a count explains itself, each language loaded when somebody wants it. The clerk's desk
 * has them, too.
 */
import type { CountTexts } from '../../../../client/counting/index.ts'
import type { Language } from '../../parts/languages.ts'

const LOADED: Readonly<Record<Language, () => Promise<{ readonly TEXTS: CountTexts }>>> = {
  ar: () => import('./texts/ar.ts'),
  de: () => import('./texts/de.ts'),
  en: () => import('./texts/en.ts'),
  es: () => import('./texts/es.ts'),
  fr: () => import('./texts/fr.ts'),
  ja: () => import('./texts/ja.ts'),
  ru: () => import('./texts/ru.ts'),
}

export async function countTexts(language: Language): Promise<CountTexts> {
  return (await LOADED[language]()).TEXTS
}
