/** Writes the rule of a budget as the fields of a draft file, which `read.ts` reads. */

import { objectFrom } from '../../../../../core/base/collections.ts'
import { itemsAt } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import { sortByCost } from '../../../../../core/election/rules/money.ts'
import type { BudgetRule } from '../../../../../core/election/rules/types.ts'
import { writtenVotes } from '../shares.ts'

/** Returns the fields for projects with these names. Those of a `rule.ballot` replace the question's own. */
export function writeBudget(
  rule: BudgetRule,
  names: readonly string[],
  scale?: number,
): Readonly<Record<string, unknown>> {
  const { amount, currency, costs, tooCostly, tieOrder, ballot, spending, partFunding, equalShares } = rule
  const named = (projects: readonly number[]): readonly string[] => itemsAt(names, projects)
  const percent = (share?: number): string | undefined => (share === undefined ? undefined : `${share}%`)
  const isCheaperFirst = names.length > 1 && `${tieOrder}` === `${sortByCost(rule)}`

  return present({
    ...(ballot && {
      answers: names,
      min: ballot.min,
      max: ballot.max,
      blank: ballot.blank === true,
      ballot: ballot.kind,
      maxPerProject: ballot.most,
      placeValues: ballot.values,
      publicBallots: ballot.kind !== 'points' || undefined,
    }),
    budget: amount,
    currency,
    costs: objectFrom(names, (_, k) => costs[k]),
    tooCostly,
    minimumVotes: rule.minimumVotes && writtenVotes(rule.minimumVotes, scale),
    ties: isCheaperFirst ? 'cheaper-first' : equalShares && !tieOrder ? 'open' : undefined,
    tieOrder: isCheaperFirst ? undefined : tieOrder && named(tieOrder),
    cannotWin: rule.cannotWin && named(rule.cannotWin),
    spending,
    categories: rule.categories?.map(({ amount: budget, projects, ...others }) =>
      present({ ...others, projects: named(projects), budget }),
    ),
    exclusive: rule.exclusive?.map(named),
    minimumPercent: percent(rule.minimumPercent),
    minimumAfterSkip: percent(rule.minimumAfterSkip),
    poolLeftover: rule.poolLeftover,
    partFunding: percent(partFunding),
    equalShares,
  })
}
