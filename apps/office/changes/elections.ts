/** Finds the elections that a change is about. */
import type { Client } from '../../../client/index.ts'
import { type ElectionRecord, isSeriesId } from '../../../core/ledger/index.ts'
import { pollOf } from '../records/poll-text.ts'
import { fetchSeries } from '../series/fetch.ts'

/** Returns an election, all electorates of a poll, or the members of a series as last corrected. */
export async function electionsOf(client: Client, id: string): Promise<readonly ElectionRecord[]> {
  if (isSeriesId(id)) {
    const { members } = await fetchSeries(client, id)
    return members.map(({ read }) => read.record)
  }
  const poll = await pollOf(client, id)
  return poll?.electorates.map(({ read }) => read.record) ?? [(await client.election(id)).record]
}
