/** Proposes the rows below the heading that are no voters: sums, repeated headings and footers. */
import type { Row } from '../../reading/table.ts'
import { type Columns, nameIn } from '../columns.ts'
import { isWeight, readWeights } from '../weights.ts'
import type { Table } from './columns.ts'
import { type MappingDoubt, rowMessage } from './doubt.ts'
import { isDated, isTitle, isTotal } from './notes.ts'
import { filledIn, usualFilling } from './shapes.ts'

/** Maximum number of rows at the end of a list that are checked for a footer. */
const FOOTER_ROWS_MAX = 3

export interface RowProposal {
  readonly skipped: ReadonlySet<number>
  readonly doubts: readonly MappingDoubt[]
}

/** The table's rows must not include those that the user has left out. */
export function proposeRows(
  table: Table,
  heading: Row | undefined,
  columns: Columns,
  isByWords: boolean,
): RowProposal {
  const { rows } = table
  const isWide =
    heading !== undefined &&
    [columns.weight, columns.id, columns.email].some((i) => i !== undefined && !columns.name.includes(i))
  const words = heading?.cells.join('\n')
  const isNote = (row: Row, i: number): boolean =>
    row.cells.join('\n') === words ||
    (isTotal(nameIn(row.cells, columns) || labelOf(row)) && !hasEmail(row)) ||
    (isWide && i >= rows.length - FOOTER_ROWS_MAX && filledIn(row) === 1 && isDated(labelOf(row)))
  const skipped = new Set(rows.filter(isNote).map(({ number }) => number))
  const voters = rows.filter(({ number }) => !skipped.has(number))
  const doubts = new Map<Row, MappingDoubt>()
  const usual = usualFilling(voters)
  for (const row of [...voters.slice(0, 1), ...voters.slice(-FOOTER_ROWS_MAX)])
    if ((filledIn(row) === 1 && usual > 2) || mentionsTotal(row, columns))
      doubts.set(row, doubt('maybeNote', row))
  for (const row of sumsAmong(voters, table, columns)) {
    const isSure = !isByWords && (nameIn(row.cells, columns) === '' || mentionsTotal(row, columns))
    if (isSure) skipped.add(row.number)
    doubts.set(row, doubt(isSure ? 'maybeVoter' : 'maybeSum', row))
  }
  const odd = titleOrFooter(voters, heading !== undefined, isWide)
  if (odd !== undefined && !skipped.has(odd.number))
    doubts.set(odd, { ...doubt('maybeNote', odd), isBlocking: true })
  return { skipped, doubts: [...doubts.values()] }
}

/** Finds the rows with the sum of all others in a column of numbers, or with the sum of their section. */
function sumsAmong(rows: readonly Row[], { profiles }: Table, columns: Columns): ReadonlySet<Row> {
  const sums = new Set<Row>()
  const usual = usualFilling(rows)
  const isOdd = (row: Row): boolean => nameIn(row.cells, columns) === '' || mentionsTotal(row, columns)
  const ends = [...rows.slice(0, 1), ...rows.slice(-FOOTER_ROWS_MAX)]
  for (const [column, { shape }] of profiles.entries()) {
    const isOfVotes = column === columns.weight
    if (!isOfVotes && (shape !== 'number' || column === columns.id || columns.name.includes(column))) continue
    // Outside the weights, only a row at an end that lacks cells is worth adding up a column.
    if (
      !isOfVotes &&
      !ends.some((row) => row.cells[column] && (filledIn(row) < usual || usual < 3 || isOdd(row)))
    )
      continue
    const values = valuesIn(rows, column)
    const parts: Row[] = []
    let [section, count, total, inParts] = [0n, 0, 0n, 0n]
    for (const [i, row] of rows.entries()) {
      const value = values[i] ?? 0n
      const isPart = value > 0n && value === section && (count > 1 || isOdd(row))
      if (isPart) parts.push(row)
      if (isPart) inParts += value
      if (isPart && isOdd(row)) sums.add(row)
      else total += value
      section = isPart ? 0n : section + value
      count = isPart ? 0 : count + 1
    }
    // Sections that use up the list are no coincidence. A last row can have the sum of them all.
    if (parts.length > 1 && (count === 0 || (count === 1 && section === inParts)))
      for (const row of [...parts, rows.at(-1)!]) sums.add(row)
    const isSum = (row: Row, i: number): boolean =>
      total > 0n && 2n * (values[i] ?? 0n) === total && (rows.length > 2 || isOdd(row))
    for (const row of rows.filter(isSum)) sums.add(row)
  }
  return sums
}

/** Returns a column's numbers at one scale, and 0 for other cells. */
function valuesIn(rows: readonly Row[], column: number): readonly bigint[] {
  const texts = rows.map(({ cells, stored = cells }) => stored[column]?.replace(/[%\p{Sc}]/gu, '') ?? '')
  if (texts.every((text) => /^\d{0,15}$/.test(text))) return texts.map(BigInt)
  const numbers = texts.map((text) => (isWeight(text) ? text : '0'))
  // If 1.250 can be read in two ways, read it as a whole number.
  for (const sign of [undefined, numbers.some((text) => text.includes('.')) ? ',' : '.'] as const) {
    const read = readWeights(numbers, sign)
    if (read.ok) return read.value.weights
  }
  return []
}

function mentionsTotal(row: Row, columns: Columns): boolean {
  return !hasEmail(row) && nameIn(row.cells, columns).split(' ').some(isTotal)
}

function hasEmail({ cells }: Row): boolean {
  return cells.some((cell) => cell.includes('@'))
}

/** Finds a first row that reads like a title, or one of the last rows that alone has a date. */
function titleOrFooter(voters: readonly Row[], hasHeading: boolean, isWide: boolean): Row | undefined {
  const [first, second] = voters
  if (!hasHeading && first && isTitle(labelOf(first)) && !(second && isTitle(labelOf(second)))) return first
  const [dated, another] = isWide ? [] : voters.filter((row) => isDated(labelOf(row)))
  if (dated === undefined || another !== undefined) return undefined
  return dated === first || voters.slice(-FOOTER_ROWS_MAX).includes(dated) ? dated : undefined
}

/** Returns the first non-empty cell of a row, without a format, which can make a number look like a date. */
function labelOf({ cells, stored = cells }: Row): string {
  return stored.find((cell) => cell !== '') ?? ''
}

const CODES = { maybeVoter: 'sum-left-out', maybeSum: 'sum-possible', maybeNote: 'note-possible' } as const

function doubt(key: keyof typeof CODES, row: Row): MappingDoubt {
  return {
    code: CODES[key],
    message: rowMessage(key, row),
    option: 'skipRows',
    lines: [row.number],
    advice: `add --keep-rows ${row.number} if it is a voter, or else --skip-rows ${row.number}`,
  }
}
