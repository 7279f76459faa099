/**
 * Finds the columns that may be meant to select rows (`selection.ts`). psephos never proposes a selection,
 * because "yes" can also stand under "Moved away".
 *
 * In a station's list, every column is open unless it matches the register. Desk and terminal ask about it. For
 * scripts, see `acts/strike/marked-list.ts`.
 *
 * A list of voters has nothing to be compared with. There, a column without a role is open if it has few values,
 * or if it is filled in only some rows. Dates, times and numbers count as one value beside words.
 */

import { collect, sortDescending } from '../../../../core/base/lists.ts'
import { FEW_VALUES_MAX, OFFERED_VALUES_MAX } from '../../base/limits.ts'
import { isMost } from '../../base/lists.ts'
import { optionValue } from '../tables/mapping.ts'
import { columnCells, type TableRow } from '../tables/table.ts'
import type { VoterListLayout } from './layout.ts'
import type { RowSelection } from './mapping.ts'
import { freeColumns } from './proposal/columns.ts'
import { columnsText, type MappingWarning } from './proposal/mapping-warning.ts'
import { areMarks, areMixed, isNumeral } from './proposal/marks.ts'
import { sampleRows } from './proposal/shapes.ts'
import {
  type AppliedSelection,
  filledTest,
  findPlaceholder,
  groupRows,
  selectionMessage,
  valuesBesideNumerals,
} from './selection.ts'
import { groupValues, isFilled, type RowChoice, valueKey, valuesMessage } from './values.ts'

/** A column that could select rows. */
export interface ValueColumn {
  readonly column: number
  /** What the user can select. If the filled rows are a choice, they come first. */
  readonly choices: readonly RowChoice[]
  /** Whether it has marks, or is partly filled with dates, times or numbers. */
  readonly isMark: boolean
  /** Whether its filled cells may differ in their meaning. */
  readonly isMixed?: boolean
}

/** Stands for the value of every filled cell. */
const FILLED = 'filled'

/** Returns the selecting column, and the other columns that could select. Marks come first. */
export function findValueColumns(
  layout: VoterListLayout,
  rows: readonly TableRow[] = layout.selection?.among ?? layout.rows,
): readonly ValueColumn[] {
  const { headings, selection } = layout
  const free = freeColumns(layout, layout.roles)
  const matches = layout.matches ?? headings.map((_, i) => (free.includes(i) ? 'repeats' : 'identifies'))

  return putMarksFirst(
    matches.flatMap((match, column) => {
      if (match === 'identifies' && column !== selection?.column) return []
      const described = describeColumn(rows, column, layout)
      if (described || match !== 'differs') return described ?? []
      // The column tells no rows apart. It is left out if it has neither a heading nor a cell.
      const groups = groupRows(rows, column, FEW_VALUES_MAX)
      if (!headings[column] && groups.every(({ value }) => !value)) return []
      return {
        column,
        isMark: false,
        choices: groups.length > FEW_VALUES_MAX ? [{ places: [...rows.keys()] }] : groups,
      }
    }),
  )
}

function putMarksFirst(columns: readonly ValueColumn[]): readonly ValueColumn[] {
  return sortDescending(columns, ({ isMark }) => Number(isMark))
}

/** Describes a column by its cells; undefined if it tells no rows apart. */
function describeColumn(
  rows: readonly TableRow[],
  column: number,
  { selection }: VoterListLayout,
): ValueColumn | undefined {
  const only = column === selection?.column ? selection.only : undefined
  const groups = groupRows(rows, column, OFFERED_VALUES_MAX)
  const canList = groups.length <= OFFERED_VALUES_MAX
  const hasMarks = canList && areMarks(groups)
  const words = valuesBesideNumerals(rows, column).filter(({ value }) => isFilled(value))
  const placeholder = words.length === 1 ? findPlaceholder(rows, column) : undefined
  const isTaken = filledTest(placeholder)
  const cells = columnCells(rows, column)
  if (!cells.some(isTaken)) return undefined

  const isPartial = !cells.every(isTaken)
  const isMany = groups.length > FEW_VALUES_MAX
  const hasRepeatedWord = words.some(({ places }) => places.length > 1)
  const areFew = !isMany && groups.length > 1 && groups.length < rows.length
  // In a short list, codes of letters and digits can look like numbers beside words.
  const hasWords = hasRepeatedWord || (isMany && words.length === 1)
  if (!(hasMarks || areFew || isPartial || hasWords || only)) return undefined

  const isDated = isMany && words.length === 1 && hasRepeatedWord
  const isMark = hasMarks || isDated || (!cells.every(isFilled) && areNumerals(rows, column))
  const kinds = groups.filter(({ value }) => isTaken(value))
  const isMixed = areMixed(kinds) || (words.length > 0 && placeholder === undefined)

  const described = { column, isMark, isMixed }
  // The filled rows are no choice of their own if they may include a no, or have only one value.
  const needsValues = !isPartial || hasMarks || (isMixed && !isMany) || (areFew && kinds.length === 1)
  if (needsValues) return { ...described, choices: canList ? groups : words }

  const folded = groupValues(cells.map((cell) => (isTaken(cell) ? FILLED : cell)))
  const isListed = areFew || (canList && (only?.values || (isMixed && words.length > 0)))
  const others = isListed ? groups : [...folded.values()].filter(({ value }) => value !== FILLED)
  return { ...described, choices: [{ places: folded.get(FILLED)!.places }, ...others] }
}

