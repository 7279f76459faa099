/**
 * Proposes the mapping of a sheet of ballots. This folder has all guesses about a layout. A sheet that they
 * do not settle needs a mapping, not one more rule, because the next sheet has other headings.
 */

import { collect, compact, unique, without } from '../../../../../core/base/lists.ts'
import { catchRejection } from '../../../base/diagnostics/rejection.ts'
import { findRepeat } from '../../../base/lists.ts'
import { listText } from '../../../base/terminal/figures.ts'
import { nameColumns } from '../../../importing/tables/mapping.ts'
import { appendSentence, columnsOption, optionText } from '../advice.ts'
import { readByRank } from '../by-rank.ts'
import { isEmptyRank, rankIn } from '../cells.ts'
import { isOwnHeading } from '../count-note.ts'
import { isCopiesHeading, isLabel, isRankingHeading } from '../headings.ts'
import {
  type BallotColumn,
  type BallotTable,
  type CountColumns,
  columnHeadings,
  columnText,
  findColumn,
  findCountColumns,
  nameAnswers,
  requireColumn,
  rolesIn,
} from '../layout.ts'
import type { BallotMapping } from '../mapping.ts'
import { neededKind, quote, type RankingOptions, type RankingsRejection, rejectFile } from '../rankings.ts'
import { type ChosenColumns, chooseColumns, isSettled, suggestCopies } from './columns.ts'
import { canBeCopies, canBeIds, countsMarks, hasAmounts, isHeadedAsCopies } from './copies.ts'
import { measureFit } from './roles.ts'
import { checkRows, refuseSums, warnOfSumLabels } from './row-warnings.ts'

export interface BallotMappingProposal {
  readonly mapping: BallotMapping
  /** Warnings of rows and columns that can mean something else. */
  readonly doubts: readonly string[]
}

/** Completes what the options and their mapping state. A fault names the option that settles the sheet. */
export function proposeColumns(
  whole: BallotTable,
  userOptions: RankingOptions,
  isOtherFile: boolean,
): BallotMappingProposal {
  const { mapping } = userOptions
  const isOwn = mapping === undefined && isOwnHeading(whole.columns[0]?.heading)
  const unwanted = findOptionColumns(whole, userOptions.leaveOut, userOptions)
  const columns = whole.columns.slice(isOwn ? 1 : 0)
  const table = { ...whole, columns: without(columns, unwanted) }
  const headings = columnHeadings(table.columns)
  const options = isOwn ? { ...userOptions, answers: headings } : userOptions

  const areRowsStated = mapping?.skippedRows !== undefined && !isOtherFile
  if (!areRowsStated) refuseSums(table, { ...options, answers: options.answers ?? mapping?.answers })

  const choose = (): Chosen => {
    if (mapping !== undefined) return takeStatedColumns(whole, mapping, options)
    return isOwn ? { role: 'answer', used: table.columns, answers: headings } : guessColumns(table, options)
  }
  const { role, used, copies, doubts = [], ...names } = choose()
  const parts = { role, used, copies }

  const others = without(columns, [copies, ...used])
  const answers = names.answers ?? nameAnswers(used, table)
  const absent = [...(userOptions.leaveOut ?? []), ...(userOptions.copies ?? [])].filter(
    (name) => !findColumn(whole, name),
  )

  return {
    mapping: { headings: table.headings, columns: nameColumns(rolesIn(parts), table.headings), ...names },
    doubts: compact([
      !areRowsStated && checkRows(table, parts, answers, options),
      ...absent.map((name) => `it has no column ${quote(name)}`),
      ...doubts,
      ...(isOtherFile ? warnOfUncounted(without(others, unwanted), table) : []),
      ...(areRowsStated ? [] : others.map((column) => warnOfSumLabels(column, table.rows))),
    ]),
  }
}

interface Chosen extends CountColumns, Pick<BallotMapping, 'answers' | 'nameSeparator' | 'namesAre'> {
  readonly doubts?: readonly string[]
}

