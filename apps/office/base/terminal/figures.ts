/** Formats tables of figures and lists of names as text. */

import { PLAIN_ENGLISH } from '../../../../client/counting/texts.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { indent, measureWidths, table } from '../format/text.ts'

/** Formats a table. The first `textColumns` columns are aligned left, and the remaining columns right. */
export function figuresTable(rows: readonly (readonly string[])[], textColumns: number): string {
  const widths = measureWidths(rows)
  return indent(
    table(rows.map((row) => row.map((cell, i) => (i < textColumns ? cell : cell.padStart(widths[i]!))))),
  )
}

/** Maximum width of a table in a terminal, in characters. */
const WIDTH = 100

/** Splits a table that is too wide into several tables, each of which repeats the text columns. */
export function divideTable(
  rows: readonly (readonly string[])[],
  textColumns: number,
): readonly (readonly (readonly string[])[])[] {
  const widths = measureWidths(rows).map((width) => width + 2)

  const texts = sumOf(widths.slice(0, textColumns))

  const tables: (readonly (readonly string[])[])[] = []
  for (let from = textColumns, to = from; from < widths.length || tables.length === 0; from = to) {
    to = from + 1
    while (to < widths.length && texts + sumOf(widths.slice(from, to + 1)) <= WIDTH) to++
    tables.push(rows.map((row) => [...row.slice(0, textColumns), ...row.slice(from, to)]))
  }
  return tables
}

/** Joins names as in a sentence: "Ann, Bob and Cy". Uses semicolons if a name contains a comma. */
export const listText: (names: readonly string[]) => string = PLAIN_ENGLISH.all
