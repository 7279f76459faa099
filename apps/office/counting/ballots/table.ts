/**
 * Reads the ballots in a sheet's cells as a mapping says, and guesses no row or column. There are two layouts:
 * - Each column is an answer, and its cells contain places, grades or points (`by-answer.ts`).
 * - Each column is a place, or the whole ballot, and its cells contain answers (`by-rank.ts`).
 *
 * All other columns and lines are named as left out.
 */

import { setOf, sumOf } from '../../../../core/base/collections.ts'
import { compact, countWhere } from '../../../../core/base/lists.ts'
import { count } from '../../base/format/text.ts'
import type { Optional } from '../../base/lists.ts'
import { kindOf } from '../../importing/tables/headings.ts'
import { takeEndRows } from '../../importing/tables/mapping.ts'
import {
  countExtraCells,
  findCommentedRows,
  rowNumbers,
  type TableRow,
  type TableSheet,
  unclearText,
} from '../../importing/tables/table.ts'
import { readByAnswer } from './by-answer.ts'
import { readByRank } from './by-rank.ts'
import { isEmptyRank, rankIn, wordKey } from './cells.ts'
import { isOwnHeading } from './count-note.ts'
import { classifyHeading } from './headings.ts'
import {
  type BallotColumn,
  type BallotTable,
  columnTitles,
  countCopies,
  findCountColumns,
  rolesIn,
  rowText,
  warnOfRows,
} from './layout.ts'
import type { BallotMapping } from './mapping.ts'
import { type FileRankings, listSome, quote, rejectFile } from './rankings.ts'

/** Reads the ballots of a sheet. A fault names the line, or the field of the mapping. */
export function readMappedBallots(
  sheet: TableSheet,
  table: BallotTable,
  mapping: BallotMapping,
): FileRankings {
  const { rows, headings, headingRow } = table
  const parts = findCountColumns(table, mapping)
  const { role, used, copies } = parts

  const counted = setOf([...used, copies], (column) => column?.at)
  const skipped = new Set(mapping.skippedRows)
  const top = headingRow?.number ?? 0
  const lost = sheet.unclear?.find(
    (cell) =>
      cell.fault === 'formula' && counted.has(cell.column) && cell.row >= top && !skipped.has(cell.row),
  )
  if (lost) rejectFile(unclearText(lost))

  const read = (role === 'place' ? readByRank : readByAnswer)(table, parts, mapping)
  const isOwn = isOwnHeading(table.columns[0]?.heading)
  const others = table.columns.slice(isOwn ? 1 : 0).filter(({ at }) => !counted.has(at))

  // A row with a text only outside the ballot's columns can be a note, or lack separators.
  const meantBlank = isOwn ? /^(?:-|\d+)$/ : /^-$/
  const blank = rows.filter(
    (row) =>
      countCopies(row, parts, table) > 0 &&
      used.every(({ at }) => !row.cells[at]) &&
      !meantBlank.test(row.cells.join('')),
  )
  // Two stray quotation marks can have joined ballots.
  const joined = rows.filter(({ lineCount = 1 }) => lineCount > 1)
  const hidden = countWhere(rows, ({ isHidden }) => isHidden)
  const remarks = compact([
    hidden > 0 && `also counted: ${count(hidden, 'hidden row')}`,
    copies && `each row counts as often as "${copies.name}" says`,
  ])
  const start = compact([
    sheet.name !== undefined && `only the sheet ${quote(sheet.name)} is counted`,
    !headingRow && `it has no heading, so ${rowText(rows[0]!)} counts as a ballot`,
    headingRow &&
      role === 'place' &&
      !rankIn(used[0]!.heading) &&
      `${rowText(headingRow)} is the heading, and no ballot`,
    others.length > 0 && 'every row counts, whatever a column that is left out says',
  ])

  const answers = role === 'place' ? read.answers : read.isUnnamed && table.answers
  return {
    ...read,
    table: {
      mapping: { ...mapping, ...(answers && { answers }) },
      headings,
      roles: rolesIn(parts),
      rows: takeEndRows(rows),
    },
    account: [...read.account, ...start, ...remarks],
    leftOut: [...table.leftOut, ...columnTitles(others)],
    warnings: compact([
      ...(read.warnings ?? []),
      warnOfEmptyRows(sheet.rows.filter(({ number }) => number >= top)),
      warnOfRows(
        blank,
        'counted as blank ballots:',
        'Delete a line that is a note, or add missing separators',
      ),
      warnOfRows(
        findShiftedRows(table, role === 'place' ? [] : used),
        'more or fewer cells than the heading:',
        'Check that each vote is in its column',
      ),
      joined.length > 0 &&
        `a ballot with several lines begins on line ${listSome(rowNumbers(joined))}. ` +
          'If these lines are several ballots, remove the quotation marks that join them',
      used.every(({ at }) => at > 0) &&
        warnOfRows(findCommentedRows(rows), 'counted despite # or //:', 'Delete a line that must not count'),
      ...others.map((column) => warnOfRepeatedVoters(column, rows)),
    ]),
    isDoubtful: read.isDoubtful || remarks.length > 0,
  }
}

