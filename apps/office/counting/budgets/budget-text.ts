/** Shows the count of a budget file, as text for a terminal and as JSON. */

import { compact, sortDescending } from '../../../../core/base/index.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { count, oneLine } from '../../base/format/text.ts'
import { figuresTable } from '../../base/terminal/figures.ts'
import { shortenNames } from '../../base/terminal/short-names.ts'
import { listSome } from '../ballots/rankings.ts'
import { hasPoints } from './ballots.ts'
import { type BudgetCount, compareWithFile, compareWithoutFaulty } from './count-budget.ts'
import type { FundingRule } from './fundings.ts'
import { CENTS } from './sections.ts'

const FUNDING_TEXTS: Readonly<Record<FundingRule, string>> = {
  greedy: 'Funding by votes: a project that costs more than is left is skipped.',
  'greedy-no-skip': 'Funding by votes: the count stops at the first project that costs more than is left.',
  equalshares: 'Method of Equal Shares.',
  'equalshares-comparison': 'Method of Equal Shares, compared with funding by votes.',
  'equalshares/add1': 'Method of Equal Shares with Add1.',
  'equalshares/add1-comparison': 'Method of Equal Shares with Add1, compared with funding by votes.',
}

/** Writes the verdict, the projects in the order of their votes, and how the count went. */
export function budgetText(counted: BudgetCount): string {
  const paragraph = (lines: readonly string[]): string => lines.map(oneLine).join('\n')
  return [
    oneLine(counted.budget.meta.get('description')?.text ?? ''),
    paragraph([verdictLine(counted), ...tieLines(counted)]),
    projectsTable(counted),
    paragraph([...methodLines(counted), ...fileLines(counted)]),
  ]
    .filter(Boolean)
    .join('\n\n')
}

/** Returns a count as JSON. Projects are named by their ids, and amounts are in units of the currency. */
export function budgetView(counted: BudgetCount): object {
  const { budget, funding, rule, verdict } = counted
  const { shares, comparison } = verdict
  const idsOf = (projects: readonly number[] | undefined): readonly string[] | undefined =>
    projects?.map((project) => budget.ids[project]!)

  return {
    title: budget.meta.get('description')?.text,
    funding,
    minimumVotes: rule.minimumVotes ?? 1,
    ballots: budget.voters,
    blankLines: findBlankLines(counted),
    hasOnlyTotals: budget.ballots === undefined,
    currency: rule.currency,
    amount: rule.amount,
    status: verdict.status,
    funded: idsOf(verdict.funded),
    spent: verdict.spent,
    left: verdict.left,
    ties: (verdict.shares?.turns ?? verdict.ties).map((tie) => ({
      answers: idsOf(tie.answers),
      chosen: idsOf(tie.chosen),
    })),
    share: shares?.share,
    comparison,
    projects: sortByVotes(counted).map((project) => ({
      id: budget.ids[project],
      name: budget.names[project],
      cost: budget.costs[project]! / CENTS,
      votes: budget.totals[project],
      result: describeResult(counted, project),
    })),
    faulty: budget.faulty.map(({ line, fault }) => ({ line, fault })),
    changedByFaulty: idsOf(compareWithoutFaulty(counted)),
    differsFromFile: idsOf(compareWithFile(counted)),
    comment: budget.meta.get('comment')?.text,
    leftOut: budget.leftOut,
  }
}

/** Says how many projects are funded. A city funds too many to name them in one sentence. */
function verdictLine({ rule, verdict: { status, funded, spent, left } }: BudgetCount): string {
  const { verdict: texts } = ENGLISH_VERDICTS
  const money = (cents: number): string => moneyText(cents, rule.currency)
  const projects = `${funded.length} of ${count(rule.costs.length, 'project')}`
  const headlines = {
    funded: texts.funded({ names: projects }),
    tied: `Funded before the tie: ${projects}.`,
    nobody: texts.noneFunded,
  }
  const amounts = texts.money({ amount: money(rule.amount), spent: money(spent), left: money(left) })
  return `${headlines[status]} ${amounts}`
}

