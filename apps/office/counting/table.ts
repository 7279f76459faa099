/**
 * Reads ballots from a spreadsheet or CSV file with a row for each ballot. There are two layouts:
 * - Each column is an answer, and its cells contain places, grades or points (`by-answer.ts`).
 * - Each column is a place, or the whole ballot, and its cells contain answers (`by-place.ts`).
 *
 * `columns.ts` chooses between them. All other columns and lines are named as left out.
 */
import { kindOf } from '../reading/headings.ts'
import { asciiDigits } from '../reading/numbers.ts'
import type { List } from '../reading/read.ts'
import {
  commentedRows,
  extraCells,
  type Row,
  rowsAs,
  type Sheet,
  type UnclearCell,
  unclearText,
} from '../reading/table.ts'
import { count } from '../text.ts'
import { columnsOption, optionText, withSentence } from './advice.ts'
import { byAnswer } from './by-answer.ts'
import { byPlace } from './by-place.ts'
import { isAmong, isEmptyPlace, isInvalidWord, placeIn, wordKey } from './cells.ts'
import { asCopies, type Choice, chooseColumns, isSettled } from './columns.ts'
import { canBeCopies, canBeIds, copiesIn, countsMarks, hasAmounts, isHeadedAsCopies } from './copies.ts'
import { isCopiesHeading, isLabel, subjectOf } from './headings.ts'
import { type Column, columnNamed, columnText, findColumn, rowText, type Table, tableOf } from './layout.ts'
import { fault, quote, type RankingOptions, type Rankings, refusing, someOf } from './rankings.ts'
import { fitOf, neededKind } from './roles.ts'
import { OWN_HEADING } from './write.ts'

/** Reads the ballots in a sheet. `text` is that of a CSV file. A fault names the line, or an option. */
export function tableRankings(list: List, options: RankingOptions, text: string = ''): Rankings {
  const shown = sheetOf(list, options.sheet)
  // A format can round places and points.
  const sheet = { ...shown, rows: rowsAs('stored', shown.rows).map(withAsciiNumbers) }
  const formulas = sheet.unclear?.filter((cell) => cell.fault === 'formula') ?? []
  const doubt = formulas.slice(0, 1).map(unclearText)
  const read = refusing(() => {
    const whole = tableOf(sheet.rows, options)
    doubt.push(...secondHeading(whole))
    return rankingsIn(whole, { list, sheet, text, formulas }, options)
  })
  if (!read.ok) fault([...new Set([...doubt, read.error.detail])].join('. Otherwise: '))
  return { ...read.value, warnings: [...doubt, ...(read.value.warnings ?? [])] }
}

/** Writes numbers such as "１２" or "١٢" with the digits 0 to 9, so that every check sees them as numbers. */
function withAsciiNumbers(row: Row): Row {
  const isOtherNumber = (cell: string): boolean => /^(?!\d+$)\p{Nd}+$/u.test(cell)
  if (!row.cells.some(isOtherNumber)) return row
  return { ...row, cells: row.cells.map((cell) => (isOtherNumber(cell) ? asciiDigits(cell) : cell)) }
}

/** Names the first row below the heading if it has no digit in a column in which all later rows have one. */
function secondHeading({ headingRow, rows, columns, number }: Table): readonly string[] {
  const hasDigit = (cell: string): boolean => /^\p{Nd}/u.test(cell)
  const differs = ({ cells: [top = '', ...below] }: Column): boolean => {
    const others = top === '' ? below : below.filter(Boolean)
    return !hasDigit(top) && others.length > 0 && others.every(hasDigit)
  }
  const words = rows[0]!.cells.filter(Boolean)
  if (headingRow === undefined || words.some((cell) => number(cell) !== undefined) || !columns.some(differs))
    return []
  return [
    `${rowText(rows[0]!)} is read as a ballot. If it is a heading, ` +
      'keep only one row of headings, with the names of the answers',
  ]
}

