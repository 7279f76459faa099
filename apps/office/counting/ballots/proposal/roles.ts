/**
 * Says which columns are answers, if neither an option nor the form of the headings does. A column is an
 * answer, or is left out, only if its heading and its cells agree. Every other column is unclear.
 */

import { maxOf, minOf, sumOf } from '../../../../../core/base/collections.ts'
import { countDistinct, countWhere, without } from '../../../../../core/base/lists.ts'
import { isMost } from '../../../base/lists.ts'
import {
  canBeRank,
  isAmong,
  isEmptyRank,
  isMark,
  isStamp,
  memoizeCells,
  splitHeadingNumber,
  wordKey,
} from '../cells.ts'
import { classifyHeading, isOnlyId } from '../headings.ts'
import { isStrictRanking } from '../kinds.ts'
import type { BallotColumn, BallotTable } from '../layout.ts'

export type ColumnGuess = 'answer' | 'other' | 'unclear'

/** Match codes such as "2B". In a ranking, one with a small letter can be an ordinal, such as "2e". */
const CODE = /^\d+\p{LC}$/u
const CAPITAL_CODE = /^\d+\p{Lu}$/u

/** Matches a cell that can be a mark or a number in a form that the reader does not know. */
const SHORT = /^(?:.\ufe0f?|[IVX]+|[-+−(]?\p{N}[\p{N}.,/ ]*\S{0,7})$/u

/** Matches a long id, such as a token, a telephone number or an IP address, but no decimal fraction. */
const TOKEN = /^(?!-?\d+\.\d+$)(?=\D*\d)[\w.+-]{7,}$/

/** Maximum points on the usual scales. Ids up to this number can be points. */
const USUAL_POINTS_MAX = 100

/** Returns the role of each column. */
export function guessRoles(table: BallotTable): readonly ColumnGuess[] {
  const { columns, number, isRanked, grades } = table
  const code = isRanked ? CAPITAL_CODE : CODE
  const isVote = (text: string): boolean =>
    isAmong(text, grades) || (number(text) !== undefined && !code.test(text))
  const numeric = columns.filter(({ texts }) => texts.every(isVote))
  const votes = numeric.filter((column) => !describesRows(column, table))
  const areRankings = isRanked && measureRankedShare(table.rows, votes, table) > 0.5

  const misfits = isRanked
    ? votes.filter((column) => endsRankings(column, votes, table))
    : findOffScale(votes, table)

  return columns.map((column) => {
    if (misfits.includes(column)) return 'unclear'
    const isSuspect = classifyColumn(column, table) || isBeyond(column, table)
    if (votes.includes(column) && areRankings && !isSuspect) return 'answer'

    const fit = isRanked ? measureFit(column, votes, table) : 'open'
    if (fit === 'needed') return votes.includes(column) ? 'answer' : 'unclear'
    if (!numeric.includes(column)) return isText(column, fit, table) ? 'other' : 'unclear'
    if (!votes.includes(column)) return 'other'

    const isOdd = isRanked ? fit === 'spoils' : numbersRows(column) || isSum(column, votes, table)
    return isSuspect || isOdd ? 'unclear' : 'answer'
  })
}

/** Maximum points on a small scale, and how many times higher the numbers of another scale are at least. */
const SMALL_POINTS_MAX = 10
const SCALE_FACTOR = 3

/** Returns the columns whose numbers all lie far above a scale that several others share, as dates do. */
function findOffScale(votes: readonly BallotColumn[], table: BallotTable): readonly BallotColumn[] {
  const ranges = votes
    .map((column) => ({ column, ...measureRange(column, table) }))
    .filter(({ high }) => high > 0)
    .sort((a, b) => a.high - b.high)

  for (const { high } of ranges.slice(ranges.length > 2 ? 1 : 0)) {
    const above = ranges.filter((range) => range.high > high)
    // A single column shows little of the scale.
    const least = ranges.length > 2 ? SMALL_POINTS_MAX : USUAL_POINTS_MAX
    if (above.every(({ low }) => low > Math.max(least, SCALE_FACTOR * high)))
      return above.map(({ column }) => column)
  }
  return []
}

/** Minimum number of other answers from which it is no coincidence that a column is never above one. */
const OTHER_ANSWERS_MIN = 3

/**
 * Whether a column only says where some rankings break off, as scanners note the place of an overvote. No
 * ballot puts it above an answer, or beside all answers. An answer with few votes can look the same, so most
 * ballots must rank all the others, or the heading must be a label.
 */
function endsRankings(column: BallotColumn, votes: readonly BallotColumn[], table: BallotTable): boolean {
  const others = without(votes, [column])
  let [ended, complete] = [0, 0]
  for (const [row, cell] of column.cells.entries()) {
    const place = table.number(cell)!
    const places = others.map(({ cells }) => table.number(cells[row]!)!).filter(Boolean)
    if (place === 0) complete += Number(places.length === others.length)
    else if (places.length === others.length || places.some((other) => other > place)) return false
    else ended++
  }
  const isRemark = classifyHeading(splitContest(column.heading)?.answer ?? column.heading) === 'remark'
  return ended > 0 && others.length >= OTHER_ANSWERS_MIN && (isRemark || 2 * complete > column.cells.length)
}

/** Splits a heading that can name a contest and its answer, such as "Chair: Ann" or "Chair!!Ann". */
export function splitContest(heading: string): Record<'contest' | 'sign' | 'answer', string> | undefined {
  const [, contest, sign, answer] = /^([^!:|/>]+?)( \p{Pd} |[!:|/>]+)(.+)$/u.exec(heading) ?? []
  return answer === undefined ? undefined : { contest: contest!.trim(), sign: sign!, answer }
}

/** Whether headings such as "1, 2" or "Priority 1, Priority 2" can be places above the numbers of answers. */
export function canBeRanks(headings: readonly string[], table: BallotTable): boolean {
  const hasOrder = countDistinct(headings, (heading) => splitHeadingNumber(heading)?.place) > 1
  const arePlaces = headings.every(
    (heading, i) => heading.replace(/^#|\.$/, '') === `${i + 1}` || canBeRank(heading),
  )
  return table.isRanked && hasOrder && arePlaces
}

/** What a column does to the rankings in other columns: it fills gaps, repeats places, or is not missed. */
type Fit = 'needed' | 'spoils' | 'needless' | 'open'

/** The share of the rows that must be rankings without a column, so that the column is not missed. */
const NEARLY_ALL = 0.8

/** Compares how many of the rows that fill a column are rankings with it, and without it. */
export function measureFit(column: BallotColumn, votes: readonly BallotColumn[], table: BallotTable): Fit {
  const others = without(votes, [column])
  const filled = table.rows.filter((_, row) => table.number(column.cells[row]!) !== 0)
  const within = measureRankedShare(filled, [...others, column], table)
  const apart = measureRankedShare(filled, others, table)

  if (others.length > 0 && within > Math.max(apart, 0.5)) return 'needed'
  if (apart > NEARLY_ALL) return within <= 0.5 ? 'spoils' : 'needless'
  return 'open'
}

/** Returns the share of the rows that are rankings in these columns. */
export function measureRankedShare(
  rows: BallotTable['rows'],
  columns: readonly BallotColumn[],
  { number }: BallotTable,
): number {
  const ballots = rows.map(({ cells }) => columns.map(({ at }) => number(cells[at] ?? '') ?? 0))
  return (
    countWhere(ballots, (ballot) => ballot.some(Boolean) && isStrictRanking(ballot)) /
    Math.max(1, rows.length)
  )
}

/** Whether a column of numbers is no answer: it numbers the rows, or it has a label and no possible votes. */
function describesRows(column: BallotColumn, table: BallotTable): boolean {
  const { at, heading, texts } = column
  const subject = classifyColumn(column, table)
  const { low, high } = measureRange(column, table)
  if (!high)
    return subject !== undefined || (column.isLabel && texts.length === 0 && !classifyHeading(heading))
  if (subject && isBeyond(column, table)) return true

  if (!table.headingRow || texts.length < table.rows.length) return false
  const isRunning = high - low === texts.length - 1
  if (subject === 'id') return isRunning || isRising(column) || isOnlyId(heading)
  if (table.isRanked && isRunning && texts.length > table.columns.length) return true
  return at === 0 && (heading ? numbersRows(column) : isRunning)
}

/** Whether most numbers of a column are too high for votes, and no column without a label has them, too. */
function isBeyond(column: BallotColumn, { columns, number, grades, kind }: BallotTable): boolean {
  const points = classifyHeading(column.heading) === 'id' ? USUAL_POINTS_MAX : Infinity
  const limits = { places: columns.length, marks: 1, grades: grades?.length ?? points, points }
  const others = columns.filter((other) => other !== column && !other.isLabel)
  const usual = new Set(others.flatMap(({ texts }) => texts))

  return isMost(column.cells, (cell) => (number(cell) ?? 0) > limits[kind] && !usual.has(cell))
}

/** Whether a column has the sum of several others in every row. */
function isSum({ cells }: BallotColumn, votes: readonly BallotColumn[], { number }: BallotTable): boolean {
  const numbersIn = (row: number): readonly number[] => votes.map((vote) => number(vote.cells[row]!)!)
  return (
    cells.length > 1 &&
    cells.every((cell, row) => sumOf(numbersIn(row)) === 2 * number(cell)!) &&
    cells.some((_, row) => countWhere(numbersIn(row), Boolean) > 2)
  )
}

/** Whether a column has texts, rather than votes that are mistyped or written in words. */
function isText(column: BallotColumn, fit: Fit, { number, grades }: BallotTable): boolean {
  const { at, heading, cells, texts, isLabel } = column
  const isLikeVote = memoizeCells(
    (text: string) => !CODE.test(text) && !isStamp(text) && (number(text) ?? Number(SHORT.test(text))) > 0,
  )
  const written = cells.filter((cell) => number(cell) !== 0)
  const votes = countWhere(written, isLikeVote)
  const hasTokens = 2 * countWhere(texts, (text) => TOKEN.test(text)) > written.length
  if (written.every(isStamp) || isOnlyId(heading) || (hasTokens && written.length > 1)) return true

  // One letter can be a mark, but several different ones are codes.
  const hasLetters =
    countDistinct(texts, wordKey) > 1 && texts.every((text) => /^\p{L}/u.test(text) && !number(text))
  const hasCodes = hasLetters || countWhere(written, (cell) => CODE.test(cell)) >= votes
  if (isLabel) return fit !== 'open' || hasCodes || 2 * votes < written.length
  const namesVoters =
    at === 0 && texts.length === cells.length && texts.length > Math.max(2, grades?.length ?? 0)
  const hasWords = written.every((text) => (grades ? /\p{L}{2}/u : /^\p{L}+$/u).test(text))
  return votes === 0 && (fit !== 'open' || namesVoters || !hasWords)
}

/** Returns the subject of a label. "No" beside "Yes" is no label, nor is "Group 1" beside "Group 2". */
function classifyColumn(column: BallotColumn, table: BallotTable): ReturnType<typeof classifyHeading> {
  const subject = classifyHeading(column.heading)
  if (!subject) return undefined

  const others = without(table.columns, [column])
  if (/^no$/i.test(column.heading) && others.some(({ heading }) => isMark(heading))) return undefined
  const series = column.texts.length > 0 && splitHeadingNumber(column.heading)?.rest
  const isRun = series && others.some((other) => splitHeadingNumber(other.heading)?.rest === series)

  // Beside a column of names, "Ward 1" and "Ward 2" can have the totals of these names.
  const isAside = (other: BallotColumn): boolean =>
    (other.isLabel || other.texts.every(isStamp)) && !hasNames(other, table)
  return isRun && others.every(isAside) ? undefined : subject
}

/** Minimum number of rows from which 1, 2, 3 and so on in a column is no coincidence. */
export const NUMBERED_ROWS_MIN = 5

/** Whether a column counts the rows. */
export function numbersRows({ cells }: BallotColumn): boolean {
  return cells.length >= NUMBERED_ROWS_MIN && cells.every((cell, i) => Number(cell) === Number(cells[0]) + i)
}

/** Whether each number of a column is greater than the one above, as ids are after rows were deleted. */
export function isRising({ cells }: BallotColumn): boolean {
  return (
    cells.length >= NUMBERED_ROWS_MIN && cells.slice(1).every((cell, i) => Number(cell) > Number(cells[i]))
  )
}

/** Whether at least half of the filled cells of a column have words that are no votes, times or addresses. */
export function hasNames({ cells, texts }: BallotColumn, { number }: BallotTable): boolean {
  if (texts.every((text) => number(text) !== undefined || isStamp(text))) return false
  const written = cells.filter(memoizeCells((cell) => !isEmptyRank(cell)))
  const isName = memoizeCells((cell: string) => number(cell) === undefined && /\p{L}/u.test(cell))
  return countWhere(written, isName) * 2 >= written.length
}

/** Returns the lowest and the highest number in a column of numbers. Only `high` is 0 if it is empty. */
function measureRange({ texts }: BallotColumn, { number }: BallotTable): Record<'low' | 'high', number> {
  return { low: minOf(texts, (text) => number(text)!), high: maxOf(texts, (text) => number(text)!, 0) }
}

/** Whether each cell of a column is a number, a mark, a grade or empty. */
export function isReadable({ texts }: BallotColumn, { number }: BallotTable): boolean {
  return texts.every((text) => number(text) !== undefined)
}

/** Whether a column without a label has a number, a mark or a grade. */
export function hasVotes({ isLabel, texts }: BallotColumn, { number }: BallotTable): boolean {
  return !isLabel && texts.some(number)
}
