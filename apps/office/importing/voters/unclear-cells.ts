/** Judges the cells of a list of voters that a spreadsheet program may show differently. */

import { asciiDigits, expandExponent, listWholeReadings, wholeNumberIn } from '../tables/numbers.ts'
import { cellName, rowNumbers, type TableRow, type UnclearCell } from '../tables/table.ts'
import type { VoterListLayout } from './layout.ts'

/** An unclear cell. It is vital if it decides who votes, with how many votes, or where the code is sent. */
export interface JudgedCell extends UnclearCell {
  readonly isVital: boolean
}

/** Returns the unclear cells that matter. Titles, sums and columns without a heading do not. */
export function judgeUnclearCells({
  sheet,
  heading,
  columns,
  rows: voters,
  selection,
}: VoterListLayout): readonly JudgedCell[] {
  const weights = findDisguisedWeights(voters, columns.weight)
  if (!sheet.unclear) return weights

  const lines = new Set(rowNumbers(voters))
  const leftOut = new Set(rowNumbers(sheet.rows)).difference(lines)
  const selectable = new Set(rowNumbers(selection?.among ?? []))
  const others = new Set(columns.others.values())

  const weigh = ({ row, column, fault }: UnclearCell): 'vital' | 'minor' | undefined => {
    if (row === heading?.number) return fault === 'formula' ? 'minor' : undefined
    if (column === selection?.column && fault === 'formula' && selectable.has(row)) return 'vital'
    if (row < (heading?.number ?? 0) || leftOut.has(row)) return undefined
    // A row that has only formulas seems empty, but can be a voter.
    if (columns.name.includes(column)) return 'vital'
    if (!lines.has(row)) return undefined
    if (column === columns.id) return 'vital'
    if (column === columns.weight) return fault === 'rounded' ? undefined : 'vital'
    if (column === columns.email && (fault === 'formula' || fault === 'ambiguous')) return 'vital'
    return fault !== 'rounded' && (others.has(column) || column === columns.email) ? 'minor' : undefined
  }

  const judged = sheet.unclear.flatMap((cell) => {
    const weight = weigh(cell)
    return weight ? { ...cell, isVital: weight === 'vital' } : []
  })
  return [...judged, ...weights]
}

/** Returns the cells whose format shows another number of votes than the stored one, such as 1 for 1000. */
function findDisguisedWeights(
  voters: readonly TableRow[],
  column: number | undefined,
): readonly JudgedCell[] {
  if (column === undefined) return []
  return voters.flatMap(({ number: row, cells, stored = cells }) => {
    const shown = cells[column] ?? ''
    const value = stored[column] ?? ''
    if (shown === value) return []
    const votes = wholeNumberIn(value)
    return (votes === undefined ? showsDecimals(shown, value) : votes === 0n || showsNumber(shown, votes))
      ? []
      : [{ row, column, fault: 'format', isVital: true }]
  })
}

/** Whether a text has exactly the digits of a stored number with decimals, as 12,50 % has those of 0.125. */
function showsDecimals(text: string, stored: string): boolean {
  const digitsOf = (number: string): string => /[1-9](?:\d*[1-9])?/.exec(number.replace(/\D/g, ''))?.[0] ?? ''
  return !/^\d+\.\d+$/.test(stored) || digitsOf(asciiDigits(text)) === digitsOf(stored)
}

/** Whether the first number in a text is `number`, with the separators of any region. */
function showsNumber(text: string, number: bigint): boolean {
  const [first = ''] =
    /\d+(?:[\s.,'’٫٬]\d+)*/.exec(asciiDigits(expandExponent(text) ?? String(Number(text)))) ?? []
  // The format # ##0 shows only one space, as in 1234 567.
  return listWholeReadings(first.replace(/[\s'’](?=\d{3}\b)/g, '')).includes(number)
}

/** Returns a row's cells, with all digits in the `unclear` ones. Two voters' numbers can round alike. */
export function createUnrounder(unclear: readonly UnclearCell[]): (row: TableRow) => readonly string[] {
  const rounded = new Set(unclear.filter(({ fault }) => fault === 'rounded').map(cellName))
  return ({ number: row, cells, stored = cells }) =>
    rounded.size === 0
      ? cells
      : cells.map((cell, column) => (rounded.has(cellName({ row, column })) ? stored[column]! : cell))
}