interface Source {
  readonly list: List
  readonly sheet: Sheet
  readonly text: string
  /** The formulas without a result. */
  readonly formulas: readonly UnclearCell[]
}

function rankingsIn(
  whole: Table,
  { list, sheet, text, formulas }: Source,
  options: RankingOptions,
): Rankings {
  const all = sheet.rows
  const isOwn = whole.columns[0]?.heading === OWN_HEADING
  const columns = whole.columns.slice(isOwn ? 1 : 0)
  const unwanted = namedColumns(whole, options.leaveOut, options)
  const table = { ...whole, columns: columns.filter((column) => !unwanted.includes(column)) }
  const headings = table.columns.map(({ heading }) => heading)
  const given = isOwn ? { ...options, answers: headings } : options
  refuseSums(table, given)
  const {
    used,
    answers,
    copies,
    doubts = [],
  }: Parts = isOwn ? { used: table.columns, answers: headings } : partsOf(table, options)
  const counted = new Set([...used, copies].map((column) => column?.at))
  const lost = formulas.find(
    ({ row, column }) => counted.has(column) && row >= (whole.headingRow?.number ?? 0),
  )
  if (lost !== undefined) fault(unclearText(lost))
  const counts = table.rows.map((row) => (copies === undefined ? 1 : copiesIn(row, copies, table)))
  const read =
    answers === undefined
      ? byPlace(table, used, counts, given)
      : byAnswer(table, { used, answers }, counts, given)
  const others = columns.filter((one) => one !== copies && !used.includes(one))
  for (const column of others) if (!unwanted.includes(column)) refuseInvalid(column, table)
  const absent = [...(options.leaveOut ?? []), ...(options.copies ?? [])].filter(
    (name) => !findColumn(whole, name),
  )
  const cast = table.rows.filter((_, i) => counts[i]! > 0)
  const hidden = table.rows.filter(({ isHidden }) => isHidden).length
  const remarks = [
    ...(list.encoding === undefined ? [] : [`encoding ${list.encoding}`]),
    ...(hidden === 0 ? [] : [`also counted: ${count(hidden, 'hidden row')}`]),
    ...(copies === undefined ? [] : [`each row counts as often as "${copies.name}" says`]),
  ]
  const start = [
    ...(sheet.name === undefined ? [] : [`only the sheet ${quote(sheet.name)} is counted`]),
    ...(table.hasHeading ? [] : [`it has no heading, so ${rowText(all[0]!)} counts as a ballot`]),
    ...(whole.headingRow && answers === undefined && !placeIn(used[0]!.heading)
      ? [`${rowText(whole.headingRow)} is the heading, and no ballot`]
      : []),
    ...(others.length === 0 ? [] : ['every row counts, whatever a column that is left out says']),
  ]
  return {
    ...read,
    isTable: true,
    account: [...read.account, ...start, ...remarks],
    leftOut: [...table.leftOut, ...others.map(columnText)],
    warnings: [
      ...(read.warnings ?? []),
      ...emptyRows(all.slice(all.indexOf(table.rows[0]!) - Number(table.hasHeading))),
      ...emptyEnd(text),
      ...absent.map((name) => `it has no column ${quote(name)}`),
      ...doubts,
      ...blankRows(cast, used, isOwn),
      ...shiftedRows(table, answers === undefined ? [] : used),
      ...joinedRows(table.rows),
      ...(used.some(({ at }) => at === 0) ? [] : possibleComments(table.rows)),
      ...others.flatMap((column) => labelledRows(column, table.rows)),
      ...others.flatMap((column) => repeatedVoters(column, table.rows)),
    ],
    isDoubtful: read.isDoubtful === true || remarks.length > 0,
  }
}

function sheetOf({ sheets }: List, wanted: string | undefined): Sheet {
  if (sheets.length === 0) fault('there is no ballot in it')
  const [sheet, ...others] = sheets.filter(
    ({ name }) => wanted === undefined || name === undefined || name.trim() === wanted.trim(),
  )
  if (sheet !== undefined && others.length === 0) return sheet
  const names = sheets.map(({ name = '' }) => quote(name))
  return fault(`it has the sheets ${names.join(', ')}; name one with --sheet`)
}

