/**
 * Says what the base of a majority or threshold counts. A rule states a base by its name if it has one, so
 * each base has one encoding. `../verdict/shares.ts` computes its size.
 */

import { BASE_PARTS } from './keywords.ts'
import type { BasePart, Majority, MajorityBase, QuestionRule, StatedBase } from './types.ts'

/** A question, as far as a base depends on it. Without `min` and `max`, a ballot chooses one list. */
export interface BaseQuestion {
  readonly answers: readonly unknown[]
  readonly min?: number
  readonly max?: number
}

/** Returns what a base counts under a kind of rule. */
export function baseOf(stated: StatedBase, kind: QuestionRule['kind']): MajorityBase {
  switch (stated) {
    case 'valid':
      return { counts: kind === 'lists' ? 'votes' : 'ballots', plus: [] }
    case 'ballots':
      return { counts: 'ballots', plus: BASE_PARTS }
    case 'eligible':
      return { counts: 'eligible', plus: BASE_PARTS }
    default:
      return stated
  }
}

/** Returns the one form in which a rule states a base. `parts` can be in any order. */
export function statedBase(counts: 'ballots' | 'votes-per-seat', parts: readonly BasePart[]): StatedBase {
  const plus = BASE_PARTS.filter((part) => parts.includes(part))
  if (counts === 'ballots' && plus.length === 0) return 'valid'
  return counts === 'ballots' && plus.length === BASE_PARTS.length ? 'ballots' : { counts, plus }
}

/** Returns the majorities that a rule demands. The threshold for lists is one of them. */
export function majoritiesOf(rule: QuestionRule): readonly Majority[] {
  if (rule.kind === 'motion') return rule.majorities
  if (rule.kind === 'seats' && rule.majority !== undefined) return [rule.majority]
  if (rule.kind === 'lists' && rule.threshold !== undefined) return [{ base: 'valid', ...rule.threshold }]
  return []
}

/** Returns the answers whose votes are abstentions. In a motion, these are all but its two sides. */
export function abstentionsOf(rule: QuestionRule, { answers }: BaseQuestion): readonly number[] {
  if (rule.kind === 'motion')
    return [...answers.keys()].filter((answer) => answer !== rule.yes && answer !== rule.no)
  return 'cannotWin' in rule ? rule.cannotWin : []
}

/** The reasons why a question cannot have a base, each with the sentence with which validators refuse it. */
export const BASE_ERRORS = {
  'base-no-seats': 'a motion has no seats, so its base cannot be the votes per seat',
  'base-mixed': 'voters can choose several lists, so ballots cannot be added to the votes',
  'base-empty': 'the count cannot tell empty ballots from valid ones; set min to 1 and allow a blank vote',
  'base-abstentions':
    'voters can choose several answers, so the count cannot tell which ballots only abstain',
} as const

/**
 * Says why a question cannot have a base; undefined if it can. Trustees decrypt only the sum of each answer.
 * If a ballot can have several answers, these sums do not show how many ballots are empty or only abstain.
 */
export function baseError(
  stated: StatedBase,
  rule: { readonly kind: QuestionRule['kind']; readonly cannotWin?: unknown },
  { min = 1, max = 1 }: BaseQuestion,
): keyof typeof BASE_ERRORS | undefined {
  const { counts, plus } = baseOf(stated, rule.kind)
  if (rule.kind === 'motion' && counts === 'votes-per-seat') return 'base-no-seats'
  if (max <= 1 || counts === 'eligible') return undefined
  if (counts !== 'ballots') return min === 0 && plus.includes('blank') ? 'base-empty' : undefined
  if (rule.kind === 'lists' && stated !== 'ballots') return 'base-mixed'
  if (min === 0 && !plus.includes('blank')) return 'base-empty'
  return rule.cannotWin !== undefined && !plus.includes('abstentions') ? 'base-abstentions' : undefined
}
