/** Fits meetings into the list of elections, and into the tasks of an election. */
import {
  type ElectionRecord,
  isRoster,
  isUpcoming,
  isVoid,
  membershipOf,
  memberUuid,
  seriesIdIn,
  statusOf,
} from '../../../../core/ledger/index.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import type { ElectionListRow } from '../elections/poll.ts'
import { linkTo, type RedirectResponse } from '../page.ts'

/** Leaves only the roster of each meeting. The ledger abandons a roster at its end, which is no failure. */
export async function withoutMotions(
  network: NetworkCache,
  entries: readonly ElectionListRow[],
): Promise<readonly ElectionListRow[]> {
  const kept = entries.map(async (entry): Promise<readonly ElectionListRow[]> => {
    const id = seriesIdIn(entry.id)
    const roster = id === undefined ? undefined : (await network.election(memberUuid(id, 0))).value?.record
    if (roster === undefined || !isRoster(roster)) return [entry]
    if (entry.id !== roster.draft.uuid) return []
    // A roster never opens, so its first motion shows that the meeting has begun.
    const motion = isUpcoming(entry.first) && (await network.election(memberUuid(id!, 1))).value?.record
    if (motion && !isUpcoming(motion))
      return [{ ...entry, first: { ...entry.first, phase: 'open', course: {} } }]
    // The list can be newer than the cached record.
    const wasHeld = statusOf(entry.first) === 'abandoned' && roster.roll !== undefined
    return [wasHeld ? { ...entry, first: { ...entry.first, phase: 'tallied' } } : entry]
  })
  return (await Promise.all(kept)).flat()
}

/** Whether a record is the roster of a meeting that had its roll and is over. */
export function isPastMeeting(record: ElectionRecord): boolean {
  return isRoster(record) && isVoid(record) && record.roll !== undefined
}

/** Leads from a motion or a past meeting to the meeting's page, because neither has tasks of its own. */
export function toMeeting(record: ElectionRecord | undefined): RedirectResponse | undefined {
  const member = record && membershipOf(record)
  if (member?.series.kind !== 'meeting' || (member.number === 0 && !isPastMeeting(record!))) return undefined
  return { goTo: linkTo('meeting', { election: memberUuid(member.id, 0) }) }
}
