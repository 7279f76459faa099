/** Exports the rules that decide an election, and the companion that carries them beside the draft. */
export {
  type Appearance,
  type ElectionOrganiser,
  type FileReference,
  filesOf,
  pieceSizesOf,
  type QuestionAppearance,
} from './appearance.ts'
export * from './base.ts'
export * from './budget-question.ts'
export * from './choice.ts'
export * from './companion.ts'
export * from './keywords.ts'
export * from './limits.ts'
export * from './money.ts'
export { parseRules } from './parse.ts'
export { CITY_FIELDS, findFundingConflict, requireCurrency } from './parse-budget.ts'
export {
  type ClosingRange,
  type ElectionSeries,
  ENDING_PROVISIONS,
  isPlainLine,
  type MeetingSeries,
  type PaperAudience,
  type PaperSeries,
  type Provisions,
  requireSeries,
} from './provisions.ts'
export * from './types.ts'
export * from './version-5-forms.ts'
