/**
 * Proposes the mapping of a sheet of ballots. This folder has all guesses about a layout. A sheet that they
 * do not settle needs a mapping, not one more rule, because the next sheet has other headings.
 */

import { collect, compact, intersect, unique, without } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import { catchRejection } from '../../../base/diagnostics/rejection.ts'
import { findRepeat } from '../../../base/lists.ts'
import { listText } from '../../../base/terminal/figures.ts'
import { nameColumns } from '../../../importing/tables/mapping.ts'
import { optionText } from '../advice.ts'
import { readByRank } from '../by-rank.ts'
import { isEmptyRank, rankIn } from '../cells.ts'
import { isOwnHeading } from '../count-note.ts'
import { isCopiesHeading, isRankingHeading } from '../headings.ts'
import {
  type BallotColumn,
  type BallotTable,
  type CountColumns,
  columnHeadings,
  columnsOption,
  findColumn,
  findCountColumns,
  nameAnswers,
  requireColumn,
  rolesIn,
} from '../layout.ts'
import type { BallotMapping } from '../mapping.ts'
import { quote, type RankingsRejection, rejectFile } from '../rankings.ts'
import { type ChosenColumns, chooseColumns, suggestCopies } from './columns.ts'
import { canBeCopies, canBeIds, countsMarks, hasAmounts, isHeadedAsCopies } from './copies.ts'
import { hasVotes, isReadable, measureFit } from './roles.ts'
import { checkRows, refuseSums, warnOfSumLabels } from './row-warnings.ts'

export interface BallotMappingProposal {
  readonly mapping: BallotMapping
  /** Warnings of rows and columns that can mean something else. */
  readonly doubts: readonly string[]
}