/** Whether most filled cells of a column have a date, a time or a number. */
function areNumerals(rows: readonly TableRow[], column: number): boolean {
  return isMost(sampleRows(columnCells(rows, column).filter(isFilled)), isNumeral)
}

/**
 * Returns the columns of which the user has not said whether they select rows, the most urgent first. `used`
 * has the headings of columns with a known purpose.
 */
export function openColumns(layout: VoterListLayout, used: readonly string[] = []): readonly ValueColumn[] {
  const { selection, mapping, headings } = layout
  if (mapping.allRows) return []
  const open = selection ? findLeftOpen(layout, selection) : findValueColumns(layout)
  return open.filter(({ column }) => !used.map(valueKey).includes(valueKey(headings[column]!)))
}

/**
 * Returns the columns that a selection leaves open. It settles only its own column, and only if it names the
 * values, or if the filled cells are alike. After a selection by a mark, no other column counts as a mark.
 */
function findLeftOpen(
  layout: VoterListLayout,
  { only, column, among }: AppliedSelection,
): readonly ValueColumn[] {
  const { rows } = layout
  const isByMark =
    areMarks(groupRows(among, column)) ||
    (!only.values && rows.length < among.length && areNumerals(rows, column))

  // A column can be the same in all selected rows, so the other rows must show what it is.
  const inAll = findValueColumns(layout).map((candidate) => {
    const isTaken = filledTest(findPlaceholder(among, candidate.column))
    return { ...candidate, isMark: candidate.isMark && !columnCells(rows, candidate.column).every(isTaken) }
  })
  const candidates = [...findValueColumns(layout, rows), ...inAll].map((one) => ({
    ...one,
    isMark: one.isMark && !isByMark,
  }))
  const seen = new Set([column])
  const others = putMarksFirst(candidates).filter(({ column }) => !seen.has(column) && seen.add(column))
  const isUnsettled = !only.values && areMixed(groupRows(rows, column))
  return isUnsettled ? [{ column, choices: [], isMark: false }, ...others] : others
}

/** Returns the selection that a user has chosen; undefined unless it takes rows by one column. */
export function toRowSelection(
  chosen: readonly (RowChoice & { column: number })[],
): RowSelection | undefined {
  const [first] = chosen
  if (!first || chosen.some(({ column }) => column !== first.column)) return undefined
  const values = collect(chosen, ({ value }) => value)
  if (values.length === chosen.length) return { column: first.column + 1, values }
  const filled = new Set(chosen.find(({ value }) => value === undefined)!.places)
  return chosen.every(({ places }) => filled.has(places[0]!)) ? { column: first.column + 1 } : undefined
}

/** Returns the warning about an open column. Its remedy has a value for each likely choice. */
export function openColumnWarning(
  { column, choices, isMixed }: ValueColumn,
  { headings, selection }: VoterListLayout,
): MappingWarning {
  const columns = columnsText([column], headings)
  const name = optionValue(column, headings)

  if (column === selection?.column)
    return {
      code: 'values-doubtful',
      message: selectionMessage(selection, headings),
      option: 'only',
      remedy: 'select-values',
      values: { column: name },
    }

  const values = collect(choices, ({ value }) => value)
  const isForFilled = values.length < choices.length
  return {
    code: 'values-unused',
    message: (t) => t.mapping.unusedValues({ columns, values: valuesMessage(choices)(t) }),
    option: 'only',
    remedy: selection ? 'confirm-selection' : 'select-rows',
    values: { column: name, isMixed, examples: isForFilled ? undefined : values.slice(0, FEW_VALUES_MAX) },
  }
}
