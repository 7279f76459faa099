/**
 * Finds the columns that may be meant to select rows (`selection.ts`). psephos never proposes a selection,
 * because "yes" can also stand under "Moved away".
 *
 * A column without a role is open if it has few values, or if it is filled in only some rows. Desk and
 * terminal ask about an open column of a station's list. For scripts, see `plans/voters/marked-list.ts`.
 */
import { shell } from '../../../../core/base/index.ts'
import { FEW_VALUES_MAX, OFFERED_VALUES_MAX } from '../../limits.ts'
import { optionValue } from '../tables/mapping.ts'
import type { TableRow } from '../tables/table.ts'
import type { VoterListLayout } from './layout.ts'
import type { RowSelection } from './mapping.ts'
import { freeColumns } from './proposal/columns.ts'
import { columnsText, type MappingWarning } from './proposal/mapping-warning.ts'
import { areMarks, isNumeral, isTick } from './proposal/marks.ts'
import { sampleOf } from './proposal/shapes.ts'
import { groupsIn } from './selection.ts'
import { groupValues, isFilled, type RowChoice, type ValueGroup, valueKey, valuesMessage } from './values.ts'

/** A column that could select rows. */
export interface ValueColumn {
  readonly column: number
  /** What the user can select. If the filled rows are a choice, they come first. */
  readonly choices: readonly RowChoice[]
  /** Whether it has marks, or is partly filled with dates, times or numbers. */
  readonly isMark: boolean
}

/** Stands for the value of every filled cell. */
const FILLED = 'filled'

/** Whether a value is a tick that no address has, unlike a number or the code of a state. */
function isPlainTick({ value }: ValueGroup): boolean {
  return isTick(value) && !['1', 'ok', 'si'].includes(valueKey(value))
}

/** Returns the selecting column, and the other columns that could select. Marks come first. */
export function valueColumns(
  layout: VoterListLayout,
  rows: readonly TableRow[] = layout.selection?.among ?? layout.rows,
): readonly ValueColumn[] {
  // A desk's file has only paper voters, and its other columns are for psephos.
  if (['about', 'credential'].every((heading) => layout.headings.includes(heading))) return []
  const free = freeColumns(layout, layout.roles)
  const { name = [], weight = [], papers = [] } = layout.roles
  return freeColumns(layout, { name, weight, papers })
    .flatMap((column) => {
      // "Mail" can also head the days on which postal ballots came.
      const isMisread = column === layout.columns.email && areNumerals(rows, column)
      if (free.includes(column) || isMisread) return describeColumn(rows, column, layout) ?? []
      // A heading such as "State" or "Mail" gives a column a role, even if it has marks.
      const choices = groupsIn(rows, column, OFFERED_VALUES_MAX)
      const isMark = choices.length <= OFFERED_VALUES_MAX && areMarks(choices) && choices.some(isPlainTick)
      return isMark ? { column, choices, isMark } : []
    })
    .sort((a, b) => Number(b.isMark) - Number(a.isMark))
}

/** Describes a column without a role; undefined if it tells no rows apart. */
function describeColumn(
  rows: readonly TableRow[],
  column: number,
  { selection }: VoterListLayout,
): ValueColumn | undefined {
  const only = column === selection?.column ? selection.only : undefined
  const groups = groupsIn(rows, column, OFFERED_VALUES_MAX)
  const canList = groups.length <= OFFERED_VALUES_MAX
  const hasMarks = canList && areMarks(groups)
  const areFew = groups.length > 1 && groups.length <= FEW_VALUES_MAX && groups.length < rows.length
  const listed = hasMarks || areFew || (canList && only?.values) ? groups : undefined

  const filled = filledRows(rows, column)
  if (filled.length === 0) return undefined
  const isPartial = filled.length < rows.length
  const isMark = hasMarks || (isPartial && areNumerals(rows, column))

  // The filled rows are no choice of their own if they include a no, or have only one value.
  const needsValues = !isPartial || hasMarks || listed?.filter(({ value }) => isFilled(value)).length === 1
  if (needsValues && (only === undefined || only.values)) return listed && { column, choices: listed, isMark }
  const folded = rows.map(({ cells }) => (isFilled(cells[column] ?? '') ? FILLED : (cells[column] ?? '')))
  const kinds = groupValues(folded)
  const others = listed ?? [...kinds.values()].filter(({ value }) => value !== FILLED)
  return { column, choices: [{ places: kinds.get(FILLED)!.places }, ...others], isMark }
}

function filledRows(rows: readonly TableRow[], column: number): readonly TableRow[] {
  return rows.filter(({ cells }) => isFilled(cells[column] ?? ''))
}

/** Whether most filled cells of a column have a date, a time or a number. */
function areNumerals(rows: readonly TableRow[], column: number): boolean {
  const sample = sampleOf(filledRows(rows, column))
  return 2 * sample.filter(({ cells }) => isNumeral(cells[column]!)).length > sample.length
}

/**
 * Returns the columns of which the user has not said whether they select rows. A selection settles all
 * columns, except that one by a station or a status does not settle a column of marks. `used` has the
 * headings of columns with a known purpose.
 */
export function openColumns(layout: VoterListLayout, used: readonly string[] = []): readonly ValueColumn[] {
  const { selection, mapping, rows } = layout
  if (mapping.allRows) return []
  if (selection) {
    const { only, column, among } = selection
    if (areMarks(groupsIn(among, column))) return []
    if (!only.values && rows.length < among.length && areNumerals(rows, column)) return []
  }
  return valueColumns(layout, rows)
    .filter(({ column }) => !used.map(valueKey).includes(valueKey(layout.headings[column]!)))
    .filter(({ column, isMark }) => !selection || (isMark && column !== selection.column))
}

/** Returns the selection that a user has chosen; undefined unless it takes rows by one column. */
export function chosenRows(chosen: readonly (RowChoice & { column: number })[]): RowSelection | undefined {
  const [first] = chosen
  if (first === undefined || chosen.some(({ column }) => column !== first.column)) return undefined
  const values = chosen.flatMap(({ value }) => value ?? [])
  if (values.length === chosen.length) return { column: first.column + 1, values }
  return values.every(isFilled) ? { column: first.column + 1 } : undefined
}

/** Returns the warning about an open column. Its advice has an option for each likely choice. */
export function openColumnWarning(
  { column, choices }: ValueColumn,
  { headings, selection }: VoterListLayout,
): MappingWarning {
  const columns = columnsText([column], headings)
  const name = optionValue(column, headings)
  const values = choices.flatMap(({ value }) => value ?? [])
  const options = values.slice(0, FEW_VALUES_MAX).map((value) => shell`--only ${`${name}=${value}`}`)
  const ways =
    values.length < choices.length
      ? `--only ${name} for its filled lines, or --only ${name}=VALUE for each value that is meant`
      : `one or more of ${options.join(' ')}`
  return {
    code: 'values-unused',
    message: (t) => t.mapping.unusedValues({ columns, values: valuesMessage(choices)(t) }),
    option: 'only',
    advice: selection
      ? 'only one column can select, so delete the other lines from the file, or give --all-rows with --only'
      : `add --all-rows if all lines are meant, or else ${ways}`,
  }
}
