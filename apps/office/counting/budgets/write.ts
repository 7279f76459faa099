/**
 * Writes Pabulib files, so that other programs can count a participatory budget again.
 *
 * The file of an election has no ballots, place or dates, which Pabulib's checker reports as errors.
 */

import { compact, without } from '../../../../core/base/index.ts'
import type { BudgetRule } from '../../../../core/election/rules/index.ts'
import { type BudgetVerdict, compareVotes } from '../../../../core/election/verdict/index.ts'
import type { Optional } from '../../base/lists.ts'
import type { BudgetCount } from './count-budget.ts'
import { type FundingRule, GREEDY_WITH_MINIMUM } from './fundings.ts'
import { COMMENTS, MINIMUM_KEY } from './read.ts'
import { cellOf, type PabulibSection, sectionsText } from './sections.ts'

/** The result of an election's budget question. */
export interface ElectionBudget {
  readonly title: string
  /** The election's UUID. */
  readonly election: string
  readonly answers: readonly string[]
  readonly rule: BudgetRule
  /** The votes for each answer, paper included, without the blank vote. */
  readonly votes: readonly bigint[]
  /** The projects that have withdrawn. The file leaves them out, so that no program funds them. */
  readonly withdrawn?: readonly number[]
  readonly ballots: number
  readonly isWeighted?: boolean
  /** Missing if the election has not decided anything. */
  readonly verdict?: BudgetVerdict
}

type Rows = readonly (readonly string[])[]

/** Writes the file of an election. Its section VOTES is empty, because the trustees decrypt only totals. */
export function formatElectionBudget(budget: ElectionBudget): string {
  const { answers, rule, votes, verdict, withdrawn = [] } = budget
  const ids = answers.map((_, project) => String(project + 1))
  // Programs that read such a file expect the projects in the order in which they are funded.
  const order = [...(rule.tieOrder ?? answers.keys())]
    .filter((project) => !withdrawn.includes(project) && !rule.cannotWin?.includes(project))
    .sort((a, b) => compareVotes(votes[a]!, votes[b]!))

  const meta = new Map([
    ['description', budget.title],
    ['instance', budget.election],
    ['num_projects', String(order.length)],
    ['num_votes', String(budget.ballots)],
    ['budget', String(rule.amount)],
    ['vote_type', 'approval'],
  ])
  setRule(meta, rule.tooCostly === 'skip' ? 'greedy' : 'greedy-no-skip', rule)
  meta.set('currency', rule.currency)
  addComments(meta, [
    'The section VOTES is empty, because only the totals were decrypted, never a single ballot.',
    ...withdrawn.map((project) => `Project ${ids[project]} was withdrawn, and is left out.`),
    budget.isWeighted && "The votes are sums of the voters' weights.",
    commentOnVerdict(rule, verdict, ids),
  ])

  const rows = order.map((project) => [
    ids[project]!,
    String(rule.costs[project]),
    String(votes[project]),
    answers[project]!,
  ])
  return sectionsText({
    META: [['key', 'value'], ...meta],
    PROJECTS: setSelected([['project_id', 'cost', 'votes', 'name'], ...rows], order, verdict),
    VOTES: [['voter_id', 'vote']],
  })
}

/** Writes a counted file again, with the rule that was used and the projects that it funds. */
export function formatCountedBudget({ budget, funding, rule, withdrawn, verdict }: BudgetCount): string {
  const { ids, sections } = budget
  const meta = new Map([...budget.meta].map(([key, { text }]) => [key, text]))
  const withdrawnIds = withdrawn.map((project) => ids[project]).join(', ')
  setRule(meta, funding, rule)
  addComments(meta, [
    'The rule and the column selected are those of a count by psephos.',
    withdrawn.length > 0 && `${COMMENTS.withdrawn}${withdrawnIds}.`,
    commentOnVerdict(rule, verdict, ids),
  ])

  return sectionsText({
    META: [['key', 'value'], ...meta],
    PROJECTS: setSelected(rowsOf(sections.PROJECTS), [...ids.keys()], verdict),
    VOTES: rowsOf(sections.VOTES),
  })
}

function setRule(meta: Map<string, string>, funding: FundingRule, { minimumVotes = 1 }: BudgetRule): void {
  meta.set('rule', funding === 'greedy' && minimumVotes > 1 ? GREEDY_WITH_MINIMUM : funding)
  if (minimumVotes > 1) meta.set(MINIMUM_KEY, String(minimumVotes))
  else meta.delete(MINIMUM_KEY)
}

/** Appends comments. Pabulib keeps them all in one value, as "#1: … #2: …". */
function addComments(meta: Map<string, string>, comments: readonly Optional<string>[]): void {
  const earlier = meta.get('comment') ?? ''
  const first = earlier.split(/#\d+:/).length
  meta.set('comment', [earlier, ...compact(comments).map((text, i) => `#${first + i}: ${text}`)].join(' '))
}

function commentOnVerdict(
  { tieOrder, cannotWin = [] }: BudgetRule,
  verdict: BudgetVerdict | undefined,
  ids: readonly string[],
): string | undefined {
  if (verdict === undefined) return COMMENTS.undecided
  if (verdict.status === 'tied') return 'A tie is open, so the file does not say which projects are funded.'
  return (
    tieOrder &&
    `${COMMENTS.tieOrder}${without(tieOrder, cannotWin)
      .map((project) => ids[project])
      .join(', ')}.`
  )
}

/** Sets the column `selected`, or removes it if the result is open. `order` has the project of each row. */
function setSelected(rows: Rows, order: readonly number[], verdict: BudgetVerdict | undefined): Rows {
  const head = rows[0]!
  const at = head.includes('selected') ? head.indexOf('selected') : head.length
  const isDecided = verdict !== undefined && verdict.status !== 'tied'
  const column = isDecided
    ? ['selected', ...order.map((project) => (verdict.funded.includes(project) ? '1' : '0'))]
    : []
  return rows.map((row, i) => row.toSpliced(at, 1, ...column.slice(i, i + 1)))
}

function rowsOf(section: PabulibSection): Rows {
  const { columns, rows } = section
  return [columns, ...rows.map((row) => columns.map((name) => cellOf(section, row, name)!.text))]
}
