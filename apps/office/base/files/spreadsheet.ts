/**
 * Writes tables as CSV or .xlsx. The files are written so that spreadsheet programs detect the right encoding
 * and never treat text as a formula.
 */

import type { Row } from 'write-excel-file/universal-single-thread'
import { csvLine } from '../../../../core/base/csv.ts'
import { compact } from '../../../../core/base/lists.ts'
import { measureWidths } from '../format/text.ts'
import { writeNewFileOf } from './read-write.ts'
import { tableFormatOf } from './table-format.ts'

type Cells = readonly string[]

export interface SheetRow {
  readonly cells: readonly (string | number)[]
  readonly isBold?: boolean
}

/** A sheet for people to read. */
export interface CoverSheet {
  readonly name: string
  readonly rows: readonly SheetRow[]
  /** Whether the sheet follows the table, for programs that expect the table on the first sheet. */
  readonly isLast?: boolean
}

/** Writes a table into a new file. The file's extension selects the format. CSV has no `cover`. */
export async function writeTable(
  path: string,
  heading: Cells,
  rows: Iterable<Cells>,
  mode: number,
  cover?: CoverSheet,
): Promise<void> {
  const chunks =
    tableFormatOf(path) === 'csv' ? csvChunks(heading, rows) : [await encodeWorkbook(heading, rows, cover)]
  await writeNewFileOf(path, chunks, mode)
}

/** The number of characters that are written at a time. */
const PIECE_LENGTH = 1 << 16

/** Returns the text of a CSV file, in pieces. */
export function* csvChunks(heading: Cells, rows: Iterable<Cells>): Generator<string> {
  // Without a byte-order mark, Excel reads the text in the local code page.
  let chunk = `\ufeff${csvLine(heading)}\n`
  for (const row of rows) {
    chunk += `${csvLine(row)}\n`
    if (chunk.length < PIECE_LENGTH) continue
    yield chunk
    chunk = ''
  }
  yield chunk
}

/** Returns an .xlsx file, with any `cover` as a further sheet. Numbers stay numbers, and texts stay texts. */
export async function encodeWorkbook(
  heading: Cells,
  rows: Iterable<SheetRow['cells']>,
  cover?: CoverSheet,
): Promise<Uint8Array> {
  const { default: writeExcelFile } = await import('write-excel-file/universal-single-thread')
  const tableRows = [heading, ...rows].map((cells) => ({ cells }))
  const table = {
    sheet: 'Sheet1',
    data: tableRows.map(typedCells),
    columns: measureColumns(tableRows),
    stickyRowsCount: 1,
  }
  const readable = cover && {
    sheet: cover.name,
    data: cover.rows.map(typedCells),
    // A sentence runs on into the empty cells beside it, so it needs no wide column.
    columns: measureColumns(cover.rows.filter(({ cells }) => cells.length > 1)),
  }
  const sheets = compact(cover?.isLast ? [table, readable] : [readable, table])
  return new Uint8Array(await writeExcelFile(sheets).toArrayBuffer())
}

function typedCells({ cells, isBold }: SheetRow): Row {
  const style = isBold && ({ fontWeight: 'bold' } as const)
  return cells.map((value) => ({ value, type: typeof value === 'number' ? Number : String, ...style })) as Row
}

function measureColumns(rows: readonly SheetRow[]): { width: number }[] {
  const widths = measureWidths(rows.slice(0, 200).map(({ cells }) => cells.map(String)))
  return widths.map((width) => ({ width: Math.min(MAX_WIDTH, width + 2) }))
}

/** Maximum width of a column, in characters. */
const MAX_WIDTH = 60
