/** The money of a budget while projects are funded by their votes. It counts in cents. */
import { toCents } from '../budgets/limits.ts'
import type { BudgetRule } from '../rules/types.ts'
import type { ProjectReason } from './budget-types.ts'

/** A rule, prepared for many counts. */
export interface FundingTerms {
  readonly isStopping: boolean
  readonly partFunding: number | undefined
  readonly costs: readonly bigint[]
  /** For each project, its categories that have an amount. */
  readonly capped: readonly (readonly number[])[]
  /** For each project, the projects that exclude it. */
  readonly excluders: readonly (readonly number[])[]
}

export interface Purse {
  left: bigint
  /** The money that each category has left. */
  readonly categories: bigint[]
  readonly funded: Set<number>
  /** The project at which each queue has stopped. */
  readonly stops: Map<number | undefined, number>
}

/** What happens to a project at its turn. The fields are those of `ProjectOutcome`. */
export interface Turn {
  readonly reason: ProjectReason
  readonly left?: bigint
  readonly category?: number | undefined
  readonly rival?: number
  readonly minimum?: bigint
  readonly isLeftover?: true
}

export function fromCents(cents: bigint): number {
  return cents % 100n === 0n ? Number(cents / 100n) : Number(cents) / 100
}

export function prepareTerms(rule: BudgetRule): FundingTerms {
  const { costs, categories = [], exclusive = [] } = rule
  return {
    isStopping: rule.tooCostly === 'stop',
    partFunding: rule.partFunding,
    costs: costs.map(toCents),
    capped: costs.map((_, project) =>
      categories.flatMap((one, i) => (one.amount !== undefined && one.projects.includes(project) ? [i] : [])),
    ),
    excluders: costs.map((_, project) =>
      exclusive.flatMap((group) => (group.includes(project) ? group.filter((one) => one !== project) : [])),
    ),
  }
}

/** Returns the terms of the second round, which spends what the categories have left. */
export function poolTerms(terms: FundingTerms): FundingTerms {
  return { ...terms, isStopping: false, capped: terms.capped.map(() => []) }
}

export function createPurse({ amount, categories = [] }: BudgetRule): Purse {
  const amounts = categories.map((one) => toCents(one.amount ?? 0))
  return { left: toCents(amount), categories: amounts, funded: new Set(), stops: new Map() }
}

export function copyPurse({ left, categories, funded, stops }: Purse): Purse {
  return { left, categories: [...categories], funded: new Set(funded), stops: new Map(stops) }
}

/** Returns the category in which a project can stop the count. All other projects form one queue. */
export function queueOf({ capped }: FundingTerms, project: number): number | undefined {
  return capped[project]![0]
}

/** Says what would happen to a project now. */
export function judgeProject(terms: FundingTerms, purse: Purse, project: number): Turn {
  let { left } = purse
  let category: number | undefined
  for (const i of terms.capped[project]!)
    if (purse.categories[i]! < left) [left, category] = [purse.categories[i]!, i]

  const excluder = terms.excluders[project]!.find((other) => purse.funded.has(other))
  if (excluder !== undefined) return { reason: 'excluded', left, category, rival: excluder }
  const queue = queueOf(terms, project)
  const stop = terms.isStopping ? purse.stops.get(queue) : undefined
  if (stop !== undefined) return { reason: 'stopped', left, category: queue, rival: stop }

  const cost = terms.costs[project]!
  if (cost <= left) return { reason: 'funded', left, category }
  const { partFunding } = terms
  if (partFunding !== undefined && left > 0n && left * 100n >= cost * BigInt(partFunding))
    return { reason: 'part-funded', left }
  return { reason: category === undefined ? 'too-costly' : 'category-spent', left, category }
}

/** Gives a project its turn, and changes the purse. */
export function takeTurn(terms: FundingTerms, purse: Purse, project: number): Turn {
  const turn = judgeProject(terms, purse, project)
  if (getsMoney(turn)) {
    const paid = turn.reason === 'funded' ? terms.costs[project]! : purse.left
    purse.left -= paid
    for (const i of terms.capped[project]!) purse.categories[i]! -= paid
    purse.funded.add(project)
  }
  if (terms.isStopping && doesNotFit(turn)) purse.stops.set(queueOf(terms, project), project)
  return turn
}

export function getsMoney({ reason }: Pick<Turn, 'reason'>): boolean {
  return reason === 'funded' || reason === 'part-funded'
}

export function doesNotFit({ reason }: Turn): boolean {
  return reason === 'too-costly' || reason === 'category-spent' || reason === 'part-funded'
}

/** Returns the votes that a project needs. `total` is the sum of all projects' votes. */
export function countMinimum(rule: BudgetRule, total: bigint, isAfterSkip: boolean): bigint {
  const percent = Math.max(rule.minimumPercent ?? 0, (isAfterSkip && rule.minimumAfterSkip) || 0)
  const share = (total * toCents(percent) + 9999n) / 10_000n
  const fixed = BigInt(rule.minimumVotes ?? 1)
  return share > fixed ? share : fixed
}