/** Completes what the options and their mapping state. A fault names the option that settles the sheet. */
export function proposeColumns(whole: BallotTable, isOtherFile: boolean): BallotMappingProposal {
  const { mapping, leaveOut = [], copies: counting = [] } = whole
  const isOwn = !mapping && isOwnHeading(whole.columns[0]?.heading)
  const unwanted = findOptionColumns(whole, leaveOut)
  const columns = whole.columns.slice(isOwn ? 1 : 0)
  const wanted = without(columns, unwanted)
  const table = { ...whole, columns: wanted, answers: isOwn ? columnHeadings(wanted) : whole.answers }
  const areRowsStated = mapping?.skippedRows && !isOtherFile
  if (!areRowsStated) refuseSums(table, table.answers ?? mapping?.answers)

  const choose = (): Chosen => {
    if (mapping) return takeStatedColumns(whole, mapping, unwanted)
    return isOwn ? { role: 'answer', used: wanted, answers: table.answers! } : guessColumns(table)
  }
  const { role, used, copies, doubts = [], ...names } = choose()
  const parts = { role, used, copies }

  const others = without(columns, [copies, ...used])
  const answers = names.answers ?? nameAnswers(used, table)
  const absent = [...leaveOut, ...counting].filter((name) => !findColumn(whole, name))

  return {
    mapping: { headings: table.headings, columns: nameColumns(rolesIn(parts), table.headings), ...names },
    doubts: compact([
      !areRowsStated && checkRows(table, parts, answers),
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
function takeStatedColumns(
  table: BallotTable,
  mapping: BallotMapping,
  unwanted: readonly BallotColumn[],
): Chosen {
  const { answers, nameSeparator, namesAre, columns } = mapping
  const place = table.places?.map((name) => requireColumn(table, name).at)
  const named = findOptionColumns(table, table.copies).map(({ at }) => at)
  const { role, used, copies } = findCountColumns(table, {
    ...mapping,
    columns: {
      ...columns,
      ...(place && { answer: [] }),
      ...nameColumns({ place: place ?? [], copies: named }, table.headings),
    },
  })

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

function findOptionColumns(table: BallotTable, names: readonly string[] = []): readonly BallotColumn[] {
  return collect(names, (name) => (table.hasOtherFiles ? findColumn : requireColumn)(table, name))
}

/** Matches headings that can stand for the number of a ballot, or for a number of ballots. */
const AMOUNT = /^(?:#|no\.?|number|total|sum|nombre|n[uú]mero|stimmzettel)$/i

/** Chooses the columns with the votes, and the one that counts equal ballots. */
function guessColumns(table: BallotTable): Chosen {
  const [named, second] = findOptionColumns(table, table.copies)
  if (second) rejectFile('--copies names two of its columns; name only one')

  const places = (table.places ?? []).map((name) => requireColumn(table, name))
  const twice = findRepeat(places)
  if (twice)
    rejectFile(`--places names ${twice.title} twice; name each column once, by its heading or its number`)

  const headed = without(table.columns, places).filter((column) => isHeadedAsCopies(column, table))
  const rest = without(table.columns, [named, ...headed])
  if (rest.length === 0)
    rejectFile('no column is left for the votes; leave out fewer, or give --answers or --places')

  const orVotes = headed.map(
    (column) => `If ${column.title} has the votes, give ${columnsOption('--places', column)}`,
  )
  const choice = catchRejection<ChosenColumns, RankingsRejection>(() =>
    chooseColumns({ ...table, columns: rest }),
  )
  if (!choice.ok)
    rejectFile(
      orVotes.reduce((text, more) => `${text.replace(/\.$/, '')}. ${more}`, choice.error.detail),
      choice.error.words,
    )
  const { used, answers } = choice.value

  const isAnswer = (column: BallotColumn) =>
    answers && !table.answers && table.isRanked && measureFit(column, used, table) === 'needed'
  const copies =
    named ??
    headed.find(
      (column) =>
        headed.length === 1 && !canBeIds(column) && !countsMarks(column, used, table) && !isAnswer(column),
    )

  const others = without(rest, used)
  const piles = copies ? [] : [...headed, ...others.filter((column) => canBeCopies(column, used))]
  const unclear = piles.find(({ heading }) => isCopiesHeading(heading) || AMOUNT.test(heading))
  if (unclear && !table.isSettled) {
    const headings = columnHeadings(intersect(table.columns, [unclear, ...used]))
    const asAnswer = answers
      ? `If it is an answer, give ${optionText('--answers', headings)}. `
      : `If it has the votes, give ${columnsOption('--places', unclear)}. `
    rejectFile(
      `${unclear.title} is unclear. To count without it, give ` +
        `${columnsOption('--leave-out', unclear)}. ${asAnswer}${suggestCopies(unclear)}`,
    )
  }

  const uncounted = copies ? [] : unique([...piles, ...others.filter(hasAmounts)])
  const doubts = compact([
    // A row can have the totals of a precinct or a shareholder.
    copies &&
      !named &&
      answers &&
      table.kind === 'points' &&
      `the points in each row are multiplied by ${copies.title}. If they are totals already, give ` +
        `${columnsOption('--leave-out', copies)}. Otherwise give ${columnsOption('--copies', copies)}`,
    ...uncounted.map((column) => `each row counts once. ${suggestCopies(column)}`),
    ...(table.isSettled ? warnOfUncounted(others, table) : []),
  ])
  const parts = { role: answers ? 'answer' : 'place', used, copies } as const
  if (!answers) return { ...parts, ...guessNames(table, parts), doubts }

  const unmarked = answers.filter((_, i) => !used[i]!.texts.some(table.number))
  if (unmarked.length > 0 && !table.answers)
    doubts.unshift(
      `no ballot marks ${listText(unmarked)}. If a column is no answer, name it with --leave-out`,
    )
  // Only names that differ from the headings are stored, so that the columns are easy to correct.
  const isRenamed = table.headingRow && answers.some((name, i) => name !== used[i]!.heading)
  return { ...parts, ...(isRenamed && { answers }), doubts }
}

function warnOfUncounted(others: readonly BallotColumn[], table: BallotTable): readonly string[] {
  return others
    .filter((column) => hasVotes(column, table) && isReadable(column, table))
    .map(({ title }) => `${title} has numbers or marks, but is not counted`)
}

/** Guesses what divides the names in a cell, and whether they are ranked. */
function guessNames(
  table: BallotTable,
  parts: CountColumns,
): Pick<BallotMapping, 'nameSeparator' | 'namesAre'> {
  const { used } = parts
  const first = used[0]!
  const place = !table.places && rankIn(first.heading)
  const isHeaded = place && (used.length > 1 || place.rest === '')
  const separator = used.length === 1 && !isHeaded ? guessSeparator(first, table) : undefined
  const names = present({ nameSeparator: separator })
  if (table.places) return names
  if (isHeaded || separator === '>' || isRankingHeading(first.heading))
    return { ...names, namesAre: 'places' }
  if (separator ? !first.heading : !first.heading.endsWith('?')) return names

  // A form's ranking has all answers in each cell. Its check boxes have only some, in no order of preference.
  const { ballots } = readByRank(table, parts, names)
  const isPartial = ballots.some((ballot) => ballot.includes(0) && ballot.includes(1))
  return isPartial ? { ...names, namesAre: 'marks' } : names
}

/** Returns the sign between the names in the cells of a column, if there is one. */
function guessSeparator({ texts }: BallotColumn, { answers }: BallotTable): string | undefined {
  const signs = ['>', ';', ','].filter((sign) => texts.some((text) => text.includes(sign, 1)))
  const separator = signs.find((sign) => !answers?.some((name) => name.includes(sign))) ?? signs[0]
  if (separator !== ',' || answers) return separator
  // A comma can also be a part of a name, as in "Weiß, Jörg".
  const cells = texts.filter((text) => !isEmptyRank(text))
  const parts = unique(cells.flatMap((text) => text.split(/ *, */)))
  return rejectFile(
    `${quote(texts.find((text) => text.includes(','))!)} can be one name or several. ` +
      `If each cell is one name, give ${optionText('--answers', cells)}. ` +
      `Otherwise give ${optionText('--answers', parts)}. ` +
      'In that option each comma divides two names, unless you end each name with a semicolon',
  )
}
