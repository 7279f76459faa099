/** Stores in `groups.json` which ids were sent for the draft of a poll, or of several ballot papers. */

import { isDerivedId } from '../../office/base/group-rules.ts'
import type { ElectionFolder } from './election.ts'
import { electionFile, fileSchema, STRING_OR_EMPTY, STRINGS_OR_NONE } from './json-file.ts'

const GROUPS = fileSchema({
  /** The id of the poll; empty before it is published. */
  poll: STRING_OR_EMPTY,
  elections: STRINGS_OR_NONE,
})

/**
 * Whether the desk made a folder for an electorate or for all ballot papers while it published another draft. Only
 * the folder's name shows this, because the network may never have got its elections.
 */
export function isGroupFolder({ uuid }: ElectionFolder): boolean {
  return isDerivedId(uuid)
}

export const groupsFile = electionFile('groups.json', GROUPS)
