/** Counts the rankings or grades for a question, using the counting method that the question specifies. */

import { countWhere, intersect } from '../../core/base/lists.ts'
import {
  type CountingMethod,
  type CountSettings,
  countBallots,
  type MethodOutcome,
} from '../../core/election/counting/count.ts'
import type { DecisiveTie } from '../../core/election/counting/decisive-tie.ts'
import type { BrokenTie } from '../../core/election/counting/types.ts'
import { statedMethod } from '../../core/election/numbers/stated-method.ts'
import type { NumbersQuestion } from '../../core/election/question-types.ts'

/**
 * The decrypted ballots of one question. Each ballot is a list with one number (such as a rank) per answer.
 */
export type DecryptedNumbers = readonly (readonly number[])[]

/** The outcome of counting the ballots for one question. */
export interface CountedNumbers {
  readonly answers: readonly string[]
  readonly method: CountingMethod
  readonly settings: CountSettings
  /** The names of the grades, best first, if the counting method uses grades. */
  readonly grades: readonly string[]
  readonly outcome: MethodOutcome
  /** Set if a lot decides the ties that change who wins. It has the drawn order, or is empty. */
  readonly lot?: readonly number[]
  /** The answers that a lot must still order. `outcome` ends at their tie, and has the certain winners. */
  readonly openTie?: Omit<DecisiveTie, 'certain'> & { readonly seats: number }
}

/** Whether the lot broke this tie. Its question's other ties by order do not change who wins. */
export function isByLot(
  { by, answers, narrowed = answers, chosen }: BrokenTie,
  lot: CountedNumbers['lot'] = [],
): boolean {
  const drawn = intersect(narrowed, lot)
  return by === 'order' && drawn.length > 1 && drawn.includes(chosen[0]!)
}

/** Counts the ballots for a question. Undefined if the question does not specify a known counting method. */
export function countNumbers(
  question: NumbersQuestion,
  ballots: DecryptedNumbers,
  more: Pick<CountSettings, 'mistakes' | 'withdrawn' | 'tieOrder'> = {},
): CountedNumbers | undefined {
  const stated = statedMethod(question)
  if (stated === undefined) return undefined

  const { method, grades } = stated
  const settings = { ...stated.settings, ...more }
  const outcome = countBallots(method, ballots, settings)
  return { answers: question.answers, method, settings, grades, outcome }
}

/** Counts the blank ballots. A ballot is blank if all its numbers are 0. */
export function blankIn(ballots: DecryptedNumbers): number {
  return countWhere(ballots, (numbers) => numbers.every((number) => number === 0))
}
