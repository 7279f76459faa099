/** Keeps the list of voters that the clerk has imported but not accepted yet. */
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { deletePrivate } from '../../../office/voters/forget.ts'
import type { Journal } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import type { DeskElection } from '../situation.ts'

/** Replaces the offered list. Deletes the file of the rejected one, because it holds people's data. */
export async function offer(
  { folder, journal }: DeskElection,
  offered: Journal['offered'],
): Promise<undefined> {
  const { voters } = await folder.journal.change((before) => ({ ...before, offered }))
  const rejected = journal.offered?.file
  if (rejected !== undefined && rejected !== offered?.file && rejected !== voters?.file)
    await deletePrivate([join(folder.path, rejected)])
}

/** Identifies the offered list. Its name is not enough, because a new file can get a deleted file's name. */
export async function offerVersion({ folder, journal: { offered } }: DeskElection): Promise<string> {
  const file = offered && (await stat(join(folder.path, offered.file)))
  return versionOf([offered, file?.mtimeMs, file?.size])
}
