/**
 * Chooses the columns that have the votes, by the first of these rules that applies:
 * 1. `--places` names them, or the answers are known and head them.
 * 2. The headings are places, or the rows of a form's question such as "Chair [Ann]".
 * 3. The cells name answers, in one column or in columns with a clear order.
 * 4. Each column is clearly an answer or clearly none (`roles.ts`).
 *
 * Every other sheet is refused, with the options for each way to read it.
 */

import { listText } from '../../../terminal/figures.ts'
import { columnsOption, optionText } from '../advice.ts'
import {
  areSameNames,
  canBeRank,
  isAmong,
  isEmptyRank,
  isInvalidWord,
  isStamp,
  isWholeNumber,
  memoizeCells,
  numberedHeading,
  rankIn,
  wordKey,
} from '../cells.ts'
import { isLabel, subjectOf } from '../headings.ts'
import { isStrictRanking, KINDS } from '../kinds.ts'
import { type BallotColumn, type BallotTable, columnNamed, columnText } from '../layout.ts'
import { LISTED_MAX, neededKind, numbered, quote, type RankingOptions, rejectFile } from '../rankings.ts'
import { isCounts } from './copies.ts'
import { canBeRanks, hasNames, numbersRows, rolesOf } from './roles.ts'

export interface ChosenColumns {
  readonly used: readonly BallotColumn[]
  /** The answer of each column. If it is missing, the columns are places, best first. */
  readonly answers?: readonly string[]
}

/** Whether the user has named the answers or the places. Then no other column is unclear. */
export function isSettled({ answers, places, isInherited }: RankingOptions): boolean {
  return places !== undefined || (answers !== undefined && isInherited !== true)
}

