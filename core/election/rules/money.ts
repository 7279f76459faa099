/** Computes with the amounts of a budget. They can have two decimal places, so it adds whole cents. */

import { sumOf } from '../../base/collections.ts'
import type { BudgetRule } from './types.ts'

type Amounts = Pick<BudgetRule, 'amount' | 'costs'>

/** Whether any amount of a budget has decimal places. */
export function hasCents({ amount, costs }: Amounts): boolean {
  return !Number.isInteger(amount) || !costs.every(Number.isInteger)
}

/** Returns what these projects cost together. */
export function costOf({ costs }: Amounts, projects: readonly number[]): number {
  return addExactly(projects.map((project) => costs[project]!))
}

/** Returns the projects from the cheapest on. Those with the same cost keep their order. */
export function sortByCost({ costs }: Pick<Amounts, 'costs'>): readonly number[] {
  return [...costs.keys()].sort((a, b) => costs[a]! - costs[b]!)
}

function addExactly(amounts: readonly number[]): number {
  // Whole amounts can be too large to be counted in cents.
  const scale = amounts.every(Number.isInteger) ? 1 : 100
  return sumOf(amounts, (amount) => Math.round(amount * scale)) / scale
}
