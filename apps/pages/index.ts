/**
 * The web pages for voters and observers. They run in a browser; the desk and the build use these exports.
 */
export { custodyTexts, custodyWords } from './parts/custody/languages.ts'
export { bestLanguage, LANGUAGES, type Language } from './parts/languages.ts'
export { type Forms, pluralsOf } from './parts/plurals.ts'
export { countTexts } from './results/counting/languages.ts'
export type { PreviewNews, TrialElection, TrialFile, TrialQuestion } from './trial/file.ts'
