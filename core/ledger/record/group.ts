/**
 * Finds the elections that are one election for people: the electorates of a poll, or the ballot papers of a
 * series. They are the *members* of a *group*. A corrected copy with an accepted roll stands in the place of
 * its original.
 */
import { toHex } from '../../base/bytes.ts'
import type { ElectionRecord } from '../types.ts'
import { companionOf, type WithCompanion } from './companion.ts'
import { provisionsOf } from './course.ts'
import { electorateUuid } from './poll.ts'
import { pollIdIn } from './poll-id.ts'
import { membershipOf, memberUuids } from './series.ts'

export type FindRecord = (uuid: string) => ElectionRecord | undefined

export function isCorrectedElectionCopy(election: WithCompanion): boolean {
  return companionOf(election).corrects !== undefined
}

/** Returns the election that a copy corrects, then the election that this one corrects, and so on. */
export function listOriginals(record: WithCompanion, find: FindRecord): readonly ElectionRecord[] {
  const originals: ElectionRecord[] = []
  for (;;) {
    const earlier = findCorrectedElection(originals.at(-1) ?? record, find)
    if (earlier === undefined) return originals
    originals.push(earlier)
  }
}

/**
 * Whether a copy waits for a release that must check its originals' paper voters. The ledger cannot tell whether the
 * copy has their strikes, so only that release shows that none of them counts twice.
 */
export function awaitsPaperCheck(copy: WithCompanion, originals: readonly ElectionRecord[]): boolean {
  const { release = false, paper } = provisionsOf(copy)
  return release && paper !== false && originals.some((original) => original.paper ?? original.tickets)
}

/** Returns the first election in a chain of corrected copies. */
export function findFirstOriginalElection(record: ElectionRecord, find: FindRecord): ElectionRecord {
  return listOriginals(record, find).at(-1) ?? record
}

/** Returns the last election in a chain of corrected copies with accepted rolls. */
export function findLatestElectionCopy(record: ElectionRecord, find: FindRecord): ElectionRecord {
  for (let latest = record; ;) {
    const uuid = latest.course?.successor
    const copy = uuid === undefined ? undefined : find(uuid)
    if (copy === undefined) return latest
    latest = copy
  }
}

/**
 * Returns the members of the complete poll in which an election or its original is; none if there is none.
 */
export function listPollElectorates(record: ElectionRecord, find: FindRecord): readonly ElectionRecord[] {
  const { draft, ending } = findFirstOriginalElection(record, find)
  const pollId = pollIdIn(draft.uuid)
  if (pollId === undefined) return []

  const length = ending?.electorates ?? 0
  const uuids = Array.from({ length }, (_, number) => electorateUuid(pollId, number))
  return findLatestElectionCopies(uuids, find)
}

export const INCOMPLETE_POLL = 'the administrator has not drafted all electorates of this poll'

/** Returns the elections whose counts begin together with this one. A motion stands alone. */
export function listElectionsCountedWith(
  record: ElectionRecord,
  find: FindRecord,
): readonly ElectionRecord[] {
  const member = membershipOf(findFirstOriginalElection(record, find))
  const members =
    member?.series.kind === 'papers'
      ? findLatestElectionCopies(memberUuids(member.id, member.series), find)
      : listPollElectorates(record, find)
  return members.length > 0 ? members : [record]
}

function findLatestElectionCopies(uuids: readonly string[], find: FindRecord): readonly ElectionRecord[] {
  return uuids.flatMap((uuid) => find(uuid) ?? []).map((record) => findLatestElectionCopy(record, find))
}

/**
 * Returns a text that is the same for all elections that one request may name: those of one series or poll,
 * and their copies. The poll need not be complete.
 */
export function computeElectionGroupKey(record: ElectionRecord, find: FindRecord): string {
  const origin = findFirstOriginalElection(record, find)
  const { uuid } = origin.draft
  return membershipOf(origin)?.id ?? `${pollIdIn(uuid) ?? `/${uuid}`}/${toHex(origin.administrator)}`
}

/** Returns the election that a copy corrects; undefined if it is no copy, or names an unknown election. */
export function findCorrectedElection<T>(
  copy: WithCompanion,
  find: (uuid: string) => T | undefined,
): T | undefined {
  const { corrects } = companionOf(copy)
  return corrects === undefined ? undefined : find(corrects)
}
