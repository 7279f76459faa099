/**
 * Lists the languages that psephos supports. To add a language, add a line to `LANGUAGES` and a folder of
 * messages beside `en/`.
 */

/** Maps each language tag (BCP 47, without a region) to the language's own name and direction of writing. */
export const LANGUAGES = {
  ar: { name: 'العربية', direction: 'rtl' },
  de: { name: 'Deutsch', direction: 'ltr' },
  en: { name: 'English', direction: 'ltr' },
  es: { name: 'Español', direction: 'ltr' },
  fr: { name: 'Français', direction: 'ltr' },
  ja: { name: '日本語', direction: 'ltr' },
  nl: { name: 'Nederlands', direction: 'ltr' },
  pl: { name: 'Polski', direction: 'ltr' },
  ru: { name: 'Русский', direction: 'ltr' },
} as const

/** The tag of a supported language. */
export type Language = keyof typeof LANGUAGES

/** The languages that also have the desk, the office's messages and the reports. The others are for voters and observers. */
export const DESK_LANGUAGES = ['ar', 'de', 'en', 'es', 'fr', 'ja', 'ru'] as const

export type DeskLanguage = (typeof DESK_LANGUAGES)[number]

export function isDeskLanguage(tag: string): tag is DeskLanguage {
  return DESK_LANGUAGES.some((language) => language === tag)
}

/** Returns the first supported language in `wanted`, or English if there is none. */
export function bestLanguage(wanted: readonly string[]): Language {
  const found = wanted
    .map((tag) => tag.toLowerCase().split('-')[0] ?? '')
    .find((tag) => Object.hasOwn(LANGUAGES, tag))
  return (found as Language | undefined) ?? 'en'
}

/**
 * Returns the locale for formatting dates and numbers. It includes the reader's region if the browser's
 * language settings have one.
 */
export function localeOf(language: Language, wanted: readonly string[] = navigator.languages): string {
  return (
    wanted.find((tag) => tag.toLowerCase().startsWith(`${language}-`)) ??
    (language === 'en' ? 'en-GB' : language)
  )
}
