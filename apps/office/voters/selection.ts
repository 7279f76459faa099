/**
 * Selects the rows of a list by the values in one column, and finds the columns that may be meant for that.
 * Offices often keep one list and mark it, as in "Voted on paper: yes" or "Status: Deceased".
 *
 * psephos never proposes a selection, because "yes" can also stand under "Moved away".
 */
import { ok, type Refusal, type Result, shell } from '../../../core/base/index.ts'
import { FEW_VALUES_MAX, OFFERED_VALUES_MAX } from '../limits.ts'
import type { Message } from '../message.ts'
import { mappedColumns, namedColumns, optionValue, typedColumn } from '../reading/mapping.ts'
import type { Row } from '../reading/table.ts'
import { unclear } from '../reading/unclear.ts'
import type { Layout } from './layout.ts'
import type { MappingOptions, RowSelection } from './mapping.ts'
import { freeColumns } from './proposal/columns.ts'
import { columnsText, type MappingDoubt } from './proposal/doubt.ts'
import { areMarks, isTick } from './proposal/marks.ts'
import { groupValues, type ValueGroup, valueKey, valuesMessage } from './values.ts'

/** A selection as it applies to one table. */
export interface Selection {
  readonly only: RowSelection
  /** The selecting column, counted from 0. */
  readonly column: number
  /** The rows that would be voters without the selection. */
  readonly among: readonly Row[]
}

/** A column with few different values. */
export interface ValueColumn {
  readonly column: number
  readonly groups: readonly ValueGroup[]
  readonly isMark: boolean
}

/** Finds the selection of the options, or else of their mapping; undefined if all rows are meant. */
export function selectionOf(
  { only: typed, allRows, mapping }: MappingOptions,
  headings: readonly string[],
  among: readonly Row[],
): Result<Selection | undefined, Refusal<'voters-invalid'>> {
  const only = typed ?? (allRows ? undefined : mapping?.only)
  if (only === undefined) return ok(undefined)
  const named = typeof typed?.column === 'string' ? typedColumn(typed.column, headings) : undefined
  const found =
    named === undefined
      ? mappedColumns([only.column], headings, typed ? headings : mapping?.headings)
      : ok([named])
  if (!found.ok)
    return unclear('voters-invalid', 'only', `${found.error.detail}. Choose the rows with --only`)
  const column = namedColumns({ only: found.value }, headings).only![0]!
  return ok({ only: { column, values: only.values }, column: found.value[0]!, among })
}

/** Returns the numbers of those `rows` that have none of the selected values. */
export function unselectedLines(selection: Selection | undefined, rows: readonly Row[]): ReadonlySet<number> {
  const left = selection ? valuesOf({ ...selection, among: rows }).left : []
  return new Set(left.flatMap(({ places }) => places.map((place) => rows[place]!.number)))
}

function groupsIn(rows: readonly Row[], column: number, max?: number): readonly ValueGroup[] {
  const cells = rows.map((row) => row.cells[column] ?? '')
  return [...groupValues(cells, max).values()]
}

function valuesOf({ only, column, among }: Selection): Record<'taken' | 'left', readonly ValueGroup[]> {
  const groups = new Map(groupsIn(among, column).map((group) => [valueKey(group.value), group]))
  const wanted = new Map(only.values.map((value) => [valueKey(value), value]))
  return {
    taken: [...wanted].map(([key, value]) => groups.get(key) ?? { value, places: [] }),
    left: [...groups].flatMap(([key, group]) => (wanted.has(key) ? [] : [group])),
  }
}

/** Says which values are taken and which are left out, each with its number of rows. */
export function selectionMessage(selection: Selection, headings: readonly string[]): Message {
  const { taken, left } = valuesOf(selection)
  const columns = columnsText([selection.column], headings)
  return (t) =>
    t.mapping.selected({ columns, taken: valuesMessage(taken)(t), left: valuesMessage(left)(t) || '0' })
}

/** Returns the selecting column, and the columns without a role that could select. Marks come first. */
export function valueColumns(
  layout: Layout,
  rows: readonly Row[] = layout.selection?.among ?? layout.rows,
): readonly ValueColumn[] {
  // A desk's file has only paper voters, and its other columns are for psephos.
  if (['about', 'credential'].every((heading) => layout.headings.includes(heading))) return []
  return freeColumns(layout, layout.roles)
    .flatMap((column) => {
      const groups = groupsIn(rows, column, OFFERED_VALUES_MAX)
      if (groups.length > OFFERED_VALUES_MAX) return []
      const isMark = areMarks(groups)
      const areFew = groups.length > 1 && groups.length <= FEW_VALUES_MAX && groups.length < rows.length
      return isMark || areFew || column === layout.selection?.column ? [{ column, groups, isMark }] : []
    })
    .sort((a, b) => Number(b.isMark) - Number(a.isMark))
}

/**
 * Returns the columns of which the user has not said whether they select rows. A selection settles all
 * columns, except that one by a station or a status does not settle a column of marks. `used` has the
 * headings of columns with a known purpose.
 */
export function openColumns(layout: Layout, used: readonly string[] = []): readonly ValueColumn[] {
  const { selection, mapping, rows } = layout
  if (mapping.allRows || (selection && areMarks(groupsIn(selection.among, selection.column)))) return []
  return valueColumns(layout, rows)
    .filter(({ column }) => !used.map(valueKey).includes(valueKey(layout.headings[column]!)))
    .filter(({ column, isMark }) => !selection || (isMark && column !== selection.column))
}

/** Returns the doubt about an open column. Its advice has an option for each likely value. */
export function openColumnDoubt(
  { column, groups }: ValueColumn,
  { headings, selection }: Layout,
): MappingDoubt {
  const columns = columnsText([column], headings)
  const options = groups
    .slice(0, FEW_VALUES_MAX)
    .map(({ value }) => shell`--only ${`${optionValue(column, headings)}=${value}`}`)
  return {
    code: 'values-unused',
    message: (t) => t.mapping.unusedValues({ columns, values: valuesMessage(groups)(t) }),
    option: 'only',
    advice: selection
      ? 'only one column can select, so delete the other lines from the file, or give --all-rows with --only'
      : `add --all-rows if all lines are meant, or else one or more of ${options.join(' ')}`,
  }
}

/** Returns a doubt if a selected value is in no row, or if only some kinds of tick are selected. */
export function selectionDoubts(
  selection: Selection | undefined,
  headings: readonly string[],
): readonly MappingDoubt[] {
  if (selection === undefined) return []
  const { taken, left } = valuesOf(selection)
  const absent = taken.filter(({ places }) => places.length === 0)
  const splitsTicks = [taken, left].every((groups) => groups.some(({ value }) => isTick(value)))
  if (absent.length === 0 && !splitsTicks) return []
  return [
    {
      code: 'values-doubtful',
      message: selectionMessage(selection, headings),
      option: 'only',
      advice: 'check the values, and give --only once for each value that is meant',
      isBlocking: absent.length === taken.length,
    },
  ]
}
