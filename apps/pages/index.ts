/**
 * The web pages for voters and observers. The pages run in a browser. This file exports only the parts that
 * the clerk's desk and the build use.
 */
export { custodyLocale } from './parts/custody-locale.ts'
export type { PreviewNews, TrialElection, TrialFile, TrialQuestion } from './trial/file.ts'
