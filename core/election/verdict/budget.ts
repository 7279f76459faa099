/** Decides a participatory budget by any of its rules. Elections and `psephos count` share this. */
import { assert } from '../../base/assert.ts'
import type { ApprovalBallot } from '../counting/share-bounds.ts'
import type { BudgetRule } from '../rules/types.ts'
import { fundByShares } from './budget-shares.ts'
import type { BudgetVerdict, BudgetVotes } from './budget-types.ts'
import { fundProjects } from './funding.ts'

/** Says which projects are funded, and why each other one is not. */
export function decideBudget(rule: BudgetRule, cast: BudgetVotes): BudgetVerdict {
  const { votes, approvals } = addUpBallots(rule, cast)
  const { lot, withdrawn = [] } = cast
  if (rule.equalShares === undefined) return fundProjects({ ...rule, lot }, votes, withdrawn)
  return fundByShares({ ...rule, lot }, { votes, approvals, withdrawn })
}

/** Returns each project's votes, and for Equal Shares the projects of each ballot. */
export function addUpBallots(
  { costs, ballot, equalShares }: BudgetRule,
  { votes, ballots = [] }: BudgetVotes,
): { readonly votes: readonly bigint[]; readonly approvals: readonly ApprovalBallot[] } {
  assert(!equalShares || votes === undefined, 'Equal Shares counts ballots, not totals')
  const sums = costs.map(() => 0)
  const approvals: ApprovalBallot[] = []
  for (const marks of ballots) {
    const chosen: number[] = []
    for (let project = 0; project < sums.length; project++) {
      const mark = marks[project]!
      if (mark === 0) continue
      sums[project]! += ballot?.values?.[mark - 1] ?? mark
      chosen.push(project)
    }
    if (equalShares) approvals.push(chosen)
  }
  return { votes: sums.map((sum, project) => BigInt(sum) + (votes?.[project] ?? 0n)), approvals }
}
