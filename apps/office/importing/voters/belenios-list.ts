/**
 * Reads Belenios' own lists of voters: lines of the form `address,login,weight`, or a JSON array of objects
 * with these fields. As in Belenios, the login defaults to the address, and the weight to 1.
 */
import * as z from 'zod'
import { jsonOf } from '../../../../core/base/bytes.ts'
import { readTextBytes } from '../../base/files/decode-text.ts'
import { ROWS_MAX } from '../../base/limits.ts'
import type { TableRow, TableSheet } from '../tables/table.ts'

const ENTRIES = z
  .array(
    z.strictObject({
      address: z.string().nullish(),
      login: z.string().nullish(),
      weight: z.union([z.int(), z.string()]).nullish(),
    }),
  )
  .min(1)
  .max(ROWS_MAX)

/** Returns the JSON form as a sheet with a heading; undefined for any other file. */
export function convertBeleniosJson(bytes: Uint8Array): TableSheet | undefined {
  if (!bytes.subarray(0, 16).includes('['.charCodeAt(0))) return undefined
  const text = readTextBytes(bytes)
  const entries = ENTRIES.safeParse(text.ok ? jsonOf(text.value.text) : undefined).data
  if (!entries) return undefined

  const lines = entries.map(({ address, login, weight }) => [address ?? '', login ?? '', `${weight ?? ''}`])
  const width = lines.some(([, , weight]) => weight) ? 3 : 2
  const rows = [['email', 'name', 'weight'], ...lines]
  return { rows: rows.map((cells, i) => completeRow(i + 1, cells, width)) }
}

/** Whether all rows of a text file have Belenios' form, and some have more than an address. */
export function isBeleniosText({ name, rows }: TableSheet): boolean {
  const fits = ({ cells: [address = '', login = '', weight = '', ...more] }: TableRow): boolean =>
    /^[^\s@]+@[^\s@]+$/.test(address) && !/\s/.test(login) && /^\d*$/.test(weight) && more.length === 0
  return name === undefined && rows.every(fits) && rows.some(({ cells }) => cells.length > 1)
}

/** Fills in the logins and weights that such a file leaves out. */
export function addBeleniosDefaults({ rows }: TableSheet): TableSheet {
  const width = rows.some(({ cells }) => cells.length === 3) ? 3 : 2
  return { rows: rows.map(({ number, cells }) => completeRow(number, cells, width)) }
}

function completeRow(
  number: number,
  [address = '', login, weight]: readonly string[],
  width: number,
): TableRow {
  return { number, cells: [address, login || address, weight || '1'].slice(0, width) }
}
