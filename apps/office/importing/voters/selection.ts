/**
 * Selects the rows of a list by the values in one column. Offices often keep one list and mark it, as in
 * "Voted on paper: yes" or "Status: Deceased".
 */

import { indexBy } from '../../../../core/base/collections.ts'
import { ok } from '../../../../core/base/result.ts'
import type { TranslatableMessage } from '../../base/diagnostics/message.ts'
import { FEW_VALUES_MAX } from '../../base/limits.ts'
import { findMappedColumns, findTypedColumn, nameColumns } from '../tables/mapping.ts'
import { columnCells, type TableRow } from '../tables/table.ts'
import { type MappingOptions, type RowSelection, rejectList } from './mapping.ts'
import { columnsText, type MappingWarning } from './proposal/mapping-warning.ts'
import { areMixed, isNumeral, isTick, maySayNo } from './proposal/marks.ts'
import { groupValues, isFilled, type RowChoice, type ValueGroup, valueKey, valuesMessage } from './values.ts'

/** A selection as it applies to one table. */
export interface AppliedSelection {
  readonly only: RowSelection
  /** The selecting column, counted from 0. */
  readonly column: number
  /** The rows that would be voters without the selection. */
  readonly among: readonly TableRow[]
  /** See {@link findPlaceholder}. It is found once, so that a row of totals cannot change it. */
  readonly placeholder: string | undefined
}

/** Finds the selection of the options, or else of their mapping; undefined if all rows are meant. */
export function findSelection(
  { only: typed, allRows, mapping }: MappingOptions,
  headings: readonly string[],
  among: readonly TableRow[],
): AppliedSelection | undefined {
  const only = typed ?? (allRows ? undefined : mapping?.only)
  if (!only) return undefined

  const named = typeof typed?.column === 'string' ? findTypedColumn(typed.column, headings) : undefined
  const found =
    named === undefined
      ? findMappedColumns([only.column], headings, typed ? headings : mapping?.headings)
      : ok([named])
  if (!found.ok) rejectList('only', found.error.words!, 'choose-rows')

  const column = nameColumns({ only: found.value }, headings).only![0]!
  const index = found.value[0]!
  return { only: { ...only, column }, column: index, among, placeholder: findPlaceholder(among, index) }
}

/** Returns the numbers of those `rows` that have none of the selected values. */
export function listUnselected(
  selection: AppliedSelection | undefined,
  rows: readonly TableRow[],
): ReadonlySet<number> {
  const left = selection ? splitValues({ ...selection, among: rows }).left : []
  return new Set(left.flatMap(({ places }) => places.map((index) => rows[index]!.number)))
}

/** Groups rows by one column. Stops after more than `max` groups. */
export function groupRows(rows: readonly TableRow[], column: number, max?: number): readonly ValueGroup[] {
  return [...groupValues(columnCells(rows, column), max).values()]
}

/** Returns the other values of a column that has dates, times or numbers; none unless they are few. */
export function valuesBesideNumerals(rows: readonly TableRow[], column: number): readonly ValueGroup[] {
  // The first values rule out most columns, which saves time in a long list.
  if (!groupRows(rows, column, FEW_VALUES_MAX).some(({ value }) => isNumeral(value))) return []
  const folded = columnCells(rows, column).map((cell) => (isNumeral(cell) ? '0' : cell))
  const groups = [...groupValues(folded, FEW_VALUES_MAX).values()]
  return groups.length > FEW_VALUES_MAX ? [] : groups.filter(({ value }) => value !== '0')
}

/**
 * Returns the word, such as "n/a", that stands for an empty cell. The column must have many different dates,
 * times or numbers, and this word in all other cells.
 */
export function findPlaceholder(rows: readonly TableRow[], column: number): string | undefined {
  if (groupRows(rows, column, FEW_VALUES_MAX).length <= FEW_VALUES_MAX) return undefined
  const [word, other] = valuesBesideNumerals(rows, column)
  return word && !other && isFilled(word.value) && !isTick(word.value) ? word.value : undefined
}

/** Returns the test by which `--only COLUMN` takes a cell. */
export function filledTest(placeholder: string | undefined): (value: string) => boolean {
  return placeholder === undefined ? isFilled : isNumeral
}

function splitValues({
  only,
  column,
  among,
  placeholder,
}: AppliedSelection): Record<'taken' | 'left', readonly ValueGroup[]> {
  const groups = groupValues(columnCells(among, column))
  const values = only.values ?? [...groups.values()].map(({ value }) => value).filter(filledTest(placeholder))
  const wanted = indexBy(values, valueKey)
  return {
    taken: [...wanted].map(([key, value]) => groups.get(key) ?? { value, places: [] }),
    left: [...groups].flatMap(([key, group]) => (wanted.has(key) ? [] : [group])),
  }
}

/** Says which values are taken and which are left out, each with its number of rows. */
export function selectionMessage(
  selection: AppliedSelection,
  headings: readonly string[],
): TranslatableMessage {
  const { taken, left } = splitValues(selection)
  const columns = columnsText([selection.column], headings)
  const shown = selection.only.values ? taken : foldNumerals(taken)
  return (t) =>
    t.mapping.selected({
      columns,
      taken: valuesMessage(shown)(t) || '0',
      left: valuesMessage(left)(t) || '0',
    })
}

/** Shortens the values of the filled rows. Many dates would hide a remark among them. */
function foldNumerals(groups: readonly ValueGroup[]): readonly RowChoice[] {
  const isFolded = ({ value }: ValueGroup): boolean => isNumeral(value) && !maySayNo(value)
  const words = groups.filter((group) => !isFolded(group))
  const places = groups.filter(isFolded).flatMap((group) => group.places)
  return places.length === 0 ? words : [{ places }, ...words]
}

/** Returns a warning if the selection may take other rows than the user thinks. */
export function checkSelection(
  selection: AppliedSelection | undefined,
  headings: readonly string[],
): readonly MappingWarning[] {
  if (!selection) return []
  const { taken, left } = splitValues(selection)

  const doubt = selection.only.values ? judgeValues(taken, left) : judgeFilled(taken, left)
  if (!doubt) return []
  return [
    {
      code: 'values-doubtful',
      message: selectionMessage(selection, headings),
      option: 'only',
      remedy: 'check-values',
      isBlocking: doubt === 'grave',
    },
  ]
}

type Doubt = 'grave' | 'slight' | undefined

/** Doubts a value that is in no row, and a selection of only some kinds of tick or of empty cell. */
function judgeValues(taken: readonly ValueGroup[], left: readonly ValueGroup[]): Doubt {
  const absent = taken.filter(({ places }) => places.length === 0)
  if (absent.length === taken.length) return 'grave'
  const splits = (isOfKind: (value: string) => boolean): boolean =>
    [taken, left].every((groups) => groups.some(({ value }) => isOfKind(value)))
  return absent.length > 0 || splits(isTick) || splits((value) => !isFilled(value)) ? 'slight' : undefined
}

/** Doubts filled cells that say no, or that may differ in their meaning. */
function judgeFilled(taken: readonly ValueGroup[], left: readonly ValueGroup[]): Doubt {
  const values = taken.map(({ value }) => value)
  if (values.length === 0 || values.some(maySayNo)) return 'grave'
  if (!areMixed(taken)) return undefined
  return left.length === 0 ? 'grave' : 'slight'
}
