/** Shows the count of a budget file, as text for a terminal and as JSON. */

import { fundingLines } from '../../../../client/rules/budget.ts'
import { budgetView as viewProjects } from '../../../../client/verdict/projects.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { compact, itemsAt, sortBy, sortDescending } from '../../../../core/base/lists.ts'
import type { ProjectReason } from '../../../../core/election/verdict/budget-types.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { count, oneLine } from '../../base/format/text.ts'
import { questionText } from '../../base/terminal/result-drawing.ts'
import { shortenNames } from '../../base/terminal/short-names.ts'
import { listSome } from '../ballots/rankings.ts'
import { type BudgetCount, compareWithFile, compareWithoutFaulty } from './count-budget.ts'
import { listIds } from './write.ts'

/** The `result` of a project in JSON, unless it is "not funded". Its `reason` says more. */
const RESULTS: Partial<Record<ProjectReason, string>> = {
  funded: 'funded',
  'part-funded': 'funded',
  withdrawn: 'withdrawn',
  tied: 'tied',
  undecided: 'undecided',
  'too-few-votes': 'too few votes',
}

/** Writes the verdict, one line for each project, the rule, and what the count found in the file. */
export function budgetText(counted: BudgetCount): string {
  const { title, budget, rule, verdict } = counted
  const names = shortenNames(budget.names).map((name, i) =>
    name === budget.ids[i] ? name : `${budget.ids[i]} ${name}`,
  )
  const view = viewProjects(title, { rule, names, verdict }, ENGLISH_VERDICTS)
  const reasons = compact([
    ...view.reasons,
    verdict.status === 'tied' && 'Decide the tie with --tie-order.',
    ...faultLines(counted),
  ])
  const text = questionText({ ...view, reasons, rule: fundingLines(names, rule, ENGLISH_VERDICTS) })
  return `${text.replace(/^\n+/, '')}\n\n${fileLines(counted).map(oneLine).join('\n')}`
}

/** Returns a count as JSON. Projects are named by their ids, and amounts are in units of the currency. */
export function budgetView(counted: BudgetCount): object {
  const { budget, funding, rule, verdict } = counted
  const { status, spent, left, shares, comparison } = verdict
  const idsOf = (projects: readonly number[] | undefined): readonly string[] | undefined =>
    projects && itemsAt(budget.ids, projects)

  return {
    title: budget.meta.get('description')?.text,
    funding,
    minimumVotes: rule.minimumVotes ?? 1,
    ballots: budget.voters,
    blankLines: findBlankLines(counted),
    hasOnlyTotals: !budget.ballots,
    currency: rule.currency,
    amount: rule.amount,
    status,
    funded: idsOf(verdict.funded),
    spent,
    left,
    ties: (shares?.turns ?? verdict.ties).map((tie) => ({
      answers: idsOf(tie.answers),
      chosen: idsOf(tie.chosen),
    })),
    share: shares?.share,
    comparison,
    isBisected: shares?.isBisected,
    projects: sortDescending(
      sortBy(verdict.projects, ({ project }) => project),
      ({ votes }) => Number(votes),
    ).map((outcome) => {
      const { project, votes, minimum, lacksVotes, rival, category, supporters, ...rest } = outcome
      const paid = supporters?.paid.map(({ project, amount }) => ({ id: budget.ids[project], amount }))
      return {
        id: budget.ids[project],
        name: budget.names[project],
        cost: rule.costs[project],
        votes: Number(votes),
        result: RESULTS[rest.reason] ?? 'not funded',
        ...rest,
        minimum: minimum && Number(minimum),
        lacksVotes: lacksVotes && Number(lacksVotes),
        rival: budget.ids[rival ?? -1],
        category: rule.categories?.[category ?? -1]?.name,
        supporters: supporters && { had: supporters.had, paid },
      }
    }),
    faulty: budget.faulty.map(({ line, fault }) => ({ line, fault })),
    changedByFaulty: idsOf(compareWithoutFaulty(counted)),
    differsFromFile: idsOf(compareWithFile(counted)),
    comment: budget.meta.get('comment')?.text,
    leftOut: budget.leftOut,
  }
}

/** Says whether the faulty ballots change the winners, and lists them by their fault. */
function faultLines(counted: BudgetCount): readonly string[] {
  const { faulty, ids } = counted.budget
  if (faulty.length === 0) return []

  const changed = compareWithoutFaulty(counted)
  const effect =
    changed.length === 0
      ? 'the winners are the same'
      : `the result differs for these projects: ${listIds(ids, changed)}`
  return [
    `The count includes ${count(faulty.length, 'faulty ballot')}. Without faulty ballots, ${effect}.`,
    ...[...groupBy(faulty, ({ fault }) => fault)].map(
      ([fault, ballots]) => `Line ${listSome(ballots.map(({ line }) => line))}: the ballot ${fault}.`,
    ),
  ]
}

function fileLines(counted: BudgetCount): readonly string[] {
  const {
    budget: { voters, ballots, ids },
    unappliedComments,
  } = counted
  const differing = compareWithFile(counted)

  const blank = findBlankLines(counted)
  return compact([
    voters !== undefined && `${count(voters, 'ballot')}.`,
    blank.length > 0 && `Blank ballots among them: ${blank.length} (line ${listSome(blank)}).`,
    !ballots && 'The file has no single ballots, so its totals could not be checked.',
    differing &&
      (differing.length === 0
        ? 'The column "selected" of the file names the same projects.'
        : `The column "selected" of the file differs for these projects: ${listIds(ids, differing)}.`),
    unappliedComments !== '' && `Comment in the file, which the count does not apply: ${unappliedComments}`,
  ])
}

/** Returns the lines that count as blank ballots. A note in a spreadsheet looks the same. */
function findBlankLines({ budget: { ballots = [], sections } }: BudgetCount): readonly number[] {
  return ballots.flatMap(({ projects }, i) => (projects.length === 0 ? [sections.VOTES.rows[i]!.number] : []))
}
