/** Describes the cells of a column by their form alone, without knowing any word. */

import { addTo } from '../../../../../core/base/collections.ts'
import { countWhere, sortDescending, sortNumbers } from '../../../../../core/base/lists.ts'
import { isMost } from '../../../base/lists.ts'
import type { TableRow } from '../../tables/table.ts'
import { isWeight } from '../weights.ts'

/** A `code` is one word with a digit, and a `street` has a word and a number. */
export type CellShape = 'empty' | 'email' | 'number' | 'code' | 'street' | 'words'

export function shapeOf(cell: string): CellShape {
  if (cell === '') return 'empty'
  if (/\S@\S/.test(cell)) return 'email'
  if (!/\p{Nd}/u.test(cell)) return 'words'
  if (isWeight(cell)) return 'number'
  return /\s/.test(cell) && /\p{L}{3}/u.test(cell) ? 'street' : 'code'
}

export interface ColumnProfile {
  /** The most frequent shape of the cells that are not empty. */
  readonly shape: CellShape
  /** Whether most rows have a value. */
  readonly isFilled: boolean
  /** Whether most values differ from each other. */
  readonly isVaried: boolean
  /** Whether most values have several words. */
  readonly hasSpaces: boolean
}

/** Maximum number of rows from which a profile is made. */
const SAMPLE_ROWS_MAX = 200

/** Returns rows that are spread evenly over the list. */
export function sampleRows<Row>(rows: readonly Row[]): readonly Row[] {
  const step = Math.ceil(rows.length / SAMPLE_ROWS_MAX)
  return rows.filter((_, i) => i % step === 0)
}

export function profileColumn(rows: readonly TableRow[], column: number): ColumnProfile {
  const filled = rows.filter(({ cells }) => cells[column])
  const values = sampleRows(filled).map(({ cells, stored = cells }) => stored[column] ?? '')
  const counts = new Map<CellShape, number>([['empty', 0]])
  for (const shape of values.map(shapeOf)) addTo(counts, shape)
  return {
    shape: sortDescending(counts, ([, amount]) => amount)[0]![0],
    isFilled: 2 * filled.length > rows.length,
    isVaried: 2 * new Set(values).size > values.length,
    hasSpaces: isMost(values, (value) => /\s/.test(value)),
  }
}

export function countFilled({ cells }: TableRow): number {
  return countWhere(cells, Boolean)
}

/** Returns the median number of filled cells in a row. */
export function usualFilling(rows: readonly TableRow[]): number {
  const counts = sortNumbers(sampleRows(rows).map(countFilled))
  return counts[counts.length >> 1] ?? 0
}
