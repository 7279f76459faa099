/**
 * Limits the number and size of the elections that each administrator may draft (protocol version 4 and
 * later). The limits exist because every node keeps every record in memory, and rewrites all live elections
 * after the network has stalled. An election's size is measured in *places* (quota-usage.ts). Each
 * administrator has three limits: on the places of its live elections, on the places that it drafts per day,
 * and on the places that it ever drafts.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import * as limits from '../limits.ts'
import { measureElectionQuotaCost, type SizedRecord } from '../record/quota-usage.ts'
import { liveElections, type State } from '../state/state.ts'
import { elementAt } from '../trees/vector.ts'

const DAY_MS = 86_400_000

/**
 * Describes which of the administrator's limits this draft would exceed in a block at `time`; undefined if
 * none.
 */
export function findQuotaError(
  state: State,
  administrator: Uint8Array,
  drafted: SizedRecord,
  time: number,
): string | undefined {
  const needed = measureElectionQuotaCost(drafted)
  if ((state.inside.usedPlaces.get(toHex(administrator)) ?? 0) + needed > limits.MAX_QUOTA_EVER)
    return 'this administrator has drafted as much as one key ever may; ask the validators to admit a new key'

  const live = liveElections(state)
  const own = live.filter((record) => equalBytes(record.administrator, administrator))
  const ofNetwork = sumOf(live, measureElectionQuotaCost)
  const share = Math.max(limits.MIN_LIVE_SHARE, limits.LIVE_SHARE * (limits.MAX_LIVE_ELECTIONS - ofNetwork))
  if (sumOf(own, measureElectionQuotaCost) + needed > share)
    return `this administrator's elections that are under way use its share of the network; wait until some have ended`

  const startOfDay = time - (time % DAY_MS)
  if (measureDraftQuota(state, administrator, startOfDay) + needed > limits.MAX_QUOTA_PER_DAY)
    return 'this administrator has drafted as much as it may in one day (UTC); draft this election tomorrow'
  return undefined
}

function measureDraftQuota({ inside }: State, administrator: Uint8Array, since: number): number {
  let usage = 0
  for (let index = inside.elections.length - 1; index >= 0; index--) {
    const { record } = elementAt(inside.elections, index)
    if ((record.safeguards?.draftedAt ?? -1) < since) break
    if (equalBytes(record.administrator, administrator)) usage += measureElectionQuotaCost(record)
  }
  return usage
}
