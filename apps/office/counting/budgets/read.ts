/**
 * Reads a participatory budget from a Pabulib file. Every key and column is either used or named as left out.
 * A first place gives `max_length` points, or as many as there are projects, and each later place one less.
 * The column `score` must confirm this. A file is refused, with the number of the line, if:
 * - a stated total or number of ballots differs from the ballots;
 * - a voter, a project or a key stands twice;
 * - a ballot names an unknown project or one project twice, or breaks a limit of length, cost or points;
 * - a line among the ballots has no semicolon, or one among the projects or ballots is a comment.
 *
 * Amounts can have two decimal places.
 */

import { type CodedError, compact, type Result, without } from '../../../../core/base/index.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import type { Optional } from '../../base/lists.ts'
import {
  type BallotForm,
  type BudgetBallot,
  extractBallots,
  hasPoints,
  LIMIT_KEYS,
  VOTE_TYPES,
} from './ballots.ts'
import { NUMBER_MAX, PROJECTS_MAX } from './limits.ts'
import {
  cellOf,
  type PabulibCell,
  type PabulibSection,
  type PabulibSections,
  rejectBudget,
  splitSections,
  toCents,
  toWhole,
} from './sections.ts'

/** The content of a file. Amounts are in cents. The lists about projects are in the order of the file. */
export interface PabulibBudget extends BallotForm {
  readonly sections: PabulibSections
  readonly amount: number
  readonly minimumVotes: number
  readonly names: readonly string[]
  /** The votes for each project, or its points if ballots give points. */
  readonly totals: readonly number[]
  /** Undefined if the file has only totals. */
  readonly ballots: readonly BudgetBallot[] | undefined
  /** The number of ballots. Undefined if the file has only totals and does not state it. */
  readonly voters: number | undefined
  /** The projects that the file calls funded. Undefined if it does not say. */
  readonly selected: readonly number[] | undefined
  /** The keys and columns that the count does not use, such as `VOTES: age, sex`. */
  readonly leftOut: readonly string[]
}

/** The key of META for the fewest votes with which a project can be funded. */
export const MINIMUM_KEY = 'min_project_score_threshold'

/** How the comments begin with which psephos states what Pabulib has no keys for. A count obeys them. */
export const COMMENTS = {
  withdrawn: 'These projects were withdrawn: ',
  tieOrder: 'Projects win ties in this order: ',
  undecided: 'The election has not decided which projects are funded.',
} as const

const USED_KEYS = [
  'description',
  'comment',
  'currency',
  'budget',
  'rule',
  'vote_type',
  'num_projects',
  'num_votes',
  'default_score',
  MINIMUM_KEY,
]

/** Reads the text of a Pabulib file. */
export function readPabulib(text: string): Result<PabulibBudget, CodedError> {
  return catchRejection(() => parseBudget(splitSections(text)))
}

function parseBudget(sections: PabulibSections): PabulibBudget {
  const { PROJECTS } = sections
  const form = parseForm(sections)
  const { meta, ids, type } = form
  const ballots = extractBallots(sections, form)

  const totalsColumn = hasPoints(type) ? 'score' : 'votes'
  const stated = ballots.length === 0 ? columnOf(PROJECTS, totalsColumn)?.map(toWhole) : undefined
  const [voters, minimum] = [meta.get('num_votes'), meta.get(MINIMUM_KEY)].map(
    (cell) => cell && toWhole(cell),
  )
  const hasOnlyTotals = stated !== undefined && voters !== 0
  const names = columnOf(PROJECTS, 'name')

  return {
    ...form,
    sections,
    amount: toCents(requireKey(meta, 'budget'), meta.get('currency')?.text),
    minimumVotes: minimum ?? 0,
    names: ids.map((id, project) => names?.[project]?.text || id),
    ...(hasOnlyTotals
      ? { totals: stated, ballots: undefined, voters }
      : { totals: addUpBallots(ballots, PROJECTS, form), ballots, voters: ballots.length }),
    // Pabulib uses 2 and 3 for projects that were funded outside the stated rule.
    selected: columnOf(PROJECTS, 'selected')?.flatMap((cell, project) =>
      toWhole(cell) === 1 ? [project] : [],
    ),
    leftOut: hasOnlyTotals
      ? listLeftOut(sections, meta, USED_KEYS, [totalsColumn])
      : listLeftOut(sections, meta, [...USED_KEYS, ...LIMIT_KEYS], ['votes', 'score']),
  }
}

