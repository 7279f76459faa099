/** Deletes private files in all folders of a vote. */

import { without } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { isBeforeCount } from '../../../../core/ledger/record/status.ts'
import { holdsSpareLetters } from '../../../office/register/codes/codes-folder.ts'
import { codesIn, deletePrivate } from '../../../office/register/codes/forget.ts'
import { type ElectionFolder, electionsIn } from '../../store/election.ts'
import { type Desk, folderOf } from '../desk.ts'
import { type PublishedElection, resolveElection } from '../members.ts'
import { findMadeRoll, holdsCodes, loadEditions } from './editions.ts'

/**
 * Leaves each code in one place once a copy's roll is accepted. A plain election's copy takes over from its
 * original. The copy of a ballot paper uses the codes of its series, unless it has new ones.
 */
export async function deleteDuplicateCodes(accepted: readonly PublishedElection[]): Promise<void> {
  if (accepted.length < 2) return
  const holders: PublishedElection[] = []
  for (const edition of accepted)
    if ((await findMadeRoll(edition)) && holdsCodes(edition)) holders.push(edition)

  const hasSpares = ({ folder }: PublishedElection): Promise<boolean> => holdsSpareLetters(folder.credentials)
  for (const edition of holders) {
    const { codesFrom } = await edition.folder.progress.read()
    const series = holders.find(({ papers }) => papers && papers.id === codesFrom)
    const [first] = edition.versions
    const isDuplicate =
      first?.codesId !== first?.uuid
        ? series && ((await hasSpares(series)) || !(await hasSpares(edition)))
        : edition !== holders.at(-1)
    if (isDuplicate) await deletePrivate(await codesIn(edition.folder.credentials))
  }
}

/** Returns the visited folder, and those of the vote's other editions and lapsed copies whose voting is over. */
export async function findFoldersToClear(
  desk: Desk,
  visited: PublishedElection,
): Promise<readonly ElectionFolder[]> {
  const editions = await loadEditions(desk, visited)
  const ids = editions.map(({ folder }) => folder.uuid)
  const others = without(editions, [visited])

  for (const uuid of await electionsIn(desk.folder)) {
    const folder = folderOf(desk, uuid)
    // Another election's damaged progress file must not keep the clerk from deleting these files.
    const { codesFrom, needsLetters } = (await folder.progress.read().catch(ignoreError)) ?? {}
    if (ids.includes(uuid) || (codesFrom ?? needsLetters) === undefined) continue
    const copy = await resolveElection(desk.network!, folder)
    if (copy.voteId === visited.voteId && copy.members.length > 0) others.push(copy)
  }

  const over = others.filter(({ members }) => !members.some(isBeforeCount))
  return [...over, visited].map(({ folder }) => folder)
}
