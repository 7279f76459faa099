/**
 * Reads spreadsheets that have one column for each answer. Each cell holds the answer's place, grade or
 * points. If a column can be an answer or something else, the list is refused.
 */
import type { Ballot } from '../../../core/election/counting/index.ts'
import { kindOf } from '../reading/headings.ts'
import { canBePlace, isAmong, isMark, isStamp, placeIn, remembering } from './cells.ts'
import { listText } from './figures.ts'
import { subjectOf } from './headings.ts'
import { isStrictRanking, KINDS } from './kinds.ts'
import {
  type Column,
  columnText,
  isRising,
  leaveOutText,
  numbersRows,
  rowText,
  type Table,
} from './layout.ts'
import {
  AS_COPIES,
  ballotsOf,
  fault,
  numbered,
  quote,
  type RankingOptions,
  type Rankings,
  someOf,
} from './rankings.ts'

/** Reads the columns of answers, and returns them in `used`. Row `i` stands for `counts[i]` ballots. */
export function byAnswer(
  table: Table,
  counts: readonly number[],
  options: RankingOptions,
): Rankings & { readonly used: readonly Column[] } {
  const { hasHeading, rows, columns, number } = table
  if (!hasHeading && options.answers === undefined && needsHeading(table, options))
    fault(
      'it has no heading, so its numbers can be places or the numbers of answers; name the answers of the ' +
        'columns with --answers "Ann, Bob", or the columns of the places with --places "1, 2"',
    )
  const used = columns.filter((column) => canBeAnswer(column, table, options))
  if (used.length === 0) fault('no column has places, grades or points; psephos count --help shows a list')
  const namesRows = ({ cells }: Column): boolean =>
    cells.length === options.answers?.length && options.answers.every((name) => isAmong(name, cells))
  const side = hasHeading ? undefined : columns.find((one) => !used.includes(one) && namesRows(one))
  if (side !== undefined) fault(`${TURNED}, or give ${leaveOutText(side)}`)
  const answers = hasHeading ? namesOf(used, options) : numbered(used.length)
  const twice = answers.find((name, i) => isAmong(name, answers.slice(0, i)))
  if (twice !== undefined) fault(`two columns are headed ${quote(twice)}; rename one`)
  const ballots = rows.map(({ cells, number: line }) =>
    used.map(
      (column, i) =>
        number(cells[column.at] ?? '') ??
        fault(
          `line ${line}: ${quote(cells[column.at]!)} for ${answers[i]} ` +
            (options.grades ? 'is none of the grades; ' : 'is neither a whole number nor a mark; ') +
            `correct the cell, give ${leaveOutText(column)}, or name the words for grades, best first: ` +
            '--grades "Good, Fair, Poor"',
        ),
    ),
  )
  refuseCrosses(table, used)
  const sums = hasSumRow(ballots, options) ? [`${rowText(rows.at(-1)!)} adds up the other rows`] : []
  if (options.answers === undefined) {
    refuseUnclear(table, used, ballots, options)
    if (sums.length > 0) fault(`${sums[0]}; delete it. If it is a ballot, name all answers with --answers`)
  }
  const hasOrdinals = options.grades === undefined && used.some(({ texts }) => texts.some(placeIn))
  const unmarked = answers.filter((_, i) => ballots.every((ballot) => ballot[i] === 0))
  const isWord = (text: string): boolean => isAmong(text, options.grades) && !/^\d+$/.test(text)
  const entries = ballots.map((ballot, i) => ({ ballot, line: rows[i]!.number, count: counts[i]! }))
  const names = hasHeading ? answers : (options.answers ?? answers)
  return {
    ...ballotsOf(entries, answers),
    ...(used.some(({ texts }) => texts.some(isWord)) && { kind: 'grades', grades: options.grades ?? [] }),
    ...(hasOrdinals && { kind: 'places' }),
    used,
    isUnnamed: !hasHeading,
    account: [`a row for each ballot, a column for each answer: ${listText(names)}`],
    warnings: [
      ...(unmarked.length === 0 || options.answers !== undefined
        ? sums.map((text) => `${text}, but counts as a ballot`)
        : [`no ballot marks ${listText(unmarked)}. If a column is no answer, name it with --leave-out`]),
      ...(hasPlaces(options) ? runTogether(table, ballots) : []),
    ],
  }
}

