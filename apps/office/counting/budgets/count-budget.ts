/** Decides which projects of a budget file are funded, by votes or by Equal Shares. */

import { intersect, shell, sumOf, unique, without } from '../../../../core/base/index.ts'
import {
  countEqualShares,
  countPreferring,
  type SharesOutcome,
} from '../../../../core/election/counting/index.ts'
import type { BudgetRule } from '../../../../core/election/rules/index.ts'
import { type BudgetVerdict, fundProjects } from '../../../../core/election/verdict/index.ts'
import { type Reporter, reportFact } from '../../base/diagnostics/reporter.ts'
import { OfficeError, ofFile, usageError } from '../../base/error.ts'
import { readTextBytes } from '../../base/files/decode-text.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { oneLine } from '../../base/format/text.ts'
import { hasRepeats } from '../../base/lists.ts'
import { hasPoints } from './ballots.ts'
import { FUNDINGS, type FundingRule, GREEDY_WITH_MINIMUM } from './fundings.ts'
import { BUDGET_BYTES_MAX, SHARES_STEPS_MAX } from './limits.ts'
import { COMMENTS, MINIMUM_KEY, type PabulibBudget, readPabulib } from './read.ts'
import { CENTS } from './sections.ts'

/** The options of a count. They replace what the file says. */
export interface BudgetOptions {
  readonly funding?: FundingRule
  readonly minimumVotes?: number
  /** The ids of all projects, in the order in which they win ties. Withdrawn ones may be missing. */
  readonly tieOrder?: readonly string[]
  /** The ids of the projects that are left out. */
  readonly withdraw?: readonly string[]
  readonly encoding?: string
}

/** A counted budget. All amounts are in cents, also those of the rule and the verdict. */
export interface BudgetCount {
  readonly budget: PabulibBudget
  readonly funding: FundingRule
  readonly rule: BudgetRule & { readonly minimumVotes: number }
  readonly withdrawn: readonly number[]
  /** The file's comments without those that the count has obeyed. */
  readonly unappliedComments: string
  readonly verdict: BudgetVerdict
  /** The count by Equal Shares, if the verdict follows it. */
  readonly shares?: SharesOutcome
  /** How many ballots get more of their projects by Equal Shares, and how many by votes. */
  readonly comparison?: { readonly forShares: number; readonly forVotes: number }
}

/** Whether a file's name says that it is a Pabulib file. */
export function isBudgetFile(file: string): boolean {
  return /\.pb$/i.test(file)
}

/** Reads and counts a Pabulib file, and tells the user which parts of it the count leaves out. */
export async function countBudgetFile(
  file: string,
  options: BudgetOptions,
  reporter: Pick<Reporter, 'progress'>,
): Promise<BudgetCount> {
  const { text } = await readBytesAs(file, BUDGET_BYTES_MAX, (bytes) =>
    readTextBytes(bytes, options.encoding),
  )
  const budget = ofFile(file, readPabulib(text))
  for (const names of budget.leftOut) reportFact(reporter, oneLine(`Left out of ${names}`))
  return countBudget(budget, options)
}

/** Counts a budget. Throws an `OfficeError` if the rule is unknown or does not fit the ballots. */
export function countBudget(budget: PabulibBudget, options: BudgetOptions = {}): BudgetCount {
  const funding = options.funding ?? requireStatedFunding(budget, options)
  const named = findProjects(budget, options.withdraw ?? [], '--withdraw')
  const withdrawal = findComment(budget, 'withdrawn')
  const order = options.tieOrder ? undefined : findComment(budget, 'tieOrder')
  const unappliedComments = splitComments(budget)
    .filter((comment) => ![withdrawal?.text, order?.text].includes(stripNumber(comment)))
    .join('')
    .trim()

  const withdrawn = unique([...findProjects(budget, withdrawal?.ids ?? [], 'comment'), ...named])
  const tieOrder = options.tieOrder ?? order?.ids
  const rule: BudgetCount['rule'] = {
    kind: 'budget',
    amount: budget.amount,
    currency: budget.meta.get('currency')?.text ?? '',
    costs: budget.costs,
    tooCostly: funding === 'greedy-no-skip' ? 'stop' : 'skip',
    minimumVotes: Math.max(1, options.minimumVotes ?? budget.minimumVotes),
    ...(tieOrder !== undefined && { tieOrder: parseTieOrder(budget, tieOrder, withdrawn) }),
  }

  const votes = budget.totals.map((total, project) => (withdrawn.includes(project) ? 0n : BigInt(total)))
  const count = { budget, funding, rule, withdrawn, unappliedComments }
  if (funding.startsWith('greedy')) return { ...count, verdict: fundProjects(rule, votes) }
  return { ...count, ...fundLeavingTies(count, votes) }
}

