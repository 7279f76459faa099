/** Lists the counting methods, and counts ballots with the method of a given name. */
import { countInstantRunoff } from './instant-runoff.ts'
import { countMajorityJudgment, type GradesOutcome } from './majority-judgment.ts'
import { countBorda, countScore, type PointsOutcome } from './points.ts'
import { countSchulze, type PairsOutcome } from './schulze.ts'
import { countScottishStv } from './scottish-stv.ts'
import { countStv, type StvSettings } from './stv.ts'
import type { RoundsOutcome } from './transfers.ts'
import type { NumbersBallot } from './types.ts'

/** The names of the methods, in the order in which they are shown to users. */
export const METHODS = [
  'instant-runoff',
  'stv',
  'scottish-stv',
  'schulze',
  'majority-judgment',
  'majority-judgment-belenios',
  'borda',
  'score',
  'approval',
] as const
export type CountingMethod = (typeof METHODS)[number]

export interface CountSettings extends StvSettings {
  /** Number of grades, for majority judgment. */
  readonly grades?: number
  /** Maximum points for an answer, for score voting. Default: no limit. */
  readonly most?: number
}

/**
 * The outcome of a counting method. `kind` says which details come with it: rounds, pairwise comparisons,
 * grades or points.
 */
export type MethodOutcome =
  | ({ readonly kind: 'rounds' } & RoundsOutcome)
  | ({ readonly kind: 'pairs' } & PairsOutcome)
  | ({ readonly kind: 'grades' } & GradesOutcome)
  | ({ readonly kind: 'points' } & PointsOutcome)

/** A finished count, with the method and settings that gave it. */
export interface MethodCount {
  readonly method: CountingMethod
  readonly settings: CountSettings
  readonly outcome: MethodOutcome
}

/** Maximum value that a Belenios ballot can give to an answer. */
const MAX_NUMBER = 255

/** Counts ballots with the given method. Ignores settings that only apply to other methods. */
export function countBallots(
  method: CountingMethod,
  ballots: readonly NumbersBallot[],
  settings: CountSettings,
): MethodOutcome {
  const { grades = MAX_NUMBER, most = Number.POSITIVE_INFINITY } = settings
  switch (method) {
    case 'instant-runoff':
      return { kind: 'rounds', ...countInstantRunoff(ballots, settings) }
    case 'stv':
      return { kind: 'rounds', ...countStv(ballots, settings) }
    case 'scottish-stv':
      return { kind: 'rounds', ...countScottishStv(ballots, settings) }
    case 'schulze':
      return { kind: 'pairs', ...countSchulze(ballots, settings) }
    case 'majority-judgment':
      return { kind: 'grades', ...countMajorityJudgment(ballots, { ...settings, grades, middle: 'worse' }) }
    case 'majority-judgment-belenios':
      return { kind: 'grades', ...countMajorityJudgment(ballots, { ...settings, grades, middle: 'better' }) }
    case 'borda':
      return { kind: 'points', ...countBorda(ballots, settings) }
    case 'score':
      return { kind: 'points', ...countScore(ballots, { ...settings, most }) }
    case 'approval':
      return { kind: 'points', ...countScore(ballots, { ...settings, most: 1 }) }
  }
}