function tieLines(counted: BudgetCount): readonly string[] {
  const { rule, verdict } = counted
  const { shares } = verdict
  const order = rule.tieOrder === undefined ? 'the order of the file' : 'the order that was given for ties'
  return (verdict.shares?.turns ?? verdict.ties).map(({ answers, chosen }) => {
    const tie = `Tie between the projects ${idsText(counted, answers)}`
    if (chosen === undefined) return `${tie}: the money does not cover them all. Decide it with --tie-order.`
    if (shares !== undefined) return `${tie}: ${idsText(counted, chosen)} went first, by ${order}.`
    return `${tie}: ${order} funds ${idsText(counted, chosen) || 'none of them'}.`
  })
}

function projectsTable(counted: BudgetCount): string {
  const { ids, names, totals, costs, type } = counted.budget
  const short = shortenNames(names)
  const rows = sortByVotes(counted).map((project) => [
    ids[project]!,
    short[project]!,
    describeResult(counted, project),
    String(totals[project]),
    moneyText(costs[project]! / CENTS),
  ])
  return figuresTable([['id', 'project', 'result', hasPoints(type) ? 'points' : 'votes', 'cost'], ...rows], 3)
}

function methodLines({
  budget,
  funding,
  rule,
  verdict: { shares, comparison },
}: BudgetCount): readonly string[] {
  const unit = hasPoints(budget.type) ? 'point' : 'vote'
  return compact([
    FUNDING_TEXTS[funding],
    rule.minimumVotes !== undefined && `A project needs at least ${count(rule.minimumVotes, unit)}.`,
    shares && `Each voter's share: ${moneyText(shares.share, rule.currency)}.`,
    comparison &&
      `Ballots that get more of their projects by Equal Shares: ${comparison.forShares}; ` +
        `by votes: ${comparison.forVotes}.`,
    comparison && (shares ? 'So Equal Shares decides.' : 'So the projects are funded by votes.'),
  ])
}

function fileLines(counted: BudgetCount): readonly string[] {
  const { voters, ballots } = counted.budget
  const differing = compareWithFile(counted)

  const blank = findBlankLines(counted)
  const { unappliedComments } = counted
  return compact([
    voters !== undefined && `${count(voters, 'ballot')}.`,
    blank.length > 0 && `Blank ballots among them: ${blank.length} (line ${listSome(blank)}).`,
    ballots === undefined && 'The file has no single ballots, so its totals could not be checked.',
    differing &&
      (differing.length === 0
        ? 'The column "selected" of the file names the same projects.'
        : `The column "selected" of the file differs for these projects: ${idsText(counted, differing)}.`),
    unappliedComments !== '' && `Comment in the file, which the count does not apply: ${unappliedComments}`,
  ])
}

/** Returns the lines that count as blank ballots. A note in a spreadsheet looks the same. */
function findBlankLines({ budget: { ballots = [], sections } }: BudgetCount): readonly number[] {
  return ballots.flatMap(({ projects }, i) => (projects.length === 0 ? [sections.VOTES.rows[i]!.number] : []))
}

function describeResult({ budget, rule, withdrawn, verdict }: BudgetCount, project: number): string {
  if (verdict.funded.includes(project)) return 'funded'
  if (withdrawn.includes(project)) return 'withdrawn'
  if (verdict.ties.some(({ answers, chosen }) => chosen === undefined && answers.includes(project)))
    return 'tied'
  if (verdict.undecided.includes(project)) return 'undecided'
  return budget.totals[project]! < (rule.minimumVotes ?? 1) ? 'too few votes' : 'not funded'
}

function sortByVotes({ budget: { totals } }: BudgetCount): readonly number[] {
  return sortDescending(totals.keys(), (item) => totals[item]!)
}

function idsText({ budget }: BudgetCount, projects: readonly number[]): string {
  return projects.map((project) => budget.ids[project]).join(', ')
}

function moneyText(amount: number, currency = ''): string {
  return `${amount.toFixed(Number.isInteger(amount) ? 0 : 2)} ${currency}`.trimEnd()
}
