/** Groups rows by their value in one column. Ballot papers and mappings both select voters in this way. */
import { someOf, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { oneLine } from '../../base/format/text.ts'
import { nameKey } from './names.ts'

/** The rows that have one value, with its first spelling. */
export interface ValueGroup {
  readonly value: string
  readonly places: readonly number[]
}

/** The rows that have one value, or without a `value`, all rows whose cell is filled. */
export interface RowChoice {
  readonly value?: string
  readonly places: readonly number[]
}

/** Whether a cell has more than spaces and dashes. */
export function isFilled(value: string): boolean {
  return /[^\s\p{Cf}\p{Pd}−ー]/u.test(value)
}

/** Returns the key by which values are compared. It ignores case, spaces and leading zeros. */
export function valueKey(value: string): string {
  return nameKey(value).replace(/^0+(?=\d+$)/, '')
}

/** Groups the cells of a column by their keys. Stops as soon as it has more than `max` groups. */
export function groupValues(
  cells: readonly string[],
  max: number = Infinity,
): ReadonlyMap<string, ValueGroup> {
  const groups = new Map<string, { value: string; places: number[] }>()
  const keys = new Map<string, string>()
  for (const [index, value] of cells.entries()) {
    const key = keys.getOrInsertComputed(value, valueKey)
    groups.getOrInsert(key, { value, places: [] }).places.push(index)
    if (groups.size > max) break
  }
  return groups
}

/** Lists values with their numbers of rows, as in `"yes" (3), "no" (2)`. */
export function valuesMessage(groups: readonly RowChoice[]): TranslatableMessage {
  return (t) =>
    someOf(t, groups, ({ value, places }) => {
      const name = value === undefined ? t.list.filled : value ? `"${oneLine(value)}"` : t.list.empty
      return `${name} (${places.length})`
    })
}