/** Returns the columns of a mapping, as `--places`, `--copies` and `--leave-out` change them. */
function takeStatedColumns(table: BallotTable, mapping: BallotMapping, options: RankingOptions): Chosen {
  const { answers, nameSeparator, namesAre, columns } = mapping
  const place = options.places?.map((name) => requireColumn(table, name).at)
  const named = findOptionColumns(table, options.copies, options).map(({ at }) => at)
  const { role, used, copies } = findCountColumns(table, {
    ...mapping,
    columns: {
      ...columns,
      ...(place && { answer: [] }),
      ...nameColumns({ place: place ?? [], copies: named }, table.headings),
    },
  })

  const unwanted = findOptionColumns(table, options.leaveOut, options)
  const isWanted = (column: BallotColumn): boolean => !unwanted.includes(column)
  return {
    role,
    used: used.filter(isWanted),
    copies: copies && isWanted(copies) ? copies : undefined,
    ...(answers && { answers: answers.filter((_, i) => role === 'place' || isWanted(used[i]!)) }),
    ...(nameSeparator && { nameSeparator }),
    ...(namesAre && !place && { namesAre }),
  }
}

function findOptionColumns(
  table: BallotTable,
  names: readonly string[] | undefined,
  options: RankingOptions,
): readonly BallotColumn[] {
  const find = options.hasOtherFiles === true ? findColumn : requireColumn
  return collect(names ?? [], (name) => find(table, name))
}

