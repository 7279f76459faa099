/**
 * Chooses the columns that have the votes, by the first of these rules that applies:
 * 1. `--places` names them, or the answers are known and head them.
 * 2. The headings are places, or the rows of a form's question such as "Chair [Ann]".
 * 3. The cells name answers, in one column or in columns with a clear order.
 * 4. Each column is clearly an answer or clearly none (`roles.ts`).
 *
 * Every other sheet is refused, with the options for each way to read it.
 */

import {
  collect,
  compact,
  countDistinct,
  countWhere,
  includesAny,
  intersect,
  sortBy,
  unique,
  without,
} from '../../../../../core/base/lists.ts'
import { say, type TranslatableMessage } from '../../../base/diagnostics/message.ts'
import { hasRepeats, isMost } from '../../../base/lists.ts'
import { listText } from '../../../base/terminal/figures.ts'
import { optionText } from '../advice.ts'
import {
  areSameNames,
  canBeRank,
  isAmong,
  isEmptyRank,
  isInvalidWord,
  isStamp,
  isWholeNumber,
  memoizeCells,
  rankIn,
  splitHeadingNumber,
  wordKey,
} from '../cells.ts'
import { classifyHeading } from '../headings.ts'
import { isStrictRanking, KINDS } from '../kinds.ts'
import {
  type BallotColumn,
  type BallotTable,
  columnHeadings,
  columnsOption,
  requireColumn,
} from '../layout.ts'
import { LISTED_MAX, numberAnswers, quote, rejectFile } from '../rankings.ts'
import { isCounts } from './copies.ts'
import {
  canBeRanks,
  guessRoles,
  hasNames,
  hasVotes,
  isReadable,
  measureRankedShare,
  numbersRows,
  splitContest,
} from './roles.ts'

export interface ChosenColumns {
  readonly used: readonly BallotColumn[]
  /** The answer of each column. If it is missing, the columns are places, best first. */
  readonly answers?: readonly string[]
}

