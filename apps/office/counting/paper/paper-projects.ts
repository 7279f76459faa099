/**
 * Reads the paper ballots of a budget with ranks or packed approvals, and words the limits that paper ballots break.
 * People number the projects from 1, in the order of the draft. A file is one of these:
 * - a Pabulib file;
 * - a table whose headings are the numbers or names of all projects, with marks or places below;
 * - a table with the headings "Choice 1", "Choice 2" and so on, or "Projects", with numbers or names below.
 */

import { votesText } from '../../../../client/format/votes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { collect, compact } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import type { Result } from '../../../../core/base/result.ts'
import {
  decodeMarks,
  encodeMarks,
  listMarksFaults,
  type ProjectMarks,
} from '../../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import { hasCents } from '../../../../core/election/rules/money.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import type { BudgetExcess } from '../../../../core/ledger/paper/budget-totals.ts'
import type { PaperPile } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage, textOf } from '../../base/diagnostics/message.ts'
import { catchRejection, orReject } from '../../base/diagnostics/rejection.ts'
import { readTextBytes } from '../../base/files/decode-text.ts'
import { oneLine } from '../../base/format/text.ts'
import { hasRepeats } from '../../base/lists.ts'
import { readList } from '../../importing/tables/read.ts'
import { unclearText } from '../../importing/tables/table.ts'
import { isZip } from '../../importing/tables/workbook.ts'
import { canBeRank, isEmptyRank, numberIn, splitHeadingNumber, wordKey } from '../ballots/cells.ts'
import { checkSize, listSome, quote, type RankingsRejection, rejectFile } from '../ballots/rankings.ts'
import { cellOf, columnOf, indexMeta, splitSections } from '../budgets/sections.ts'

/** Returns each project's name after its number. */
export function numberProjects({ question, rule }: BudgetQuestion): readonly string[] {
  return shownAnswers(question, rule).map((name, i) => `${i + 1}. ${name}`)
}

/** Finds projects by number, by name, or by both. A name that two projects share finds none. */
const indexProjects = memoize((rule: BudgetRule) => {
  const names = rule.ballot!.projects
  const found = new Map<string, number | undefined>()
  for (const [i, key] of names.map(wordKey).entries()) found.set(key, found.has(key) ? undefined : i)
  for (const [i, name] of names.entries()) found.set(`${i + 1}`, i).set(wordKey(`${i + 1}. ${name}`), i)
  return (text: string): number | undefined => found.get(text) ?? found.get(wordKey(text))
})

/** Splits a list of numbers at blanks and commas, and a list with names at semicolons. */
function splitProjects(text: string): readonly string[] {
  return text.split(/^[\p{Nd}\s,;،、]*$/u.test(text) ? /[\s,;،、]/ : ';').filter((item) => !isEmptyRank(item))
}

/** Reads the projects of a typed ballot, best first. Returns undefined if one is unknown. */
export function marksInLine({ rule }: BudgetQuestion, text: string): ProjectMarks | undefined {
  const listed = splitProjects(text).map(indexProjects(rule))
  return listed.includes(undefined) ? undefined : toMarks(rule, listed)
}

/** Converts projects in the order of their places. If one is repeated, the marks are malformed. */
function toMarks({ costs, ballot }: BudgetRule, listed: readonly (number | undefined)[]): ProjectMarks {
  if (hasRepeats(compact(listed))) return []
  const places = costs.map((_, project) => listed.indexOf(project) + 1)
  return ballot!.kind === 'ranks' ? places : places.map(Math.sign)
}

/** Returns the numbers of a pile's projects, best first; undefined if its ballots are invalid. */
export function projectsInPile(
  budget: BudgetQuestion,
  numbers: readonly number[],
): readonly number[] | undefined {
  const marks = decodeMarks(budget, numbers)
  const chosen = marks?.map((mark, i) => mark && i + 1).filter(Boolean)
  return chosen?.sort((a, b) => marks![a - 1]! - marks![b - 1]!)
}

/** Adds up the votes that piles give to each project. The blank ballots come first. */
export function sumPiles(budget: BudgetQuestion, piles: readonly PaperPile[]): readonly bigint[] {
  const { costs, ballot } = budget.rule
  const sums = [0, ...costs.map(() => 0)]
  for (const { numbers, count } of piles) {
    const projects = projectsInPile(budget, numbers)
    if (projects?.length === 0) sums[0]! += count
    for (const [place, number] of projects?.entries() ?? [])
      sums[number]! += count * (ballot!.values?.[place] ?? 1)
  }
  return sums.map(BigInt)
}

