/** Finds the title, the heading row and the columns of a spreadsheet of ballots. */
import type { Row, Sheet } from '../reading/table.ts'
import { count } from '../text.ts'
import type { CellReader } from './places.ts'

/** A column of the sheet. `cells` does not include the heading. */
export interface Column {
  readonly at: number
  readonly heading: string
  readonly cells: readonly string[]
}

export interface Table {
  readonly heading: Row | undefined
  readonly rows: readonly Row[]
  readonly columns: readonly Column[]
  readonly account: readonly string[]
  readonly reader: CellReader
}

/**
 * Splits rankings that are written in a single cell into one cell for each place. The forms are "Ann > Bob =
 * Cy", "Ann;Bob;", and, if the sheet has only one column, "Ann, Bob".
 */
export function withDividedCells({ rows }: Sheet): readonly Row[] {
  const counted = withCounts(rows)
  if (counted !== undefined) return counted
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), 0)
  for (const separator of width === 1 ? ['>', ';', ','] : ['>', ';'])
    for (let at = 0; at < width; at++) {
      const divided = rows.filter(({ cells }) => cells[at]?.includes(separator)).length
      if (divided * 2 <= rows.length - 1) continue
      return rows.map(({ cells, ...row }) => {
        const ranking = (cells[at] ?? '').split(separator).map((cell) => cell.trim())
        const others = Array.from({ length: width }, (_, i) => (i === at ? '' : (cells[i] ?? '')))
        return { ...row, cells: [...others, ...ranking] }
      })
    }
  return rows
}

/** Splits rankings that begin with the number of ballots that have this ranking: "12: Ann > Bob". */
function withCounts(rows: readonly Row[]): readonly Row[] | undefined {
  if (!rows.some(({ cells }) => cells[0]!.includes('>'))) return undefined
  const divided: Row[] = []
  let places = 0
  for (const row of rows) {
    const [, count, ranking = ''] = /^(\d+)\s*:(.*)$/.exec(row.cells[0]!) ?? []
    if (count === undefined || row.cells.length > 1) return undefined
    const cells = ranking.split('>').map((cell) => cell.trim())
    divided.push({ ...row, cells: [count, ...cells] })
    places = Math.max(places, cells.length)
  }
  const heading = ['ballots', ...Array.from({ length: places }, (_, place) => `place ${place + 1}`)]
  return [{ number: 0, cells: heading }, ...divided]
}

/** Finds the heading and the columns, and skips a title above them. */
export function tableOf(rows: readonly Row[], reader: CellReader): Table {
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), 0)
  // In a sheet with three or more columns, leading rows with at most one non-empty cell are the title.
  const top = width < 3 ? 0 : rows.findIndex(({ cells }) => cells.filter((cell) => cell !== '').length > 1)
  const [first, ...below] = rows.slice(top)
  const isHeading = first !== undefined && hasNoData(first, below, reader)
  const data = isHeading ? below : rows.slice(top)
  const hidden = data.filter(({ isHidden }) => isHidden).length
  return {
    reader,
    heading: isHeading ? first : undefined,
    rows: data,
    columns: Array.from({ length: width }, (_, at) => {
      return {
        at,
        heading: isHeading ? (first.cells[at] ?? '') : '',
        cells: data.map(({ cells }) => cells[at] ?? ''),
      }
    }),
    account: [
      ...(top > 0
        ? [
            `left out above the list: ${rows
              .slice(0, top)
              .map(({ cells }) => cells.join(' '))
              .join(', ')}`,
          ]
        : []),
      ...(hidden > 0 ? [`also counted: ${count(hidden, 'hidden row')}`] : []),
    ],
  }
}

/**
 * Whether a row is a heading. The row 1, 2, 3... is a heading if no row below it contains a number.
 * Otherwise, a row is a heading if none of its texts occurs in the rows below, and at least one is not a
 * place or a grade.
 */
function hasNoData({ cells }: Row, below: readonly Row[], { key, number }: CellReader): boolean {
  const written = cells.filter((cell) => cell !== '')
  const isOrdinal = written.every((cell, i) => number(cell) === i + 1)
  const hasNumbers = below.some((row) => row.cells.some((cell) => cell !== '' && number(cell) !== undefined))
  if (isOrdinal && !hasNumbers) return true
  const keys = new Set(written.map(key))
  return (
    !below.some((row) => row.cells.some((cell) => cell !== '' && keys.has(key(cell)))) &&
    !written.every((cell) => number(cell) !== undefined)
  )
}

/** Whether a column numbers the rows: 1, 2, 3 and so on. */
export function isRunning({ cells }: Column): boolean {
  return cells.length > 1 && cells.every((cell, i) => i === 0 || Number(cell) === Number(cells[i - 1]) + 1)
}

/** Whether a column has a cell with text. */
export function isWritten({ cells }: Column): boolean {
  return cells.some((cell) => cell !== '')
}

/** Maximum number of unused columns that are listed by name. */
const NAMED_MAX = 5

/** Returns a line for the user that names the non-empty columns that were not used. */
export function leftOutText(
  all: readonly Column[],
  used: readonly (Column | undefined)[],
): readonly string[] {
  const columns = all.filter((column) => !used.includes(column) && isWritten(column))
  if (columns.length === 0) return []
  const named = columns
    .slice(0, NAMED_MAX)
    .map(({ heading, at }) => (heading === '' ? `column ${at + 1}` : `"${heading}"`))
  const more = columns.length > NAMED_MAX ? [`${columns.length - NAMED_MAX} more`] : []
  return [`left out: ${[...named, ...more].join(', ')}`]
}
