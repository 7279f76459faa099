/** Remembers in `columns.json` what the columns of imported lists meant. The file has no text of any list. */
import { join } from 'node:path'
import * as z from 'zod'
import type { RoleColumns } from '../../office/importing/tables/mapping.ts'
import { VOTER_ROLES, type VoterRole } from '../../office/importing/voters/mapping.ts'
import type { DeskFolder } from './folder.ts'
import { JsonFile } from './json-file.ts'

/** A list of voters, or a polling station's list. */
export type ListKind = 'voters' | 'paper'

export interface KnownColumns {
  /** A hash of the kind of list and its headings. */
  readonly key: string
  readonly roles: RoleColumns<VoterRole>
}

const FILE = z.looseObject({
  lists: z.array(
    z.object({ key: z.string(), roles: z.partialRecord(z.enum(VOTER_ROLES), z.array(z.int().min(0))) }),
  ),
})

/** The newest list comes first. */
export function knownColumnsFile({
  path,
}: DeskFolder): JsonFile<{ readonly lists: readonly KnownColumns[] }> {
  return new JsonFile<{ readonly lists: readonly KnownColumns[] }>(join(path, 'columns.json'), FILE, {
    lists: [],
  })
}
