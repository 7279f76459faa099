/** Converts between the counts of a budget's question and the votes for its projects. */
import { sumBigInts } from '../../base/collections.ts'
import type { AnyQuestion } from '../question-types.ts'
import { splitIntoDigits } from '../rules/budget-question.ts'
import type { BudgetRule } from '../rules/types.ts'
import type { Question } from '../types.ts'

/** Returns each project's votes or points from the counts of a plain question, which begin with its blank votes. */
export function sumProjectVotes(
  { rule, question }: BudgetQuestion,
  counts: readonly bigint[],
): readonly bigint[] {
  const digits = digitsOf(rule.ballot)
  const first = Number((question as Question).blank)
  return rule.costs.map((_, project) =>
    sumBigInts(digits.map((points, i) => points * counts[first + project * digits.length + i]!)),
  )
}

/**
 * Returns counts, without the blank votes, for which {@link sumProjectVotes} gives these votes. Paper totals need
 * them. No count exceeds `ballots`, so no project may have more points than that many ballots can give.
 */
export function spreadProjectVotes(
  rule: BudgetRule,
  votes: readonly bigint[],
  ballots: bigint,
): readonly bigint[] {
  return votes.flatMap((points) => spread(points, digitsOf(rule.ballot), ballots))
}

/** A budget's rule with its Belenios question. */
export interface BudgetQuestion {
  readonly rule: BudgetRule
  readonly question: AnyQuestion
}

export function digitsOf(ballot: BudgetRule['ballot']): readonly bigint[] {
  return splitIntoDigits(BigInt(ballot?.most ?? 1))
}

/** Says how often each digit is taken, at most `times`, so that they add up to `points`. */
export function spread(points: bigint, digits: readonly bigint[], times: bigint): readonly bigint[] {
  const counts = digits.map(() => 0n)
  let left = points
  for (let i = digits.length - 1; i >= 0; i--) {
    const fitting = left / digits[i]!
    counts[i] = fitting < times ? fitting : times
    left -= counts[i]! * digits[i]!
  }
  return counts
}
