/** Funds the projects of a participatory budget in the order of their votes. */
import { type BudgetRule, costOf, leftAfter } from '../rules/index.ts'
import { groupByVotes, type SeatTie, type WithLot, winningOrder, wonBy } from './ties.ts'

export interface BudgetVerdict {
  readonly kind: 'budget'
  /** `tied` if an open tie stopped the count, even if it funded other projects before. */
  readonly status: 'funded' | 'tied' | 'nobody'
  /** The funded projects, in the order of their votes. */
  readonly funded: readonly number[]
  readonly spent: number
  readonly left: number
  /** Projects with equal votes that the money did not cover together. An open tie has no `chosen`. */
  readonly ties: readonly Omit<SeatTie, 'seats'>[]
  /** Projects with fewer votes than those of an open tie, which the count has not reached. */
  readonly undecided: readonly number[]
}

/** Funds projects from the votes for each. A project without a vote is never funded. */
export function fundProjects(rule: BudgetRule & WithLot, votes: readonly bigint[]): BudgetVerdict {
  const groups = groupByVotes(votes, BigInt(rule.minimumVotes ?? 1))
  const isSkipping = rule.tooCostly === 'skip'
  const funded: number[] = []
  const ties: BudgetVerdict['ties'][number][] = []

  const left = (): number => leftAfter(rule, funded)
  const fits = (project: number): boolean => rule.costs[project]! <= left()
  const buildVerdict = (
    status: BudgetVerdict['status'],
    undecided: readonly number[] = [],
  ): BudgetVerdict => {
    return { kind: 'budget', status, funded, spent: costOf(rule, funded), left: left(), ties, undecided }
  }

  for (const [i, group] of groups.entries()) {
    const answers = isSkipping ? group.filter(fits) : group
    const isTie = answers.some(fits) && costOf(rule, answers) > left()
    // A lot orders only the projects of a tie, whereas the rule's own order also lists the other ones.
    const inOrder = isTie || rule.tieOrder !== undefined ? winningOrder(answers, rule) : answers
    if (inOrder === undefined) {
      ties.push({ answers })
      return buildVerdict(
        'tied',
        isSkipping
          ? groups
              .slice(i + 1)
              .flat()
              .filter(fits)
          : [],
      )
    }

    const chosen = fundInOrder(rule, inOrder, left())
    funded.push(...chosen)
    if (isTie) ties.push({ answers, ...wonBy(chosen, rule) })
    if (!isSkipping && chosen.length < answers.length) break
  }

  return buildVerdict(funded.length === 0 ? 'nobody' : 'funded')
}

function fundInOrder(rule: BudgetRule, projects: readonly number[], money: number): readonly number[] {
  const chosen: number[] = []
  for (const project of projects) {
    if (costOf(rule, [...chosen, project]) <= money) chosen.push(project)
    else if (rule.tooCostly === 'stop') break
  }
  return chosen
}
