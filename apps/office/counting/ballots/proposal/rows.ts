/** Proposes the heading row and the rows that are left out, unless an option or a mapping states them. */

import { includesAny, sortBy, unique } from '../../../../../core/base/lists.ts'
import { COLUMNS_MAX } from '../../../base/limits.ts'
import { isMost } from '../../../base/lists.ts'
import { columnCells, rowNumbers, type TableRow } from '../../../importing/tables/table.ts'
import { optionText } from '../advice.ts'
import { areSameNames, isAmong, isEmptyRank, isStamp, memoizeCells, rankIn, wordKey } from '../cells.ts'
import { isOwnHeading } from '../count-note.ts'
import { isBallotHeading, isLabel } from '../headings.ts'
import {
  type BallotTable,
  createNumberReader,
  dropEmpty,
  isLetter,
  type RowMapping,
  rowText,
} from '../layout.ts'
import type { BallotMapping } from '../mapping.ts'
import { listSome, quote, type RankingOptions, rejectFile } from '../rankings.ts'

/** Maximum number of rows of a title. */
const TITLE_ROWS_MAX = 20

/** Returns which rows are ballots. The numbers of rows in a mapping never apply to another file. */
export function proposeRows(
  sheetRows: readonly TableRow[],
  options: RankingOptions,
  isOtherFile: boolean,
): RowMapping {
  const { mapping, skipRows = [] } = options
  const stated = isOtherFile ? undefined : mapping
  const skipped = new Set([...(stated?.skippedRows ?? []), ...skipRows])
  const rows = sheetRows.filter((row) => !skipped.has(row.number))
  if (rows.length === 0) rejectFile('every row is left out')

  const number = createNumberReader(sheetRows, options)
  const headingRow =
    options.headingRow ??
    stated?.headingRow ??
    (mapping
      ? findMappedHeading(rows, mapping)
      : (rows[guessHeadingIndex(rows, number, options)]?.number ?? 0))
  const heading = rows.find((row) => row.number === headingRow)?.cells ?? []
  if (headingRow > 0 && heading.length === 0)
    rejectFile(
      `line ${headingRow} is empty or left out, so it is no heading; give another with --heading-row`,
    )

  const last = sheetRows.at(-1)!.number
  const beyond = [...skipped].find((row) => row > last)
  if (beyond) rejectFile(`line ${beyond} cannot be left out, because the last row is line ${last}`)

  const isRepeated = ({ cells }: TableRow): boolean =>
    !stated?.skippedRows &&
    cells.length === heading.length &&
    cells.every((cell, at) => cell === heading[at]) &&
    cells.some((cell) => number(cell) === undefined || rankIn(cell))
  const skippedRows = rowNumbers(
    sheetRows.filter((row) => row.number > headingRow && (skipped.has(row.number) || isRepeated(row))),
  )

  if (isOtherFile && mapping?.skippedRows?.length && !options.skipRows)
    rejectFile(
      `the mapping leaves out line ${listSome(mapping.skippedRows)} of another file; name the rows of this ` +
        'file that are no ballots with --skip-rows, or give --skip-rows none',
    )
  return { ...(mapping?.hiddenRows && { hiddenRows: mapping.hiddenRows }), headingRow, skippedRows }
}

/** Returns the number of the first row that has all headings of a mapping. */
function findMappedHeading(rows: readonly TableRow[], { columns, headingRow }: BallotMapping): number {
  const names = Object.values(columns)
    .flat()
    .filter((name) => typeof name === 'string')
  if (names.length === 0)
    rejectFile(
      'the mapping does not show which row of this file is the heading; give --heading-row N or none',
    )

  const start = rows.slice(0, (headingRow ?? 1) + TITLE_ROWS_MAX)
  const missing = start.map(({ cells }) => names.filter((name) => !isAmong(name, cells)))
  const fewest = sortBy(missing, ({ length }) => length)[0]!
  if (fewest.length > 0)
    rejectFile(`its heading lacks ${listSome(fewest.map(quote))}; correct the mapping, or give --heading-row`)
  return start[missing.indexOf(fewest)]!.number
}

/** Returns the index of the heading row, or -1 if the list begins with a ballot. */
function guessHeadingIndex(
  rows: readonly TableRow[],
  number: BallotTable['number'],
  options: RankingOptions,
): number {
  const start = rows.slice(0, TITLE_ROWS_MAX + 1)
  const wide = start.findIndex(({ cells }) => dropEmpty(cells).length > 1)
  const [first, ...below] = rows as readonly [TableRow, ...TableRow[]]
  if (wide !== -1 && isHeading(rows[wide]!, rows.slice(wide + 1), number, options)) return wide
  if (wide === 0) return -1

  const text = dropEmpty(first.cells)[0]!
  if (isAmong(text, listPlaceHeadings(options, below)) || rankIn(text)) return 0
  if (number(text) !== undefined || text.includes('>') || namesAgain(first, below)) return -1
  const isVote = memoizeCells((cell: string) => isEmptyRank(cell) || isAmong(cell, options.answers))
  if (rows.every(({ cells }) => dropEmpty(cells).every(isVote))) return -1
  if (below.every(({ cells }) => cells.every((cell) => number(cell) !== undefined))) return 0
  if (isAmong(text, options.answers)) return -1
  if (isBallotHeading(text)) return 0

  const names = unique(rows.flatMap(({ cells }) => cells.flatMap((cell) => cell.split(/ *[>=;] */))))
  const answers = names.filter((name) => !isEmptyRank(name)).slice(0, COLUMNS_MAX)
  return rejectFile(
    `${rowText(first)} can be a title or a ballot; delete a title. ` +
      `If it heads the only column, give ${optionText('--places', [text])}. ` +
      `If it is a ballot, give ${optionText('--answers', answers)}`,
  )
}

