/**
 * Reads CSV (RFC 4180) and similar formats. Cells may be separated by commas, semicolons, tabs or vertical
 * bars, and all kinds of line ending are accepted. If the first line has the form `sep=;`, it sets the
 * separator. Otherwise the reader picks a separator that yields a heading row or, failing that, one that
 * yields several columns.
 */

import { plainCell } from '../../../../core/base/csv.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import { CELL_LENGTH_MAX, COLUMNS_MAX, ROWS_MAX } from '../../base/limits.ts'
import { isHeading } from './headings.ts'
import { watchQuotedLines } from './quoted-lines.ts'
import type { TableRow } from './table.ts'

export const SEPARATORS = ['\t', ';', ',', '|'] as const
export type Separator = (typeof SEPARATORS)[number]

/** Maximum number of lines that are read to find the separator. */
const SAMPLE_LINES = 60

/** Parses the rows that are not empty. A `sep=` line overrides `separator`. Errors name the line. */
export function readDelimited(
  text: string,
  separator?: Separator,
): Result<readonly TableRow[], CodedError<'csv-malformed'>> {
  const [marked, stated] = /^sep=([\t;,|])\r?\n/i.exec(text) ?? []
  if (!marked) return split(text, separator ?? guessSeparator(text))
  const rows = split(text.slice(marked.length), stated as Separator)
  return rows.ok ? ok(rows.value.map((row) => ({ ...row, number: row.number + 1 }))) : rows
}

function guessSeparator(text: string): Separator | undefined {
  const present = SEPARATORS.filter((separator) => text.includes(separator))
  const readings = present.flatMap((separator) => {
    const rows = split(text, separator, SAMPLE_LINES)
    return rows.ok ? { separator, rows: rows.value } : []
  })
  // If splitting fails with every separator, return the first one. The caller then splits with it and reports
  // the error.
  if (readings.length === 0) return present[0]

  // Pick the separator whose heading row is nearest to the top, because with a wrong separator, a row of
  // names further down can look like a heading.
  const [headed] = readings
    .flatMap(({ separator, rows }) => rows.filter(isWideHeading).map((row) => ({ ...row, separator })))
    .sort((a, b) => a.number - b.number || b.cells.length - a.cells.length)
  if (headed) return headed.separator

  // Even in a file with a single column, lines can end in a separator. Spreadsheet programs write one if a
  // neighbouring cell once contained text.
  const [start = ''] = /^.*\S/m.exec(text) ?? []
  const atEnd = readings.find(
    ({ separator, rows }) => start.endsWith(separator) && rows.every(({ cells }) => cells.length === 1),
  )
  if (atEnd) return atEnd.separator

  // No separator gives a heading with several cells. Take a separator that gives several columns, but not a
  // comma that occurs only inside names such as "Weiß, Jörg".
  const columns = readings.filter(({ separator, rows }) => {
    const wide = rows.filter(({ cells }) => cells.length > 1)
    // No name ends in a comma, but a row does if its mark is empty.
    const hasEmptyCell =
      rows.every(({ width }) => width === 2) &&
      rows.some(({ cells }) => cells.length === 1 && !isHeading(cells))
    return wide.length > 0 && !(separator === ',' && wide.every(isNameWithComma) && !hasEmptyCell)
  })

  // A semicolon in one cell must not win against commas that give every line the same three or more cells.
  const regular = columns.find(({ rows }) =>
    rows.every(({ width = 1 }) => width > 2 && width === rows[0]!.width),
  )
  return (regular ?? columns[0])?.separator
}

function isWideHeading({ cells }: TableRow): boolean {
  return cells.length > 1 && isHeading(cells)
}

/**
 * Whether a line with one comma is a name such as "Weiß, Jörg", which German spreadsheets write without
 * quotation marks.
 */
function isNameWithComma({ cells: [last = '', first = '', ...more] }: TableRow): boolean {
  return more.length === 0 && [last, first].every((part) => /^[^\d@]+$/.test(part))
}

