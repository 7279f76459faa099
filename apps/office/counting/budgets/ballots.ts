/** Reads the ballots of a Pabulib file, and checks them against the limits that the file states. */

import { sumOf } from '../../../../core/base/index.ts'
import { hasRepeats } from '../../base/lists.ts'
import {
  cellOf,
  type PabulibCell,
  type PabulibSection,
  type PabulibSections,
  rejectBudget,
  toCents,
  toWhole,
} from './sections.ts'

export const VOTE_TYPES = ['approval', 'choose-1', 'cumulative', 'scoring', 'ordinal'] as const
export type VoteType = (typeof VOTE_TYPES)[number]

export interface BudgetBallot {
  /** The chosen projects, numbered from 0 in the order of the file. */
  readonly projects: readonly number[]
  /** The points for each chosen project. An approval is one point. */
  readonly points: readonly number[]
}

/** The parts of a file that its ballots depend on. */
export interface BallotForm {
  readonly type: VoteType
  readonly meta: ReadonlyMap<string, PabulibCell>
  readonly ids: readonly string[]
  readonly costs: readonly number[]
}

/** The properties of a ballot that META can limit, with the prefixes `min_` and `max_`. */
const MEASURES: Readonly<Record<string, (ballot: BudgetBallot, form: BallotForm) => readonly number[]>> = {
  length: ({ projects }) => [projects.length],
  sum_cost: ({ projects }, { costs }) => [sumOf(projects, (project) => costs[project]!)],
  points: ({ points }) => points,
  sum_points: ({ points }) => [sumOf(points)],
}

/** The keys of META that limit a ballot. */
export const LIMIT_KEYS: readonly string[] = Object.keys(MEASURES).flatMap((name) => [
  `min_${name}`,
  `max_${name}`,
])

/** Whether ballots of this type give points or places, and not only marks. */
export function hasPoints(type: VoteType): boolean {
  return type !== 'approval' && type !== 'choose-1'
}

/** Reads all ballots. Rejects the file at the first one that is unclear or breaks a limit. */
export function extractBallots(sections: PabulibSections, form: BallotForm): readonly BudgetBallot[] {
  const { VOTES } = sections
  if (VOTES.rows.length === 0) return []

  const pointsOf = createPointsReader(sections, form)
  const numbers = new Map(form.ids.map((id, project) => [id, project]))
  const ballots = VOTES.rows.map((row) => {
    const projects = splitItems(cellOf(VOTES, row, 'vote')!).map(
      ({ text, line }) =>
        numbers.get(text) ?? rejectBudget(`there is no project "${text}"; correct the ballot`, line),
    )
    const ballot = { projects, points: pointsOf(projects, cellOf(VOTES, row, 'points')) }
    const fault = findBallotFault(ballot, form.type)
    if (fault !== undefined) rejectBudget(`the ballot ${fault}; correct it or remove it`, row.number)
    return ballot
  })

  checkLimits(ballots, VOTES, form)
  return ballots
}

function createPointsReader(
  { PROJECTS, VOTES }: PabulibSections,
  { type, meta, ids }: BallotForm,
): (projects: readonly number[], points: PabulibCell | undefined) => readonly number[] {
  if (VOTES.columns.includes('points')) {
    if (!hasPoints(type)) rejectBudget(`VOTES has points, but vote_type is ${type}; correct one of them`)
    return (_, points) => splitItems(points!).map(toWhole)
  }
  if (!hasPoints(type)) return (projects) => projects.map(() => 1)

  // Places give points such as 3, 2, 1. This is safe to assume only if the stated scores can confirm it.
  if (type !== 'ordinal' || !PROJECTS.columns.includes('score'))
    rejectBudget('the file does not say how many points a ballot gives; add a column points to VOTES')
  const length = meta.get('max_length')
  const max = length === undefined ? ids.length : toWhole(length)
  return (projects) => projects.map((_, place) => max - place)
}

function splitItems(cell: PabulibCell): readonly PabulibCell[] {
  return cell.text === '' ? [] : cell.text.split(',').map((item) => ({ ...cell, text: item.trim() }))
}

function findBallotFault({ projects, points }: BudgetBallot, type: VoteType): string | undefined {
  if (hasRepeats(projects)) return 'names a project twice'
  if (points.length !== projects.length) return 'does not have one number of points for each of its projects'
  return type === 'choose-1' && projects.length > 1 ? 'chooses more than one project' : undefined
}

function checkLimits(ballots: readonly BudgetBallot[], { rows }: PabulibSection, form: BallotForm): void {
  for (const [name, measure] of Object.entries(MEASURES))
    for (const side of ['min', 'max']) {
      const cell = form.meta.get(`${side}_${name}`)
      if (cell === undefined) continue
      const limit = name === 'sum_cost' ? toCents(cell) : toWhole(cell)
      const isBeyond = (value: number): boolean => (side === 'min' ? value < limit : value > limit)
      const index = ballots.findIndex(
        (ballot) => ballot.projects.length > 0 && measure(ballot, form).some(isBeyond),
      )
      if (index === -1) continue
      const remedy = `remove the ballot, or remove the limit on line ${cell.line}`
      rejectBudget(`the ballot breaks ${cell.name} ${cell.text}; ${remedy}`, rows[index]!.number)
    }
}
