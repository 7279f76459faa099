/**
 * Moves a draft's list of voters. Ballot papers get their id, and so their folder, only when they are published.
 * No list may stay in the draft's folder, because no task would ever delete it.
 */
import { deletePrivate } from '../../../office/register/codes/forget.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { FILE_GROUPS } from '../../store/file-groups.ts'
import { deleteUnsent } from '../../store/unsent.ts'
import { copyVoters } from './copy-voters.ts'

/** Moves the accepted list, unless `to` has one, and deletes all lists of `from`. */
export async function moveVoters(from: ElectionFolder, to: ElectionFolder): Promise<void> {
  await copyVoters(from, to)
  await deleteLists(from)
}

/** Deletes the lists in a folder that has no voting codes. */
export async function deleteLists(folder: ElectionFolder): Promise<void> {
  await deleteUnsent(folder)
  const paths = await FILE_GROUPS.lists.find(folder.path)
  if (paths.length === 0 || folder.roll() !== undefined) return
  await folder.progress.set({ voters: undefined, offered: undefined })
  await deletePrivate(paths)
}
