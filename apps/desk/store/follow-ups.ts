/** Stores the ids of the requests whose follow-up the clerk has marked as done. */

import type * as z from 'zod'
import { ElectionFolder } from './election.ts'
import type { DeskFolder } from './folder.ts'
import { electionFile, fileSchema, type JsonFile, STRINGS_OR_NONE } from './json-file.ts'

const FOLLOW_UPS = fileSchema({ done: STRINGS_OR_NONE })

export function followUpsFile(desk: DeskFolder, uuid: string): JsonFile<z.infer<typeof FOLLOW_UPS>> {
  return electionFile('follow-ups.json', FOLLOW_UPS)(new ElectionFolder(desk, uuid))
}

/** Notes that the follow-up with this id is done. */
export async function markFollowUp(desk: DeskFolder, uuid: string, id: string): Promise<void> {
  await followUpsFile(desk, uuid).change((file) => ({ ...file, done: [...file.done, id] }))
}
