/**
 * Reads rankings from a spreadsheet or CSV file with a row for each ballot. There are two layouts:
 * - Each column is an answer, and its cells contain places, grades or points.
 * - Each column is a place, and its cells contain answers.
 *
 * Other columns, such as timestamps, are ignored and reported to the user.
 */
import { ok, refuse } from '../../../core/base/index.ts'
import { ROWS_MAX } from '../limits.ts'
import { kindOf } from '../reading/headings.ts'
import type { List } from '../reading/read.ts'
import { byAnswer } from './by-answer.ts'
import { byPlace } from './by-place.ts'
import { type Column, isRunning, isWritten, tableOf, withDividedCells } from './layout.ts'
import { type CellReader, createCellReader } from './places.ts'
import type { RankingOptions, Rankings, ReadRankings } from './rankings.ts'

/**
 * Reads the rankings in a sheet. An error message names the faulty line, or the command-line option that
 * solves the problem.
 */
export function readTable(list: List, options: RankingOptions): ReadRankings {
  const sheets = list.sheets.filter(
    ({ name }) => options.sheet === undefined || name?.trim() === options.sheet.trim(),
  )
  const [sheet, ...others] = sheets
  if (sheet === undefined || others.length > 0) {
    const names = list.sheets.map(({ name = '' }) => `"${name}"`).join(', ')
    return refuse(
      'rankings-invalid',
      list.sheets.length === 0
        ? 'there is no ballot in it'
        : `it has the sheets ${names}; name one with --sheet`,
    )
  }
  const table = tableOf(withDividedCells(sheet), createCellReader(options.grades))
  if (table.rows.length === 0) return refuse('rankings-invalid', 'there is a heading, but no ballot below it')
  const encoding = list.encoding === undefined ? [] : [`encoding ${list.encoding}`]
  const copies = table.columns.find(isNumberOfBallots)
  const read = table.columns.filter(
    (column) => column !== copies && !isAboutVoters(column, table.rows.length, table.columns.length),
  )
  const counted = read.filter((column) => shareOfNumbers(column, table.reader) > 0.5)
  const places = read.filter((column) => !counted.includes(column) && isWritten(column))
  const result =
    counted.length >= places.length
      ? byAnswer(
          table,
          read.filter((column) => !places.includes(column)),
          copies,
        )
      : byPlace(table, places, copies)
  if (!result.ok) return result
  const ballots = copies?.cells.reduce((sum, cell) => sum + Number(cell), 0) ?? 0
  if (ballots > ROWS_MAX)
    return refuse('rankings-invalid', `there are ${ballots} ballots; at most ${ROWS_MAX} can be counted`)
  const repeated = repeat(result.value, copies)
  return ok({
    ...repeated,
    account: [...encoding, ...table.account, ...repeated.account],
    isDoubtful: repeated.isDoubtful || encoding.length > 0 || table.account.length > 0,
  })
}

/** Whether a column gives the number of identical ballots that each row stands for. */
function isNumberOfBallots({ heading, cells }: Column): boolean {
  return (
    (kindOf(heading) === 'weight' || /^(?:count|(?:number of )?(?:ballots|papers|copies))$/i.test(heading)) &&
    cells.every((cell) => /^\d{1,7}$/.test(cell))
  )
}

/** Repeats each ballot by the count in its row of the `copies` column. */
function repeat(rankings: Rankings, copies: Column | undefined): Rankings {
  if (copies === undefined) return rankings
  const counts = copies.cells.map(Number)
  const all = <T>(items: readonly T[]): readonly T[] =>
    items.flatMap((item, i) => Array.from({ length: counts[i]! }, () => item))
  return {
    ...rankings,
    ballots: all(rankings.ballots),
    lines: all(rankings.lines ?? []),
    account: [...rankings.account, `each row counts as often as "${copies.heading}" says`],
    isDoubtful: true,
  }
}

/**
 * Whether a column holds data about the voters, such as e-mail addresses, names, serial numbers or times,
 * rather than their choices.
 */
function isAboutVoters(column: Column, rows: number, columns: number): boolean {
  const { heading, cells } = column
  const written = cells.filter((cell) => cell !== '')
  if (written.length === 0) return false
  if (written.every((cell) => /@|\d[:.]\d\d|\d{4}-\d\d|\d\/\d/.test(cell))) return true
  const kind = heading === '' ? undefined : kindOf(heading)
  if (isRunning(column) && (/^(?:ballot|paper|row|line|response|entry|#)/i.test(heading) || rows > columns))
    return true
  const different = new Set(written).size
  // A column of names has a different text in each row, or the same text in every row if an online form
  // filled in "anonymous".
  return kind !== undefined && kind !== 'weight' && rows > 1 && (different === rows || different === 1)
}

function shareOfNumbers({ cells }: Column, { number }: CellReader): number {
  const written = cells.filter((cell) => cell !== '')
  return written.filter((cell) => number(cell) !== undefined).length / Math.max(1, written.length)
}