/** Equal ballots that break a rule, and so count as invalid. */
export interface FaultyBallots {
  readonly count: number
  readonly fault: TranslatableMessage
}

/** Packs the equal ballots of a line, or says which rule they break. */
export function packBallots(
  budget: BudgetQuestion,
  marks: ProjectMarks,
  line: number,
  count: number,
): { readonly pile?: PaperPile; readonly faulty?: FaultyBallots } {
  const [first] = listMarksFaults(budget, marks)
  if (!first) return { pile: { numbers: encodeMarks(budget, marks), count } }
  if (first.code === 'malformed') return { faulty: { count, fault: say.paperBudgets.repeated({ line }) } }

  const sum =
    'limit' in first
      ? {
          ...first.limit,
          reached: first.reached,
          bound: first.limit[first.code === 'over-limit' ? 'max' : 'min'],
        }
      : ({ kind: 'choices', reached: BigInt(first.reached), bound: BigInt(first.bound) } as const)
  return {
    faulty: { count, fault: say.paperBudgets.breaks({ line, ...wordSum(budget, sum) }) },
  }
}

/** Words totals that the valid ballots cannot give. */
export function describeExcess(
  budget: BudgetQuestion,
  excess: BudgetExcess,
  scale?: bigint,
): TranslatableMessage {
  return say.paperBudgets.excess({
    ...wordSum(budget, excess, scale),
    ballots: votesText(excess.ballots, scale),
  })
}

function wordSum(
  budget: BudgetQuestion,
  { kind, project = -1, category = -1, reached, bound }: Omit<BudgetExcess, 'question' | 'ballots'>,
  scale = 1n,
) {
  const { rule } = budget
  const name = numberProjects(budget)[project] ?? rule.categories?.[category]?.name
  const text = (sum: bigint): string =>
    kind === 'spending'
      ? `${(Number(sum) / Number(100n * scale)).toFixed(hasCents(rule) ? 2 : 0)} ${rule.currency}`
      : votesText(sum, scale)
  return {
    hasName: name !== undefined,
    name: [name ?? ''],
    isOver: reached > bound,
    kind,
    reached: text(reached),
    bound: text(bound),
  }
}

/** Says how many ballots break a rule, and names the first `most` faults. */
export function describeFaulty(
  faulty: readonly FaultyBallots[],
  most: number,
): readonly TranslatableMessage[] {
  const count = sumOf(faulty, ({ count }) => count)
  return count === 0
    ? []
    : [say.paperBudgets.faulty({ count }), ...faulty.slice(0, most).map(({ fault }) => fault)]
}

interface MarkedBallots {
  readonly ballots: readonly { readonly line: number; readonly marks: ProjectMarks }[]
  readonly account: readonly string[]
}

/** Reads a file with one ballot in each row. `piles` has one for each valid ballot. */
export function readProjectBallots(
  bytes: Uint8Array,
  budget: BudgetQuestion,
): Result<{ piles: PaperPile[]; faulty: FaultyBallots[]; account: readonly string[] }, RankingsRejection> {
  return catchRejection(() => {
    const decoded = isZip(bytes) ? undefined : readTextBytes(bytes)
    const { ballots, account } =
      decoded?.ok && /^\W*META\W*\n/i.test(decoded.value.text)
        ? readPabulibBallots(decoded.value.text, budget.rule)
        : readTableBallots(bytes, budget.rule)
    checkSize(1, ballots.length)
    if (ballots.length === 0) refuseFile(say.rankings.empty)

    const packed = ballots.map(({ line, marks }) => packBallots(budget, marks, line, 1))
    return {
      piles: collect(packed, ({ pile }) => pile),
      faulty: collect(packed, ({ faulty }) => faulty),
      account,
    }
  })
}

