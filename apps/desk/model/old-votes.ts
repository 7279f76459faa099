/** Finds the desk's folders of votes that ended too long ago to be in the network's first list. */

import { compact, mapAsync } from '../../../core/base/lists.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { hasEnded } from '../../../core/ledger/record/status.ts'
import { findFileGroups, loadAfterwards } from '../store/afterwards.ts'
import { ElectionFolder } from '../store/election.ts'
import type { DeskFolder } from '../store/folder.ts'
import { groupsFile } from '../store/groups.ts'
import type { NetworkCache } from './network-cache.ts'

export interface OldVote {
  /** The name of its folder. */
  readonly id: string
  /** Only set if the clerk must still delete private files, so that the vote stays listed. */
  readonly name?: string
}

/** The names of ended votes, by their ids. They never change. */
const namesIn = memoize((_: NetworkCache) => new Map<string, string>())

/** Returns the old votes among the folders `ids`. `listed` has the ids of the listed elections and groups. */
export async function findOldVotes(
  desk: DeskFolder,
  network: NetworkCache,
  ids: readonly string[],
  listed: ReadonlySet<string>,
): Promise<readonly OldVote[]> {
  const find = async (id: string): Promise<OldVote | undefined> => {
    const folder = new ElectionFolder(desk, id)
    const { poll } = await groupsFile(folder).read()
    const sent = poll || id
    if (listed.has(sent)) return undefined

    // The draft of several papers or groups has no tasks. They have folders of their own.
    const hasTasks = poll === '' && (await findFileGroups(folder)).length > 0
    const mayBeDraft = folder.hasDraft && (await loadAfterwards(folder)).archivedAt === undefined
    if (!hasTasks && !mayBeDraft) return { id }

    const name = await fetchEndedName(network, sent)
    return name === undefined ? undefined : { id, ...(hasTasks && { name }) }
  }

  // A folder that cannot be read must not hide the others. Its own page reports the fault.
  return compact(await mapAsync(ids, (id) => find(id).catch(ignoreError)))
}

async function fetchEndedName(network: NetworkCache, id: string): Promise<string | undefined> {
  const names = namesIn(network)
  const group = names.has(id) ? undefined : (await network.group(id)).value
  if (group?.lineage.some(hasEnded)) names.set(id, group.name)
  return names.get(id)
}
