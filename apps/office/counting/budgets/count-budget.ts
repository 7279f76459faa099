/** Decides which projects of a budget file are funded, by the same rules as an election. */

import { indexesWhere, sortNumbers } from '../../../../core/base/lists.ts'
import { decideBudget } from '../../../../core/election/verdict/budget.ts'
import type { BudgetVerdict } from '../../../../core/election/verdict/budget-types.ts'
import { type Reporter, reportFact } from '../../base/diagnostics/reporter.ts'
import { ofFile, usageError } from '../../base/error.ts'
import { readTextBytes } from '../../base/files/decode-text.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { oneLine } from '../../base/format/text.ts'
import { addUpPoints, type FileBallot, hasPoints } from './ballots.ts'
import { BUDGET_BYTES_MAX } from './limits.ts'
import { type PabulibBudget, readPabulib } from './read.ts'
import type { RuleOptions } from './stated-rule.ts'
import { deriveVote, marksOf, type PabulibVote } from './vote.ts'

export interface BudgetOptions extends RuleOptions {
  readonly encoding?: string | undefined
}

/** A counted budget. The count takes all ballots as they are written, as the totals of the file do. */
export interface BudgetCount extends PabulibVote {
  readonly budget: PabulibBudget
  readonly verdict: BudgetVerdict
  /** The verdict without the faulty ballots, if the file has any. */
  readonly withoutFaulty?: BudgetVerdict
}

/** Whether a file's name says that it is a Pabulib file. */
export function isBudgetFile(file: string): boolean {
  return /\.pb$/i.test(file)
}

/** Reads a Pabulib file. Throws an `OfficeError` if it is malformed. */
export async function readBudgetFile(file: string, encoding?: string): Promise<PabulibBudget> {
  const { text } = await readBytesAs(file, BUDGET_BYTES_MAX, (bytes) => readTextBytes(bytes, encoding))
  return ofFile(file, readPabulib(text))
}

/** Reads and counts a Pabulib file, and tells the user which parts of it the count leaves out. */
export async function countBudgetFile(
  file: string,
  options: BudgetOptions,
  reporter: Pick<Reporter, 'progress'>,
): Promise<BudgetCount> {
  const budget = await readBudgetFile(file, options.encoding)
  for (const names of budget.leftOut) reportFact(reporter, oneLine(`Left out of ${names}`))
  return countBudget(budget, options)
}

/** Counts a budget. Throws an `OfficeError` if the rule is unknown or does not fit the ballots. */
export function countBudget(budget: PabulibBudget, options: BudgetOptions = {}): BudgetCount {
  const vote = deriveVote(budget, options)
  const { rule, withdrawn, unclear } = vote
  if (unclear) throw usageError(unclear)
  if (rule.equalShares && (!budget.ballots || hasPoints(budget.type))) {
    const content = budget.ballots ? `${budget.type} ballots` : 'only totals'
    throw usageError(`Equal Shares needs approval ballots, but the file has ${content}; use --funding greedy`)
  }

  const decide = (ballots: readonly FileBallot[] | undefined): BudgetVerdict => {
    if (ballots && rule.equalShares)
      return decideBudget(rule, { withdrawn, ballots: ballots.values().map((one) => marksOf(budget, one)) })
    const totals = ballots ? addUpPoints(ballots, budget.ids.length) : budget.totals
    return decideBudget(rule, { withdrawn, votes: totals.map(BigInt) })
  }
  const faulty = new Set(budget.faulty.map(({ index }) => index))
  const withoutFaulty = faulty.size > 0 && decide(budget.ballots?.filter((_, index) => !faulty.has(index)))
  return { ...vote, budget, verdict: decide(budget.ballots), ...(withoutFaulty && { withoutFaulty }) }
}

/** Lists the projects that only the count funds, or only the file. Undefined if the file names no result. */
export function compareWithFile({ budget, verdict }: BudgetCount): readonly number[] | undefined {
  const { selected, selectedOtherwise } = budget
  if (!selected) return undefined
  const differing = verdict.projects.filter(({ project, reason }) =>
    reason === 'part-funded'
      ? !selected.includes(project) && !selectedOtherwise.includes(project)
      : selected.includes(project) !== (reason === 'funded'),
  )
  return sortNumbers(differing.map(({ project }) => project))
}

/** Lists the projects whose funding depends on the faulty ballots. */
export function compareWithoutFaulty({
  budget,
  verdict,
  withoutFaulty = verdict,
}: BudgetCount): readonly number[] {
  const fundingOf = ({ projects }: BudgetVerdict, project: number): string | undefined =>
    ['funded', 'part-funded', 'tied'].find((reason) =>
      projects.some((one) => one.project === project && one.reason === reason),
    )
  return indexesWhere(
    budget.ids,
    (_, project) => fundingOf(verdict, project) !== fundingOf(withoutFaulty, project),
  )
}
