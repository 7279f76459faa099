/**
 * The mapping of a sheet with a row for each ballot.
 *
 * A mapping cannot express several columns for one answer, such as "Ann 1st" and "Ann 2nd".
 */

import * as z from 'zod'
import { COLUMNS_MAX } from '../../base/limits.ts'
import { hasRepeats } from '../../base/lists.ts'
import { mappingSchema, type RoleColumns, type TableMapping } from '../../importing/tables/mapping.ts'
import type { TableRow } from '../../importing/tables/table.ts'
import { wordKey } from './cells.ts'

/**
 * An `answer` column has the places, grades or points of one answer. The `place` columns name answers, best
 * first. The `copies` column says how many equal ballots a row stands for.
 */
const ROLES = ['answer', 'place', 'copies'] as const
export type BallotRole = (typeof ROLES)[number]

export interface BallotMapping extends TableMapping<BallotRole> {
  /** The name of each `answer` column, by default its heading; or all names that a `place` can have. */
  readonly answers?: readonly string[]
  /** The sign between several names in one cell of a `place`. */
  readonly nameSeparator?: string
  /** Whether the names of a ballot are ranked or only ticked. By default, the method decides. */
  readonly namesAre?: 'places' | 'marks'
}

export const BALLOT_MAPPING: z.ZodType<BallotMapping> = mappingSchema(ROLES).extend({
  answers: z
    .array(z.string().min(1))
    .min(1)
    .max(COLUMNS_MAX)
    .refine((names) => !hasRepeats(names.map(wordKey)), 'name every answer once')
    .exactOptional(),
  nameSeparator: z.string().min(1).exactOptional(),
  namesAre: z.enum(['places', 'marks']).exactOptional(),
}) as z.ZodType as z.ZodType<BallotMapping>

/** The complete mapping by which a sheet was read, with the cells that a preview shows. */
export interface MappedSheet {
  readonly mapping: BallotMapping
  readonly headings: readonly string[]
  readonly roles: RoleColumns<BallotRole>
  /** The first and the last rows with ballots. */
  readonly rows: readonly TableRow[]
}
