/**
 * Counting methods for ballots with rankings, grades or points. They are pure functions, and compute with
 * integers and fractions.
 */

export { remainingAnswers } from './ballots.ts'
export {
  type CountingMethod,
  type CountSettings,
  countBallots,
  METHODS,
  type MethodOutcome,
} from './count.ts'
export { type DecisiveTie, findDecisiveTie } from './decisive-tie.ts'
export {
  type ApprovalBallot,
  countEqualShares,
  countPreferring,
  type SharesOutcome,
  type SharesSettings,
} from './equal-shares.ts'
export { addFractions, compareFractions, decimalText } from './fraction.ts'
export { countMajorityJudgment, type GradeSettings, type GradesOutcome } from './majority-judgment.ts'
export { testMargin } from './margins.ts'
export { countBorda, countScore, type PointsOutcome, type ScoreSettings } from './points.ts'
export { listPreferences, MISTAKES, type MistakeRule } from './preferences.ts'
export { countSchulze, type DefeatStrength, type PairsOutcome } from './schulze.ts'
export { countScottishStv } from './scottish-stv.ts'
export { countStv, type StvSettings } from './stv.ts'
export type { CountRound, RoundsOutcome, VoteTransfer } from './transfers.ts'
export type * from './types.ts'
