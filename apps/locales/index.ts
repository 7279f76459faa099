/**
 * The translations: ICU messages in one folder for each language. The build compiles each part into
 * `compiled/PART.ts`, which the apps import directly.
 */
export { bestLanguage, LANGUAGES, type Language, localeOf } from './languages.ts'
export { rangeValues } from './range.ts'