/** Warns of empty rows between ballots. They can be blank ballots, which change the quota. */
function warnOfEmptyRows(rows: readonly TableRow[]): Optional<string> {
  const gaps = rows.slice(1).flatMap((next, i) => {
    const { number, lineCount = 1 } = rows[i]!
    const from = number + lineCount
    return from < next.number ? { from, size: next.number - from } : []
  })
  const empty = sumOf(gaps, ({ size }) => size)
  const lines = gaps.map(({ from, size }) => (size === 1 ? from : `${from} to ${from + size - 1}`))
  return (
    empty > 0 &&
    `not counted: ${count(empty, 'empty row')} between the ballots (line ${listSome(lines)}). ${AS_BLANK}`
  )
}

const AS_BLANK = 'To count a row as a blank ballot, write - in it'

/** Warns of the rows at the end of a text that have only separators. They can be blank ballots, too. */
export function warnOfEmptyEnd(text: string): Optional<string> {
  let end = text.length
  while (/[\s,;|"]/.test(text[end - 1] ?? '')) end--
  const [, ...lines] = text.slice(end).split('\n')
  const empty = countWhere(lines, (line) => /^ *(?:[\t,;|]|"")/.test(line))
  return empty > 0 && `not counted: ${count(empty, 'empty row')} after the last ballot. ${AS_BLANK}`
}

/** Finds the rows that are wider than the heading, or that have a vote but end before one of `answers`. */
function findShiftedRows(
  { rows, headingRow }: BallotTable,
  answers: readonly BallotColumn[],
): readonly TableRow[] {
  return rows.filter((row) => {
    const extra = countExtraCells(row, headingRow)
    const endsEarly = extra < 0 && answers.some(({ at }) => at >= row.width!)
    return extra > 0 || (endsEarly && answers.some(({ at }) => !isEmptyRank(row.cells[at] ?? '')))
  })
}

/** Warns if a column of addresses, names or ids has the same voter in several rows. */
function warnOfRepeatedVoters(
  { title, heading, cells, texts }: BallotColumn,
  rows: readonly TableRow[],
): Optional<string> {
  const hasNames = (classifyHeading(heading) === 'id' || kindOf(heading) === 'name') && texts.length > 1
  if (!hasNames && !texts.some((text) => text.includes('@'))) return false

  const repeated = [...Map.groupBy(rowNumbers(rows), (_, i) => wordKey(cells[i]!))]
    .filter(([key, numbers]) => key && numbers.length > 1)
    .map(([key, numbers]) => `${quote(key)} (lines ${listSome(numbers)})`)
  return (
    repeated.length > 0 &&
    `${title} has several rows for ${listSome(repeated)}. Each of these rows is counted`
  )
}
