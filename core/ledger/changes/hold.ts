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

import { equalBytes, toHex } from '../../base/index.ts'
import { MAX_ELECTORATES, MAX_STANDSTILLS } from '../limits.ts'
import { draftedAt } from '../protocol-version.ts'
import { closingOf, provisionsOf } from '../record/course.ts'
import { originOf } from '../record/group.ts'
import { electorateUuid } from '../record/poll.ts'
import { pollIdIn } from '../record/poll-id.ts'
import { membershipOf, memberUuids, seriesIdIn } from '../record/series.ts'
import { createRecordFinder, type ElectionState, type FindElection } from '../state/election-state.ts'
import { endCountWait, holdCount } from '../state/lifecycle.ts'
import { voidRequestSignatures, withChanges, withCourse } from '../state/update.ts'
import type { ElectionRecord, Standstill } from '../types.ts'

/** Returns the elections that are counted together with an election. */
export type FindSiblings = (record: ElectionRecord) => readonly ElectionRecord[]

/** Notes a standstill in an open election, and begins, prolongs or ends the hold on its count. */
export function withHold(
  before: ElectionState,
  { time, standstill }: { readonly time: number; readonly standstill?: Standstill },
  siblingsOf: FindSiblings,
): ElectionState {
  const election = standstill === undefined ? before : withStandstill(before, standstill)
  const { record } = election
  if (time < closingOf(record)) return election
  const countable = countableFrom(record, siblingsOf)
  return time < countable ? holdCount(election, countable) : endCountWait(election)
}

/** Notes a standstill in an open election, and starts the time in which registrars can reopen it. */
export function withStandstill(election: ElectionState, standstill: Standstill): ElectionState {
  const noted = withChanges(
    voidRequestSignatures(election, ['close']),
    ({ standstills, unlistedStandstills }) => {
      const all = [...standstills, standstill]
      if (all.length <= MAX_STANDSTILLS) return { standstills: all }
      const shortest = all.reduce((one, other) => (other.to - other.from < one.to - one.from ? other : one))
      return {
        standstills: all.filter((one) => one !== shortest),
        unlistedStandstills: unlistedStandstills + 1,
      }
    },
  )
  const { closing } = provisionsOf(election.record)
  if (closing === undefined || closing.reopenMs === 0) return noted
  return withCourse(noted, { reopenUntil: Math.min(closing.latest, standstill.to + closing.reopenMs) })
}

/** Returns the time from which an open election may be counted, unless plans change before then. */
function countableFrom(record: ElectionRecord, siblingsOf: FindSiblings): number {
  const { closing } = provisionsOf(record)
  if (closing === undefined) return closingOf(record)
  // An election that was drafted during the voting does not count. It would let the administrator alone
  // delay the result.
  const others = siblingsOf(record).filter((other) => draftedAt(other) < record.draft.opensAt)
  return Math.min(closing.latest, Math.max(endOf(record), ...others.map(endOf)))
}

function endOf(record: ElectionRecord): number {
  const canGetBallots = record.phase === 'open' || record.phase === 'frozen'
  return canGetBallots ? Math.max(closingOf(record), record.course?.reopenUntil ?? 0) : 0
}

/** Finds siblings in one state. Each poll or series is looked up once, however many members ask. */
export function siblingsIn(find: FindElection): FindSiblings {
  const known = new Map<string, readonly ElectionRecord[]>()
  return (asking) => {
    const record = originOf(asking, createRecordFinder(find))
    const { draft, administrator } = record
    const key = `${seriesIdIn(draft.uuid) ?? pollIdIn(draft.uuid)}/${toHex(administrator)}`
    if (!known.has(key)) {
      const found = siblingUuids(record, find).flatMap((uuid) => find(uuid)?.record ?? [])
      known.set(
        key,
        found.filter((other) => equalBytes(other.administrator, administrator)),
      )
    }
    return known.get(key)!
  }
}

function siblingUuids(record: ElectionRecord, find: FindElection): readonly string[] {
  const member = membershipOf(record)
  if (member?.series.kind === 'papers') return memberUuids(member.id, member.series)
  const poll = pollIdIn(record.draft.uuid)
  const uuids: string[] = []
  while (poll !== undefined && uuids.length < MAX_ELECTORATES) {
    const uuid = electorateUuid(poll, uuids.length)
    if (find(uuid) === undefined) break
    uuids.push(uuid)
  }
  return uuids
}
