/**
 * Finds limits that no ballot can keep. That is a knapsack problem, so after a few bounds and a short search
 * the limits get the benefit of the doubt.
 */

import { sumBigInts } from '../../../../../core/base/collections.ts'
import { sortBy } from '../../../../../core/base/lists.ts'
import { listProjectLimits, type WeightedLimit } from '../../../../../core/election/budgets/limits.ts'
import type { BudgetRule } from '../../../../../core/election/rules/types.ts'
import { hasRepeats } from '../../../base/lists.ts'
import { SEARCH_STEPS_MAX } from './limits.ts'

/** Whether a ballot with `min` to `max` projects, and at least one, may keep the rule's limits. */
export function mayKeepLimits(rule: BudgetRule, min: number, max: number): boolean {
  const count = { weights: rule.costs.map(() => 1n), min: BigInt(min || 1), max: BigInt(max) }
  const stated = listProjectLimits(rule)
  const isInReach = (limit: WeightedLimit): boolean => {
    const sorted = sortBy(limit.weights, Number)
    return sumBigInts(sorted.slice(0, min || 1)) <= limit.max && sumBigInts(sorted.slice(-max)) >= limit.min
  }

  const members = rule.categories?.flatMap(({ projects }) => projects) ?? []
  const areDisjoint = !hasRepeats(members)
  const fitsWhole = (kind: string, whole: WeightedLimit | undefined): boolean => {
    const parts = stated.filter((limit) => limit.kind === kind && limit.category !== undefined)
    return !areDisjoint || !whole || sumBigInts(parts.map((part) => part.min)) <= whole.max
  }

  const spending = stated.find(({ category }) => category === undefined)

  return (
    stated.every(isInReach) &&
    fitsWhole('choices', count) &&
    fitsWhole('spending', spending) &&
    searchBallot([count, ...stated], rule.costs.length)
  )
}

function searchBallot(limits: readonly WeightedLimit[], projects: number): boolean {
  let steps = 0
  const search = (next: number, sums: readonly bigint[]): boolean => {
    if (limits.some(({ max }, i) => sums[i]! > max)) return false
    if (limits.every(({ min }, i) => sums[i]! >= min) || ++steps > SEARCH_STEPS_MAX) return true
    if (next === projects) return false
    const added = limits.map(({ weights }, i) => sums[i]! + weights[next]!)
    return search(next + 1, added) || search(next + 1, sums)
  }
  return search(0, Array(limits.length).fill(0n))
}
