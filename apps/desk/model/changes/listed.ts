/** Gives an election and its corrected copies one line in the network's list. */

import { groupBy, indexBy } from '../../../../core/base/collections.ts'
import { mapAsync, sortDescending } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { pollIdIn } from '../../../../core/ledger/record/poll-id.ts'
import { hasEnded, hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { placeIdOf } from '../../../office/acts/requests/subjects.ts'
import type { ListedElection } from '../../../office/network/queries/members.ts'
import { REQUESTS_READ_MAX } from '../../limits.ts'
import type { NetworkCache } from '../network-cache.ts'

type FirstDraft = Pick<ListedElection, 'uuid' | 'name'>

/** The first original of each election that was read. Published drafts never change. */
const originsIn = memoize((_: NetworkCache) => new Map<string, FirstDraft>())

/** Returns the list with each election's latest copy under the election's first uuid. */
export async function withLatestCopies(
  network: NetworkCache,
  entries: readonly ListedElection[],
): Promise<readonly ListedElection[]> {
  const known = originsIn(network)

  // Only its draft shows that an election without a place, or with an unlisted original, is a copy.
  const unread = sortDescending(
    entries.filter(({ uuid }) => !known.has(uuid) && !placeIdOf(uuid)),
    (entry) => Number(hasEnded(entry)),
  )
  const read = async ({ uuid }: ListedElection): Promise<void> => {
    let origin = await network.member(uuid)
    while (origin?.corrects !== undefined) origin = await network.member(origin.corrects)
    if (origin) known.set(uuid, { uuid: origin.uuid, name: origin.title })
  }
  await mapAsync(unread.slice(-REQUESTS_READ_MAX), read)

  const originals = indexBy(entries, (entry) => entry.course?.successor)
  const originOf = (entry: ListedElection): FirstDraft =>
    known.get(entry.uuid) ?? (originals.has(entry.uuid) ? originOf(originals.get(entry.uuid)!) : entry)
  const rank = (entry: ListedElection): number =>
    entry.course?.successor
      ? 0
      : 1 + 2 * Number(!hasEndedWithoutResult(entry)) + Number(entry.roll !== undefined)

  return Array.from(
    groupBy(entries, (entry) => originOf(entry).uuid),
    ([uuid, versions]) => {
      const latest = sortDescending(versions, rank)[0]!
      // The name of an electorate also names its poll.
      return { ...latest, uuid, name: (pollIdIn(uuid) ? originOf(latest) : latest).name }
    },
  )
}
