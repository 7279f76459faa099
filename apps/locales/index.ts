/**
 * This directory holds the translations as ICU messages, with one folder for each language. The messages are
 * split into parts. The build compiles each part into `compiled/PART.ts`, which the apps import directly.
 */
export {
  bestLanguage,
  DESK_LANGUAGES,
  type DeskLanguage,
  isDeskLanguage,
  LANGUAGES,
  type Language,
  localeOf,
} from './languages.ts'
export { rangeValues } from './range.ts'
