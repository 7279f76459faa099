/**
 * Proposes the mapping of a sheet of ballots. This folder has all guesses about a layout. A sheet that they
 * do not settle needs a mapping, not one more rule, because the next sheet has other headings.
 */

import { listText } from '../../../terminal/figures.ts'
import { namedColumns } from '../../tables/mapping.ts'
import { columnsOption, optionText, withSentence } from '../advice.ts'
import { byRank } from '../by-rank.ts'
import { isEmptyRank, rankIn } from '../cells.ts'
import { isOwnHeading } from '../count-note.ts'
import { isCopiesHeading, isLabel, isRankingHeading } from '../headings.ts'
import {
  type BallotColumn,
  type BallotTable,
  type CountColumns,
  columnNamed,
  columnText,
  findColumn,
  partsOf,
  rolesIn,
} from '../layout.ts'
import type { BallotMapping } from '../mapping.ts'
import { catchRejection, neededKind, numbered, quote, type RankingOptions, rejectFile } from '../rankings.ts'
import { asCopies, chooseColumns, isSettled } from './columns.ts'
import { canBeCopies, canBeIds, countsMarks, hasAmounts, isHeadedAsCopies } from './copies.ts'
import { fitOf } from './roles.ts'
import { labelledRows, refuseSums, rowWarnings } from './row-warnings.ts'

export interface BallotMappingProposal {
  readonly mapping: BallotMapping
  /** Warnings of rows and columns that can mean something else. */
  readonly doubts: readonly string[]
}

/** Completes what the options and their mapping state. A fault names the option that settles the sheet. */
export function proposeColumns(
  whole: BallotTable,
  given: RankingOptions,
  isOtherFile: boolean,
): BallotMappingProposal {
  const { mapping } = given
  const isOwn = mapping === undefined && isOwnHeading(whole.columns[0]?.heading)
  const unwanted = optionColumns(whole, given.leaveOut, given)
  const columns = whole.columns.slice(isOwn ? 1 : 0)
  const table = { ...whole, columns: columns.filter((column) => !unwanted.includes(column)) }
  const headings = table.columns.map(({ heading }) => heading)
  const options = isOwn ? { ...given, answers: headings } : given
  const areRowsStated = mapping?.skippedRows !== undefined && !isOtherFile
  if (!areRowsStated) refuseSums(table, { ...(mapping?.answers && { answers: mapping.answers }), ...options })
  const choose = (): Chosen => {
    if (mapping !== undefined) return statedParts(whole, mapping, options)
    return isOwn ? { role: 'answer', used: table.columns, answers: headings } : guessedParts(table, options)
  }
  const { role, used, copies, doubts = [], ...names } = choose()
  const parts = { role, used, copies }
  const others = columns.filter((one) => one !== copies && !used.includes(one))
  const answers = names.answers ?? (table.hasHeading ? used.map((one) => one.heading) : numbered(used.length))
  const absent = [...(given.leaveOut ?? []), ...(given.copies ?? [])].filter(
    (name) => !findColumn(whole, name),
  )
  return {
    mapping: { headings: table.headings, columns: namedColumns(rolesIn(parts), table.headings), ...names },
    doubts: [
      ...(areRowsStated ? [] : rowWarnings(table, parts, answers, options)),
      ...absent.map((name) => `it has no column ${quote(name)}`),
      ...doubts,
      ...(isOtherFile
        ? uncountedVotes(
            others.filter((one) => !unwanted.includes(one)),
            table,
          )
        : []),
      ...(areRowsStated ? [] : others.flatMap((column) => labelledRows(column, table.rows))),
    ],
  }
}

interface Chosen extends CountColumns, Pick<BallotMapping, 'answers' | 'nameSeparator' | 'namesAre'> {
  readonly doubts?: readonly string[]
}

/** Returns the columns of a mapping, as `--places`, `--copies` and `--leave-out` change them. */
function statedParts(table: BallotTable, mapping: BallotMapping, options: RankingOptions): Chosen {
  const { answers, nameSeparator, namesAre, columns } = mapping
  const place = options.places?.map((name) => columnNamed(table, name).at)
  const named = optionColumns(table, options.copies, options).map(({ at }) => at)
  const { role, used, copies } = partsOf(table, {
    ...mapping,
    columns: {
      ...columns,
      ...(place && { answer: [] }),
      ...namedColumns({ place: place ?? [], copies: named }, table.headings),
    },
  })
  const unwanted = optionColumns(table, options.leaveOut, options)
  const isWanted = (column: BallotColumn): boolean => !unwanted.includes(column)
  return {
    role,
    used: used.filter(isWanted),
    ...(copies && isWanted(copies) && { copies }),
    ...(answers && { answers: answers.filter((_, i) => role === 'place' || isWanted(used[i]!)) }),
    ...(nameSeparator && { nameSeparator }),
    ...(namesAre && !place && { namesAre }),
  }
}

function optionColumns(
  table: BallotTable,
  names: readonly string[] | undefined,
  options: RankingOptions,
): readonly BallotColumn[] {
  const find = options.hasOtherFiles === true ? findColumn : columnNamed
  return (names ?? []).flatMap((name) => find(table, name) ?? [])
}

