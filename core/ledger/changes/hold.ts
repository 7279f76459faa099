/**
 * Notes standstills, and decides when the count of an election of protocol version 4 may begin. Past its
 * closing, an election whose draft allows a later closing is *on hold* for two reasons, but never beyond its
 * latest closing:
 *
 * - The network stood still, and the time that the draft gives registrars to react has not passed. Without
 *   the hold, the first block after the standstill would end the election before any transaction runs.
 * - Another electorate of its poll, or another ballot paper of its series, can still get ballots. Without the
 *   hold, those voters would know a part of the result.
 */

import { equalBytes, toHex } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import { MAX_STANDSTILLS } from '../limits.ts'
import { draftedAt } from '../protocol-version.ts'
import { closingOf, provisionsOf } from '../record/course.ts'
import { findFirstOriginalElection } from '../record/group.ts'
import { listElectorateUuids } from '../record/poll.ts'
import { pollIdIn } from '../record/poll-id.ts'
import { membershipOf, memberUuids, seriesIdIn } from '../record/series.ts'
import { createRecordFinder, type ElectionState, type FindElection } from '../state/election-state.ts'
import { closeAndHold, reopenHeldElection } from '../state/lifecycle.ts'
import { voidRequestSignatures, withElectionCourseFields, withPlanChanges } from '../state/update.ts'
import type { ElectionRecord, Standstill } from '../types.ts'

/** Returns the elections that are counted together with an election. */
export type FindSiblings = (record: ElectionRecord) => readonly ElectionRecord[]

/** Notes a standstill in an open election, and begins, prolongs or ends the hold on its count. */
export function updateHoldOnCount(
  before: ElectionState,
  { time, standstill }: { readonly time: number; readonly standstill?: Standstill },
  siblingsOf: FindSiblings,
): ElectionState {
  const election = standstill === undefined ? before : noteStandstillInElection(before, standstill)
  const { record } = election
  if (time < closingOf(record)) return election

  const countableAt = earliestCountTime(record, siblingsOf)
  return time < countableAt ? closeAndHold(election, countableAt) : reopenHeldElection(election)
}

/** Notes a standstill in an open election, and starts the time in which registrars can reopen it. */
export function noteStandstillInElection(election: ElectionState, standstill: Standstill): ElectionState {
  const noted = withPlanChanges(voidRequestSignatures(election, ['close']), (changes) => {
    const standstills = [...changes.standstills, standstill]
    if (standstills.length <= MAX_STANDSTILLS) return { standstills }

    const shortest = standstills.reduce((min, next) => (next.to - next.from < min.to - min.from ? next : min))
    return {
      standstills: standstills.filter((listed) => listed !== shortest),
      unlistedStandstills: changes.unlistedStandstills + 1,
    }
  })

  const { closing } = provisionsOf(election.record)
  if (closing === undefined || closing.reopenMs === 0) return noted
  return withElectionCourseFields(noted, {
    reopenUntil: Math.min(closing.latest, standstill.to + closing.reopenMs),
  })
}

/** Returns the time from which an open election may be counted, unless plans change before then. */
function earliestCountTime(record: ElectionRecord, siblingsOf: FindSiblings): number {
  const { closing } = provisionsOf(record)
  if (closing === undefined) return closingOf(record)

  // An election that was drafted during the voting does not count. It would let the administrator alone
  // delay the result.
  const others = siblingsOf(record).filter((other) => draftedAt(other) < record.draft.opensAt)
  return Math.min(closing.latest, Math.max(votingEndOf(record), ...others.map(votingEndOf)))
}

function votingEndOf(record: ElectionRecord): number {
  const canGetBallots = record.phase === 'open' || record.phase === 'frozen'
  return canGetBallots ? Math.max(closingOf(record), record.course?.reopenUntil ?? 0) : 0
}

/** Returns a function that finds siblings in one state. It looks up each poll or series only once. */
export function createSiblingFinder(find: FindElection): FindSiblings {
  const cache = new Map<string, readonly ElectionRecord[]>()
  return (member) => {
    const origin = findFirstOriginalElection(member, createRecordFinder(find))
    const { draft, administrator } = origin
    const key = `${seriesIdIn(draft.uuid) ?? pollIdIn(draft.uuid)}/${toHex(administrator)}`
    return getOrInsert(cache, key, () =>
      listSiblingUuids(origin, find)
        .flatMap((uuid) => find(uuid)?.record ?? [])
        .filter((other) => equalBytes(other.administrator, administrator)),
    )
  }
}

function listSiblingUuids(record: ElectionRecord, find: FindElection): readonly string[] {
  const member = membershipOf(record)
  if (member?.series.kind === 'papers') return memberUuids(member.id, member.series)

  const poll = pollIdIn(record.draft.uuid)
  return poll === undefined ? [] : listElectorateUuids(poll, find)
}
