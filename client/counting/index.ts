/**
 * Counts rankings and grades with the counting method that each question specifies, and explains the result
 * in any language. Web pages load this module only if an election needs it.
 */
export {
  blankIn,
  type CountedNumbers,
  countNumbers,
  type DecryptedNumbers,
  isByLot,
} from './count-numbers.ts'
export {
  explainCount,
  explainDetails,
  methodText,
  mistakesOf,
  tieRules,
} from './explain.ts'
export { arePositions, gradeLabels, labelled, letterAt, numberInName } from './grade-labels.ts'
export {
  type CountPart,
  type PicturePart,
  winnerLines,
} from './parts.ts'
export { COUNT_TEXTS, type CountLocale, type CountTexts, PLAIN_ENGLISH } from './texts.ts'
export { countView } from './view.ts'
export type { CountJson } from './view-types.ts'
