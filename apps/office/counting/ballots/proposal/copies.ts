/** Finds the column that says how many equal ballots each row stands for. */

import { sumOf } from '../../../../../core/base/collections.ts'
import { countWhere, sortNumbers } from '../../../../../core/base/lists.ts'
import { headingKey } from '../../../importing/tables/headings.ts'
import { isAmong, isEmptyRank, isStamp, isWholeNumber, memoizeCells, numberIn } from '../cells.ts'
import { isCopiesHeading } from '../headings.ts'
import type { BallotColumn, BallotTable } from '../layout.ts'
import { isRising, NUMBERED_ROWS_MIN, numbersRows } from './roles.ts'

/** Whether a column has numbers under a heading such as "Count". */
export function isHeadedAsCopies({ heading, texts }: BallotColumn, { answers }: BallotTable): boolean {
  const isAmount = (text: string): boolean => /^\p{Nd}(?:\P{L}|e[+-]?\d)*$/iu.test(text)
  return isCopiesHeading(heading) && !isAmong(heading, answers) && texts.some(isAmount)
}

/** Whether a column that seems to count equal ballots can number the rows instead. */
export function canBeIds(column: BallotColumn): boolean {
  const heading = headingKey(column.heading)
  if (heading === 'ballots') return false
  const namesOneVote = ['vote', 'stimme', 'voto', 'stem', 'голос'].includes(heading)
  if (namesOneVote || column.heading.endsWith('#')) return column.texts.length > 1
  return ['voters', 'papers'].includes(heading) ? isRising(column) : numbersRows(column)
}

/** Whether a column that seems to count equal ballots has the number of marks in each row instead. */
export function countsMarks(
  { heading, cells }: BallotColumn,
  used: readonly BallotColumn[],
  { number }: BallotTable,
): boolean {
  const countMarks = (row: number): number => countWhere(used, (column) => number(column.cells[row]!) !== 0)
  const isMarks = cells.every((cell, row) => number(cell) === countMarks(row))
  return isMarks && !/ballots|papers|voters|weight/i.test(heading) && cells.some((cell) => number(cell) !== 1)
}

/** Matches the headings under which a sheet can also name each voter or ballot. */
const NAMING = /^(?:voters|ballots|papers|vote)$/i

/** Matches an amount such as "3 voters", "x3" or "III". */
const WRITTEN_AMOUNT = /^[x×]? ?\p{Nd}|^[IVX|/ ]+$/iu

/** Whether a column that is left out can say how often each of the different ballots was cast. */
export function canBeCopies(column: BallotColumn, used: readonly BallotColumn[]): boolean {
  const { heading, cells, texts } = column
  const hasAmount = texts.some((text) => WRITTEN_AMOUNT.test(text))
  if (NAMING.test(heading)) return hasAmount
  if (isCopiesHeading(heading)) return texts.length > 0
  if (/\b(?:total|sum)\b/i.test(heading) && hasAmount && !addsUpRows(column, used)) return true

  if (!hasWholeNumbers(column) || isRunning(column)) return false
  const ballots = new Set(cells.map((_, row) => used.map((voteColumn) => voteColumn.cells[row]).join('\n')))
  const canBePiles = ballots.size === cells.length || (/^number$/i.test(heading) && !isRising(column))
  return canBePiles && !areRowNumbers(cells.filter(isWholeNumber).map(Number))
}

/**
 * Whether most cells of a column are amounts. A column of ones or of row numbers does not count. The heading
 * is ignored, so that an unknown word cannot hide a column of equal ballots.
 */
export function hasAmounts(column: BallotColumn): boolean {
  const filled = column.cells.filter((cell) => cell !== '' && cell !== '-')
  const amounts = filled.filter((cell) => WRITTEN_AMOUNT.test(cell) && !isStamp(cell))
  if (2 * amounts.length < filled.length || amounts.every((cell) => cell === '1')) return false
  return !isRunning(column) && !numbersRows(column)
}

/** Whether a column has whole numbers, and otherwise only empty cells or signs such as "-". */
function hasWholeNumbers({ texts }: BallotColumn): boolean {
  return texts.some(isWholeNumber) && texts.every((text) => isWholeNumber(text) || isEmptyRank(text))
}

/** Whether numbers are consecutive once sorted. A few can be so by chance, so they must begin with 0 or 1. */
function areRowNumbers(numbers: readonly number[]): boolean {
  const sorted = sortNumbers(numbers)
  const first = sorted[0]!
  return (
    (first <= 1 || sorted.length >= NUMBERED_ROWS_MIN) && sorted.every((number, i) => number === first + i)
  )
}

/** Whether each number above 1 in a column is the sum of its row, in which a name counts as 1. */
function addsUpRows({ cells }: BallotColumn, used: readonly BallotColumn[]): boolean {
  const pointsIn = memoizeCells((cell: string) => numberIn(cell) ?? 1)
  const sumRow = (row: number): number => sumOf(used, (column) => pointsIn(column.cells[row]!))
  return cells.every((cell, row) => pointsIn(cell) === 0 || Number(cell) <= 1 || Number(cell) === sumRow(row))
}

/** Whether a column without a label has numbers, other than the numbers of the rows. */
export function isCounts(column: BallotColumn): boolean {
  return !column.isLabel && hasWholeNumbers(column) && !isRunning(column)
}

/** Whether a column numbers the rows from 0 or 1. A blank ballot can have "-" instead of its number. */
function isRunning({ cells }: BallotColumn): boolean {
  return [0, 1].some((first) => cells.every((cell, i) => cell === '-' || Number(cell) === first + i))
}