/** Counts by Equal Shares. Without an order for ties, the file's order and its reverse must agree. */
function fundLeavingTies(
  count: Omit<BudgetCount, 'verdict'>,
  votes: readonly bigint[],
): ReturnType<typeof fundByEqualShares> {
  const { rule, funding } = count
  const forward = fundByEqualShares(count, votes)
  const projects = [...votes.keys()]
  // Equal Shares asks the order only about projects of the same cost. The comparison by votes ignores costs.
  const keyOf = (project: number): string =>
    `${votes[project]} ${funding.endsWith('comparison') ? '' : rule.costs[project]}`
  if (rule.tieOrder !== undefined || !hasRepeats(projects.map(keyOf))) return forward

  const { funded } = forward.verdict
  const reversed = { ...count, rule: { ...rule, tieOrder: projects.toReversed() } }
  const backward = fundByEqualShares(reversed, votes).verdict.funded
  const differing = projects.filter((project) => funded.includes(project) !== backward.includes(project))
  if (differing.length === 0) return forward

  const parting = funded.findIndex((project, i) => project !== backward[i] || differing.includes(project))
  const certain = parting < 0 ? funded : funded.slice(0, parting)
  const open = projects.filter(
    (project) => votes[project]! >= rule.minimumVotes && !certain.includes(project),
  )
  const isTied = (project: number): boolean =>
    open.some((other) => other !== project && keyOf(other) === keyOf(project))
  const answers = open.filter(isTied)
  const undecided = without(open, answers)
  return { verdict: { ...buildVerdict(rule, certain), status: 'tied', ties: [{ answers }], undecided } }
}

function fundByEqualShares(
  { budget, funding, rule, withdrawn }: Omit<BudgetCount, 'verdict'>,
  votes: readonly bigint[],
): Pick<BudgetCount, 'verdict' | 'shares' | 'comparison'> {
  if (budget.ballots === undefined || hasPoints(budget.type)) {
    const content = budget.ballots === undefined ? 'only totals' : `${budget.type} ballots`
    throw usageError(`Equal Shares needs approval ballots, but the file has ${content}; use --funding greedy`)
  }

  const ballots = budget.ballots.map(({ projects }) => projects)
  const shares = countEqualShares(ballots, {
    ...rule,
    withdrawn,
    ...(funding.includes('add1') && { raise: CENTS }),
    stepsMax: SHARES_STEPS_MAX,
  })
  if (shares === undefined)
    throw new OfficeError(
      'budget-too-large',
      `Equal Shares needs more than ${SHARES_STEPS_MAX} steps for this file; choose a --funding without add1`,
    )

  const verdict = buildVerdict(rule, shares.funded)
  if (!funding.endsWith('comparison')) return { verdict, shares }

  const byVotes = fundProjects({ tieOrder: [...votes.keys()], ...rule }, votes)
  const forShares = countPreferring(ballots, shares.funded, byVotes.funded)
  const forVotes = countPreferring(ballots, byVotes.funded, shares.funded)
  const comparison = { forShares, forVotes }
  return forVotes > forShares ? { verdict: byVotes, comparison } : { verdict, shares, comparison }
}

function buildVerdict({ amount, costs }: BudgetRule, funded: readonly number[]): BudgetVerdict {
  const spent = sumOf(funded, (project) => costs[project]!)
  const status = funded.length === 0 ? 'nobody' : 'funded'
  return { kind: 'budget', status, funded, spent, left: amount - spent, ties: [], undecided: [] }
}

function requireStatedFunding({ meta }: PabulibBudget, { minimumVotes }: BudgetOptions): FundingRule {
  const remedy = `say how to count with --funding: ${FUNDINGS.join(', ')}`
  if (meta.get('comment')?.text.includes(COMMENTS.undecided))
    throw usageError(`the file says that its election has funded no project; to count it anyway, ${remedy}`)
  const division = [...meta.keys()].find((key) => key.startsWith('budget_per_'))
  if (division !== undefined) throw usageError(`psephos cannot apply ${division}; to ignore it, ${remedy}`)

  const stated = meta.get('rule')?.text
  if (stated === undefined) throw usageError(`the file names no rule; ${remedy}`)
  if (stated === GREEDY_WITH_MINIMUM) {
    if (meta.has(MINIMUM_KEY) || minimumVotes !== undefined) return 'greedy'
    throw usageError(`the file's rule is ${stated}, but it names no minimum; give one with --minimum-votes`)
  }
  const funding = FUNDINGS.find((name) => name === stated)
  if (funding === undefined) throw usageError(`psephos does not know the file's rule "${stated}"; ${remedy}`)
  return funding
}

/** Splits the file's comments. Each keeps its number, such as "#2:". */
function splitComments({ meta }: PabulibBudget): readonly string[] {
  return (meta.get('comment')?.text ?? '').split(/(?=#\d+:)/)
}

function stripNumber(comment: string): string {
  return comment.replace(/^#\d+:/, '').trim()
}

/** Returns the last comment of a kind, and the projects that it lists, as far as the file has them. */
function findComment(
  budget: PabulibBudget,
  kind: keyof typeof COMMENTS,
): { readonly text: string; readonly ids: readonly string[] } | undefined {
  const text = splitComments(budget)
    .map(stripNumber)
    .findLast((comment) => comment.startsWith(COMMENTS[kind]))
  if (text === undefined) return undefined

  const listed = text.slice(COMMENTS[kind].length, -1).split(', ')
  return { text, ids: intersect(listed, budget.ids) }
}

function findProjects({ ids }: PabulibBudget, named: readonly string[], option: string): readonly number[] {
  const [unknown] = without(named, ids)
  if (unknown !== undefined)
    throw usageError(`${option}: there is no project_id "${unknown}"; the file has ${ids.join(', ')}`)
  if (hasRepeats(named)) throw usageError(`${option}: name each project only once`)
  return named.map((id) => ids.indexOf(id))
}

function parseTieOrder(
  budget: PabulibBudget,
  named: readonly string[],
  withdrawn: readonly number[],
): readonly number[] {
  const order = unique([...findProjects(budget, named, '--tie-order'), ...withdrawn])
  const missing = budget.ids.filter((_, project) => !order.includes(project))
  if (missing.length > 0) throw usageError(shell`--tie-order: name every project, also ${missing.join(', ')}`)
  return order
}