/** Warns of ballots whose best place is beyond the last one, such as 213 for 2, 1, 3. */
function runTogether({ rows }: Table, ballots: readonly Ballot[]): readonly string[] {
  const isBeyond = (ballot: Ballot): boolean =>
    ballot.some((place) => place > 0) && ballot.every((place) => place === 0 || place > ballot.length)
  const odd = rows.filter((_, i) => isBeyond(ballots[i]!)).map(rowText)
  if (odd.length === 0) return []
  return [`the best place exceeds the number of answers in ${someOf(odd)}. Write each place in its own cell`]
}

/** Whether the numbers of a list without a heading can be those of answers, in all rows or in the first. */
function needsHeading({ columns, number }: Table, { method = 'stv' }: RankingOptions): boolean {
  if (columns.some((column, i) => column.at !== i || numbersRows(column))) return true
  // A first row such as "Yes, No" above crosses is no ballot.
  const below = new Set(columns.flatMap(({ cells }) => cells.slice(1)))
  if (columns.every(({ cells: [top = ''] }) => /\p{L}/u.test(top) && !below.has(top))) return true
  if (!columns.some(({ texts }) => texts.some((text) => /\p{Nd}/u.test(text) && number(text)! > 1)))
    return false
  const first = columns.map(({ cells }) => Number(cells[0]))
  return ['places', 'marks'].includes(KINDS[method]) || first.every((one, i) => one > (first[i - 1] ?? 0))
}

/** Refuses a cross beside a tick or a first place. There, it can mean "no". */
function refuseCrosses({ rows, number }: Table, used: readonly Column[]): void {
  const isCross = (cell: string): boolean => /^[x×]$/i.test(cell)
  if (!used.some(({ texts }) => texts.some(isCross))) return
  for (const row of rows) {
    const marks = used.map(({ at }) => row.cells[at] ?? '').filter((cell) => number(cell) === 1)
    if (marks.some(isCross) && !marks.every(isCross))
      fault(
        `${rowText(row)} has a cross that can mean yes or no; write 1 for yes, and nothing for no. ` +
          'If a column is no answer, name it with --leave-out',
      )
  }
}

/** Whether a column can be an answer. Only the columns for which this is false are left out unasked. */
export function canBeAnswer(column: Column, table: Table, options: RankingOptions): boolean {
  const { heading, texts } = column
  if (isAmong(heading, options.answers) || innerName(heading) !== undefined) return true
  const subject = subjectIn(column, table)
  const numbers = texts.map(table.number)
  if (subject !== undefined && options.answers !== undefined) return false
  if (subject === 'remark' && hasOwnCodes(column, table, options)) return false
  if (numbers.every((number) => number === 0)) return subject === undefined && kindOf(heading) !== 'name'
  if (numbers.every((number) => number !== undefined)) return !isSerial(column, table, options)
  if (texts.every(isStamp)) return false
  // The other texts can be places, points or grades that are mistyped, or written in words.
  const numeric = texts.filter((text) => table.number(text) || (SHORT.test(text) && !isStamp(text))).length
  if (subject !== undefined || kindOf(heading) !== undefined)
    return subject !== 'id' && numeric * 2 >= texts.length
  const namesVoters = column.at === 0 && texts.length === table.rows.length && texts.length > 2
  if (namesVoters && hasPlaces(options)) return numeric > 0
  const hasWords = options.grades !== undefined || texts.every((text) => /^\p{L}+$/u.test(text))
  return numeric > 0 || (hasWords && options.answers === undefined)
}

