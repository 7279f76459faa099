/** Exports the rules that decide an election, and the companion that carries them beside the draft. */
export {
  type Appearance,
  type FileReference,
  filesOf,
  type Organiser,
  type QuestionAppearance,
} from './appearance.ts'
export * from './base.ts'
export * from './companion.ts'
export * from './limits.ts'
export * from './money.ts'
export * from './newer.ts'
export { currencyOf, parseRules } from './parse.ts'
export {
  type Audience,
  type ClosingRange,
  ENDING_PROVISIONS,
  isPlainLine,
  type Meeting,
  type PaperSeries,
  type Provisions,
  type Series,
  seriesIn,
} from './provisions.ts'
export * from './types.ts'
