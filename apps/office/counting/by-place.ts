/**
 * Reads spreadsheets whose cells name answers: a column for each place, or one column for the whole
 * ballot.
 */
import { kindOf } from '../reading/headings.ts'
import { canBeAnswer, TURNED } from './by-answer.ts'
import { isAmong, isEmptyPlace, isStamp, numberedHeading, placeIn, remembering, wordKey } from './cells.ts'
import { isRankingHeading, subjectOf } from './headings.ts'
import { type Column, columnNamed, columnText, leaveOutText, type Table } from './layout.ts'
import { namedBallots } from './names.ts'
import { fault, LISTED_MAX, quote, type RankingOptions, type Rankings, someOf } from './rankings.ts'

const NAME_THEM = 'name the columns of the places, from the first to the last, with --places'

/** Returns the columns that name answers, best place first; undefined if the columns are answers. */
export function placeColumns(table: Table, options: RankingOptions): readonly Column[] | undefined {
  const { columns, number } = table
  if (options.places !== undefined) return options.places.map((name) => columnNamed(table, name))
  if (columns.some(({ heading }) => isAmong(heading, options.answers) && !/^\d+$/.test(heading)))
    return undefined
  const headed = columns.filter(({ heading }) => placeIn(heading) !== undefined)
  const lists = columns.filter(({ texts }) => texts.some((text) => /\S ?> ?\S/.test(text)))
  const hasNames = ({ cells }: Column): boolean => {
    const written = cells.filter(remembering((cell) => !isEmptyPlace(cell)))
    const isName = remembering((cell: string) => number(cell) === undefined && /\p{L}/u.test(cell))
    return written.filter(isName).length * 2 >= Math.max(1, written.length)
  }
  const named = columns.filter((column) => hasNames(column) && !column.texts.every(isStamp))
  if (headed.length > 0) {
    if (options.grades !== undefined)
      fault(`its headings are places, not answers with grades; name all answers with --answers`)
    return headedPlaces(headed, named, columns)
  }
  const numbers = columns.filter((one) => !named.includes(one) && one.texts.some((text) => !isStamp(text)))
  if (isTurned(named, numbers))
    fault(`${TURNED}, or name all answers with --answers, or the places with --places`)
  const open = columns.length === 1 ? named : named.filter((one) => lists.includes(one) || !isAboutVoter(one))
  const answers = numbers.filter((column) => canBeAnswer(column, table, options))
  if (open.length === 0 || (answers.length > 1 && answers.length >= open.length)) return undefined
  refuseGrades(open, table)
  if (answers.length > 0)
    fault(
      `${columnText(answers[0]!)} has numbers, but ${columnText(open[0]!)} has words; correct the cells, ` +
        `or ${NAME_THEM}. A column that says how many ballots a row stands for needs the heading "ballots"`,
    )
  const empty = columns.find((column) => column.texts.length === 0 && !isAboutVoter(column))
  const hasLists = open[0]!.texts.some((text) => /[>;]/.test(text))
  if (open.length === 1 && empty !== undefined && !hasLists)
    fault(`${columnText(empty)} is empty, so the headings can be answers; write marks as x, or ${NAME_THEM}`)
  if (open.length === 1) return open
  if (lists.length === 1 && table.hasHeading) return lists
  return unheadedPlaces(open, table, options)
}

function isAboutVoter({ heading }: Column): boolean {
  return subjectOf(heading) !== undefined || (kindOf(heading) ?? 'weight') !== 'weight'
}

/** Whether the headings say that the rows are answers, or the columns ballots. */
function isTurned(named: readonly Column[], numbers: readonly Column[]): boolean {
  const isBallot = ({ heading }: Column): boolean => subjectOf(heading) === 'id' && /\d/.test(heading)
  const isAnswers = ({ heading }: Column): boolean =>
    /^(?:[ck]andidat|option|answer|project)\w*$/i.test(heading)
  return [...named, ...numbers].filter(isBallot).length > 1 || (numbers.length > 1 && named.some(isAnswers))
}

/** Sorts columns with headings such as "2nd choice". No other column may look like one more place. */
function headedPlaces(
  headed: readonly Column[],
  named: readonly Column[],
  all: readonly Column[],
): readonly Column[] {
  const isSuspect = (one: Column): boolean => !headed.includes(one) && !isAboutVoter(one)
  const stray = named.find((one) => isSuspect(one) && sharesName(one, headed))
  if (stray !== undefined)
    fault(`${columnText(stray)} names answers, but no place; give ${leaveOutText(stray)}, or ${NAME_THEM}`)
  const counting = all.find((one) => isSuspect(one) && isCounts(one))
  if (counting !== undefined) unclearCopies(counting)
  return inOrder(headed, placeIn)
}

/** Refuses a column that may or may not have the number of equal ballots. */
export function unclearCopies(column: Column): never {
  return fault(
    `${columnText(column)} has numbers. If they say how many ballots a row stands for, head it ` +
      `"ballots"; otherwise give ${leaveOutText(column)}`,
  )
}

/** Whether a column has numbers, other than the numbers of the rows. */
function isCounts({ cells, texts }: Column): boolean {
  const isRunning = cells.every((cell, i) => Number(cell) === Number(cells[0]) + i) && Number(cells[0]) <= 1
  return !isRunning && texts.length > 0 && texts.every((text) => /^\d+$/.test(text))
}

