/**
 * Finds the columns that may be meant to select rows (`selection.ts`). psephos never proposes a selection,
 * because "yes" can also stand under "Moved away".
 */
import { shell } from '../../../../core/base/index.ts'
import { FEW_VALUES_MAX, OFFERED_VALUES_MAX } from '../../limits.ts'
import { optionValue } from '../tables/mapping.ts'
import type { TableRow } from '../tables/table.ts'
import type { VoterListLayout } from './layout.ts'
import { freeColumns } from './proposal/columns.ts'
import { columnsText, type MappingWarning } from './proposal/mapping-warning.ts'
import { areMarks, isTick } from './proposal/marks.ts'
import { groupsIn } from './selection.ts'
import { type ValueGroup, valueKey, valuesMessage } from './values.ts'

/** A column with few different values. */
export interface ValueColumn {
  readonly column: number
  readonly groups: readonly ValueGroup[]
  readonly isMark: boolean
}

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
      const groups = groupsIn(rows, column, OFFERED_VALUES_MAX)
      if (groups.length > OFFERED_VALUES_MAX) return []
      const isMark = areMarks(groups)
      // A heading such as "State" or "Mail" gives a column a role, even if it has marks.
      if (!free.includes(column) && !(isMark && groups.some(isPlainTick))) return []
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
export function openColumns(layout: VoterListLayout, used: readonly string[] = []): readonly ValueColumn[] {
  const { selection, mapping, rows } = layout
  if (mapping.allRows || (selection && areMarks(groupsIn(selection.among, selection.column)))) return []
  return valueColumns(layout, rows)
    .filter(({ column }) => !used.map(valueKey).includes(valueKey(layout.headings[column]!)))
    .filter(({ column, isMark }) => !selection || (isMark && column !== selection.column))
}

/** Returns the warning about an open column. Its advice has an option for each likely value. */
export function openColumnWarning(
  { column, groups }: ValueColumn,
  { headings, selection }: VoterListLayout,
): MappingWarning {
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
