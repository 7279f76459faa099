/** Divides a sheet of ballots into its heading, its rows and its columns, as a mapping says. */

import { unique } from '../../../../core/base/lists.ts'
import type { Optional } from '../../base/lists.ts'
import {
  findMappedColumns,
  findTypedColumn,
  listHeadings,
  type RoleColumns,
} from '../../importing/tables/mapping.ts'
import { expandExponent, normaliseSigns, wholeNumberIn } from '../../importing/tables/numbers.ts'
import { columnCells, type TableRow } from '../../importing/tables/table.ts'
import { optionText } from './advice.ts'
import { isAmong, memoizeCells, numberIn, wordKey } from './cells.ts'
import { isOwnHeading } from './count-note.ts'
import { isLabel } from './headings.ts'
import { type BallotKind, KINDS } from './kinds.ts'
import type { BallotMapping, BallotRole } from './mapping.ts'
import { lineText, listSome, numberAnswers, quote, type RankingOptions, rejectFile } from './rankings.ts'

export interface BallotColumn {
  readonly at: number
  readonly heading: string
  /** Names the column in an option: its heading if that is printable and unique, or else its number. */
  readonly name: string
  /** Names the column in a message. */
  readonly title: string
  /** Whether the heading is a usual label, such as "Ward". */
  readonly isLabel: boolean
  /** The cell of each ballot. */
  readonly cells: readonly string[]
  /** The different texts in `cells`, without the empty one. */
  readonly texts: readonly string[]
}

/** A sheet, with the options by which it is read. */
export interface BallotTable extends Omit<RankingOptions, 'headingRow'> {
  /** What the numbers in the cells must mean. */
  readonly kind: BallotKind
  readonly isRanked: boolean
  /** Whether the user has named the answers or the places. Then no other column is unclear. */
  readonly isSettled: boolean
  readonly headingRow: TableRow | undefined
  /** The heading of every column, also of the empty ones. */
  readonly headings: readonly string[]
  /** The rows with ballots. */
  readonly rows: readonly TableRow[]
  /** The columns that have a heading or a text. */
  readonly columns: readonly BallotColumn[]
  /** The lines that are neither the heading nor ballots. */
  readonly leftOut: readonly string[]
  /** Returns the number in a cell, like {@link numberIn}. */
  readonly number: (cell: string) => number | undefined
}

/** The part of a mapping that says which rows are ballots. */
export type RowMapping = Pick<BallotMapping, 'headingRow' | 'skippedRows' | 'hiddenRows'>

/** Returns the function that reads the numbers in the cells of a sheet. */
export function createNumberReader(
  sheetRows: readonly TableRow[],
  options: RankingOptions,
): BallotTable['number'] {
  // A list that psephos wrote has the position of each grade, whatever the grades are called.
  const grades = isOwnHeading(sheetRows[0]?.cells[0]) ? [] : options.grades
  return memoizeCells((cell: string) => numberIn(cell, grades))
}

/** Divides rows into title, heading and ballots. */
export function layOutTable(
  sheetRows: readonly TableRow[],
  mapping: RowMapping,
  options: RankingOptions,
): BallotTable {
  const { headingRow: top = 0, hiddenRows } = mapping
  const headingRow = sheetRows.find(({ number }) => number === top)
  const skipped = new Set(mapping.skippedRows)
  const isBallot = ({ number, isHidden }: TableRow): boolean =>
    number > top && !skipped.has(number) && !(isHidden && hiddenRows === 'skip')

  const rows = sheetRows.filter(isBallot)
  if (rows.length === 0)
    rejectFile(headingRow ? 'there is a heading, but no ballot below it' : 'every row is left out')

  const headings = listHeadings(headingRow, rows)
  const columns = headings.map((_, at) => columnAt({ headings, rows }, at))
  const { method = 'stv', grades, answers, places, isInherited } = options
  const kind = grades ? 'grades' : KINDS[method]
  return {
    ...options,
    kind,
    isRanked: kind === 'places',
    isSettled: Boolean(places ?? (answers && !isInherited)),
    headingRow,
    headings,
    rows,
    columns: columns.filter((column) => column.heading || column.texts.length > 0),
    leftOut: sheetRows.filter((row) => row !== headingRow && !isBallot(row)).map(rowText),
    number: createNumberReader(sheetRows, options),
  }
}

function columnAt({ headings, rows }: Pick<BallotTable, 'headings' | 'rows'>, at: number): BallotColumn {
  const cells = columnCells(rows, at)
  const heading = headings[at] ?? ''
  const isUnique = /^\P{C}+$/u.test(heading) && !isAmong(heading, headings.slice(0, at))
  const numbered = `column ${at + 1}`
  return {
    at,
    heading,
    name: isUnique ? heading : numbered,
    title: heading ? `column ${quote(heading)}` : numbered,
    isLabel: isLabel(heading),
    cells,
    texts: dropEmpty(unique(cells)),
  }
}

/** The columns that a count uses. */
export interface CountColumns {
  readonly role: 'answer' | 'place'
  /** The columns with the votes. */
  readonly used: readonly BallotColumn[]
  readonly copies?: BallotColumn | undefined
}

