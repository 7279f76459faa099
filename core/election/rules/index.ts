/** Exports the rules that decide an election, and the companion that carries them beside the draft. */
export {
  type Appearance,
  type FileReference,
  filesOf,
  type ElectionOrganiser,
  type QuestionAppearance,
} from './appearance.ts'
export * from './base.ts'
export * from './companion.ts'
export * from './limits.ts'
export * from './money.ts'
export * from './version-5-forms.ts'
export { currencyOf, parseRules } from './parse.ts'
export {
  type PaperAudience,
  type ClosingRange,
  ENDING_PROVISIONS,
  isPlainLine,
  type MeetingSeries,
  type PaperSeries,
  type Provisions,
  type ElectionSeries,
  seriesIn,
} from './provisions.ts'
export * from './types.ts'
