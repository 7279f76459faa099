/**
 * Holds the translations of texts that administrators wrote, such as questions. The page always shows the
 * original, and adds a certified translation if there is one.
 */
import type { Translations } from '../../../client/queries/translations.ts'

let language = ''
let known: Translations = {}

/** Sets the current language of the page. */
export function setLanguage(next: string): void {
  language = next
}

/** Returns the current language of the page. It is empty until one is set. */
export function pageLanguage(): string {
  return language
}

/** Sets the certified translations of the current election. */
export function setTranslations(translations: Translations): void {
  known = translations
}

/**
 * Returns all translations for the current election. The result is empty if the translations file is missing.
 */
export function allTranslations(): Translations {
  return known
}

/** Returns a text's translation into the page's language, or undefined if there is none. */
export function translationOf(
  text: string,
  among: Translations = known,
): { readonly language: string; readonly text: string } | undefined {
  const texts = Object.hasOwn(among, language) ? among[language] : undefined
  const translated = texts !== undefined && Object.hasOwn(texts, text) ? texts[text] : undefined
  // A longer translation could push the original out of sight.
  const maxLength = () =>
    80 + 8 * text.replace(/[\s\p{C}\p{Default_Ignorable_Code_Point}\u2800]/gu, '').length
  const isShown = translated !== undefined && translated !== text && translated.length <= maxLength()
  return isShown ? { language, text: translated } : undefined
}