/** A file's ids need not be the election's numbers, so names decide if the file has them. */
function readPabulibBallots(text: string, rule: BudgetRule): MarkedBallots {
  const sections = splitSections(text)
  const { PROJECTS, VOTES } = sections
  const types = rule.ballot!.kind === 'ranks' ? ['ordinal'] : ['approval', 'choose-1']
  if (!types.includes(indexMeta(sections).get('vote_type')?.text ?? ''))
    refuseFile(say.paperBudgets.otherType({ type: types[0]! }))

  const find = indexProjects(rule)
  const byId = new Map(
    PROJECTS.rows.map((row, i) => {
      const id = cellOf(PROJECTS, row, 'project_id')!.text
      const name = cellOf(PROJECTS, row, 'name')?.text || id
      const project = find(`${id}. ${name}`) ?? find(`${i + 1}. ${name}`) ?? find(name)
      return [id, () => project ?? refuseProject(name, row.number)]
    }),
  )
  const ballots = columnOf(VOTES, 'vote')!.map(({ text, line }) => {
    const listed = text
      .split(',')
      .flatMap((id) => (id.trim() ? (byId.get(id.trim())?.() ?? refuseProject(id, line)) : []))
    return { line, marks: toMarks(rule, listed) }
  })
  return { ballots, account: [] }
}

function readTableBallots(bytes: Uint8Array, rule: BudgetRule): MarkedBallots {
  const [sheet, other] = orReject(readList(bytes)).sheets
  if (!sheet || other) refuseFile(sheet ? say.rankings.sheets : say.rankings.empty)
  const formula = sheet.unclear?.find(({ fault }) => fault === 'formula')
  if (formula) rejectFile(unclearText(formula))

  const [head, ...rows] = sheet.rows.map(({ number, cells, stored = cells }) => ({
    line: number,
    cells: stored,
  }))
  const headings = head?.cells ?? []
  const { columns, read } = findLayout(headings, rule) ?? refuseFile(say.paperBudgets.layout)
  // A comma between the projects of a last column also separates the cells of a CSV file.
  const takesRest = columns.length === 1 && columns[0] === headings.length - 1
  const ballots = rows.map(({ line, cells }) => {
    if (takesRest) return { line, marks: read(cells.slice(columns[0]), line) }
    if (cells.length > headings.length) refuseFile(say.paperBudgets.extraCells({ line }))
    return {
      line,
      marks: read(
        columns.map((column) => cells[column] ?? ''),
        line,
      ),
    }
  })

  const unused = headings
    .filter((_, column) => !columns.includes(column))
    .map((heading) => quote(oneLine(heading)))
  return { ballots, account: unused.length > 0 ? [`left out: ${listSome(unused)}`] : [] }
}

interface Layout {
  readonly columns: readonly number[]
  /** Reads the cells of these columns. */
  read(cells: readonly string[], line: number): ProjectMarks
}

function findLayout(headings: readonly string[], rule: BudgetRule): Layout | undefined {
  const find = indexProjects(rule)
  const named = headings.map(find)
  const ofProjects = rule.costs.map((_, project) => named.indexOf(project))
  if (!ofProjects.includes(-1)) {
    const twice = headings.find((_, column) => named[column] !== undefined && !ofProjects.includes(column))
    if (twice !== undefined) refuseFile(say.rankings.twice({ name: quote(twice) }))
    const read: Layout['read'] = (cells, line) =>
      cells.map(
        (cell) =>
          numberIn(cell) ?? refuseFile(say.rankings.cell({ line, text: quote(cell), isGraded: false })),
      )
    return { columns: ofProjects, read }
  }

  const places = headings.map((heading) =>
    canBeRank(heading) ? splitHeadingNumber(heading)!.place : Number(/^(?:project|vote)s?$/i.test(heading)),
  )
  const columns = places.filter(Boolean).map((_, i) => places.indexOf(i + 1))
  if (columns.length === 0 || columns.includes(-1)) return undefined

  const read: Layout['read'] = (cells, line) => {
    // An empty cell is a place that the voter has skipped.
    const items = cells.flatMap((cell) =>
      isEmptyRank(cell) || find(cell) !== undefined ? cell : splitProjects(cell),
    )
    return toMarks(
      rule,
      items.map((item) => (isEmptyRank(item) ? undefined : (find(item) ?? refuseProject(item, line)))),
    )
  }
  return { columns, read }
}

function refuseProject(text: string, line: number): never {
  refuseFile(say.paperBudgets.unknown({ line, text: quote(text) }))
}

function refuseFile(words: TranslatableMessage): never {
  rejectFile(textOf(words), words)
}