/** Matches headings that can stand for the number of a ballot, or for a number of ballots. */
const AMOUNT = /^(?:#|no\.?|number|total|sum|nombre|n[uú]mero|stimmzettel)$/i

/** Chooses the columns with the votes, and the one that counts equal ballots. */
function guessColumns(table: BallotTable, options: RankingOptions): Chosen {
  const [named, second] = findOptionColumns(table, options.copies, options)
  if (second !== undefined) rejectFile('--copies names two of its columns; name only one')

  const places = (options.places ?? []).map((name) => requireColumn(table, name))
  const twice = findRepeat(places)
  if (twice !== undefined)
    rejectFile(
      `--places names ${columnText(twice)} twice; name each column once, by its heading or its number`,
    )

  const headed = table.columns.filter(
    (column) => !places.includes(column) && isHeadedAsCopies(column, options),
  )
  const rest = without(table.columns, [named, ...headed])
  if (rest.length === 0)
    rejectFile('no column is left for the votes; leave out fewer, or give --answers or --places')

  const orVotes = headed.map(
    (column) => `If ${columnText(column)} has the votes, give ${columnsOption('--places', column)}`,
  )
  const choice = catchRejection<ChosenColumns, RankingsRejection>(() =>
    chooseColumns({ ...table, columns: rest }, options),
  )
  if (!choice.ok) rejectFile(orVotes.reduce(appendSentence, choice.error.detail), choice.error.words)
  const { used, answers } = choice.value

  const isAnswer = (column: BallotColumn): boolean =>
    answers !== undefined &&
    !options.answers &&
    neededKind(options) === 'places' &&
    measureFit(column, used, table) === 'needed'
  const copies =
    named ??
    headed.find(
      (column) =>
        headed.length === 1 && !canBeIds(column) && !countsMarks(column, used, table) && !isAnswer(column),
    )

  const others = without(rest, used)
  const piles =
    copies === undefined ? [...headed, ...others.filter((column) => canBeCopies(column, used))] : []
  const unclear = piles.find(({ heading }) => isCopiesHeading(heading) || AMOUNT.test(heading))
  if (unclear !== undefined && !isSettled(options)) {
    const headings = columnHeadings(
      table.columns.filter((column) => column === unclear || used.includes(column)),
    )
    const asAnswer =
      answers === undefined
        ? `If it has the votes, give ${columnsOption('--places', unclear)}. `
        : `If it is an answer, give ${optionText('--answers', headings)}. `
    rejectFile(
      `${columnText(unclear)} is unclear. To count without it, give ` +
        `${columnsOption('--leave-out', unclear)}. ${asAnswer}${suggestCopies(unclear)}`,
    )
  }

  const uncounted = copies ? [] : unique([...piles, ...others.filter(hasAmounts)])
  const canBeTotals = answers !== undefined && neededKind(options) === 'points' && named === undefined
  const doubts = compact([
    copies !== undefined && canBeTotals && multipliedText(copies),
    ...uncounted.map((column) => `each row counts once. ${suggestCopies(column)}`),
    ...(isSettled(options) ? warnOfUncounted(others, table) : []),
  ])
  const parts = { role: answers ? 'answer' : 'place', used, copies } as const
  if (answers === undefined) return { ...parts, ...guessNames(table, parts, options), doubts }

  const unmarked = answers.filter((_, i) => !used[i]!.texts.some(table.number))
  if (unmarked.length > 0 && options.answers === undefined)
    doubts.unshift(
      `no ballot marks ${listText(unmarked)}. If a column is no answer, name it with --leave-out`,
    )
  // Only names that differ from the headings are stored, so that the columns are easy to correct.
  const isRenamed = table.hasHeading && answers.some((name, i) => name !== used[i]!.heading)
  return { ...parts, ...(isRenamed && { answers }), doubts }
}

/** Warns that points are multiplied, because a row can have the totals of a precinct or a shareholder. */
function multipliedText(copies: BallotColumn): string {
  return (
    `the points in each row are multiplied by ${columnText(copies)}. If they are totals already, give ` +
    `${columnsOption('--leave-out', copies)}. Otherwise give ${columnsOption('--copies', copies)}`
  )
}

function warnOfUncounted(others: readonly BallotColumn[], { number }: BallotTable): readonly string[] {
  const hasVotes = ({ heading, texts }: BallotColumn): boolean =>
    !isLabel(heading) && texts.some(number) && texts.every((text) => number(text) !== undefined)
  return others
    .filter(hasVotes)
    .map((column) => `${columnText(column)} has numbers or marks, but is not counted`)
}

/** Guesses what divides the names in a cell, and whether they are ranked. */
function guessNames(
  table: BallotTable,
  parts: CountColumns,
  options: RankingOptions,
): Pick<BallotMapping, 'nameSeparator' | 'namesAre'> {
  const { used } = parts
  const first = used[0]!
  const place = options.places === undefined ? rankIn(first.heading) : undefined
  const isHeaded = place !== undefined && (used.length > 1 || place.rest === '')
  const separator = used.length === 1 && !isHeaded ? guessSeparator(first, options) : undefined
  const names = separator === undefined ? {} : { nameSeparator: separator }

  if (options.places !== undefined) return names
  if (isHeaded || separator === '>' || isRankingHeading(first.heading))
    return { ...names, namesAre: 'places' }
  if (separator === undefined ? !first.heading.endsWith('?') : first.heading === '') return names

  // A form's ranking has all answers in each cell. Its check boxes have only some, in no order of preference.
  const { ballots } = readByRank(table, parts, names, options)
  const isPartial = ballots.some((ballot) => ballot.includes(0) && ballot.includes(1))
  return isPartial ? { ...names, namesAre: 'marks' } : names
}

/** Returns the sign between the names in the cells of a column, if there is one. */
function guessSeparator(column: BallotColumn, { answers }: RankingOptions): string | undefined {
  const signs = ['>', ';', ','].filter((sign) => column.texts.some((text) => text.includes(sign, 1)))
  const separator = signs.find((sign) => !answers?.some((name) => name.includes(sign))) ?? signs[0]
  if (separator !== ',' || answers !== undefined) return separator

  // A comma can also be a part of a name, as in "Weiß, Jörg".
  const cells = column.texts.filter((text) => !isEmptyRank(text))
  const parts = unique(cells.flatMap((text) => text.split(/ *, */)))
  return rejectFile(
    `${quote(column.texts.find((text) => text.includes(','))!)} can be one name or several. ` +
      `If each cell is one name, give ${optionText('--answers', cells)}. ` +
      `Otherwise give ${optionText('--answers', parts)}. ` +
      'In that option each comma divides two names, unless you end each name with a semicolon',
  )
}
