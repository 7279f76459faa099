/**
 * Reads a participatory budget from a Pabulib file. Every key and column is either used or named as left out.
 * A first place gives `max_length` points, or as many as there are projects, and each later place one less.
 * The column `score` must confirm this. A file is refused, with the number of the line, if:
 * - a stated total or number of ballots differs from the ballots;
 * - a voter, a project or a key stands twice;
 * - a ballot names an unknown project;
 * - a line among the ballots has no semicolon, or one among the projects or ballots is a comment.
 *
 * A ballot that repeats a project or breaks a limit is listed as faulty. Amounts can have two decimal places.
 */

import { compact, indexesWhere, without } from '../../../../core/base/lists.ts'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import type { Optional } from '../../base/lists.ts'
import {
  addUpPoints,
  type BallotForm,
  extractBallots,
  type FaultyBallot,
  type FileBallot,
  findFaultyBallots,
  hasPoints,
  LIMIT_KEYS,
  VOTE_TYPES,
  wholeAt,
} from './ballots.ts'
import { extractCategories } from './categories.ts'
import { GREEDY_CUSTOM } from './fundings.ts'
import { NUMBER_MAX, PROJECTS_MAX } from './limits.ts'
import {
  cellOf,
  columnOf,
  indexMeta,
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
  readonly ballots: readonly FileBallot[] | undefined
  readonly faulty: readonly FaultyBallot[]
  /** The number of ballots. Undefined if the file has only totals and does not state it. */
  readonly voters: number | undefined
  /** The projects that the file calls funded. Undefined if it does not say. */
  readonly selected: readonly number[] | undefined
  /** The projects that it calls funded in part or with other money. */
  readonly selectedOtherwise: readonly number[]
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
  funding: 'The rule is this one, with the additions that this file states: ',
  exclusive: 'These projects exclude each other: ',
  partFunding: 'The first project that does not fit gets the rest, if that is this percentage of its cost: ',
  minimumPercent: 'A project needs this percentage of all votes: ',
  minimumAfterSkip: 'After a skipped project, a project needs this percentage of all votes: ',
} as const

/** Splits the file's comments. Each keeps its number, such as "#2:". */
export function splitComments(meta: BallotForm['meta']): readonly string[] {
  return (meta.get('comment')?.text ?? '').split(/(?=#\d+:)/)
}

export function stripNumber(comment: string): string {
  return comment.replace(/^#\d+:/, '').trim()
}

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
  const { META, PROJECTS, VOTES } = sections
  const form = parseForm(indexMeta(sections), PROJECTS)
  const { meta, ids, type } = form
  const ballots = extractBallots(sections, form)

  const totalsColumn = hasPoints(type) ? 'score' : 'votes'
  const stated = ballots.length === 0 ? columnOf(PROJECTS, totalsColumn)?.map(toWhole) : undefined
  const voters = wholeAt(meta, 'num_votes')
  const minimumVotes = wholeAt(meta, MINIMUM_KEY) ?? 0
  const hasOnlyTotals = stated && voters !== 0
  const names = columnOf(PROJECTS, 'name')
  const marks = columnOf(PROJECTS, 'selected')?.map(toWhole)
  const usedKeys = [...USED_KEYS, ...form.usedNames, ...(hasOnlyTotals ? [] : LIMIT_KEYS)]
  if (meta.get('rule')?.text === GREEDY_CUSTOM) usedKeys.push('leftover_budget')
  const usedColumns = [...form.usedNames, ...(hasOnlyTotals ? [totalsColumn] : ['votes', 'score'])]

  return {
    ...form,
    sections,
    amount: toCents(requireKey(meta, 'budget'), meta.get('currency')?.text),
    minimumVotes,
    names: ids.map((id, project) => names?.[project]?.text || id),
    ...(hasOnlyTotals
      ? { totals: stated, ballots: undefined, voters }
      : { totals: addUpBallots(ballots, PROJECTS, form), ballots, voters: ballots.length }),
    faulty: findFaultyBallots(ballots, VOTES, form),
    selected: marks && indexesWhere(marks, (mark) => mark === 1),
    selectedOtherwise: indexesWhere(marks ?? [], (mark) => mark > 1),
    leftOut: compact([
      describeUnused('META', META.columns, ['key', 'value']),
      describeUnused('META', [...meta.keys()], usedKeys),
      describeUnused('PROJECTS', PROJECTS.columns, [
        'project_id',
        'cost',
        'name',
        'selected',
        ...usedColumns,
      ]),
      describeUnused('VOTES', VOTES.columns, ['voter_id', 'vote', 'points']),
    ]),
  }
}

function parseForm(meta: BallotForm['meta'], PROJECTS: PabulibSection): BallotForm {
  const { text, line } = requireKey(meta, 'vote_type')
  const type =
    VOTE_TYPES.find((known) => known === text) ??
    rejectBudget(say.pabulib.voteType({ text, known: VOTE_TYPES.join(', ') }), line)
  const unmarked = meta.get('default_score')
  if (unmarked && toWhole(unmarked) !== 0) rejectBudget(say.pabulib.defaultScore, unmarked.line)

  const ids = columnOf(PROJECTS, 'project_id')!
  if (ids.length === 0 || ids.length > PROJECTS_MAX)
    rejectBudget(say.pabulib.projectCount({ count: ids.length, most: PROJECTS_MAX }))
  const divided = ids.find((id) => id.text.includes(','))
  if (divided) rejectBudget(say.pabulib.comma({ text: divided.text }), divided.line)
  checkStated(meta.get('num_projects'), ids.length, 'PROJECTS')
  const costs = columnOf(PROJECTS, 'cost')!.map((cell) => toCents(cell, meta.get('currency')?.text))
  return { meta, type, ids: ids.map((id) => id.text), costs, ...extractCategories(meta, PROJECTS) }
}

/** Adds up the ballots, and compares the sums with all that the file states about them. */
function addUpBallots(
  ballots: readonly FileBallot[],
  section: PabulibSection,
  { meta, ids }: BallotForm,
): readonly number[] {
  checkStated(meta.get('num_votes'), ballots.length, 'VOTES')

  const votes = ids.map(() => 0)
  for (const { projects } of ballots) for (const project of projects) votes[project]! += 1
  const scores = addUpPoints(ballots, ids.length)

  for (const [project, row] of section.rows.entries()) {
    if (scores[project]! > NUMBER_MAX) rejectBudget(say.pabulib.manyPoints({ most: NUMBER_MAX }), row.number)
    checkStated(cellOf(section, row, 'votes'), votes[project]!, 'VOTES')
    checkStated(cellOf(section, row, 'score'), scores[project]!, 'VOTES')
  }
  return scores
}

function checkStated(stated: PabulibCell | undefined, actual: number, section: string): void {
  if (stated && toWhole(stated) !== actual)
    rejectBudget(
      say.pabulib.otherTotal({ name: stated.name, text: stated.text, section, actual }),
      stated.line,
    )
}

function requireKey(meta: BallotForm['meta'], key: string): PabulibCell {
  return meta.get(key) ?? rejectBudget(say.pabulib.noKey({ key }))
}

function describeUnused(
  section: string,
  names: readonly string[],
  used: readonly string[],
): Optional<string> {
  const others = without(names, used)
  return others.length > 0 && `${section}: ${others.join(', ')}`
}
