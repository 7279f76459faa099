/** Stores in `groups.json` which ids were sent for the draft of a poll, or of several ballot papers. */

import * as z from 'zod'
import { isSeriesId, pollIdIn } from '../../../core/ledger/index.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'
import { fileSchema, JsonFile, STRINGS } from './json-file.ts'

const GROUPS = fileSchema({
  /** The id of the poll; empty before it is published. */
  poll: z.string().default(''),
  elections: STRINGS.default([]),
})

/**
 * Whether the desk made a folder for an electorate or for all ballot papers while it published another draft. Only
 * the folder's name shows this, because the network may never have got its elections.
 */
export function isGroupFolder({ uuid }: ElectionFolder): boolean {
  return isSeriesId(uuid) || pollIdIn(uuid) !== undefined
}

export function groupsFile({ path }: ElectionFolder): JsonFile<z.infer<typeof GROUPS>> {
  return new JsonFile(fileIn(path, 'groups.json'), GROUPS)
}
