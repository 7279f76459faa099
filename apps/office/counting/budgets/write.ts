/**
 * Writes Pabulib files, so that other programs can count a participatory budget again.
 *
 * The file of an election has no place or dates, and ballots only if they became public, which Pabulib's checker reports as errors.
 */

import { compact, intersect, itemsAt, unique, without } from '../../../../core/base/lists.ts'
import type { ProjectMarks } from '../../../../core/election/budgets/marks.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import type { BudgetVerdict, ProjectReason } from '../../../../core/election/verdict/budget-types.ts'
import { compareVotes } from '../../../../core/election/verdict/ties.ts'
import type { Optional } from '../../base/lists.ts'
import type { BudgetCount } from './count-budget.ts'
import { GREEDY_CUSTOM, GREEDY_WITH_MINIMUM, LEFTOVERS, PERCENT_FIELDS } from './fundings.ts'
import { COMMENTS, MINIMUM_KEY, splitComments, stripNumber } from './read.ts'
import { type PabulibSection, sectionsText } from './sections.ts'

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
  /** The valid ballots, if they became public. */
  readonly marks?: readonly ProjectMarks[]
  readonly isWeighted?: boolean
  /** The tied projects, in the order in which a lot lets them win. */
  readonly lot?: readonly number[]
  /** Missing if the election has not decided anything. */
  readonly verdict?: BudgetVerdict
}

type Rows = readonly (readonly unknown[])[]

const VOTE_TYPES = { approvals: 'approval', points: 'cumulative', ranks: 'ordinal' } as const
/** The comments that state a rule. A new rule replaces them. */
const RULE_COMMENTS = (['funding', 'exclusive', ...PERCENT_FIELDS] as const).map((kind) => COMMENTS[kind])

/** Writes the file of an election. Its section VOTES is empty if the trustees have decrypted only totals. */
export function formatElectionBudget(budget: ElectionBudget): string {
  const { answers, rule, votes, verdict, marks, withdrawn = [] } = budget
  const ids = answers.map((_, project) => String(project + 1))
  // Programs that read such a file expect the projects in the order in which they are funded.
  const order = without(rule.tieOrder ?? [...answers.keys()], [...withdrawn, ...(rule.cannotWin ?? [])]).sort(
    (a, b) => compareVotes(votes[a]!, votes[b]!),
  )
  const kind = rule.ballot?.kind ?? 'approvals'
  const capped = (rule.categories ?? []).filter(({ amount }) => amount !== undefined)
  const labels = capped.map(({ name }, i) => `${i + 1} ${name.replaceAll(',', '')}`)

  const meta = new Map([
    ['description', budget.title],
    ['instance', budget.election],
    ['num_projects', String(order.length)],
    ['num_votes', String(marks?.length ?? budget.ballots)],
    ['budget', String(rule.amount)],
    ['vote_type', VOTE_TYPES[kind]],
  ])
  const exclusive = (rule.exclusive ?? [])
    .map((group) => intersect(group, order))
    .filter(({ length }) => length > 1)
  const ruleComments = setRule(meta, { ...rule, exclusive }, ids)
  meta.set('currency', rule.currency)
  const hasCaps = capped.length > 0
  if (hasCaps) {
    meta.set('categories', labels.join())
    meta.set('budget_per_category', capped.map(({ amount }) => amount).join())
  }
  addComments(meta, [
    !marks && 'The section VOTES is empty, because only the totals were decrypted, never a single ballot.',
    ...withdrawn.map((project) => `Project ${ids[project]} was withdrawn, and is left out.`),
    budget.isWeighted && "The votes are sums of the voters' weights.",
    ...ruleComments,
    commentOnVerdict(
      budget.lot ? { tieOrder: unique([...budget.lot, ...order]), ...rule } : rule,
      verdict,
      ids,
    ),
  ])

  const head = compact([
    'project_id',
    'cost',
    kind === 'approvals' ? 'votes' : 'score',
    'name',
    hasCaps && 'category',
  ])
  const rows = order.map((project) =>
    compact([
      ids[project],
      rule.costs[project],
      votes[project],
      answers[project],
      hasCaps && labels.filter((_, i) => capped[i]!.projects.includes(project)).join(),
    ]),
  )
  return sectionsText({
    META: [['key', 'value'], ...meta],
    PROJECTS: setSelected([head, ...rows], order, verdict),
    VOTES: listBallotRows(budget, order),
  })
}

