/**
 * Reads ballots from a spreadsheet or CSV file with a row for each ballot. There are two layouts:
 * - Each column is an answer, and its cells contain places, grades or points (`by-answer.ts`).
 * - Each column is a place, or the whole ballot, and its cells contain answers (`by-place.ts`).
 *
 * All other columns and lines are named as left out.
 */
import { headingKey, kindOf } from '../reading/headings.ts'
import type { List } from '../reading/read.ts'
import { commentedRows, extraCells, type Row, type Sheet } from '../reading/table.ts'
import { count } from '../text.ts'
import { byAnswer } from './by-answer.ts'
import { byPlace, placeColumns, unclearCopies } from './by-place.ts'
import { isAmong, isEmptyPlace, isInvalidWord, wordKey } from './cells.ts'
import { isCopiesHeading, subjectOf } from './headings.ts'
import {
  type Column,
  columnNamed,
  columnText,
  isRising,
  leaveOutText,
  numbersRows,
  rowText,
  type Table,
  tableOf,
} from './layout.ts'
import { fault, quote, type RankingOptions, type Rankings, someOf } from './rankings.ts'
import { OWN_HEADING } from './write.ts'

/** Reads the ballots in a sheet. `text` is that of a CSV file. A fault names the line, or an option. */
export function tableRankings(list: List, options: RankingOptions, text: string = ''): Rankings {
  const sheet = sheetOf(list, options.sheet)
  const all = sheet.rows
  const whole = tableOf(all, options)
  const isOwn = whole.columns[0]?.heading === OWN_HEADING
  const unwanted = (options.leaveOut ?? []).map((name) => columnNamed(whole, name))
  const wanted = whole.columns.slice(isOwn ? 1 : 0).filter((column) => !unwanted.includes(column))
  const given = isOwn ? { ...options, answers: wanted.map(({ heading }) => heading) } : options
  const copies = copiesColumn(wanted, given)
  const counts = whole.rows.map((row) => (copies === undefined ? 1 : copiesIn(row, copies, whole)))
  const table = { ...whole, columns: wanted.filter((column) => column !== copies) }
  refuseSums(table, given)
  const places = isOwn ? undefined : placeColumns(table, given)
  const { used, ...read } =
    places === undefined ? byAnswer(table, counts, given) : byPlace(table, places, counts, given)
  const others = whole.columns.slice(isOwn ? 1 : 0).filter((one) => one !== copies && !used.includes(one))
  for (const column of others.filter((one) => !unwanted.includes(one))) {
    refuseInvalid(column, table)
    if (copies === undefined && AMOUNT.test(column.heading) && canBeCopies(column, used))
      unclearCopies(column)
  }
  if (copies !== undefined && countsMarks(copies, used, table)) unclearCopies(copies)
  const piles = others.filter(
    (one) => copies === undefined && !unwanted.includes(one) && canBeCopies(one, used),
  )
  const cast = table.rows.filter((_, i) => counts[i]! > 0)
  const hidden = table.rows.filter(({ isHidden }) => isHidden).length
  const remarks = [
    ...(list.encoding === undefined ? [] : [`encoding ${list.encoding}`]),
    ...(hidden === 0 ? [] : [`also counted: ${count(hidden, 'hidden row')}`]),
    ...(copies === undefined ? [] : [`each row counts as often as "${copies.heading}" says`]),
  ]
  const start = [
    ...(sheet.name === undefined ? [] : [`only the sheet ${quote(sheet.name)} is counted`]),
    ...(table.hasHeading ? [] : [`it has no heading, so ${rowText(all[0]!)} counts as a ballot`]),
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
      ...piles.map(
        (one) => `each row counts once. If ${columnText(one)} counts equal ballots, head it "ballots"`,
      ),
      ...blankRows(cast, used, isOwn),
      ...shiftedRows(table, places === undefined ? used : []),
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

/** Finds the column that says how many equal ballots each row stands for. */
function copiesColumn(columns: readonly Column[], { answers }: RankingOptions): Column | undefined {
  const [copies, other] = columns.filter(
    ({ heading, texts }) =>
      isCopiesHeading(heading) && !isAmong(heading, answers) && texts.some((text) => /^\p{Nd}/u.test(text)),
  )
  if (other !== undefined)
    fault(`"${copies!.heading}" and "${other.heading}" both count ballots; name one with --leave-out`)
  if (copies !== undefined && canBeIds(copies)) unclearCopies(copies)
  return copies
}

/** Whether a column that seems to count equal ballots can number the rows instead. */
function canBeIds(column: Column): boolean {
  const heading = headingKey(column.heading)
  if (heading === 'ballots') return false
  const namesOneVote = ['vote', 'stimme', 'voto', 'stem', 'голос'].includes(heading)
  if (namesOneVote || column.heading.endsWith('#')) return column.texts.length > 1
  return ['voters', 'papers'].includes(heading) ? isRising(column) : numbersRows(column)
}

/** Matches headings that can stand for the number of a ballot, or for a number of ballots. */
const AMOUNT = /^(?:#|no\.?|number|total|sum|nombre|n[uú]mero|stimmzettel)$/i

/** Whether a column that seems to count equal ballots has the number of marks in each row instead. */
function countsMarks({ heading, cells }: Column, used: readonly Column[], { number }: Table): boolean {
  const marksIn = (row: number): number => used.filter((one) => number(one.cells[row]!) !== 0).length
  const isMarks = cells.every((cell, row) => number(cell) === marksIn(row))
  return isMarks && !/ballots|papers|voters|weight/i.test(heading) && cells.some((cell) => number(cell) !== 1)
}

/** Whether a column that is left out can say how often each of the different ballots was cast. */
function canBeCopies({ cells }: Column, used: readonly Column[]): boolean {
  if (!cells.every((cell) => /^\d+$/.test(cell))) return false
  const numbers = cells.map(Number).sort((one, other) => one - other)
  const ballots = new Set(cells.map((_, row) => used.map((one) => one.cells[row]).join('\n')))
  return ballots.size === cells.length && numbers.some((one, i) => one !== numbers[0]! + i)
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
        `the ballot invalid, delete such rows. Otherwise count them with ${leaveOutText(column)}`,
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

function copiesIn({ number: line, cells }: Row, column: Column, { number }: Table): number {
  const cell = cells[column.at] ?? ''
  return (
    (/^\p{Nd}/u.test(cell) ? number(cell) : undefined) ??
    fault(
      `line ${line}: ${quote(cell)} in ${columnText(column)} is no number of ballots; correct it, ` +
        `give ${leaveOutText(column)}, or name all answers with --answers`,
    )
  )
}

const SUM = /^(?:(?:grand |sub)?totals?|sum|average|summe|gesamt|suma|totale|итого|всего|合計|المجموع):?$/i

/** Refuses a row that adds up other rows, because it would count as a ballot. */
function refuseSums({ rows, columns }: Table, { answers, grades }: RankingOptions): void {
  const row = rows.find(({ cells }) => {
    const first = cells.findIndex((cell) => cell !== '')
    const label = columns.some(({ at }) => at === first) ? cells[first]! : ''
    return SUM.test(label) && !isAmong(label, answers) && !isAmong(label, grades)
  })
  if (row !== undefined)
    fault(
      `${rowText(row)} seems to add up other rows; delete it. If it is a ballot, say what its first cell ` +
        'is with --grades, --answers or --leave-out',
    )
}

/** Warns of rows that can be sums: a left-out column says so, or has a word among numbers or times. */
function labelledRows({ cells }: Column, rows: readonly Row[]): readonly string[] {
  const hasNumbers = 2 * cells.filter((cell) => /^\p{Nd}/u.test(cell)).length > cells.length
  const isLabel = (cell: string): boolean =>
    cell.split(' ').some((word) => SUM.test(word)) || (hasNumbers && /^\P{Nd}{2,}$/u.test(cell))
  const labelled = rows.filter((_, i) => isLabel(cells[i]!))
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
