/** Reads the ballots of a Pabulib file, and checks them against the limits that the file states. */

import { sumBigInts, sumOf } from '../../../../core/base/collections.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { listProjectLimits } from '../../../../core/election/budgets/limits.ts'
import { say } from '../../base/diagnostics/message.ts'
import { hasRepeats } from '../../base/lists.ts'
import type { PabulibCategories } from './categories.ts'
import {
  CENTS,
  cellOf,
  type PabulibCell,
  type PabulibSection,
  type PabulibSections,
  rejectBudget,
  splitItems,
  toCents,
  toWhole,
} from './sections.ts'

export const VOTE_TYPES = ['approval', 'choose-1', 'cumulative', 'scoring', 'ordinal'] as const
export type VoteType = (typeof VOTE_TYPES)[number]

export interface FileBallot {
  /** The chosen projects, numbered from 0 in the order of the file. */
  readonly projects: readonly number[]
  /** The points for each chosen project. An approval is one point. */
  readonly points: readonly number[]
}

export interface FaultyBallot {
  /** Its index among the ballots, and its line in the file. */
  readonly index: number
  readonly line: number
  /** Such as "breaks max_length 3". */
  readonly fault: string
}

/** The parts of a file that its ballots depend on. */
export interface BallotForm extends PabulibCategories {
  readonly type: VoteType
  readonly meta: ReadonlyMap<string, PabulibCell>
  readonly ids: readonly string[]
  readonly costs: readonly number[]
}

/** The properties of a ballot that META can limit, with the prefixes `min_` and `max_`. */
const MEASURES: Readonly<Record<string, (ballot: FileBallot, form: BallotForm) => readonly number[]>> = {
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

/** Reads all ballots. Rejects the file at the first one that is unclear. */
export function extractBallots(
  { PROJECTS, VOTES }: PabulibSections,
  { type, meta, ids }: BallotForm,
): readonly FileBallot[] {
  if (VOTES.rows.length === 0) return []
  const isWritten = VOTES.columns.includes('points')
  if (isWritten && !hasPoints(type)) rejectBudget(say.pabulib.strayPoints({ type }))
  // Places give points such as 3, 2, 1. This is safe to assume only if the stated scores can confirm it.
  const isByPlace = !isWritten && hasPoints(type)
  if (isByPlace && (type !== 'ordinal' || !PROJECTS.columns.includes('score')))
    rejectBudget(say.pabulib.noPoints)
  const max = (isByPlace ? wholeAt(meta, 'max_length') : undefined) ?? ids.length

  const numbers = new Map(ids.map((id, project) => [id, project]))
  return VOTES.rows.map((row) => {
    const projects = splitItems(cellOf(VOTES, row, 'vote')!).map(
      ({ text, line }) => numbers.get(text) ?? rejectBudget(say.pabulib.noProject({ text }), line),
    )
    const points = isWritten
      ? splitItems(cellOf(VOTES, row, 'points')).map(toWhole)
      : projects.map((_, place) => (isByPlace ? Math.max(0, max - place) : 1))
    if (points.length !== projects.length) rejectBudget(say.pabulib.unevenPoints, row.number)
    return { projects, points }
  })
}

/** Returns the whole number under a key of META, if the file has it. */
export function wholeAt(meta: BallotForm['meta'], key: string): number | undefined {
  const cell = meta.get(key)
  return cell && toWhole(cell)
}

/** Adds up the points for each of so many projects. */
export function addUpPoints(ballots: readonly FileBallot[], length: number): readonly number[] {
  const totals = tabulate(length, () => 0)
  for (const { projects, points } of ballots)
    for (const [i, project] of projects.entries()) totals[project]! += points[i]!
  return totals
}

/** Lists the ballots that repeat a project or break a limit, each with its first fault. A blank ballot has none. */
export function findFaultyBallots(
  ballots: readonly FileBallot[],
  { rows }: PabulibSection,
  form: BallotForm,
): readonly FaultyBallot[] {
  const checks = listChecks(form)
  return ballots.flatMap((ballot, index) => {
    const broken = ballot.projects.length > 0 && checks.find(([, isBroken]) => isBroken(ballot))
    return broken ? [{ index, line: rows[index]!.number, fault: broken[0] }] : []
  })
}

function listChecks(form: BallotForm): readonly (readonly [string, (ballot: FileBallot) => boolean])[] {
  const { meta, type, categories, costs } = form
  const checks: [string, (ballot: FileBallot) => boolean][] = [
    ['names a project twice', ({ projects }) => hasRepeats(projects)],
    ['chooses more than one project', ({ projects }) => type === 'choose-1' && projects.length > 1],
  ]
  for (const [name, measure] of Object.entries(MEASURES))
    for (const side of ['min', 'max']) {
      const cell = meta.get(`${side}_${name}`)
      if (!cell) continue
      const limit = name === 'sum_cost' ? toCents(cell) : toWhole(cell)
      const isBeyond = (value: number): boolean => (side === 'min' ? value < limit : value > limit)
      checks.push([`breaks ${cell.name} ${cell.text}`, (ballot) => measure(ballot, form).some(isBeyond)])
    }

  for (const { kind, category, weights, min, max } of listProjectLimits({
    categories,
    costs: costs.map((cost) => cost / CENTS),
  })) {
    const isBeyond = (sum: bigint): boolean => sum < min || sum > max
    checks.push([
      `breaks the limit on ${kind} in "${categories[category!]!.name}"`,
      ({ projects }) => isBeyond(sumBigInts(projects, (project) => weights[project]!)),
    ])
  }
  return checks
}
