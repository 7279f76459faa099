/** Shows a mapping in a terminal. Each column of the file gets a line, so that a wide file fits. */

import { table } from '../../base/format/text.ts'
import { shorten } from '../../base/terminal/short-names.ts'
import type { RoleColumns } from './mapping.ts'
import { columnLetter, type TableRow } from './table.ts'

/** Maximum number of characters that are shown of a cell. */
const SHOWN_LENGTH_MAX = 22

/** Returns the lines of a table with each column's letter, heading and roles, and its first and last cells. */
export function drawMappingTable(
  headings: readonly string[],
  roles: RoleColumns<string>,
  rows: readonly TableRow[],
): readonly string[] {
  const shown = rows.length <= 3 ? rows : [rows[0]!, rows[1]!, rows.at(-1)!]
  const lines = headings.map((heading, column) => [
    columnLetter(column),
    heading,
    Object.keys(roles)
      .filter((role) => roles[role]?.includes(column))
      .join(', ') || '-',
    ...shown.map(({ cells }) => shorten(cells[column] ?? '', SHOWN_LENGTH_MAX)),
  ])
  return table([
    ['column', 'heading', 'read as', ...shown.map(({ number }) => `line ${number}`)],
    ...lines,
  ]).split('\n')
}
