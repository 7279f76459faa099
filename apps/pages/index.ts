/**
 * The web pages for voters and observers. They run in a browser; the desk and the build use these exports.
 */
export { custodyWords } from './parts/custody-words.ts'
export type { PreviewNews, TrialElection, TrialFile, TrialQuestion } from './trial/file.ts'
