/** Lists the limits that a budget's rule sets to one ballot. */

import { sumBigInts } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { splitIntoDigits } from '../rules/budget-question.ts'
import type { BallotRange, BudgetRule } from '../rules/types.ts'
import type { Question } from '../types.ts'

/** A range for a weighted sum. */
export interface WeightedLimit {
  readonly weights: readonly bigint[]
  readonly min: bigint
  readonly max: bigint
}

/** A limit on the projects of a ballot, with one weight for each project. Money is in cents. */
export interface ProjectLimit extends WeightedLimit {
  readonly kind: 'spending' | 'choices'
  /** The index of the category. Missing if the limit is for all projects. */
  readonly category?: number
}

/** Converts an amount with at most two decimal places. */
export function toCents(amount: number): bigint {
  return Number.isInteger(amount) ? BigInt(amount) * 100n : BigInt(Math.round(amount * 100))
}

/** Lists the limits on the chosen or ranked projects, apart from their number. */
export const listProjectLimits: (
  rule: Pick<BudgetRule, 'costs' | 'spending' | 'categories'>,
) => readonly ProjectLimit[] = /* @__PURE__ */ memoize(buildLimits)

function buildLimits({
  costs,
  spending,
  categories = [],
}: Pick<BudgetRule, 'costs' | 'spending' | 'categories'>): readonly ProjectLimit[] {
  const build = (
    kind: ProjectLimit['kind'],
    range: BallotRange | undefined,
    category?: number,
  ): ProjectLimit[] => {
    if (range === undefined) return []
    const convert = kind === 'spending' ? toCents : BigInt
    const isInside = (project: number): boolean =>
      category === undefined || categories[category]!.projects.includes(project)
    const weights = costs.map((cost, project) =>
      isInside(project) ? convert(kind === 'spending' ? cost : 1) : 0n,
    )
    const max = range.max === undefined ? sumBigInts(weights) : convert(range.max)
    return [{ kind, ...(category !== undefined && { category }), weights, min: convert(range.min ?? 0), max }]
  }

  return [
    ...build('spending', spending),
    ...categories.flatMap((one, i) => [
      ...build('spending', one.spending, i),
      ...build('choices', one.choices, i),
    ]),
  ]
}

/**
 * Lists the limits that a ballot must prove beside Belenios' proofs, with one weight for each choice of a plain
 * question. A blank vote weighs the minimum, so it keeps every limit.
 */
export function listChoiceLimits(rule: BudgetRule, { blank }: Question): readonly WeightedLimit[] {
  const { ballot } = rule
  const digits = splitIntoDigits(BigInt(ballot?.most ?? 1))
  const limits = ballot
    ? [{ weights: ballot.projects.flatMap(() => digits), min: BigInt(ballot.min), max: BigInt(ballot.max) }]
    : listProjectLimits(rule)

  return limits
    .filter(({ weights, min, max }) => min > 0n || sumBigInts(weights) > max)
    .map(({ weights, min, max }) => ({ weights: blank ? [min, ...weights] : weights, min, max }))
}
