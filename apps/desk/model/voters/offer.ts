/** Keeps the list of voters that the clerk has imported but not accepted yet. */

import { join } from 'node:path'
import { deletePrivate } from '../../../office/register/codes/forget.ts'
import type { ElectionProgress } from '../../store/election.ts'
import type { DeskElection } from '../load-election.ts'

/** Replaces the offered list. Deletes the file of the rejected one, because it holds people's data. */
export async function offerList(
  { folder, progress }: Pick<DeskElection, 'folder' | 'progress'>,
  offered: ElectionProgress['offered'],
): Promise<undefined> {
  const { voters } = await folder.progress.set({ offered })
  const rejected = progress.offered?.file
  if (rejected !== undefined && rejected !== offered?.file && rejected !== voters?.file)
    await deletePrivate([join(folder.path, rejected)])
}