/** Sorts columns that have no headings, or headings that differ only by a number. */
function unheadedPlaces(open: readonly Column[], table: Table, options: RankingOptions): readonly Column[] {
  // Places have answers in common. Districts, or the candidates for another office, have none.
  const apart = open.find((column) => !sharesName(column, open))
  if (apart !== undefined && options.answers === undefined)
    fault(
      `${columnText(apart)} has no name in common with the other columns; give ${leaveOutText(apart)}, ` +
        `or ${NAME_THEM}`,
    )
  // The only heading can stand for the whole ballot, whose names go on in the next cells.
  if (open.slice(1).every(({ heading }) => heading === ''))
    return table.columns.filter(
      (column) => open.includes(column) || (column.heading === '' && column.texts.every(isEmptyPlace)),
    )
  if (/\bpoint|punkt|punto|\bpts?\b|балл|点/i.test(open[0]!.heading))
    fault(`${columnText(open[0]!)} seems to give points, so the highest number can be best; ${NAME_THEM}`)
  return inOrder(open, numberedHeading)
}

function inOrder(columns: readonly Column[], read: typeof placeIn): readonly Column[] {
  const sorted = columns
    .map((column) => ({ column, place: 0, rest: '', ...read(column.heading) }))
    .sort((one, other) => one.place - other.place)
  if (sorted.some(({ place, rest }, i) => place !== i + 1 || rest !== sorted[0]!.rest)) {
    const headings = someOf(columns.map(({ heading }) => quote(heading)))
    fault(
      `the headings ${headings} are not the places 1, 2 and so on of one ranking; ${NAME_THEM}. ` +
        'If that row is a ballot, name all answers with --answers',
    )
  }
  return sorted.map(({ column }) => column)
}

function sharesName(column: Column, columns: readonly Column[]): boolean {
  const keysOf = ({ texts }: Column): readonly string[] =>
    texts.flatMap((text) => (isEmptyPlace(text) ? [] : text.split('=').map(wordKey)))
  const keys = new Set(keysOf(column))
  return columns.some((other) => other !== column && keysOf(other).some((key) => keys.has(key)))
}

/** Refuses words that many rows repeat. A ranking names each answer only once, so they can be grades. */
function refuseGrades(columns: readonly Column[], { rows }: Table): void {
  const isWord = remembering((cell: string) => !isEmptyPlace(cell))
  const words = rows.map(({ cells }) => columns.map(({ at }) => cells[at] ?? '').filter(isWord))
  if (words.filter((row) => new Set(row).size < row.length).length <= rows.length / 4) return
  const grades = [...new Set(words.flat())].slice(0, LISTED_MAX).join(', ')
  fault(`its cells seem to have grades; name them, best first: --grades "${grades}". Otherwise ${NAME_THEM}`)
}

/** Reads the columns in `used` as the places of each ballot. Row `i` stands for `counts[i]` ballots. */
export function byPlace(
  { rows }: Table,
  used: readonly Column[],
  counts: readonly number[],
  options: RankingOptions,
): Rankings & { readonly used: readonly Column[] } {
  const first = used[0]!
  const isHeaded = options.places === undefined && placeIn(first.heading) !== undefined
  const separator = used.length === 1 && !isHeaded ? separatorIn(first, options) : undefined
  const divided = remembering((cell: string) =>
    separator === undefined || isAmong(cell, options.answers) ? [cell] : cell.split(separator),
  )
  const entries = rows.map(({ number, cells }, i) => ({
    line: number,
    count: counts[i]!,
    cells: used.flatMap(({ at }) => divided(cells[at] ?? '')),
  }))
  const read = namedBallots(entries, options.answers)
  const isRanked = isHeaded || separator === '>' || isRankingHeading(first.heading)
  // A form's ranking has all answers in each cell. Its check boxes have only some, in no order of preference.
  const isPartial = read.ballots.some((ballot) => ballot.includes(0) && ballot.includes(1))
  const isTicked = isPartial && (separator === undefined ? first.heading.endsWith('?') : first.heading !== '')
  const kind = isRanked ? 'places' : isTicked ? 'marks' : 'names'
  return {
    ...read,
    used,
    kind: options.places === undefined ? kind : 'names',
    account: [`a row for each ballot, with its answers in ${someOf(used.map(columnText))}`, ...read.account],
  }
}

/** Returns the sign between the names in the cells of a column, if there is one. */
function separatorIn(column: Column, { answers }: RankingOptions): string | undefined {
  const separator = ['>', ';', ','].find((sign) => column.texts.some((text) => text.includes(sign)))
  if (separator !== ',' || answers !== undefined) return separator
  // Names such as "Weiß, Jörg" give pairs of parts, whose second part never begins a cell.
  const rows = column.texts.map((text) => text.split(',').map(wordKey))
  if (rows.every((row) => row.length % 2 === 0)) {
    const firsts = new Set(rows.map((row) => row[0]))
    if (!rows.some((row) => firsts.has(row[1])))
      fault(`${quote(column.texts[0]!)} can be one name or several; name all answers with --answers`)
  }
  return separator
}
