/**
 * Formats numbers, percentages, times and names for display. Pages load this module before the rest of the
 * client.
 */
export { createFormat, joinSentences, type LocaleFormat } from './format.ts'
export { type PageNotice, sortNotices } from './notices.ts'
export { votesText } from './votes.ts'