/** Whether a column has codes such as "1A" or "B", unlike the columns of the answers. */
function hasOwnCodes(column: Column, { columns, number }: Table, { grades }: RankingOptions): boolean {
  const isCode = (text: string): boolean =>
    /\p{L}/u.test(text) && SHORT.test(text) && !placeIn(text) && !isMark(text) && !isAmong(text, grades)
  const others = columns.filter(({ heading }) => subjectOf(heading) === undefined)
  const hasVotes = others.some(({ texts }) => texts.some((text) => (number(text) ?? 0) > 0))
  const hasMostlyCodes = 2 * column.texts.filter(isCode).length > column.texts.length
  return hasVotes && hasMostlyCodes && !others.some(({ texts }) => texts.some(isCode))
}

/** Matches a cell that can be a mark or a number in a form that the reader does not know. */
const SHORT = /^(?:.|[IVX]+|[-+−(]?\p{N}[\p{N}.,/ ]*\S{0,7})$/u

/** Returns the subject of a column's heading. Beside "Yes", "No" is an answer and not a number. */
function subjectIn({ heading }: Column, { columns }: Table): ReturnType<typeof subjectOf> {
  return /^no$/i.test(heading) && columns.some((one) => isMark(one.heading)) ? undefined : subjectOf(heading)
}

/** Maximum points on the usual scales. Ids up to this number can be points, unless they count the rows. */
const USUAL_POINTS_MAX = 100

/** Whether a column of numbers identifies ballots or districts. */
function isSerial(column: Column, table: Table, options: RankingOptions): boolean {
  const subject = subjectIn(column, table)
  const numbers = column.texts.map((text) => table.number(text)!).sort((one, other) => one - other)
  const isDistinct = numbers.length === table.rows.length
  const isRunning = isDistinct && numbers.at(-1)! - numbers[0]! === numbers.length - 1
  // A heading such as "Key", "No" or "Line 5" can also be an answer.
  const isClearId =
    /^(?:nr\.?|member|voter|\D+ \D{2,}|\D*(?:#|id|nummer))$/i.test(column.heading) && isDistinct
  const exceedsMarks = options.method === 'approval' && isDistinct && numbers.at(-1)! > 1
  if (subject === 'id' && (isClearId || exceedsMarks || isRising(column))) return true
  if (subject === 'id' && isDistinct && (isRunning || numbers.at(-1)! > USUAL_POINTS_MAX)) return true
  if (table.hasHeading && column.at === 0 && !hasPlaces(options) && numbersRows(column)) return true
  if (table.hasHeading && column.heading === '' && column.at === 0) return isRunning
  const median = numbers[numbers.length >> 1]!
  const isNoPlace = isRunning ? numbers.length > table.columns.length : median > table.columns.length
  return hasPlaces(options) && isNoPlace && (isRunning || subject !== undefined)
}

function hasPlaces({ method, grades }: RankingOptions): boolean {
  return grades === undefined && (method === undefined || KINDS[method] === 'places')
}

/** Refuses a list in which a column may be no answer, or a column that is left out may be one. */
function refuseUnclear(
  table: Table,
  used: readonly Column[],
  ballots: readonly Ballot[],
  options: RankingOptions,
): void {
  if (hasPlaces(options) && used.every(({ heading }) => canBePlace(heading)))
    fault(
      `${columnText(used[0]!)} can be a place or an answer; name all such columns with --places or --answers`,
    )
  const strictShare = (some: readonly Ballot[]): number => some.filter(isStrictRanking).length / some.length
  const share = strictShare(ballots)
  const numbersOf = (i: number): Ballot => ballots.map((ballot) => ballot[i]!)
  if (share < 0.5 && ballots.length > 2 && used.every((_, i) => isStrictRanking(numbersOf(i))))
    fault(`${TURNED}, or name all answers with --answers`)
  for (const [i, column] of used.entries()) {
    const without = (): number => strictShare(ballots.map((ballot) => ballot.filter((_, at) => at !== i)))
    // A candidate can be called Ward. Then the places of the other answers have gaps without the column.
    const isNeeded = (): boolean => hasPlaces(options) && without() < share
    // A number such as 99 that other columns have, too, stands for the last place.
    const isOwn = remembering(
      (one: number) => used.filter(({ texts }) => texts.includes(`${one}`)).length < 2,
    )
    const isBeyond = (): boolean =>
      numbersOf(i).filter((one) => one > used.length && isOwn(one)).length * 2 > ballots.length
    const isComputed = !hasPlaces(options) && (numbersRows(column) || isSumColumn(ballots, i))
    const isInTheWay = share <= 0.5 && hasPlaces(options) && (without() > NEARLY_ALL || isBeyond())
    const isLikeItsCells = column.texts.includes(column.heading) && !isMark(column.heading)
    if (isInTheWay || isComputed || isLikeItsCells || (subjectIn(column, table) !== undefined && !isNeeded()))
      fault(
        `${columnText(column)} can be an answer or something else; give ${leaveOutText(column)}, ` +
          `or name all answers with --answers. ${AS_COPIES}`,
      )
  }
  const isJudged = options.grades !== undefined || used[0]!.texts.every((text) => /^[x0-]$/i.test(text))
  if (used.length === 1 && !isJudged)
    fault(
      `${columnText(used[0]!)} is its only answer; ` +
        'confirm that with --answers, or give --places if its cells are answers',
    )
  if (share === 1 || !hasPlaces(options)) return
  for (const at of table.rows[0]!.cells.keys()) {
    if (used.some((column) => column.at === at)) continue
    const completed = ballots.map((ballot, i) => [
      ...ballot,
      table.number(table.rows[i]!.cells[at] ?? '') ?? 0,
    ])
    if (strictShare(completed) > Math.max(share, NEARLY_ALL))
      fault(
        `column ${at + 1} has the places that the other columns lack; ` +
          'name all answers with --answers, and one that does not count also with --withdraw',
      )
  }
}

/** The share of the rows that must be rankings, with or without a column, to cast doubt on that column. */
const NEARLY_ALL = 0.8

/** Whether a column has the sum of the other columns in every row. */
function isSumColumn(ballots: readonly Ballot[], at: number): boolean {
  return (
    ballots.length > 1 &&
    ballots.every((ballot) => ballot.reduce((sum, one) => sum + one, 0) === 2 * ballot[at]!) &&
    ballots.some((ballot) => ballot.filter((one) => one > 0).length > 2)
  )
}

/** Whether the last row has the sums of the other rows. */
function hasSumRow(ballots: readonly Ballot[], options: RankingOptions): boolean {
  const last = ballots.at(-1)!
  const isSum = last.every((sum, i) => ballots.reduce((all, one) => all + one[i]!, 0) === 2 * sum)
  const most = ballots.slice(0, -1).reduce((found, ballot) => Math.max(found, ...ballot), 0)
  return isSum && Math.max(...last) > most && !(hasPlaces(options) && isStrictRanking(last))
}

export const TURNED: string =
  'it seems to have a column for each ballot; transpose the list so that each ballot is a row'

/** Returns the answers' names. Online forms write headings such as "Rank the candidates [Ann]". */
function namesOf(columns: readonly Column[], { answers }: RankingOptions): readonly string[] {
  const unnamed = columns.find(({ heading }) => heading === '')
  if (unnamed !== undefined)
    fault(`${columnText(unnamed)} has no heading; write one, or give ${leaveOutText(unnamed)}`)
  const headings = columns.map(({ heading }) => heading)
  const questions = headings.map((heading) => (innerName(heading) ? heading.split('[')[0]! : undefined))
  const asked = questions.find((one, i) => one !== undefined && questions.indexOf(one) !== i)
  if (asked === undefined || headings.every((heading) => isAmong(heading, answers))) return headings
  const other = columns.find((_, i) => questions[i] !== asked)
  if (other !== undefined)
    fault(`${columnText(other)} does not belong to ${quote(asked.trim())}; give ${leaveOutText(other)}`)
  return headings.map((heading) => innerName(heading)!)
}

function innerName(heading: string): string | undefined {
  return /\[([^[\]]+)\]$/.exec(heading)?.[1]?.trim()
}