/** Matches headings that can stand for the number of a ballot, or for a number of ballots. */
const AMOUNT = /^(?:#|no\.?|number|total|sum|nombre|n[uú]mero|stimmzettel)$/i

/** Chooses the columns with the votes, and the one that counts equal ballots. */
function guessedParts(table: BallotTable, options: RankingOptions): Chosen {
  const [named, second] = optionColumns(table, options.copies, options)
  if (second !== undefined) rejectFile('--copies names two of its columns; name only one')
  const places = (options.places ?? []).map((name) => columnNamed(table, name))
  const twice = places.find((one, i) => places.indexOf(one) < i)
  if (twice !== undefined)
    rejectFile(
      `--places names ${columnText(twice)} twice; name each column once, by its heading or its number`,
    )
  const headed = table.columns.filter((one) => !places.includes(one) && isHeadedAsCopies(one, options))
  const rest = table.columns.filter((one) => one !== named && !headed.includes(one))
  if (rest.length === 0)
    rejectFile('no column is left for the votes; leave out fewer, or give --answers or --places')
  const orVotes = headed.map(
    (one) => `If ${columnText(one)} has the votes, give ${columnsOption('--places', one)}`,
  )
  const choice = catchRejection(() => chooseColumns({ ...table, columns: rest }, options))
  if (!choice.ok) rejectFile(orVotes.reduce(withSentence, choice.error.detail))
  const { used, answers } = choice.value
  const isAnswer = (one: BallotColumn): boolean =>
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
    rejectFile(
      `${columnText(unclear)} is unclear. To count without it, give ` +
        `${columnsOption('--leave-out', unclear)}. ${asAnswer}${asCopies(unclear)}`,
    )
  }
  const uncounted = copies === undefined ? new Set([...piles, ...others.filter(hasAmounts)]) : []
  const canBeTotals = answers !== undefined && neededKind(options) === 'points' && named === undefined
  const doubts = [
    ...(copies !== undefined && canBeTotals ? [multipliedText(copies)] : []),
    ...[...uncounted].map((one) => `each row counts once. ${asCopies(one)}`),
    ...(isSettled(options) ? uncountedVotes(others, table) : []),
  ]
  const parts = { role: answers ? 'answer' : 'place', used, copies } as const
  if (answers === undefined) return { ...parts, ...guessedNames(table, parts, options), doubts }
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

function uncountedVotes(others: readonly BallotColumn[], { number }: BallotTable): readonly string[] {
  const hasVotes = ({ heading, texts }: BallotColumn): boolean =>
    !isLabel(heading) && texts.some(number) && texts.every((text) => number(text) !== undefined)
  return others.filter(hasVotes).map((one) => `${columnText(one)} has numbers or marks, but is not counted`)
}

/** Guesses what divides the names in a cell, and whether they are ranked. */
function guessedNames(
  table: BallotTable,
  parts: CountColumns,
  options: RankingOptions,
): Pick<BallotMapping, 'nameSeparator' | 'namesAre'> {
  const { used } = parts
  const first = used[0]!
  const place = options.places === undefined ? rankIn(first.heading) : undefined
  const isHeaded = place !== undefined && (used.length > 1 || place.rest === '')
  const separator = used.length === 1 && !isHeaded ? separatorIn(first, options) : undefined
  const names = separator === undefined ? {} : { nameSeparator: separator }
  if (options.places !== undefined) return names
  if (isHeaded || separator === '>' || isRankingHeading(first.heading))
    return { ...names, namesAre: 'places' }
  if (separator === undefined ? !first.heading.endsWith('?') : first.heading === '') return names
  // A form's ranking has all answers in each cell. Its check boxes have only some, in no order of preference.
  const { ballots } = byRank(table, parts, names, options)
  const isPartial = ballots.some((ballot) => ballot.includes(0) && ballot.includes(1))
  return isPartial ? { ...names, namesAre: 'marks' } : names
}

/** Returns the sign between the names in the cells of a column, if there is one. */
function separatorIn(column: BallotColumn, { answers }: RankingOptions): string | undefined {
  const signs = ['>', ';', ','].filter((sign) => column.texts.some((text) => text.includes(sign, 1)))
  const separator = signs.find((sign) => !answers?.some((name) => name.includes(sign))) ?? signs[0]
  if (separator !== ',' || answers !== undefined) return separator
  // A comma can also be a part of a name, as in "Weiß, Jörg".
  const cells = column.texts.filter((text) => !isEmptyRank(text))
  const parts = [...new Set(cells.flatMap((text) => text.split(/ *, */)))]
  return rejectFile(
    `${quote(column.texts.find((text) => text.includes(','))!)} can be one name or several. ` +
      `If each cell is one name, give ${optionText('--answers', cells)}. ` +
      `Otherwise give ${optionText('--answers', parts)}. ` +
      'In that option each comma divides two names, unless you end each name with a semicolon',
  )
}