function parseForm({ META, PROJECTS }: PabulibSections): BallotForm {
  const meta = new Map(
    META.rows.map((row) => {
      const name = cellOf(META, row, 'key')!.text
      return [name, { ...cellOf(META, row, 'value')!, name }]
    }),
  )

  const { text, line } = requireKey(meta, 'vote_type')
  const type =
    VOTE_TYPES.find((known) => known === text) ??
    rejectBudget(`vote_type is "${text}"; write one of ${VOTE_TYPES.join(', ')}`, line)
  const unmarked = meta.get('default_score')
  if (unmarked !== undefined && toWhole(unmarked) !== 0)
    rejectBudget('default_score must be 0; write all points on the ballots', unmarked.line)

  const ids = columnOf(PROJECTS, 'project_id')!
  if (ids.length === 0 || ids.length > PROJECTS_MAX)
    rejectBudget(`there are ${ids.length} projects; a file can have 1 to ${PROJECTS_MAX}`)
  const divided = ids.find((id) => id.text.includes(','))
  if (divided !== undefined) rejectBudget(`remove the comma from project_id "${divided.text}"`, divided.line)
  checkStated(meta.get('num_projects'), ids.length, 'PROJECTS')
  const costs = columnOf(PROJECTS, 'cost')!.map((cell) => toCents(cell, meta.get('currency')?.text))
  return { meta, type, ids: ids.map((id) => id.text), costs }
}

/** Adds up the ballots, and compares the sums with all that the file states about them. */
function addUpBallots(
  ballots: readonly BudgetBallot[],
  section: PabulibSection,
  { meta, ids }: BallotForm,
): readonly number[] {
  checkStated(meta.get('num_votes'), ballots.length, 'VOTES')

  const votes = ids.map(() => 0)
  const scores = ids.map(() => 0)
  for (const { projects, points } of ballots)
    for (const [i, project] of projects.entries()) {
      votes[project]! += 1
      scores[project]! += points[i]!
    }

  for (const [project, row] of section.rows.entries()) {
    if (scores[project]! > NUMBER_MAX)
      rejectBudget(`a project can get at most ${NUMBER_MAX} points`, row.number)
    checkStated(cellOf(section, row, 'votes'), votes[project]!, 'VOTES')
    checkStated(cellOf(section, row, 'score'), scores[project]!, 'VOTES', 'add or correct its column points')
  }
  return scores
}

function checkStated(
  stated: PabulibCell | undefined,
  actual: number,
  section: string,
  remedy = 'get the complete file, or correct the number',
): void {
  if (stated === undefined || toWhole(stated) === actual) return
  const fault = `${stated.name} is ${stated.text}, but the section ${section} gives ${actual}`
  rejectBudget(`${fault}; ${remedy}`, stated.line)
}

function requireKey(meta: BallotForm['meta'], key: string): PabulibCell {
  return meta.get(key) ?? rejectBudget(`META has no line for ${key}; add it`)
}

function columnOf(section: PabulibSection, name: string): readonly PabulibCell[] | undefined {
  return section.columns.includes(name) ? section.rows.map((row) => cellOf(section, row, name)!) : undefined
}

function listLeftOut(
  { META, PROJECTS, VOTES }: PabulibSections,
  meta: BallotForm['meta'],
  usedKeys: readonly string[],
  usedTotals: readonly string[],
): readonly string[] {
  const unused = (section: string, names: readonly string[], used: readonly string[]): Optional<string> => {
    const others = without(names, used)
    return others.length > 0 && `${section}: ${others.join(', ')}`
  }
  return compact([
    unused('META', META.columns, ['key', 'value']),
    unused('META', [...meta.keys()], usedKeys),
    unused('PROJECTS', PROJECTS.columns, ['project_id', 'cost', 'name', 'selected', ...usedTotals]),
    unused('VOTES', VOTES.columns, ['voter_id', 'vote', 'points']),
  ])
}
