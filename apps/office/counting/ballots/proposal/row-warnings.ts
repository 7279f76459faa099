/** Finds rows that may be no ballots: sums, invalid ballots and further headings. */

import { maxOf, sumOf } from '../../../../../core/base/collections.ts'
import { without } from '../../../../../core/base/lists.ts'
import type { NumbersBallot } from '../../../../../core/election/counting/types.ts'
import { isMost, type Optional } from '../../../base/lists.ts'
import type { TableRow } from '../../../importing/tables/table.ts'
import { optionText } from '../advice.ts'
import { isAmong, isInvalidWord } from '../cells.ts'
import { isStrictRanking } from '../kinds.ts'
import {
  type BallotColumn,
  type BallotTable,
  type CountColumns,
  columnsOption,
  rowText,
  warnOfRows,
} from '../layout.ts'
import { quote, rejectFile } from '../rankings.ts'

/** Refuses or warns of invalid ballots, and of a last row that has the sums for `answers`. */
export function checkRows(
  table: BallotTable,
  { role, used, copies }: CountColumns,
  answers: readonly string[],
): Optional<string> {
  const { rows, columns, number } = table
  for (const column of without(columns, [copies, ...used])) refuseInvalid(column, table)
  if (role === 'place') return false

  const ballots = rows.map((_, row) => used.map(({ cells }) => number(cells[row]!) ?? Number.NaN))
  if (!hasSumRow(ballots, table)) return false
  const last = rows.at(-1)!
  const sum = `${rowText(last)} adds up the other rows`
  if (table.answers) return `${sum}, but counts as a ballot`
  return rejectFile(
    `${sum}; ${suggestSkipping(last)}. If it is a ballot, give ${optionText('--answers', answers)}`,
  )
}

function suggestSkipping({ number }: TableRow): string {
  return `delete it, or give --skip-rows ${number}`
}

/** Whether the last row has the sums of the other rows. */
function hasSumRow(ballots: readonly NumbersBallot[], table: BallotTable): boolean {
  const last = ballots.at(-1)!
  const isSum = last.every((sum, i) => sumOf(ballots, (ballot) => ballot[i]!) === 2 * sum)
  const max = maxOf(ballots.slice(0, -1), (ballot) => Math.max(...ballot), 0)
  return isSum && Math.max(...last) > max && !(table.isRanked && isStrictRanking(last))
}

/** Names the first row below the heading if it has no digit in a column in which all later rows have one. */
export function warnOfSecondHeading({ headingRow, rows, columns, number }: BallotTable): readonly string[] {
  const differs = ({ cells: [top = '', ...below] }: BallotColumn): boolean => {
    const others = top === '' ? below : below.filter(Boolean)
    return !beginsWithDigit(top) && others.length > 0 && others.every(beginsWithDigit)
  }

  const words = rows[0]!.cells.filter(Boolean)
  if (!headingRow || words.some((cell) => number(cell) !== undefined) || !columns.some(differs)) return []
  return [
    `${rowText(rows[0]!)} is read as a ballot. If it is a heading, ` +
      'keep only one row of headings, with the names of the answers',
  ]
}

/** Refuses to leave out a column that calls ballots invalid, because they would count. */
function refuseInvalid(column: BallotColumn, { rows, number }: BallotTable): void {
  const { heading, cells, texts } = column
  const asked = parseValidity(heading)
  const isNo = (text: string): boolean => number(text) === 0 || /^[nf]$/i.test(text)

  const word = texts.find((text) => {
    const stated = parseValidity(text)
    return stated ? stated === 'invalid' : asked === (isNo(text) ? 'valid' : 'invalid')
  })
  if (word)
    rejectFile(
      `line ${rows[cells.indexOf(word)]!.number}: ${column.title} has ${quote(word)}. If that calls ` +
        `the ballot invalid, delete such rows, or name them with --skip-rows. ` +
        `Otherwise count them with ${columnsOption('--leave-out', column)}`,
    )
}

/** Maximum number of words in a heading or cell about validity. A longer text is a comment. */
const LABEL_WORDS_MAX = 3

/** Returns what a label such as "IsValid", "Spoiled ballot" or "not valid" calls a ballot. */
function parseValidity(label: string): 'valid' | 'invalid' | undefined {
  const words: readonly string[] = label.replace(/^is(?=\p{L})/iu, '').match(/[\p{L}\p{M}]+/gu) ?? []
  if (words.length > LABEL_WORDS_MAX || label.includes('@')) return undefined
  const isValid = (word: string): boolean => /^(?:v[aá]lid[eo]?|gültig)$/i.test(word)
  const at = words.findIndex((word) => isValid(word) || isInvalidWord(word))
  if (at === -1) return undefined
  const isDenied = /^(?:no[nt]?|nicht)$/i.test(words[at - 1] ?? '')
  return isValid(words[at]!) === isDenied ? 'invalid' : 'valid'
}

const SUM = /^(?:(?:grand |sub)?totals?|sum|average|summe|gesamt|suma|totale|итого|всего|合計|المجموع):?$/i

/** Refuses a row that adds up other rows, because it would count as a ballot. */
export function refuseSums({ rows, columns, grades }: BallotTable, answers?: readonly string[]): void {
  for (const row of rows) {
    const first = row.cells.findIndex(Boolean)
    const label = row.cells[first] ?? ''
    const column = columns.find(({ at }) => at === first)
    if (column && SUM.test(label) && !isAmong(label, answers) && !isAmong(label, grades))
      rejectFile(
        `${rowText(row)} seems to add up other rows; ${suggestSkipping(row)}. If it is a ballot, name ` +
          `${quote(label)} in --grades or --answers, or give ${columnsOption('--leave-out', column)}`,
      )
  }
}

/** Warns of rows that can be sums: a left-out column says so, or has a word among numbers or times. */
export function warnOfSumLabels({ cells }: BallotColumn, rows: readonly TableRow[]): Optional<string> {
  const hasNumbers = isMost(cells, beginsWithDigit)
  const isSumLabel = (cell: string): boolean =>
    cell.split(' ').some((word) => SUM.test(word)) || (hasNumbers && /^\P{Nd}{2,}$/u.test(cell))
  return warnOfRows(
    rows.filter((_, i) => isSumLabel(cells[i]!)),
    'counted as ballots:',
    'If a row sums up others, delete it',
  )
}

function beginsWithDigit(cell: string): boolean {
  return /^\p{Nd}/u.test(cell)
}