/**
 * Splits a text into rows. Without a separator, each line is one cell, but quotation marks are still
 * interpreted.
 */
function split(
  text: string,
  separator: Separator | undefined,
  linesMax = Infinity,
): Result<readonly TableRow[], CodedError<'csv-malformed'>> {
  const rows: TableRow[] = []
  let cells: string[] = []
  let line = 1
  let startedOn = 1
  let at = 0
  const isSample = linesMax === SAMPLE_LINES
  // When trying out a separator on the first lines, ignore errors that come after a heading row. Otherwise
  // the right separator would be ruled out, and reading the file with a wrong one would hide the error.
  const fail = (line: number, text: TranslatableMessage): ReturnType<typeof split> =>
    isSample && rows.some(isWideHeading)
      ? ok(rows)
      : refusal('csv-malformed', say.lists.atLine({ line, text }))

  const quoted = watchQuotedLines(separator)
  while (at < text.length && line <= linesMax) {
    if (cells.length === 0) startedOn = line
    let cell: string
    const start = at
    while (text[at] === ' ') at++
    if (text[at] === '"') {
      const end = findClosingQuote(text, at + 1)
      if (end === -1) return fail(line, say.lists.openQuote)
      cell = text.slice(at + 1, end).replaceAll('""', '"')
      at = end + 1
      // Text can follow the closing quotation mark, as in the name `"Mimi" Rot`.
      const rest = findCellEnd(text, at, separator)
      const hasRest = text.slice(at, rest).trim() !== ''
      if (cell.length <= CELL_LENGTH_MAX) line += quoted.addCell(cell, line, cells.length, hasRest)
      if (hasRest) cell = text.slice(start, rest)
      at = rest
    } else {
      at = findCellEnd(text, at, separator)
      cell = text.slice(start, at)
    }

    if (cell.length > CELL_LENGTH_MAX)
      return fail(startedOn, say.lists.overLimit({ unit: 'characters', most: CELL_LENGTH_MAX }))
    if (cells.length >= COLUMNS_MAX)
      return fail(startedOn, say.lists.overLimit({ unit: 'columns', most: COLUMNS_MAX }))
    cells.push(plainCell(cell.trim()))
    if (separator && text[at] === separator) {
      at++
      // A separator at the very end of the text is followed by one more cell, which is empty.
      if (at < text.length) continue
      cells.push('')
    }

    if (cells.length > 1 || cells[0] !== '') quoted.addRow(cells.length)
    const row = toRow(cells, startedOn, line)
    if (row.cells.length > 0) rows.push(row)
    if (rows.length > ROWS_MAX)
      return refusal('csv-malformed', say.lists.overLimit({ unit: 'rows', most: ROWS_MAX }))

    cells = []
    if (text[at] === '\r' && text[at + 1] === '\n') at++
    at++
    line++
  }

  const fault = !isSample && quoted.findFault()
  return fault ? refusal('csv-malformed', fault) : ok(rows)
}

/** Makes a row of the cells on these lines, without the empty ones at its end. */
function toRow(cells: readonly string[], firstLine: number, lastLine: number): TableRow {
  const end = cells.findLastIndex(Boolean) + 1
  const span = lastLine > firstLine && { lineCount: lastLine - firstLine + 1 }
  // The copy also saves memory, because an array that grew by `push` reserves more than it needs.
  return { number: firstLine, cells: cells.slice(0, end), width: cells.length, ...span }
}

function findClosingQuote(text: string, from: number): number {
  let at = text.indexOf('"', from)
  while (at !== -1 && text[at + 1] === '"') at = text.indexOf('"', at + 2)
  return at
}

function findCellEnd(text: string, from: number, separator: Separator | undefined): number {
  let at = from
  while (at < text.length && text[at] !== separator && text[at] !== '\n' && text[at] !== '\r') at++
  return at
}
