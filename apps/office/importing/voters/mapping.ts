/** The mapping of a list of voters (`importing/tables/mapping.ts`), the options for its fields, and its file. */

import { join } from 'node:path'
import * as z from 'zod'
import { pathExists } from '../../../../node/home/home.ts'
import { type RefusalWords, refusal } from '../../base/diagnostics/refusal.ts'
import { reject } from '../../base/diagnostics/rejection.ts'
import { ambiguousListError, type ReadingOption } from '../../base/files/ambiguous-list.ts'
import { COLUMN_NAME, type ColumnName, mappingSchema, type TableMapping } from '../tables/mapping.ts'
import { loadMapping } from '../tables/mapping-file.ts'
import type { ReadOptions } from '../tables/read.ts'
import { ADDRESS_ROLES, type AddressColumns, type AddressRole } from './addresses/address-roles.ts'
import type { DecimalSign } from './weights.ts'

/** `name` has the parts of the name, given names first. `papers` decides who gets which ballot paper. */
export type VoterRole = 'name' | 'id' | 'email' | 'weight' | 'papers' | AddressRole

export const VOTER_ROLES: readonly VoterRole[] = ['name', 'id', 'email', 'weight', 'papers', ...ADDRESS_ROLES]

/** The rows that have one of the `values` in a column. An empty text selects the empty cells. */
export interface RowSelection {
  readonly column: ColumnName
  /** Default: the rows in which the column is filled. */
  readonly values?: readonly string[]
}

export interface VoterMapping extends TableMapping<VoterRole> {
  /** The rows that are meant. Default: all. */
  readonly only?: RowSelection
  /** Whether the user has said that no column selects rows, apart from that of `only`. */
  readonly allRows?: boolean
  readonly decimalSign?: DecimalSign
  /** The postal address, by the headings of the credentials file. Only the file beside a register has this. */
  readonly addressHeadings?: AddressColumns
}

export const VOTER_MAPPING = mappingSchema(VOTER_ROLES).extend({
  decimalSign: z.enum(['.', ',']).exactOptional(),
  addressHeadings: z.partialRecord(z.enum(ADDRESS_ROLES), z.array(z.string())).exactOptional(),
  only: z
    .strictObject({
      column: COLUMN_NAME,
      values: z
        .array(z.union([z.string(), z.number().transform(String)]))
        .min(1)
        .exactOptional(),
    })
    .exactOptional(),
  allRows: z.boolean().exactOptional(),
}) as unknown as z.ZodType<VoterMapping>

/** The role of the columns that each option names. */
export const COLUMN_OPTIONS = {
  nameColumn: 'name',
  idColumn: 'id',
  emailColumn: 'email',
  weightColumn: 'weight',
  papersColumn: 'papers',
  addressColumn: 'line',
  streetColumn: 'street',
  houseNumberColumn: 'number',
  postcodeColumn: 'postcode',
  cityColumn: 'city',
  regionColumn: 'region',
  countryColumn: 'country',
} as const satisfies Record<string, VoterRole>

export type ColumnOption = keyof typeof COLUMN_OPTIONS

/** What the user states about a list. An option overrides its field of `mapping`; the rest is proposed. */
export interface MappingOptions extends ReadOptions, Readonly<Partial<Record<ColumnOption, string>>> {
  readonly mapping?: VoterMapping
  /** Without this option, a hidden row of a workbook is an error. */
  readonly hiddenRows?: 'keep' | 'skip'
  /** 0 if the list has no heading. */
  readonly headingRow?: number
  /** Rows to leave out, in addition to those of the mapping or the proposal. */
  readonly skipRows?: readonly number[]
  /** Rows that are voters, even if they look like sums or notes. */
  readonly keepRows?: readonly number[]
  /** Its column can also be a letter. */
  readonly only?: RowSelection
  /** Without the option `only`, this also lifts the mapping's selection. */
  readonly allRows?: boolean
  readonly decimalSign?: DecimalSign
}

/** The file beside a register that says how the list was read. It names no voter. */
export const MAPPING_FILE = 'mapping.json'

/** Returns the columns of the postal address in a directory of credentials; undefined without a mapping. */
export async function loadAddress(directory: string): Promise<AddressColumns | undefined> {
  const path = join(directory, MAPPING_FILE)
  return (await pathExists(path)) ? (await loadMapping(path, VOTER_MAPPING)).addressHeadings : undefined
}

/** Stops reading a list, up to the surrounding `catchRejection`. */
export function rejectVoters(...words: RefusalWords): never {
  reject(refusal('voters-invalid', ...words))
}

/** Stops reading a list that an option can settle, up to the surrounding `catchRejection`. */
export function rejectList(option: ReadingOption, ...words: RefusalWords): never {
  reject(ambiguousListError('voters-invalid', option, ...words))
}