/** Returns the names of `--places` that can be headings. If ballots have such letters, these are answers. */
function listPlaceHeadings({ places = [] }: RankingOptions, below: readonly TableRow[]): readonly string[] {
  const areAnswers = places.some((name) => isLetter(name) && below.some(({ cells }) => isAmong(name, cells)))
  return areAnswers ? places.filter((name) => !isLetter(name)) : places
}

/** Whether a row of several cells is a heading, rather than a ballot. */
function isHeading(
  row: TableRow,
  below: readonly TableRow[],
  number: BallotTable['number'],
  options: RankingOptions,
): boolean {
  const cells = dropEmpty(row.cells)
  if (cells.some((cell) => isOwnHeading(cell) || rankIn(cell))) return true
  if (listPlaceHeadings(options, below).some((name) => !/^\d+$/.test(name) && isAmong(name, cells)))
    return true
  const { places = [] } = options
  if (places.every(isLetter) && wordKey(places.join()) === wordKey(cells.join()))
    rejectFile(
      `${rowText(row)} can be a heading or a ballot; give --heading-row ${row.number} or --heading-row none`,
    )

  const isNumber = (cell: string): boolean => number(cell) !== undefined
  // Below the name of an answer stand its numbers. If other names stand there, the row is a ballot.
  const isAnswer = memoizeCells(
    (cell: string) =>
      (!isNumber(cell) || /\p{L}{2}/u.test(cell)) &&
      cell.split(/[>=;]/).every((name) => isAmong(name, options.answers)),
  )
  const isAboveAnswers = (cell: string, at: number): boolean => {
    const under = columnCells(below, at)
    return (
      under.some((lower) => lower !== cell && isAnswer(lower)) &&
      !under.some((lower) => number(lower) && !isAnswer(lower))
    )
  }
  if (row.cells.some((cell, at) => isAnswer(cell) && isAboveAnswers(cell, at))) return false

  const [corner = '', ...names] = row.cells
  const hasCorner =
    corner === '' ? below.every(({ cells }) => cells[0] !== '') : isLabel(corner) && !/\d/.test(corner)
  if (hasCorner && areSameNames(names, options.places ?? options.answers)) return true
  if (isBallotOfNames(row, below, number)) return false

  const classifyCell = memoizeCells((cell: string) => {
    if (isStamp(cell) || /^\P{L}*\p{Nd}\P{L}*$/u.test(cell.slice(0, 20))) return 'digits'
    return isNumber(cell) ? 'mark' : 'word'
  })
  const isWritten = memoizeCells((cell: string) => !isEmptyRank(cell))
  // A heading has another form than most cells below it, such as a word above digits.
  const standsOut = row.cells.some((cell, at) => {
    const under = columnCells(below, at).filter(isWritten)
    return isWritten(cell) && isMost(under, (lower) => classifyCell(lower) !== classifyCell(cell))
  })

  const isNamed = cells.every((cell) => isAmong(cell, options.answers))
  const areNumbers = cells.every(isNumber)
  if (cells.every((cell) => classifyCell(cell) === 'digits') && !isNamed && namesAgain(row, below))
    return false
  if ((below.length > 0 || areNumbers) && below.every((lower) => lower.cells.every(isNumber)))
    return standsOut || !areNumbers || (isNamed && !options.places)
  return standsOut || (!isNamed && !namesAgain(row, below))
}

/** Whether all words of a row recur in other columns, one of them below another. Headings do not move. */
function isBallotOfNames(
  { cells }: TableRow,
  below: readonly TableRow[],
  number: BallotTable['number'],
): boolean {
  const words = new Set(cells.filter((cell) => /\p{L}/u.test(cell) && number(cell) === undefined))
  const later = new Set<string>()
  let isSwapped = false
  for (const row of below)
    for (const [at, cell] of row.cells.entries())
      if (cell !== cells[at] && words.has(cell)) {
        later.add(cell)
        isSwapped ||= words.has(cells[at]!)
      }
  return isSwapped && later.size === words.size
}

/** Whether a name in a row occurs again in the rows below. */
function namesAgain({ cells }: TableRow, below: readonly TableRow[]): boolean {
  const splitNames = (cell: string): readonly string[] => dropEmpty(cell.split(/[>=;]/).map(wordKey))
  const names = new Set(cells.flatMap(splitNames))
  const isAgain = memoizeCells((cell: string) => includesAny(names, splitNames(cell)))
  return below.some((row) => row.cells.some(isAgain))
}
