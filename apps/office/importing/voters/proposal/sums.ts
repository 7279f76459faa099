/** Finds the rows whose number is the sum of other rows, by arithmetic alone. */

import { sumBigInts } from '../../../../../core/base/collections.ts'
import type { TableRow } from '../../tables/table.ts'
import { isWeight, readWeights, withoutUnit } from '../weights.ts'

/** Maximum number of rows at the end of a list that can be a footer or a sum of all. */
export const FOOTER_ROWS_MAX = 3
/** Rounding explains a difference of at most one part in so many. */
const ROUNDING = 200n

/** Returns the possible sums in a column. A section of one row counts only if its sum `isLabelled`. */
export function findSums(
  rows: readonly TableRow[],
  column: number,
  isLabelled: (row: TableRow) => boolean,
): readonly TableRow[] {
  const values = parseColumn(rows, column)
  const total = sumBigInts(values)

  const ofAll: TableRow[] = []
  const ofSections: TableRow[] = []
  let above = 0n
  let section = 0n
  let count = 0
  let inSections = 0n
  for (const [i, value] of values.entries()) {
    const row = rows[i]!
    const isAtEnd = i > 1 && i >= rows.length - FOOTER_ROWS_MAX
    if (
      (isAtEnd && isNear(value, above, i)) ||
      (rows.length > 2 && isNear(value, total - value, rows.length - 1))
    )
      ofAll.push(row)

    const endsSection = isNear(value, section, count) && (count > 1 || isLabelled(row))
    if (endsSection) {
      ofSections.push(row)
      inSections += value
      section = 0n
      count = 0
    } else {
      section += value
      count++
    }
    above += value
  }

  // Sections are a coincidence unless they use up the list. A last row can have the sum of them all.
  const isDivided =
    ofSections.length > 1 && (count === 0 || (count === 1 && isNear(section, inSections, ofSections.length)))
  return isDivided ? [...ofSections, rows.at(-1)!] : ofAll
}

/** Whether `value` is the sum of `count` numbers, apart from their rounding or its own. */
function isNear(value: bigint, sum: bigint, count: number): boolean {
  const difference = value > sum ? value - sum : sum - value
  const isRound = value % 100n === 0n
  return value > 0n && (isRound || 2n * difference <= BigInt(count)) && difference * ROUNDING <= sum
}

/** Returns a column's numbers at one scale, and 0 for other cells. */
function parseColumn(rows: readonly TableRow[], column: number): readonly bigint[] {
  const texts = rows.map(({ cells, stored = cells }) => withoutUnit(stored[column] ?? ''))
  if (texts.every((text) => /^\d{0,15}$/.test(text))) return texts.map(BigInt)

  const numbers = texts.map((text) => (isWeight(text) ? text : '0'))
  // If 1.250 can be read in two ways, read it as a whole number.
  for (const sign of [undefined, numbers.some((text) => text.includes('.')) ? ',' : '.'] as const) {
    const read = readWeights(numbers, sign)
    if (read.ok) return read.value.weights
  }
  return []
}