/** Matches headings that can stand for the number of a ballot, or for a number of ballots. */
const AMOUNT = /^(?:#|no\.?|number|total|sum|nombre|n[uú]mero|stimmzettel)$/i

function namedColumns(
  table: Table,
  names: readonly string[] | undefined,
  options: RankingOptions,
): readonly Column[] {
  const find = options.hasOtherFiles === true ? findColumn : columnNamed
  return (names ?? []).flatMap((name) => find(table, name) ?? [])
}

interface Parts extends Choice {
  readonly copies?: Column | undefined
  /** Warnings of columns that can mean something else. */
  readonly doubts?: readonly string[]
}

/** Chooses the columns with the votes, and the one that counts equal ballots. */
function partsOf(table: Table, options: RankingOptions): Parts {
  const [named, second] = namedColumns(table, options.copies, options)
  if (second !== undefined) fault('--copies names two of its columns; name only one')
  const places = (options.places ?? []).map((name) => columnNamed(table, name))
  const twice = places.find((one, i) => places.indexOf(one) < i)
  if (twice !== undefined)
    fault(`--places names ${columnText(twice)} twice; name each column once, by its heading or its number`)
  const headed = table.columns.filter((one) => !places.includes(one) && isHeadedAsCopies(one, options))
  const rest = table.columns.filter((one) => one !== named && !headed.includes(one))
  if (rest.length === 0)
    fault('no column is left for the votes; leave out fewer, or give --answers or --places')
  const orVotes = headed.map(
    (one) => `If ${columnText(one)} has the votes, give ${columnsOption('--places', one)}`,
  )
  const choice = refusing(() => chooseColumns({ ...table, columns: rest }, options))
  if (!choice.ok) fault(orVotes.reduce(withSentence, choice.error.detail))
  const { used, answers } = choice.value
  const isAnswer = (one: Column): boolean =>
    answers !== undefined &&
    !options.answers &&
    neededKind(options) === 'places' &&
    fitOf(one, used, table) === 'needed'
  const copies =
    named ??
    headed.find(
      (one) => headed.length === 1 && !canBeIds(one) && !countsMarks(one, used, table) && !isAnswer(one),
    )
  const others = rest.filter((one) => !used.includes(one))
  const piles = copies === undefined ? [...headed, ...others.filter((one) => canBeCopies(one, used))] : []
  const unclear = piles.find(({ heading }) => isCopiesHeading(heading) || AMOUNT.test(heading))
  if (unclear !== undefined && !isSettled(options)) {
    const all = table.columns.filter((one) => one === unclear || used.includes(one)).map((one) => one.heading)
    const asAnswer =
      answers === undefined
        ? `If it has the votes, give ${columnsOption('--places', unclear)}. `
        : `If it is an answer, give ${optionText('--answers', all)}. `
    fault(
      `${columnText(unclear)} is unclear. To count without it, give ` +
        `${columnsOption('--leave-out', unclear)}. ${asAnswer}${asCopies(unclear)}`,
    )
  }
  const hasVotes = ({ heading, texts }: Column): boolean =>
    !isLabel(heading) && texts.some(table.number) && texts.every((text) => table.number(text) !== undefined)
  const uncounted = copies === undefined ? new Set([...piles, ...others.filter(hasAmounts)]) : []
  const canBeTotals = answers !== undefined && neededKind(options) === 'points' && named === undefined
  const doubts = [
    ...(copies !== undefined && canBeTotals ? [multipliedText(copies)] : []),
    ...[...uncounted].map((one) => `each row counts once. ${asCopies(one)}`),
    ...others
      .filter((one) => isSettled(options) && hasVotes(one))
      .map((one) => `${columnText(one)} has numbers or marks, but is not counted`),
  ]
  return { used, ...(answers && { answers }), copies, doubts }
}

/** Warns that points are multiplied, because a row can have the totals of a precinct or a shareholder. */
function multipliedText(copies: Column): string {
  return (
    `the points in each row are multiplied by ${columnText(copies)}. If they are totals already, give ` +
    `${columnsOption('--leave-out', copies)}. Otherwise give ${columnsOption('--copies', copies)}`
  )
}

/** Refuses to leave out a column that calls ballots invalid, because they would count. */
function refuseInvalid(column: Column, { rows, number }: Table): void {
  const { heading, cells, texts } = column
  const asked = validityIn(heading)
  const isNo = (text: string): boolean => number(text) === 0 || /^[nf]$/i.test(text)
  const word = texts.find((text) => {
    const said = validityIn(text)
    return said === undefined ? asked === (isNo(text) ? 'valid' : 'invalid') : said === 'invalid'
  })
  if (word !== undefined)
    fault(
      `line ${rows[cells.indexOf(word)]!.number}: ${columnText(column)} has ${quote(word)}. If that calls ` +
        `the ballot invalid, delete such rows. Otherwise count them with ${columnsOption('--leave-out', column)}`,
    )
}

/** Maximum number of words in a heading or cell about validity. A longer text is a comment. */
const LABEL_WORDS_MAX = 3

/** Returns what a label such as "IsValid", "Spoiled ballot" or "not valid" calls a ballot. */
function validityIn(label: string): 'valid' | 'invalid' | undefined {
  const words: readonly string[] = label.replace(/^is(?=\p{L})/iu, '').match(/[\p{L}\p{M}]+/gu) ?? []
  if (words.length > LABEL_WORDS_MAX || label.includes('@')) return undefined
  const isValid = (word: string): boolean => /^(?:v[aá]lid[eo]?|gültig)$/i.test(word)
  const at = words.findIndex((word) => isValid(word) || isInvalidWord(word))
  if (at === -1) return undefined
  const isDenied = /^(?:no[nt]?|nicht)$/i.test(words[at - 1] ?? '')
  return isValid(words[at]!) === isDenied ? 'invalid' : 'valid'
}

const SUM = /^(?:(?:grand |sub)?totals?|sum|average|summe|gesamt|suma|totale|итого|всего|合計|المجموع):?$/i

/** Refuses a row that adds up other rows, because it would count as a ballot. */
function refuseSums({ rows, columns }: Table, { answers, grades }: RankingOptions): void {
  for (const row of rows) {
    const first = row.cells.findIndex((cell) => cell !== '')
    const label = row.cells[first] ?? ''
    const column = columns.find(({ at }) => at === first)
    if (column !== undefined && SUM.test(label) && !isAmong(label, answers) && !isAmong(label, grades))
      fault(
        `${rowText(row)} seems to add up other rows; delete it. If it is a ballot, name ${quote(label)} ` +
          `in --grades or --answers, or give ${columnsOption('--leave-out', column)}`,
      )
  }
}

/** Warns of rows that can be sums: a left-out column says so, or has a word among numbers or times. */
function labelledRows({ cells }: Column, rows: readonly Row[]): readonly string[] {
  const hasNumbers = 2 * cells.filter((cell) => /^\p{Nd}/u.test(cell)).length > cells.length
  const isSumLabel = (cell: string): boolean =>
    cell.split(' ').some((word) => SUM.test(word)) || (hasNumbers && /^\P{Nd}{2,}$/u.test(cell))
  const labelled = rows.filter((_, i) => isSumLabel(cells[i]!))
  if (labelled.length === 0) return []
  return [`counted as ballots: ${someOf(labelled.map(rowText))}. If a row sums up others, delete it`]
}

/** Warns of empty rows between ballots. They can be blank ballots, which change the quota. */
function emptyRows(rows: readonly Row[]): readonly string[] {
  const gaps = rows.slice(1).flatMap((next, i) => {
    const { number, lineCount = 1 } = rows[i]!
    const from = number + lineCount
    return from < next.number ? { from, size: next.number - from } : []
  })
  const empty = gaps.reduce((sum, { size }) => sum + size, 0)
  const lines = gaps.map(({ from, size }) => (size === 1 ? from : `${from} to ${from + size - 1}`))
  if (empty === 0) return []
  return [
    `not counted: ${count(empty, 'empty row')} between the ballots (line ${someOf(lines)}). ${AS_BLANK}`,
  ]
}

const AS_BLANK = 'To count a row as a blank ballot, write - in it'

/** Warns of the rows at the end of a text that have only separators. They can be blank ballots, too. */
function emptyEnd(text: string): readonly string[] {
  let end = text.length
  while (/[\s,;|"]/.test(text[end - 1] ?? '')) end--
  const [, ...lines] = text.slice(end).split('\n')
  const empty = lines.filter((line) => /^ *(?:[\t,;|]|"")/.test(line)).length
  return empty === 0 ? [] : [`not counted: ${count(empty, 'empty row')} after the last ballot. ${AS_BLANK}`]
}

/** Warns of rows with a text only outside the ballot's columns. They can be notes, or lack separators. */
function blankRows(rows: readonly Row[], used: readonly Column[], isOwn: boolean): readonly string[] {
  const meantBlank = isOwn ? /^(?:-|\d+)$/ : /^-$/
  const blank = rows
    .filter(({ cells }) => used.every(({ at }) => !cells[at]) && !meantBlank.test(cells.join('')))
    .map(rowText)
  if (blank.length === 0) return []
  return [
    `counted as blank ballots: ${someOf(blank)}. Delete a line that is a note, or add missing separators`,
  ]
}

/** Warns of rows that are wider than the heading, or that have a vote but end before one of `answers`. */
function shiftedRows({ rows, headingRow }: Table, answers: readonly Column[]): readonly string[] {
  const shifted = rows.filter((row) => {
    const extra = extraCells(row, headingRow)
    const endsEarly = extra < 0 && answers.some(({ at }) => at >= row.width!)
    return extra > 0 || (endsEarly && answers.some(({ at }) => !isEmptyPlace(row.cells[at] ?? '')))
  })
  if (shifted.length === 0) return []
  return [
    `more or fewer cells than the heading: ${someOf(shifted.map(rowText))}. ` +
      'Check that each vote is in its column',
  ]
}

/** Warns of rows with several lines. Two stray quotation marks can have joined ballots. */
function joinedRows(rows: readonly Row[]): readonly string[] {
  const joined = rows.filter(({ lineCount = 1 }) => lineCount > 1)
  if (joined.length === 0) return []
  return [
    `a ballot with several lines begins on line ${someOf(joined.map(({ number }) => number))}. ` +
      'If these lines are several ballots, remove the quotation marks that join them',
  ]
}

/** Warns of rows that someone may have tried to take out of the count. */
function possibleComments(rows: readonly Row[]): readonly string[] {
  const marked = commentedRows(rows).map(rowText)
  if (marked.length === 0) return []
  return [`counted despite # or //: ${someOf(marked)}. Delete a line that must not count`]
}

/** Warns if a column of addresses, names or ids has the same voter in several rows. */
function repeatedVoters(column: Column, rows: readonly Row[]): readonly string[] {
  const { heading, cells, texts } = column
  const hasNames = (subjectOf(heading) === 'id' || kindOf(heading) === 'name') && texts.length > 1
  if (!hasNames && !texts.some((text) => text.includes('@'))) return []
  const lines = new Map<string, number[]>()
  for (const [i, key] of cells.map(wordKey).entries()) {
    if (!lines.has(key)) lines.set(key, [])
    lines.get(key)!.push(rows[i]!.number)
  }
  const repeated = [...lines]
    .filter(([key, some]) => key !== '' && some.length > 1)
    .map(([key, some]) => `${quote(key)} (lines ${someOf(some)})`)
  if (repeated.length === 0) return []
  return [`${columnText(column)} has several rows for ${someOf(repeated)}. Each of these rows is counted`]
}