/** Finds the columns of a mapping. Refuses a mapping whose roles contradict each other. */
export function findCountColumns(
  table: BallotTable,
  { columns, answers, headings }: BallotMapping,
): CountColumns {
  const findColumns = (role: BallotRole): readonly BallotColumn[] => {
    const indexes = findMappedColumns(columns[role] ?? [], table.headings, headings)
    if (!indexes.ok) rejectFile(indexes.error.detail)
    return indexes.value.map((at) => table.columns.find((column) => column.at === at) ?? columnAt(table, at))
  }

  const [answer, place, copies] = [findColumns('answer'), findColumns('place'), findColumns('copies')]
  if (answer.length > 0 === place.length > 0)
    rejectFile('the mapping must have columns either under "answer" or under "place"')
  if (copies.length > 1) rejectFile('the mapping has several columns under "copies"; name only one')
  const mapped = [...answer, ...place, ...copies]
  const twice = mapped.find(({ at }, i) => mapped.findIndex((column) => column.at === at) < i)
  if (twice) rejectFile(`the mapping has ${twice.title} twice; name each column once`)

  if (place.length > 0) return { role: 'place', used: place, copies: copies[0] }
  const isNamed = answers
    ? answers.length === answer.length
    : !table.headingRow || answer.every((column) => column.heading)
  if (!isNamed)
    rejectFile(`the mapping needs ${answer.length} "answers", a name for each column under "answer"`)
  return { role: 'answer', used: answer, copies: copies[0] }
}

/** Returns the indexes of the columns in each role. */
export function rolesIn({ role, used, copies }: CountColumns): RoleColumns<BallotRole> {
  return { [role]: used.map(({ at }) => at), ...(copies && { copies: [copies.at] }) }
}

export function columnTitles(columns: readonly BallotColumn[]): readonly string[] {
  return columns.map(({ title }) => title)
}

export function columnHeadings(columns: readonly BallotColumn[]): readonly string[] {
  return columns.map(({ heading }) => heading)
}

/** Returns the default names of the answers in these columns: their headings, or else their numbers. */
export function nameAnswers(used: readonly BallotColumn[], table: BallotTable): readonly string[] {
  return table.headingRow ? columnHeadings(used) : numberAnswers(used.length)
}

/** Returns an option that names columns. */
export function columnsOption(
  flag: '--leave-out' | '--places' | '--copies',
  ...columns: readonly BallotColumn[]
): string {
  return optionText(
    flag,
    columns.map(({ name }) => name),
  )
}

/** Returns the number of ballots that a row stands for. */
export function countCopies(
  { number: line, cells }: TableRow,
  { copies }: CountColumns,
  { number }: BallotTable,
): number {
  if (!copies) return 1

  const cell = cells[copies.at] ?? ''
  const whole = wholeNumberIn(expandExponent(normaliseSigns(cell)) ?? '')
  if (whole !== undefined) return Number(whole)

  return (
    (/^\p{Nd}/u.test(cell) ? number(cell) : undefined) ??
    rejectFile(
      `line ${line}: ${quote(cell)} in ${copies.title} is no number of ballots; correct it. ` +
        `To count without the column, give ${columnsOption('--leave-out', copies)}`,
    )
  )
}

/** Returns the cells that are not empty. */
export function dropEmpty(cells: readonly string[]): readonly string[] {
  return cells.filter(Boolean)
}

/** Names a row and quotes it. */
export function rowText({ number, cells }: TableRow): string {
  return lineText({ line: number, text: dropEmpty(cells).join(', ') })
}

/** Quotes some rows between a finding and its advice, unless there are none. */
export function warnOfRows(rows: readonly TableRow[], finding: string, advice: string): Optional<string> {
  return rows.length > 0 && `${finding} ${listSome(rows.map(rowText))}. ${advice}`
}

/** Finds a column by its heading, or else by its number or letter: "3", "C" or "column 3". */
export function findColumn({ columns, headings }: BallotTable, name: string): BallotColumn | undefined {
  const index = columnIndex(name, headings)
  return (
    columns.find(({ heading }) => wordKey(heading) === wordKey(name)) ??
    columns.find(({ at }) => at === index)
  )
}

/** Returns the index of the column with this number or letter. */
export function columnIndex(name: string, headings: readonly string[]): number | undefined {
  const typed = wordKey(name)
  // Beside the answers A, B and D, the name C means a missing answer rather than the third column.
  if (isLetter(typed) && headings.some(isLetter)) return undefined
  return findTypedColumn(
    typed.replace(/^column ?/, ''),
    headings.map(() => ''),
  )
}

/** Whether a text is one letter, which can name a column as well as an answer. */
export function isLetter(text: string): boolean {
  return /^[a-z]$/i.test(text)
}

/** Finds a column like {@link findColumn}, or refuses the sheet. */
export function requireColumn(table: BallotTable, name: string): BallotColumn {
  return (
    findColumn(table, name) ??
    rejectFile(`it has no column ${quote(name)}, only ${listSome(columnTitles(table.columns))}`)
  )
}
