/** Gives several ballot papers one entry in the list of elections. */
import { seriesIdIn, statusOf } from '../../../../core/ledger/index.ts'
import { PROGRESS, papersAt } from '../../model/members.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import type { ElectionListRow } from '../elections/poll.ts'

/** Replaces the entries of each complete series of papers by one, in the status of its slowest paper. */
export async function withPapersJoined(
  network: NetworkCache,
  entries: readonly ElectionListRow[],
): Promise<readonly ElectionListRow[]> {
  let joined = entries
  for (const id of new Set(entries.flatMap((entry) => seriesIdIn(entry.id) ?? []))) {
    const { value } = await papersAt(network, id)
    if (value === undefined) continue
    const own = entries.filter((entry) => seriesIdIn(entry.id) === id)
    const [slowest] = own.toSorted((a, b) => PROGRESS[statusOf(a.first)] - PROGRESS[statusOf(b.first)])
    joined = joined
      .map((entry) => (entry === slowest ? { ...entry, id, name: value.series.name } : entry))
      .filter((entry) => !own.includes(entry))
  }
  return joined
}
