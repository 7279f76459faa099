/** The web pages for voters and observers. They run in a browser; the server of `web/` and the build need only what is exported here. */
export { custodyTexts, custodyWords } from './parts/custody/languages.ts'
export { bestLanguage, LANGUAGES, type Language } from './parts/languages.ts'
export { type Forms, pluralsOf } from './parts/plurals.ts'
export { countTexts } from './results/counting/languages.ts'
export { type Office, parseSite, SITE_FILE, type Site } from './site.ts'
export type { PreviewNews, TrialElection, TrialFile, TrialQuestion } from './trial/file.ts'
