/**
 * Writes tables as CSV or .xlsx. The files are written so that spreadsheet programs detect the right encoding
 * and never treat text as a formula.
 */

import writeExcelFile from 'write-excel-file/node'
import { csvLine } from '../../core/base/index.ts'
import { writeNewFileOf } from './files.ts'
import { tableFormatOf } from './table-format.ts'

type Cells = readonly string[]

/** Writes a table into a new file. The file's extension selects the format. */
export async function writeTable(
  path: string,
  heading: Cells,
  rows: Iterable<Cells>,
  mode: number,
): Promise<void> {
  const pieces = tableFormatOf(path) === 'csv' ? csv(heading, rows) : [await workbook(heading, rows)]
  await writeNewFileOf(path, pieces, mode)
}

/** The number of characters that are written at a time. */
const PIECE_LENGTH = 1 << 16

function* csv(heading: Cells, rows: Iterable<Cells>): Generator<string> {
  // Without a byte-order mark, Excel reads the text in the local code page.
  let piece = `\ufeff${csvLine(heading)}\n`
  for (const row of rows) {
    piece += `${csvLine(row)}\n`
    if (piece.length < PIECE_LENGTH) continue
    yield piece
    piece = ''
  }
  yield piece
}

/** Returns an .xlsx file. Numbers are stored as numbers, and texts as texts. */
export async function workbook(
  heading: Cells,
  rows: Iterable<readonly (string | number)[]>,
): Promise<Uint8Array> {
  const cells = Array.from([heading, ...rows], (row: readonly (string | number)[]) =>
    row.map((value) => (typeof value === 'number' ? { value, type: Number } : { value, type: String })),
  )
  const width = (column: number): number =>
    Math.min(
      MAX_WIDTH,
      2 + Math.max(...cells.slice(0, 200).map((row) => [...String(row[column]?.value ?? '')].length)),
    )
  const columns = heading.map((_, i) => ({ width: width(i) }))
  return new Uint8Array(await writeExcelFile(cells, { columns, stickyRowsCount: 1 }).toBuffer())
}

/** Maximum width of a column, in characters. */
const MAX_WIDTH = 60