/** Returns the columns with the votes, or refuses the sheet. */
export function chooseColumns(table: BallotTable, options: RankingOptions): ChosenColumns {
  const { columns } = table
  const { places, answers } = options
  if (places !== undefined) return { used: namedPlaces(places, table) }
  const known = columns.filter((column) => isAmong(answerOf(column, answers), answers))
  if (known.length >= (answers?.length ?? 1)) return knownAnswers(known, table, options)
  const headed = headedAsPlaces(
    columns.filter((one) => !known.includes(one)),
    table,
  )
  const naming = columns.filter(
    (one) => !known.includes(one) && !isLabel(one.heading) && namesAny(one, answers),
  )
  if (known.length > 0 && naming.length === 0) return knownAnswers(known, table, options)
  if (
    headed.length === 0 &&
    known.some(({ heading, texts }) => !isLabel(heading) && texts.some(table.number))
  )
    refuseStrays(
      naming,
      'names answers, but other answers have columns of their own',
      'To count write-ins, give each a column.',
    )
  // "Choice 2" can be the name of an answer, but in a ranking "2nd choice" cannot.
  const canBeAnswers =
    neededKind(options) !== 'places' ||
    headed.every(({ heading }) => /\p{L}[ _#]?\d+(?![.\p{L}])/u.test(heading))
  const hasVotes = canBeAnswers && answers === undefined && !headed.some((one) => hasNames(one, table))
  if (headed.length > 1 && hasVotes)
    rejectFile(`its headings can be places or answers. ${asAnswers(headed)} ${asPlaces(headed)}`)
  if (headed.length > 0) return { used: headedPlaces(headed, table, options) }
  const roles = rolesOf(table, options)
  const possible = columns.filter((_, i) => roles[i] !== 'other')
  const words = columns.filter((column) => naming.includes(column) || hasNames(column, table))
  const numbers = possible.filter((column) => !words.includes(column))
  const asked = questionColumns(numbers).length > 0 ? questionColumns(columns) : []
  if (asked.length > 0 && naming.length === 0) {
    refuseQuestions(asked)
    const strays = numbers.filter(
      (one) => !asked.includes(one) && !isLabel(one.heading) && one.texts.some(table.number),
    )
    refuseStrays(
      strays,
      'has numbers or marks, but is no part of the question',
      asAnswers([...asked, ...strays]),
    )
    const names = asked.map((column) => answerOf(column))
    if (canBeRanks(names, options)) refusePlacesOrAnswers(asked)
    return { used: asked, answers: names }
  }
  refuseTurned(words, table, options)
  const open = words.filter((one) => columns.length === 1 || hasRankings(one) || !isLabel(one.heading))
  // An empty column can be an answer without votes, but not beside a column that has whole ballots.
  const rivals = open.some(hasBallots) ? numbers.filter(({ texts }) => texts.length > 0) : numbers
  if (
    open.length > 0 &&
    ((naming.length > 0 && table.hasHeading) || rivals.length < Math.max(2, open.length))
  )
    return { used: unheadedPlaces(open, numbers, table, options) }
  if (possible.length === 0)
    rejectFile(`no column seems to have votes. ${asAnswers(columns)} ${asPlaces(columns)} ${ONLY_THESE}`)
  if (!table.hasHeading) return unnamedAnswers(possible, table, options)
  if (answers !== undefined) return knownAnswers([], table, options)
  const marksInvalid = (one: BallotColumn): boolean =>
    possible.includes(one) && isInvalidWord(one.heading) && one.texts.some(table.number)
  return inferredAnswers(
    possible,
    columns.filter((one, i) => roles[i] === 'unclear' || marksInvalid(one)),
    table,
    options,
  )
}

/**
 * Returns the columns whose headings are places. A single place is not enough if it stands in a longer text,
 * such as "Why is that your first choice?", or if several columns have numbers, marks or grades.
 */
function headedAsPlaces(columns: readonly BallotColumn[], { number }: BallotTable): readonly BallotColumn[] {
  const headed = columns.filter(({ heading }) => rankIn(heading) !== undefined)
  const places = headed.map(({ heading }) => rankIn(heading)!)
  if (new Set(places.map(({ place }) => place)).size > 1) return headed
  const votes = columns.filter(({ heading, texts }) => !isLabel(heading) && texts.some(number))
  return votes.length > 1 || places.some(({ rest }) => rest !== '') ? [] : headed
}

/** Finds the named columns. A sheet's only heading stands for the whole ballot, which goes on to its right. */
function namedPlaces(places: readonly string[], table: BallotTable): readonly BallotColumn[] {
  const [first, ...others] = table.columns
  const isWhole =
    places.length === 1 && isAmong(first!.heading, places) && others.every((one) => !one.heading)
  return isWhole ? table.columns : places.map((name) => columnNamed(table, name))
}

/** Uses the columns that known answers head. If an answer has none, another column can be a misspelling. */
function knownAnswers(
  used: readonly BallotColumn[],
  table: BallotTable,
  options: RankingOptions,
): ChosenColumns {
  const { answers: all = [] } = options
  const answers = used.map((column) => answerOf(column, all))
  if (new Set(answers.map(wordKey)).size < used.length) refuseQuestions(used)
  const isComplete = all.every((name) => isAmong(name, answers))
  if (isComplete && isSettled(options)) return { used, answers }
  const roles = rolesOf(table, options)
  const strays = table.columns.filter(
    (one, i) =>
      !used.includes(one) &&
      roles[i] !== 'other' &&
      !(isComplete && (subjectOf(one.heading) || hasNames(one, table))),
  )
  const reason = `is none of the answers ${listText(all)}`
  if (used.length === 0)
    rejectFile(`${columnText(strays[0]!)} ${reason}; correct the name. ${asPlaces(strays)}`)
  refuseStrays(strays, reason, 'If it is one of them, correct the name.')
  return { used, answers }
}

function inferredAnswers(
  used: readonly BallotColumn[],
  unclear: readonly BallotColumn[],
  table: BallotTable,
  options: RankingOptions,
): ChosenColumns {
  const { number, rows } = table
  const first = used[0]!
  refuseStrays(
    used.filter(({ heading }) => heading === ''),
    'has no heading',
    'If it is an answer, write one.',
  )
  const isLone = used.length === 1 && !options.grades && !first.texts.every((text) => /^[x0-]$/i.test(text))
  const isRepeated = used.some(({ heading, texts }) => texts.includes(heading) && number(heading) !== 1)
  const answers = used.map(({ heading }) => heading)
  if (isLone || isRepeated || canBeRanks(answers, options)) refusePlacesOrAnswers(used)
  const isRanking = (cells: readonly string[]): boolean =>
    isStrictRanking(cells.map((cell) => number(cell) ?? Infinity))
  if (rows.length > 2 && used.every(({ cells }) => isRanking(cells))) {
    const rankings = rows.filter((_, row) => isRanking(used.map(({ cells }) => cells[row]!)))
    if (2 * rankings.length < rows.length) rejectFile(`${TURNED}. ${asAnswers(used)}`)
  }
  // The reader of the cells refuses a column that it cannot read, and names the cell.
  if (unclear.every(({ texts }) => texts.every((text) => number(text) !== undefined)))
    refuseStrays(unclear, 'can be an answer or something else', asAnswers(used))
  return { used, answers }
}

/** Uses the columns of numbers in a sheet without a heading. */
function unnamedAnswers(
  used: readonly BallotColumn[],
  table: BallotTable,
  options: RankingOptions,
): ChosenColumns {
  const { answers } = options
  const top = used.map(({ cells }) => cells[0]!).filter(Boolean)
  if (
    answers === undefined &&
    (used.length === 1 || needsHeading(table, options) || rolesOf(table, options).includes('unclear'))
  )
    rejectFile(
      `it has no heading, so its numbers can be votes or the numbers of answers. ${asAnswers(used)} ` +
        `${asPlaces(used)} If the first row has the answers, give ${optionText('--answers', top)}`,
    )
  if (answers !== undefined && used.length > answers.length)
    rejectFile(
      `it has no heading, and ${used.length} columns for ${answers.length} answers; name the other ` +
        `columns, as in ${columnsOption('--leave-out', ...used.slice(0, -answers.length))}`,
    )
  const isNumbering =
    top.length === used.length && (areSameNames(top, answers) || top.every((cell, i) => cell === `${i + 1}`))
  if (isNumbering && table.rows.slice(0, 2).some(({ cells }) => /^\p{L}[^\d@]*$/u.test(cells[0] ?? '')))
    rejectFile('its first row can be a heading or a ballot; write a heading with words, such as "Photo 1"')
  // An answer without votes has an empty column, which shifts the names of the others.
  const ids = used.find(numbersRows)
  if (ids !== undefined)
    rejectFile(
      `it has no heading, and ${columnText(ids)} can number the ballots; write a row with the answers' names`,
    )
  if (answers !== undefined && used.length < answers.length)
    rejectFile(
      `it has votes in ${used.length} columns, for ${answers.length} answers; write a row with their names`,
    )
  return { used, answers: numbered(used.length) }
}

/** Whether the numbers of a list without a heading can be those of answers, in all rows or in the first. */
function needsHeading({ columns, number }: BallotTable, { method = 'stv' }: RankingOptions): boolean {
  if (columns.some((column, i) => column.at !== i || numbersRows(column))) return true
  // A first row such as "Yes, No" above crosses is no ballot.
  const below = new Set(columns.flatMap(({ cells }) => cells.slice(1)))
  if (columns.every(({ cells: [top = ''] }) => /\p{L}/u.test(top) && !below.has(top))) return true
  if (!columns.some(({ texts }) => texts.some((text) => /\p{Nd}/u.test(text) && number(text)! > 1)))
    return false
  const first = columns.map(({ cells }) => Number(cells[0]))
  return ['places', 'marks'].includes(KINDS[method]) || first.every((one, i) => one > (first[i - 1] ?? 0))
}

const TURNED = 'it seems to have a column for each ballot; transpose the list so that each ballot is a row'

/** Refuses a sheet whose rows seem to be answers, or whose columns seem to be ballots. */
function refuseTurned(
  words: readonly BallotColumn[],
  { columns }: BallotTable,
  { answers }: RankingOptions,
): void {
  const numbers = columns.filter((column) => !words.includes(column))
  const ballots = columns.filter(({ heading }) => subjectOf(heading) === 'id' && /\d/.test(heading))
  if (ballots.length > 1)
    rejectFile(`${TURNED}. ${words.includes(ballots[0]!) ? asPlaces(ballots) : asAnswers(ballots)}`)
  const side = words.find(
    ({ heading, cells }) =>
      /^(?:[ck]andidat|option|answer|project)\w*$/i.test(heading) ||
      (cells.length === answers?.length && answers.every((name) => isAmong(name, cells))),
  )
  if (side !== undefined && numbers.filter(({ texts }) => !texts.every(isStamp)).length > 1)
    rejectFile(
      `${TURNED}. If the other columns are answers, give ${columnsOption('--leave-out', side)}. ` +
        asPlaces([side]),
    )
}

/** Matches a heading of an online form, such as "Rank the candidates [Ann]". */
const ASKED = /^(.*)\[([^[\]]+)\]$/s

function answerOf({ heading }: BallotColumn, answers?: readonly string[]): string {
  return isAmong(heading, answers) ? heading : (ASKED.exec(heading)?.[2]?.trim() ?? heading)
}

function questionOf({ heading }: BallotColumn): string | undefined {
  return ASKED.exec(heading)?.[1]?.trim()
}

/** Returns the columns of a form's questions, if one question has several. */
function questionColumns(columns: readonly BallotColumn[]): readonly BallotColumn[] {
  const asked = columns.filter((column) => questionOf(column) !== undefined)
  return new Set(asked.map(questionOf)).size < asked.length ? asked : []
}

function refuseQuestions(columns: readonly BallotColumn[]): void {
  const choices = [...new Set(columns.map(questionOf))].map((question) => {
    const others = columns.filter((column) => questionOf(column) !== question)
    return `For ${quote(question ?? '')}, give ${columnsOption('--leave-out', ...others)}`
  })
  if (choices.length > 1) rejectFile(`it has several questions. ${choices.join('. ')}`)
}

/** Sorts columns with headings such as "2nd choice". No other column may look like one more place. */
function headedPlaces(
  headed: readonly BallotColumn[],
  table: BallotTable,
  options: RankingOptions,
): readonly BallotColumn[] {
  if (options.grades !== undefined)
    rejectFile(`its headings are places, not answers with grades. ${asAnswers(headed)}`)
  const others = table.columns.filter((one) => !headed.includes(one) && !isLabel(one.heading))
  const isNext = (one: BallotColumn): boolean =>
    !isSettled(options) && one.at === headed.at(-1)!.at + 1 && hasBallots(one)
  const strays = others.filter(
    (one) =>
      hasNames(one, table) && (isNext(one) || sharesName(one, headed) || namesAny(one, options.answers)),
  )
  const all = table.columns.filter((one) => headed.includes(one) || strays.includes(one))
  refuseStrays(strays, 'names answers, but no place', asPlaces(all))
  const used = inOrder(headed, rankIn)
  if (!isSettled(options)) refuseStrays(others.filter(isCounts), 'has numbers')
  return used
}

/** Sorts columns of names that have no headings, or headings that differ only by a number. */
function unheadedPlaces(
  words: readonly BallotColumn[],
  numbers: readonly BallotColumn[],
  table: BallotTable,
  options: RankingOptions,
): readonly BallotColumn[] {
  const { answers } = options
  const isNamed = isSettled(options) && table.hasHeading && words.some((one) => namesAny(one, answers))
  const open = words.filter(
    (one) => !isNamed || namesAny(one, answers) || one.heading === '' || numberedHeading(one.heading),
  )
  const first = open[0]!
  if (!isNamed) {
    refuseGrades(open, table)
    const hasLists = first.texts.some((text) => /[>;]/.test(text))
    const strays = numbers.filter(({ heading, texts }) =>
      texts.length > 0 ? !(hasRankings(first) && isLabel(heading)) : open.length === 1 && !hasLists,
    )
    refuseStrays(strays, `has no names, unlike ${columnText(first)}`, `${asPlaces(open)} ${AS_VOTES}`)
  }
  const lists = open.filter(hasRankings)
  if (open.length === 1) return open
  if (lists.length === 1 && table.hasHeading && hasMostlyRankings(lists[0]!)) return lists
  // Places have answers in common. Districts, or the candidates for another office, have none.
  const apart = open.filter((one) => !sharesName(one, open) && !namesAny(one, answers))
  refuseStrays(apart, 'has no name in common with the other columns', `${asPlaces(open)} ${AS_VOTES}`)
  // The only heading can stand for the whole ballot, whose names go on in the next cells.
  if (open.slice(1).every(({ heading }) => heading === ''))
    return table.columns.filter(
      (column) => open.includes(column) || (column.heading === '' && column.texts.every(isEmptyRank)),
    )
  if (/\bpoint|punkt|punto|\bpts?\b|балл|点/i.test(first.heading))
    rejectFile(
      `${columnText(first)} seems to give points, so the highest number can be best. ` +
        asPlaces([...inOrder(open, numberedHeading)].reverse()),
    )
  const sorted = inOrder(open, numberedHeading)
  const namesPlace = canBeRank(first.heading) && !/vot|stimme/i.test(first.heading)
  if (sorted[0] !== first && !namesPlace)
    rejectFile(`the numbers in its headings can be places or points. ${asPlaces(open)}`)
  return sorted
}

function inOrder(columns: readonly BallotColumn[], read: typeof rankIn): readonly BallotColumn[] {
  const sorted = columns
    .map((column) => ({ column, place: 0, rest: '', ...read(column.heading) }))
    .sort((one, other) => one.place - other.place)
  if (sorted.some(({ place, rest }, i) => place !== i + 1 || rest !== sorted[0]!.rest))
    rejectFile(
      `the headings are not the places 1, 2 and so on of one ranking. ${asPlaces(columns)} ` +
        `${ONLY_THESE}. ${AS_VOTES} If that row is a ballot, name all answers with --answers`,
    )
  return sorted.map(({ column }) => column)
}

function hasMostlyRankings({ cells }: BallotColumn): boolean {
  return 2 * cells.filter((cell) => cell.includes('>')).length >= cells.length
}

/** Whether a column repeats a text or has lists of names, as ballots do and voters' names do not. */
function hasBallots({ cells, texts }: BallotColumn): boolean {
  return texts.length < cells.filter(Boolean).length || texts.some((text) => /[>;]/.test(text))
}

function hasRankings({ texts }: BallotColumn): boolean {
  return texts.some((text) => /\S ?> ?\S/.test(text))
}

/** Whether a cell of a column names one of the answers. A number does not, because it can be a vote. */
function namesAny({ texts }: BallotColumn, answers: readonly string[] = []): boolean {
  const keys = new Set(answers.map(wordKey).filter((key) => !/^\d+$/.test(key)))
  return (
    keys.size > 0 &&
    texts.some((text) => [text, ...text.split(/[>=;,|]/)].some((name) => keys.has(wordKey(name))))
  )
}

function sharesName(column: BallotColumn, columns: readonly BallotColumn[]): boolean {
  const keysOf = ({ texts }: BallotColumn): readonly string[] =>
    texts.flatMap((text) => (isEmptyRank(text) ? [] : text.split('=').map(wordKey)))
  const keys = new Set(keysOf(column))
  return columns.some((other) => other !== column && keysOf(other).some((key) => keys.has(key)))
}

/** Refuses words that many rows repeat. A ranking names each answer only once, so they can be grades. */
function refuseGrades(columns: readonly BallotColumn[], { rows }: BallotTable): void {
  const isWord = memoizeCells((cell: string) => !isEmptyRank(cell))
  const words = rows.map(({ cells }) => columns.map(({ at }) => cells[at] ?? '').filter(isWord))
  if (words.filter((row) => new Set(row).size < row.length).length <= rows.length / 4) return
  const grades = [...new Set(words.flat())].slice(0, LISTED_MAX)
  rejectFile(
    `its cells seem to have grades; name them, best first: ${optionText('--grades', grades)}. ` +
      asPlaces(columns),
  )
}

const ONLY_THESE = 'Delete from the option what does not belong there'

function asAnswers(columns: readonly BallotColumn[]): string {
  const headings = columns.map(({ heading }) => heading).filter(Boolean)
  const answers = headings.length > 0 ? headings : numbered(columns.length)
  return `If all of these are answers, give ${optionText('--answers', answers)}.`
}

function asPlaces(columns: readonly BallotColumn[]): string {
  return `If the cells name answers, give ${columnsOption('--places', ...columns)}, with the best place first.`
}

/** Says how to mend votes that were taken for names, such as "1 (best)". */
const AS_VOTES = 'If the headings are answers, write marks as x, and numbers without words.'

/** Refuses columns that can be read in both layouts. */
function refusePlacesOrAnswers(columns: readonly BallotColumn[]): never {
  rejectFile(
    `${columnText(columns[0]!)} can be a place or an answer. ${asAnswers(columns)} ${asPlaces(columns)}`,
  )
}

/** Refuses to leave out columns unasked. `otherwise` says how to count them. */
function refuseStrays(strays: readonly BallotColumn[], reason: string, otherwise?: string): void {
  if (strays.length === 0) return
  const listed = strays.slice(0, LISTED_MAX)
  const ways = listed.map(
    (one) => `To count without ${columnText(one)}, give ${columnsOption('--leave-out', one)}.`,
  )
  const counts = listed.filter(({ cells }) =>
    cells.every((cell) => isWholeNumber(cell) && Number(cell) !== 0),
  )
  const copies = counts.slice(0, 1).map(asCopies)
  rejectFile([`${columnText(strays[0]!)} ${reason}.`, ...ways, otherwise ?? [], ...copies].flat().join(' '))
}

/** Says how to count each row as often as a column says. */
export function asCopies(column: BallotColumn): string {
  const option = columnsOption('--copies', column)
  return `If ${columnText(column)} counts equal ballots, head it "ballots" or give ${option}`
}
