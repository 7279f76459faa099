/** Deletes private files in all folders of a vote. */

import { isBeforeCount } from '../../../../core/ledger/index.ts'
import { holdsSpareLetters } from '../../../office/register/codes/codes-folder.ts'
import { codesIn, deletePrivate } from '../../../office/register/codes/forget.ts'
import { findFileGroups } from '../../store/afterwards.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import type { FileGroupId } from '../../store/files.ts'
import type { Desk } from '../desk.ts'
import { type PublishedElection, recordsOf, resolveElection } from '../members.ts'
import { editionsOf, holdsCodes, madeRoll } from './editions.ts'

/**
 * Leaves each code in one place once a copy's roll is accepted. A plain election's copy takes over from its
 * original. The copy of a ballot paper uses the codes of its series, unless it has new ones.
 */
export async function deleteDuplicateCodes(accepted: readonly PublishedElection[]): Promise<void> {
  if (accepted.length < 2) return
  const own: PublishedElection[] = []
  for (const one of accepted) if ((await madeRoll(one)) && (await holdsCodes(one))) own.push(one)
  const hasSpares = ({ folder }: PublishedElection): Promise<boolean> => holdsSpareLetters(folder.credentials)
  for (const one of own) {
    const { codesFrom } = await one.folder.progress.read()
    const series = own.find(({ papers }) => papers !== undefined && papers.id === codesFrom)
    const isDuplicate =
      one.group?.kind === 'papers'
        ? series !== undefined && ((await hasSpares(series)) || !(await hasSpares(one)))
        : one !== own.at(-1)
    if (isDuplicate) await deletePrivate(await codesIn(one.folder.credentials))
  }
}

/** Returns the visited folder, and those of the vote's other editions and lapsed copies whose voting is over. */
export async function foldersToClear(
  desk: Desk,
  visited: PublishedElection,
): Promise<readonly ElectionFolder[]> {
  const editions = await editionsOf(desk, visited)
  const ids = editions.map(({ folder }) => folder.uuid)
  const others = editions.filter((one) => one !== visited)
  for (const uuid of await electionsIn(desk.folder)) {
    const folder = new ElectionFolder(desk.folder, uuid)
    // Another election's damaged progress file must not keep the clerk from deleting these files.
    const { codesFrom, needsLetters } = (await folder.progress.read().catch(() => undefined)) ?? {}
    if (ids.includes(uuid) || (codesFrom ?? needsLetters) === undefined) continue
    const copy = await resolveElection(desk.network!, folder)
    if (copy.voteId === visited.voteId && copy.members.length > 0) others.push(copy)
  }
  const over = others.filter((one) => !recordsOf(one).some(isBeforeCount))
  return [...over, visited].map(({ folder }) => folder)
}

/** Returns the groups of private files that any of these folders still has. */
export async function fileGroupsLeftIn(folders: readonly ElectionFolder[]): Promise<readonly FileGroupId[]> {
  return (await Promise.all(folders.map(findFileGroups))).flat()
}
