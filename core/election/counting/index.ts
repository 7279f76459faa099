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
  countEqualShares,
  countPreferring,
  type SharesOutcome,
  traceSupporters,
} from './equal-shares.ts'
export { addFractions, compareFractions, decimalText } from './fraction.ts'
export type { GradeSettings, GradesOutcome } from './majority-judgment.ts'
export { testMargin } from './margins.ts'
export type { PointsOutcome, ScoreSettings } from './points.ts'
export { listPreferences, MISTAKES, type MistakeRule } from './preferences.ts'
export type { DefeatStrength, PairsOutcome } from './schulze.ts'
export {
  type ApprovalBallot,
  areSharesFirm,
  groupApprovals,
  type SharesElection,
  type SharesSettings,
} from './share-bounds.ts'
export type { StvSettings } from './stv.ts'
export type { CountRound, RoundsOutcome, VoteTransfer } from './transfers.ts'
export type * from './types.ts'
