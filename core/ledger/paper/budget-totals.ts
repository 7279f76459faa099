/**
 * Checks paper totals against the limits of a budget, and converts between points and the counts that store them.
 *
 * Stored counts depend on the number of valid ballots, so the counts of two statements cannot be subtracted.
 */
import { sumBigInts } from '../../base/collections.ts'
import { listProjectLimits } from '../../election/budgets/limits.ts'
import {
  type BudgetQuestion,
  spreadProjectVotes,
  sumProjectVotes,
} from '../../election/budgets/project-votes.ts'
import { isNumbers } from '../../election/question-types.ts'
import { choiceCount } from '../../election/setup/questions.ts'
import type { Question } from '../../election/types.ts'
import { companionOf, type WithCompanion } from '../record/companion.ts'
import type { ElectionRecord, PaperTotals } from '../types.ts'
import { findTotalsError } from './paper-totals.ts'

/** Has an element for each question, which is undefined unless the question is a budget. */
export type Budgets = readonly (BudgetQuestion | undefined)[]

export function budgetsOf(election: WithCompanion): Budgets {
  return election.draft.questions.map((question, i) => {
    const rule = companionOf(election).rules?.questions[i]
    return rule?.kind === 'budget' ? { rule, question } : undefined
  })
}

/** Describes why the ledger would refuse these figures; undefined if it would accept them. */
export function faultOfTotals(record: ElectionRecord, totals: PaperTotals): string | undefined {
  const error = findTotalsError(record, totals)
  if (error !== undefined) return error

  const budgets = budgetsOf(record)
  const typed = toProjectPoints(budgets, totals)
  const excess = findBudgetExcess(budgets, typed)
  if (excess !== undefined)
    return `question ${excess.question + 1}: ${excess.ballots} valid ballots cannot give these votes within their limits; count again`
  // Otherwise registrars could sign totals that look the same, and never agree.
  const isCanonical = toStoredPoints(budgets, typed).counts.join('|') === totals.counts.join('|')
  return isCanonical ? undefined : 'the points are not spread over their digits as the protocol says'
}

/** Returns totals with each project's points in place of their digits. A row of the wrong length becomes empty. */
export function toProjectPoints(budgets: Budgets, totals: PaperTotals): PaperTotals {
  const counts = totals.counts.map((row, i) => {
    const budget = budgets[i]
    if (budget?.rule.ballot?.kind !== 'points') return row
    if (row.length !== choiceCount(budget.question)) return []
    return [...row.slice(0, countBlankChoices(budget)), ...sumProjectVotes(budget, row)]
  })
  return { ...totals, counts }
}

/** Reverses {@link toProjectPoints}. Points that the ballots cannot give are kept, so the ledger refuses them. */
export function toStoredPoints(budgets: Budgets, typed: PaperTotals): PaperTotals {
  const counts = typed.counts.map((row, i) => {
    const budget = budgets[i]
    if (budget?.rule.ballot?.kind !== 'points') return row

    const { votes, ballots } = splitRow(budget, typed, i)
    const most = BigInt(budget.rule.ballot.most!)
    const enough = votes.reduce((times, points) => (points > times * most ? points : times), ballots)
    return [...row.slice(0, countBlankChoices(budget)), ...spreadProjectVotes(budget.rule, votes, enough)]
  })
  return { ...typed, counts }
}

/** A sum that the valid ballots cannot give. It covers one `project`, one `category`, or all projects. Money is in cents. */
export interface BudgetExcess {
  readonly question: number
  readonly kind: 'points' | 'choices' | 'spending'
  readonly project?: number
  readonly category?: number
  readonly reached: bigint
  readonly bound: bigint
  /** The weight of the valid ballots that are not blank. */
  readonly ballots: bigint
}

/** Returns the first sum of decoded totals that is outside the limits of one ballot times the ballots. */
export function findBudgetExcess(budgets: Budgets, typed: PaperTotals): BudgetExcess | undefined {
  for (const [question, budget] of budgets.entries()) {
    if (budget === undefined || isNumbers(budget.question)) continue
    const { rule } = budget
    const { votes, ballots } = splitRow(budget, typed, question)
    const { min, max } = rule.ballot ?? (budget.question as Question)
    const kind = rule.ballot ? 'points' : 'choices'

    const most = BigInt(rule.ballot?.most ?? 1) * ballots
    const project = votes.findIndex((points) => points > most)
    if (project >= 0) return { question, kind, project, reached: votes[project]!, bound: most, ballots }

    const all = { kind, weights: votes.map(() => 1n), min: BigInt(min), max: BigInt(max) } as const
    for (const { weights, min, max, ...limit } of [all, ...listProjectLimits(rule)]) {
      const reached = sumBigInts(votes.map((points, i) => points * weights[i]!))
      const bound = (reached < min * ballots ? min : max) * ballots
      if (reached < min * ballots || reached > bound) return { ...limit, question, reached, bound, ballots }
    }
  }
  return undefined
}

/** Returns the projects' votes, and the weight of the valid ballots that are not blank. */
function splitRow(
  budget: BudgetQuestion,
  { counts, details }: PaperTotals,
  question: number,
): { readonly votes: readonly bigint[]; readonly ballots: bigint } {
  const votes = [...counts[question]!]
  const [blank = 0n] = votes.splice(0, countBlankChoices(budget))
  const left = (details?.weight ?? 0n) - (details?.invalid[question] ?? 0n) - blank
  return { votes, ballots: left < 0n ? 0n : left }
}

function countBlankChoices({ question }: BudgetQuestion): number {
  return Number((question as Question).blank)
}