/** Returns the columns with the votes, or refuses the sheet. */
export function chooseColumns(table: BallotTable): ChosenColumns {
  const { columns, places, answers } = table
  if (places) return { used: findNamedPlaces(places, table) }

  const known = columns.filter((column) => isAmong(answerOf(column, answers), answers))
  if (known.length >= (answers?.length ?? 1)) return useKnownAnswers(known, table)

  const others = without(columns, known)
  const headed = findPlaceHeadings(others, table)
  const naming = others.filter((column) => !column.isLabel && namesAny(column, answers))
  if (known.length > 0 && naming.length === 0) return useKnownAnswers(known, table)
  if (headed.length === 0 && known.some((column) => hasVotes(column, table)))
    refuseStrays(
      naming,
      'names answers, but other answers have columns of their own',
      'To count write-ins, give each a column.',
    )

  // "Choice 2" can be the name of an answer, but in a ranking "2nd choice" cannot.
  const canBeAnswers =
    !table.isRanked || headed.every(({ heading }) => /\p{L}[ _#]?\d+(?![.\p{L}])/u.test(heading))
  if (headed.length > 1 && canBeAnswers && !answers && !headed.some((column) => hasNames(column, table)))
    rejectFile(`its headings can be places or answers. ${suggestBoth(headed)}`)
  if (headed.length > 0) return { used: sortHeadedPlaces(headed, table) }

  const roles = guessRoles(table)
  const possible = columns.filter((_, i) => roles[i] !== 'other')
  const words = columns.filter((column) => naming.includes(column) || hasNames(column, table))
  const numbers = without(possible, words)

  if (hasRepeats(compact(numbers.map(questionOf))) && naming.length === 0) return useQuestion(numbers, table)

  refuseTurned(words, table)
  const open = words.filter((column) => columns.length === 1 || hasRankings(column) || !column.isLabel)
  // An empty column can be an answer without votes, but not beside a column that has whole ballots.
  const rivals = open.some(hasBallots) ? numbers.filter(({ texts }) => texts.length > 0) : numbers
  if (
    open.length > 0 &&
    ((naming.length > 0 && table.headingRow) || rivals.length < Math.max(2, open.length))
  )
    return { used: sortUnheadedPlaces(open, numbers, table) }

  if (possible.length === 0)
    rejectFile(`no column seems to have votes. ${suggestBoth(columns)} ${ONLY_THESE}`)
  if (!table.headingRow) return useUnnamedAnswers(possible, table)
  if (answers) return useKnownAnswers([], table)
  const marksInvalid = (column: BallotColumn): boolean =>
    possible.includes(column) && isInvalidWord(column.heading) && column.texts.some(table.number)
  return inferAnswers(
    possible,
    columns.filter((column, i) => roles[i] === 'unclear' || marksInvalid(column)),
    table,
  )
}

/**
 * Returns the columns whose headings are places. A single place is not enough if it stands in a longer text,
 * such as "Why is that your first choice?", or if several columns have numbers, marks or grades.
 */
function findPlaceHeadings(columns: readonly BallotColumn[], table: BallotTable): readonly BallotColumn[] {
  const headed = columns.filter(({ heading }) => rankIn(heading))
  const places = collect(columnHeadings(headed), rankIn)
  if (countDistinct(places, ({ place }) => place) > 1) return headed
  const votes = columns.filter((column) => hasVotes(column, table))
  return votes.length > 1 || places.some(({ rest }) => rest) ? [] : headed
}

/** Finds the named columns. A sheet's only heading stands for the whole ballot, which goes on to its right. */
function findNamedPlaces(places: readonly string[], table: BallotTable): readonly BallotColumn[] {
  const [first, ...others] = table.columns
  const isWhole =
    places.length === 1 && isAmong(first!.heading, places) && others.every((column) => !column.heading)
  return isWhole ? table.columns : places.map((name) => requireColumn(table, name))
}

/** Uses the columns that known answers head. If an answer has none, another column can be a misspelling. */
function useKnownAnswers(used: readonly BallotColumn[], table: BallotTable): ChosenColumns {
  const { answers: known = [] } = table
  const answers = used.map((column) => answerOf(column, known))
  if (hasRepeats(answers.map(wordKey))) refuseQuestions(used)

  const isComplete = known.every((name) => isAmong(name, answers))
  if (isComplete && table.isSettled) return { used, answers }

  const roles = guessRoles(table)
  const strays = table.columns.filter(
    (column, i) =>
      !used.includes(column) &&
      roles[i] !== 'other' &&
      !(isComplete && (classifyHeading(column.heading) || hasNames(column, table))),
  )
  const reason = `is none of the answers ${listText(known)}`
  const words = say.rankings.unknown({ name: quote(strays[0]?.heading ?? ''), answers: known })
  if (used.length === 0)
    rejectFile(`${strays[0]!.title} ${reason}; correct the name. ${suggestPlaces(strays)}`, words)
  refuseStrays(strays, reason, 'If it is one of them, correct the name.', words)
  return { used, answers }
}

function inferAnswers(
  used: readonly BallotColumn[],
  unclear: readonly BallotColumn[],
  table: BallotTable,
): ChosenColumns {
  const { number, rows } = table
  const first = used[0]!
  refuseStrays(
    used.filter(({ heading }) => !heading),
    'has no heading',
    'If it is an answer, write one.',
  )

  const isLone = used.length === 1 && !table.grades && !first.texts.every((text) => /^[x0-]$/i.test(text))
  const isRepeated = used.some(({ heading, texts }) => texts.includes(heading) && number(heading) !== 1)
  const answers = columnHeadings(used)
  if (isLone || isRepeated || canBeRanks(answers, table)) refusePlacesOrAnswers(used)

  const isRanking = (cells: readonly string[]): boolean =>
    isStrictRanking(cells.map((cell) => number(cell) ?? Infinity))
  if (
    rows.length > 2 &&
    used.every(({ cells }) => isRanking(cells)) &&
    isMost(rows, (_, row) => !isRanking(used.map(({ cells }) => cells[row]!)))
  )
    rejectFile(`${TURNED}. ${suggestAnswers(used)}`)

  // The beginnings of the headings can also be parties, and then each row is one ranking of all columns.
  if (!table.isRanked || measureRankedShare(rows, used, table) <= 0.5) refuseContests(used)

  // The reader of the cells refuses a column that it cannot read, and names the cell.
  if (unclear.every((column) => isReadable(column, table)))
    refuseStrays(unclear, 'can be an answer or something else', suggestAnswers(used))
  return { used, answers }
}

/** Uses the columns of numbers in a sheet without a heading. */
function useUnnamedAnswers(used: readonly BallotColumn[], table: BallotTable): ChosenColumns {
  const { answers } = table
  const top = used.map(({ cells }) => cells[0]!).filter(Boolean)
  if (!answers && (used.length === 1 || needsHeading(table) || guessRoles(table).includes('unclear')))
    rejectFile(
      `it has no heading, so its numbers can be votes or the numbers of answers. ${suggestBoth(used)} ` +
        `If the first row has the answers, give ${optionText('--answers', top)}`,
    )
  if (answers && used.length > answers.length)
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
  if (ids)
    rejectFile(
      `it has no heading, and ${ids.title} can number the ballots; write a row with the answers' names`,
    )
  if (answers && used.length < answers.length)
    rejectFile(
      `it has votes in ${used.length} columns, for ${answers.length} answers; write a row with their names`,
    )
  return { used, answers: numberAnswers(used.length) }
}

/** Whether the numbers of a list without a heading can be those of answers, in all rows or in the first. */
function needsHeading({ columns, number, method = 'stv' }: BallotTable): boolean {
  if (columns.some((column, i) => column.at !== i || numbersRows(column))) return true
  // A first row such as "Yes, No" above crosses is no ballot.
  const below = new Set(columns.flatMap(({ cells }) => cells.slice(1)))
  if (columns.every(({ cells: [top = ''] }) => /\p{L}/u.test(top) && !below.has(top))) return true

  if (!columns.some(({ texts }) => texts.some((text) => /\p{Nd}/u.test(text) && number(text)! > 1)))
    return false
  const first = columns.map(({ cells }) => Number(cells[0]))
  return (
    ['places', 'marks'].includes(KINDS[method]) || first.every((number, i) => number > (first[i - 1] ?? 0))
  )
}

const TURNED = 'it seems to have a column for each ballot; transpose the list so that each ballot is a row'

/** Refuses a sheet whose rows seem to be answers, or whose columns seem to be ballots. */
function refuseTurned(words: readonly BallotColumn[], { columns, answers }: BallotTable): void {
  const numbers = without(columns, words)
  const ballots = columns.filter(({ heading }) => classifyHeading(heading) === 'id' && /\d/.test(heading))
  if (ballots.length > 1)
    rejectFile(`${TURNED}. ${words.includes(ballots[0]!) ? suggestPlaces(ballots) : suggestAnswers(ballots)}`)
  const side = words.find(
    ({ heading, cells }) =>
      /^(?:[ck]andidat|option|answer|project)\w*$/i.test(heading) ||
      (cells.length === answers?.length && answers.every((name) => isAmong(name, cells))),
  )
  if (side && countWhere(numbers, ({ texts }) => !texts.every(isStamp)) > 1)
    rejectFile(
      `${TURNED}. If the other columns are answers, give ${columnsOption('--leave-out', side)}. ` +
        suggestPlaces([side]),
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

/** Uses the columns of a form's only question. `numbers` are the columns that can have votes. */
function useQuestion(numbers: readonly BallotColumn[], table: BallotTable): ChosenColumns {
  const used = table.columns.filter(({ heading }) => ASKED.test(heading))
  refuseQuestions(used)
  const strays = without(numbers, used).filter((column) => hasVotes(column, table))
  refuseStrays(
    strays,
    'has numbers or marks, but is no part of the question',
    suggestAnswers([...used, ...strays]),
  )
  const answers = used.map((column) => answerOf(column))
  if (canBeRanks(answers, table)) refusePlacesOrAnswers(used)
  return { used, answers }
}

function refuseQuestions(columns: readonly BallotColumn[], readQuestion = questionOf, otherwise = ''): void {
  const choices = unique(columns.map(readQuestion)).map((question) => {
    const others = columns.filter((column) => readQuestion(column) !== question)
    return `For ${quote(question ?? '')}, give ${columnsOption('--leave-out', ...others)}`
  })
  if (choices.length > 1) rejectFile(`it has several questions. ${choices.join('. ')}${otherwise}`)
}

/** Refuses headings that fall into groups by their beginnings. One member is enough if a program joined them. */
function refuseContests(columns: readonly BallotColumn[]): void {
  const contestOf = ({ heading }: BallotColumn): string | undefined => splitContest(heading)?.contest
  const contests = columns.map(contestOf)
  const isGroup = ({ heading }: BallotColumn, i: number): boolean =>
    contests[i] !== undefined &&
    (contests.indexOf(contests[i]) < i || /^\S\S/.test(splitContest(heading)!.sign))
  if (countDistinct(columns.filter(isGroup), contestOf) > 1)
    refuseQuestions(columns, contestOf, `. ${suggestAnswers(columns)}`)
}

/** Sorts columns with headings such as "2nd choice". No other column may look like one more place. */
function sortHeadedPlaces(headed: readonly BallotColumn[], table: BallotTable): readonly BallotColumn[] {
  if (table.grades) rejectFile(`its headings are places, not answers with grades. ${suggestAnswers(headed)}`)

  const others = without(table.columns, headed).filter(({ isLabel }) => !isLabel)
  const isNext = (column: BallotColumn): boolean =>
    !table.isSettled && column.at === headed.at(-1)!.at + 1 && hasBallots(column)
  const strays = others.filter(
    (column) =>
      hasNames(column, table) &&
      (isNext(column) || sharesName(column, headed) || namesAny(column, table.answers)),
  )
  const possible = intersect(table.columns, [...headed, ...strays])
  refuseStrays(strays, 'names answers, but no place', suggestPlaces(possible))

  const used = sortByPlace(headed, rankIn)
  if (!table.isSettled) refuseStrays(others.filter(isCounts), 'has numbers')
  return used
}

/** Sorts columns of names that have no headings, or headings that differ only by a number. */
function sortUnheadedPlaces(
  words: readonly BallotColumn[],
  numbers: readonly BallotColumn[],
  table: BallotTable,
): readonly BallotColumn[] {
  const naming = words.filter((column) => namesAny(column, table.answers))
  const isNamed = table.isSettled && table.headingRow && naming.length > 0
  const open = words.filter(
    (column) => !isNamed || naming.includes(column) || !column.heading || splitHeadingNumber(column.heading),
  )
  const first = open[0]!

  const otherwise = `${suggestPlaces(open)} ${AS_VOTES}`
  if (!isNamed) {
    refuseGrades(open, table)
    const strays = numbers.filter(({ isLabel, texts }) =>
      texts.length > 0 ? !(hasRankings(first) && isLabel) : open.length === 1 && !hasLists(first),
    )
    refuseStrays(strays, `has no names, unlike ${first.title}`, otherwise)
  }

  if (open.length === 1) return open
  const [list, other] = open.filter(hasRankings)
  if (
    list &&
    !other &&
    table.headingRow &&
    2 * countWhere(list.cells, (cell) => cell.includes('>')) >= list.cells.length
  )
    return [list]

  // Places have answers in common. Districts, or the candidates for another office, have none.
  const apart = without(open, naming).filter((column) => !sharesName(column, open))
  refuseStrays(apart, 'has no name in common with the other columns', otherwise)
  // The only heading can stand for the whole ballot, whose names go on in the next cells.
  if (open.slice(1).every(({ heading }) => !heading))
    return table.columns.filter(
      (column) => open.includes(column) || (!column.heading && column.texts.every(isEmptyRank)),
    )

  const sorted = sortByPlace(open, splitHeadingNumber)
  if (/\bpoint|punkt|punto|\bpts?\b|балл|点/i.test(first.heading))
    rejectFile(
      `${first.title} seems to give points, so the highest number can be best. ${suggestPlaces(sorted.toReversed())}`,
    )
  const namesPlace = canBeRank(first.heading) && !/vot|stimme/i.test(first.heading)
  if (sorted[0] !== first && !namesPlace)
    rejectFile(`the numbers in its headings can be places or points. ${suggestPlaces(open)}`)
  return sorted
}

function sortByPlace(columns: readonly BallotColumn[], read: typeof rankIn): readonly BallotColumn[] {
  const sorted = sortBy(
    columns.map((column) => ({ column, place: 0, rest: '', ...read(column.heading) })),
    ({ place }) => place,
  )
  if (sorted.some(({ place, rest }, i) => place !== i + 1 || rest !== sorted[0]!.rest))
    rejectFile(
      `the headings are not the places 1, 2 and so on of one ranking. ${suggestPlaces(columns)} ` +
        `${ONLY_THESE}. ${AS_VOTES} If that row is a ballot, name all answers with --answers`,
    )
  return sorted.map(({ column }) => column)
}

/** Whether a column repeats a text or has lists of names, as ballots do and voters' names do not. */
function hasBallots(column: BallotColumn): boolean {
  return column.texts.length < countWhere(column.cells, Boolean) || hasLists(column)
}

function hasLists({ texts }: BallotColumn): boolean {
  return texts.some((text) => /[>;]/.test(text))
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
  return columns.some((other) => other !== column && includesAny(keys, keysOf(other)))
}

/** Refuses words that many rows repeat. A ranking names each answer only once, so they can be grades. */
function refuseGrades(columns: readonly BallotColumn[], { rows }: BallotTable): void {
  const isWord = memoizeCells((cell: string) => !isEmptyRank(cell))
  const words = rows.map(({ cells }) => columns.map(({ at }) => cells[at] ?? '').filter(isWord))
  if (countWhere(words, hasRepeats) <= rows.length / 4) return

  const grades = unique(words.flat()).slice(0, LISTED_MAX)
  rejectFile(
    `its cells seem to have grades; name them, best first: ${optionText('--grades', grades)}. ` +
      suggestPlaces(columns),
  )
}

const ONLY_THESE = 'Delete from the option what does not belong there'

function suggestAnswers(columns: readonly BallotColumn[]): string {
  const headings = columnHeadings(columns).filter(Boolean)
  const answers = headings.length > 0 ? headings : numberAnswers(columns.length)
  return `If all of these are answers, give ${optionText('--answers', answers)}.`
}

function suggestPlaces(columns: readonly BallotColumn[]): string {
  return `If the cells name answers, give ${columnsOption('--places', ...columns)}, with the best place first.`
}

function suggestBoth(columns: readonly BallotColumn[]): string {
  return `${suggestAnswers(columns)} ${suggestPlaces(columns)}`
}

/** Says how to mend votes that were taken for names, such as "1 (best)". */
const AS_VOTES = 'If the headings are answers, write marks as x, and numbers without words.'

/** Refuses columns that can be read in both layouts. */
function refusePlacesOrAnswers(columns: readonly BallotColumn[]): never {
  rejectFile(`${columns[0]!.title} can be a place or an answer. ${suggestBoth(columns)}`)
}

/** Refuses to leave out columns unasked. `otherwise` says how to count them. */
function refuseStrays(
  strays: readonly BallotColumn[],
  reason: string,
  otherwise?: string,
  words?: TranslatableMessage,
): void {
  if (strays.length === 0) return
  const listed = strays.slice(0, LISTED_MAX)
  const ways = listed.map(
    (column) => `To count without ${column.title}, give ${columnsOption('--leave-out', column)}.`,
  )
  const counts = listed.find(({ cells }) => cells.every((cell) => isWholeNumber(cell) && Number(cell) !== 0))
  rejectFile(
    compact([`${strays[0]!.title} ${reason}.`, ...ways, otherwise, counts && suggestCopies(counts)]).join(
      ' ',
    ),
    words,
  )
}

/** Says how to count each row as often as a column says. */
export function suggestCopies(column: BallotColumn): string {
  const option = columnsOption('--copies', column)
  return `If ${column.title} counts equal ballots, head it "ballots" or give ${option}`
}
