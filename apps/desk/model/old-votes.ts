/** Finds the desk's folders of votes that ended too long ago to be in the network's first list. */
import { memoize } from '../../../core/base/index.ts'
import { electorateUuid, hasEnded, isSeriesId, membershipOf, memberUuid } from '../../../core/ledger/index.ts'
import { afterwardsFile, fileGroupsLeft } from '../store/afterwards.ts'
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

/** The names of ended votes, by the uuid of their first election. They never change. */
const namesIn = memoize((_: NetworkCache) => new Map<string, string>())

/** Returns the old votes among the folders `ids`. `listed` has the uuids in the network's list. */
export async function oldVotes(
  desk: DeskFolder,
  network: NetworkCache,
  ids: readonly string[],
  listed: ReadonlySet<string>,
): Promise<readonly OldVote[]> {
  const find = async (id: string): Promise<OldVote | undefined> => {
    const folder = new ElectionFolder(desk, id)
    const { poll } = await groupsFile(folder).read()
    const sent = poll || id
    const first = isSeriesId(sent) ? memberUuid(sent, 0) : poll ? electorateUuid(poll, 0) : id
    if (listed.has(first)) return undefined
    // The draft of several papers or groups has no tasks. They have folders of their own.
    const hasTasks = poll === '' && (await fileGroupsLeft(folder)).length > 0
    const mayBeDraft =
      (await folder.hasDraft()) && (await afterwardsFile(folder).read()).archivedAt === undefined
    if (!hasTasks && !mayBeDraft) return { id }
    const name = await endedName(network, first)
    return name === undefined ? undefined : { id, ...(hasTasks && { name }) }
  }
  // A folder that cannot be read must not hide the others. Its own page reports the fault.
  const found = await Promise.all(ids.map((id) => find(id).catch(() => undefined)))
  return found.filter((vote) => vote !== undefined)
}

async function endedName(network: NetworkCache, uuid: string): Promise<string | undefined> {
  const names = namesIn(network)
  const record = names.has(uuid) ? undefined : (await network.election(uuid)).value?.record
  if (record && hasEnded(record)) names.set(uuid, membershipOf(record)?.series.name ?? record.draft.name)
  return names.get(uuid)
}