/** Lists the public ballots, with only those projects that the file has. */
function listBallotRows({ rule, marks = [] }: ElectionBudget, kept: readonly number[]): Rows {
  const values = rule.ballot?.values
  const rows = marks.map((own, i) => {
    const chosen = kept.filter((project) => own[project]! > 0).sort((a, b) => own[a]! - own[b]! || a - b)
    const points = values && chosen.map((project) => values[own[project]! - 1]).join()
    return compact([i + 1, chosen.map((project) => project + 1).join(), points])
  })
  return [compact(['voter_id', 'vote', values && 'points']), ...rows]
}

/** Writes a counted file again, with the rule that was used and the projects that it funds. */
export function formatCountedBudget({ budget, rule, withdrawn, verdict }: BudgetCount): string {
  const { ids, sections } = budget
  const meta = new Map([...budget.meta].map(([key, { text }]) => [key, text]))
  const isKept = (comment: string): boolean =>
    !RULE_COMMENTS.some((start) => stripNumber(comment).startsWith(start))
  if (meta.has('comment')) meta.set('comment', splitComments(budget.meta).filter(isKept).join(''))
  addComments(meta, [
    'The rule and the column selected are those of a count by psephos.',
    withdrawn.length > 0 && `${COMMENTS.withdrawn}${listIds(ids, withdrawn)}.`,
    ...setRule(meta, rule, ids),
    commentOnVerdict(rule, verdict, ids),
  ])

  return sectionsText({
    META: [['key', 'value'], ...meta],
    PROJECTS: setSelected(rowsOf(sections.PROJECTS), [...ids.keys()], verdict),
    VOTES: rowsOf(sections.VOTES),
  })
}

/** Sets the keys for a rule, removes those of another one, and returns the comments that state the rest. */
function setRule(meta: Map<string, string>, rule: BudgetRule, ids: readonly string[]): readonly string[] {
  const { minimumVotes = 1, equalShares, exclusive = [] } = rule
  const byVotes = rule.tooCostly === 'skip' ? 'greedy' : 'greedy-no-skip'
  const funding = equalShares
    ? `equalshares${equalShares.completion === 'add1' ? '/add1' : ''}${equalShares.comparison ? '-comparison' : ''}`
    : byVotes
  const additions = [
    ...exclusive.map((group) => `${COMMENTS.exclusive}${listIds(ids, group)}.`),
    ...PERCENT_FIELDS.flatMap((field) =>
      rule[field] === undefined ? [] : [`${COMMENTS[field]}${rule[field]}.`],
    ),
  ]
  const hasAmounts = rule.categories?.some(({ amount }) => amount !== undefined)
  const isCustom = hasAmounts || additions.length > 0

  const plain = funding === 'greedy' && minimumVotes > 1 ? GREEDY_WITH_MINIMUM : funding
  meta.set('rule', isCustom ? GREEDY_CUSTOM : plain)
  if (minimumVotes > 1) meta.set(MINIMUM_KEY, String(minimumVotes))
  else meta.delete(MINIMUM_KEY)
  if (rule.poolLeftover) meta.set('leftover_budget', LEFTOVERS.pool)
  else meta.delete('leftover_budget')
  for (const key of meta.keys()) if (!hasAmounts && key.startsWith('budget_per_')) meta.delete(key)
  return isCustom ? [`${COMMENTS.funding}${funding}.`, ...additions] : []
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
  if (!verdict) return COMMENTS.undecided
  if (verdict.status === 'tied') return 'A tie is open, so the file does not say which projects are funded.'
  return tieOrder && `${COMMENTS.tieOrder}${listIds(ids, without(tieOrder, cannotWin))}.`
}

/** Sets the column `selected`, or removes it if the result is open. `order` has the project of each row. */
function setSelected(rows: Rows, order: readonly number[], verdict: BudgetVerdict | undefined): Rows {
  const head = rows[0]!
  const at = head.includes('selected') ? head.indexOf('selected') : head.length
  const isDecided = verdict && verdict.status !== 'tied'
  const marks: Partial<Record<ProjectReason, string>> = { funded: '1', 'part-funded': '2' }
  const reasons = new Map(verdict?.projects.map(({ project, reason }) => [project, reason]))
  const column = isDecided ? ['selected', ...order.map((project) => marks[reasons.get(project)!] ?? '0')] : []
  return rows.map((row, i) => row.toSpliced(at, 1, ...column.slice(i, i + 1)))
}

function rowsOf({ columns, rows }: PabulibSection): Rows {
  return [columns, ...rows.map(({ cells }) => columns.map((_, i) => cells[i] ?? ''))]
}

/** Lists projects by their ids. */
export function listIds(ids: readonly string[], projects: readonly number[]): string {
  return itemsAt(ids, projects).join(', ')
}
