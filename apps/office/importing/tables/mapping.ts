/**
 * A mapping says what the rows and columns of a table mean. It is plain data, which a clerk confirms and a
 * file stores. Lists of voters and sheets of ballots have the same mapping, each with its own roles.
 */

import * as z from 'zod'
import { maxOf } from '../../../../core/base/collections.ts'
import { indexesWhere, tabulate } from '../../../../core/base/lists.ts'
import { ok, type Result } from '../../../../core/base/result.ts'
import { say } from '../../base/diagnostics/message.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { COLUMNS_MAX, ROWS_MAX } from '../../base/limits.ts'
import { SEPARATORS } from './delimited.ts'
import { headingKey } from './headings.ts'
import type { ReadOptions } from './read.ts'
import { columnLetter, type TableRow } from './table.ts'

/** A column's heading, or its number from 1. */
export type ColumnName = string | number
export const COLUMN_NAME: z.ZodType<ColumnName> = z.union([
  z.string().min(1),
  z.int().min(1).max(COLUMNS_MAX),
])

export interface TableMapping<Role extends string> extends ReadOptions {
  /** Whether the rows count that a workbook hides. */
  readonly hiddenRows?: 'keep' | 'skip'
  /** The number of the row with the headings, or 0 if there is none. The rows above it are titles. */
  readonly headingRow?: number
  /** The numbers of all rows below the heading that are left out. */
  readonly skippedRows?: readonly number[]
  /** The SHA-256 of the file whose rows these numbers mean. Without it, they apply to any file. */
  readonly fileHash?: string
  /** All headings of that file. The numbers of columns apply only to a file with the same headings. */
  readonly headings?: readonly string[]
  /** The columns of each role, in the order in which they are joined. A column can have several roles. */
  readonly columns: Readonly<Partial<Record<Role, readonly ColumnName[]>>>
}

/** The columns of each role in one table, counted from 0. */
export type RoleColumns<Role extends string> = Readonly<Partial<Record<Role, readonly number[]>>>

/** Returns the schema of a mapping with these roles. */
export function mappingSchema(roles: readonly string[]): z.ZodObject {
  return z.strictObject({
    encoding: z.string().exactOptional(),
    separator: z.enum(SEPARATORS).exactOptional(),
    sheet: z.string().exactOptional(),
    hiddenRows: z.enum(['keep', 'skip']).exactOptional(),
    headingRow: z.int().min(0).exactOptional(),
    skippedRows: z.array(z.int().min(1)).max(ROWS_MAX).exactOptional(),
    fileHash: z.string().exactOptional(),
    headings: z.array(z.string()).max(COLUMNS_MAX).exactOptional(),
    columns: z.partialRecord(z.enum(roles), z.array(COLUMN_NAME).max(COLUMNS_MAX)),
  })
}

/** Returns the heading of every column; it is empty for a column that has none. */
export function listHeadings(heading: TableRow | undefined, rows: readonly TableRow[]): readonly string[] {
  const width = maxOf(rows, ({ cells }) => cells.length, heading?.cells.length ?? 0)
  return tabulate(width, (i) => heading?.cells[i] ?? '')
}

/** Names each column by its heading if that is unique, so that the mapping also fits another order. */
export function nameColumns<Role extends string>(
  roles: RoleColumns<Role>,
  headings: readonly string[],
): TableMapping<Role>['columns'] {
  const nameOf = (column: number): ColumnName => {
    const heading = headings[column]
    return heading && headings.indexOf(heading) === headings.lastIndexOf(heading) ? heading : column + 1
  }
  const entries = Object.entries(roles) as [Role, readonly number[]][]
  return Object.fromEntries(
    entries.filter(([, columns]) => columns.length > 0).map(([role, columns]) => [role, columns.map(nameOf)]),
  ) as Partial<Record<Role, ColumnName[]>>
}

type FoundColumns = Result<readonly number[], RefusalData<'column-missing'>>

/** Finds the columns that a mapping names. A heading must match exactly one column, apart from its case. */
export function findMappedColumns(
  names: readonly ColumnName[],
  headings: readonly string[],
  madeFor: readonly string[] = headings,
): FoundColumns {
  const number = names.find((name) => typeof name === 'number')
  if (number && madeFor.join('\n') !== headings.join('\n'))
    return refusal('column-missing', say.lists.otherColumns({ number }))

  const columns: number[] = []
  for (const name of names) {
    const matching = (keyOf: (text: string) => string): readonly number[] =>
      indexesWhere(
        headings,
        (heading, i) => name === i + 1 || (typeof name === 'string' && keyOf(heading) === keyOf(name)),
      )
    const exact = matching(String)
    const matches = exact.length > 0 ? exact : matching((text) => text.normalize('NFC').toLowerCase())
    if (matches.length === 0) return refuseMissing(name, headings)
    if (matches.length > 1)
      return refusal('column-missing', say.lists.sameHeading({ count: matches.length, name }))
    columns.push(...matches)
  }
  return ok(columns)
}

/** Finds the columns of an option: `none`, or headings, numbers or letters that are joined by + or commas. */
export function findTypedColumns(typed: string, headings: readonly string[]): FoundColumns {
  const trimmed = typed.trim()
  if (headings.includes(trimmed)) return ok([headings.indexOf(trimmed)])
  if (trimmed.toLowerCase() === 'none') return ok([])

  const parts = typed.split(/[+,]/)
  const columns = parts.map((part) => findTypedColumn(part.trim(), headings))
  if (columns.every((column) => column !== undefined)) return ok(columns)
  const whole = findTypedColumn(typed, headings)
  return whole === undefined ? refuseMissing(parts[columns.indexOf(undefined)]!, headings) : ok([whole])
}

/** Returns what an option must say for a column: its letter, or its number if that letter is a heading. */
export function optionValue(column: number, headings: readonly string[]): string {
  const ways = [columnLetter(column), `${column + 1}`]
  return ways.find((way) => findTypedColumn(way, headings) === column) ?? `0${column + 1}`
}

/** Finds one column by its heading, or else by its letter or number. */
export function findTypedColumn(typed: string, headings: readonly string[]): number | undefined {
  if (typed === '') return undefined
  if (headings.includes(typed)) return headings.indexOf(typed)
  const named = headings.findIndex((heading) => heading && headingKey(heading) === headingKey(typed))
  if (named >= 0) return named

  const number = /^[A-Z]{1,2}$/i.test(typed)
    ? [...typed.toUpperCase()].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0)
    : Number(/^\d+$/.exec(typed))
  return number >= 1 && number <= headings.length ? number - 1 : undefined
}

function refuseMissing(name: ColumnName, headings: readonly string[]): FoundColumns {
  const known = headings.filter(Boolean).map((heading) => `"${heading}"`)
  const values = { name, hasHeadings: known.length > 0, headings: known.join(', '), count: headings.length }
  return refusal('column-missing', say.lists.noColumn(values))
}

/** Number of rows from each end of a table that a preview shows. */
const END_ROWS = 3

/** Returns the first and the last rows, in which titles and sums usually stand. */
export function takeEndRows(rows: readonly TableRow[]): readonly TableRow[] {
  return rows.length <= 2 * END_ROWS ? rows : [...rows.slice(0, END_ROWS), ...rows.slice(-END_ROWS)]
}
