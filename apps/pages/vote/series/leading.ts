/**
 * Finds the election that speaks for a series on the start screen. A series can have 128 members, so the page
 * reads the list of elections instead of each member, and only if the first member cannot speak for all.
 */
import type { Election, ListedElection } from '../../../../client/pages.ts'
import {
  type ElectionStatus,
  hasEndedWithoutResult,
  takesBallots,
} from '../../../../core/ledger/record/status.ts'
import type { SeriesClient } from './state.ts'

/** The statuses that can speak for a series. The first leaves voters the most to do or to wait for. */
const PRECEDENCE: readonly ElectionStatus[] = [
  'open',
  'frozen',
  'draft',
  'on-hold',
  'closed',
  'sorting',
  'decrypting',
  'tallied',
  'declared',
]

/** Reads the member with the leading status. Returns `first` if all members have ended without a result. */
export async function fetchLeading(
  voter: Pick<SeriesClient, 'election' | 'elections' | 'currentElections'>,
  id: string,
  first: Election,
): Promise<Election> {
  const isMeeting = first.series?.kind === 'meeting'
  if (isMeeting ? !hasEndedWithoutResult(first) : takesBallots(first)) return first

  let members = selectLeading(await voter.currentElections(1), id)
  // That list leaves out a series that ended long ago.
  if (members.length === 0 && !isMeeting && hasEndedWithoutResult(first))
    members = selectLeading(await voter.elections(), id)

  let leading = first
  for (const { uuid } of members) {
    leading = uuid === first.uuid ? first : await voter.election(uuid)
    // A paper with too few ballots would announce that there will be no result, which is not true of the others.
    if (leading.awaits !== 'ballots') break
  }
  return leading
}

function selectLeading(listed: readonly ListedElection[], id: string): readonly ListedElection[] {
  const members = listed.filter(({ seriesId }) => seriesId === id)
  const leading = PRECEDENCE.find((status) => members.some((member) => member.status === status))
  return members.filter(({ status }) => status === leading)
}
