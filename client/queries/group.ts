/**
 * Reads an *election group*: the records that are one election for people. Its members are the electorates of
 * a poll, the ballot papers of a series, or the roster and motions of a meeting. A plain election is a group of
 * one. A corrected copy with an accepted roll holds the place of its original.
 *
 * Only this module decides what an id stands for, and follows copies. The form of an id proves nothing: any
 * administrator can give an election a uuid that looks like the id of a poll, and before protocol version 4
 * also like that of a series. Each election is read by itself, so members can be certified at different heights.
 */
import { batchesOf } from '../../core/base/collections.ts'
import { compact, countFrom, mapAsync } from '../../core/base/lists.ts'
import type { ElectionSeries } from '../../core/election/rules/provisions.ts'
import { MAX_ELECTORATES } from '../../core/ledger/limits.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import {
  canSharePoll,
  electorateUuid,
  givesPollId,
  isIdTaken,
  isPollId,
} from '../../core/ledger/record/poll.ts'
import { pollIdIn, SEPARATOR } from '../../core/ledger/record/poll-id.ts'
import {
  isRoster,
  isSeriesId,
  membershipOf,
  memberUuid,
  memberUuids,
} from '../../core/ledger/record/series.ts'
import { verifyPoll } from '../../core/ledger/record/verify-poll.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { PsephosError, unlessUnknown } from '../error.ts'
import { ELECTORATES_AT_ONCE, MEMBERS_AT_ONCE } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'

export interface GroupMember {
  /** The position in the poll or series. A meeting's roster has 0. */
  readonly number: number
  /** The name of the electorate without that of its poll, or else the name of `read`. */
  readonly name: string
  /** The election that holds the place: the member as first drafted, or its latest corrected copy. */
  readonly read: CertifiedElection
  /** The elections that held the place before `read`, oldest first. */
  readonly corrected: readonly CertifiedElection[]
  /**
   * The latest copy of an electorate from before protocol version 5. It can ask other questions, so its votes
   * are not added to the poll.
   */
  readonly looseCopy?: CertifiedElection
}

export interface ElectionGroup {
  /** The id of the poll or series, or else the uuid of the member's first election. */
  readonly id: string
  readonly name: string
  readonly kind: 'election' | 'poll' | 'papers' | 'meeting'
  /** The description of ballot papers or of a meeting. */
  readonly series?: ElectionSeries
  /** The members that are drafted, in order. There is at least one. */
  readonly members: readonly GroupMember[]
  /** The names of the ballot papers that are not drafted. */
  readonly missing: readonly string[]
  /**
   * The elections that the given id names: those that hold the places, or the one with that uuid. That one may
   * have lost its place to a copy, or may be a copy that has no place yet.
   */
  readonly selected: readonly CertifiedElection[]
}

/** The certified reads that a group needs. */
export interface GroupSource {
  readonly networkId: Uint8Array
  /** Reads an election. Throws an error with the code `unknown-election` if it does not exist. */
  readonly election: (uuid: string) => Promise<CertifiedElection>
  /** Reads the position of an election in the list of all elections; undefined if it does not exist. */
  readonly position: (uuid: string) => Promise<number | undefined>
}

/**
 * Reads what an id names: a whole poll or series, or exactly the election with this uuid as a group of one.
 * Fails with `unknown-election` if the id names nothing, or a poll that lacks an electorate.
 */
export async function readGroup(source: GroupSource, id: string): Promise<ElectionGroup> {
  if (isSeriesId(id)) {
    // An election with this uuid is older than any series, and keeps its id.
    const [series, position] = await Promise.all([readSeries(source, id), source.position(id)])
    if (series !== undefined && position === undefined) return series
  }
  if (!isPollId(id)) return groupOfOne({ read: await source.election(id), corrected: [] })

  const poll = await readPoll(source, id)
  if (typeof poll !== 'string') return poll
  const read = await unlessUnknown(source.election(id))
  if (read === undefined) throw new PsephosError('unknown-election', poll)
  return groupOfOne({ read, corrected: [] })
}

/** Like {@link readGroup}, but follows a single election to its latest copy. */
export async function readCurrentGroup(source: GroupSource, id: string): Promise<ElectionGroup> {
  const group = await readGroup(source, id)
  return group.kind === 'election' ? groupOfOne(await followCopies(source, group.selected[0]!)) : group
}

/** Reads the whole group to which an id belongs, also if the id names only one member or one of its copies. */
export async function readWholeGroup(source: GroupSource, id: string): Promise<ElectionGroup> {
  const named = await readGroup(source, id)
  const [election] = named.selected
  if (named.kind !== 'election' || election === undefined) return named

  // Reuse the read, so that the group shows the selected election in one state only.
  const knowing: GroupSource = {
    ...source,
    election: async (uuid) => (uuid === id ? election : source.election(uuid)),
  }
  const first = firstHolder([...(await readOriginals(source, election.record)), election]) ?? election
  const group = (await readGroupAround(knowing, first)) ?? groupOfOne(await followCopies(knowing, first))
  return { ...group, selected: [election] }
}

/** Reads the election that a copy corrects, the one that this corrects, and so on. The oldest comes first. */
export async function readOriginals(
  source: Pick<GroupSource, 'election'>,
  copy: ElectionRecord,
): Promise<readonly CertifiedElection[]> {
  const { corrects } = companionOf(copy)
  if (corrects === undefined) return []
  const original = await source.election(corrects)
  return [...(await readOriginals(source, original.record)), original]
}

/**
 * Returns the first election of a chain whose last has, or can get, its place. Before protocol version 5, a copy
 * could correct a copy that never had a roll. It then has only the place of that one.
 */
function firstHolder(chain: readonly CertifiedElection[]): CertifiedElection | undefined {
  if (chain.at(-1)?.record.roll === undefined) return chain[0]
  return chain.findLast(({ record }, i) => chain[i - 1]?.record.course?.successor !== record.draft.uuid)
}

export type Holders = Pick<GroupMember, 'read' | 'corrected'>

/** Follows an election to its latest copy with an accepted roll. */
export async function followCopies(
  source: Pick<GroupSource, 'election'>,
  election: CertifiedElection,
): Promise<Holders> {
  const corrected: CertifiedElection[] = []
  let read = election
  while (read.record.course?.successor !== undefined) {
    corrected.push(read)
    read = await source.election(read.record.course.successor)
  }
  return { read, corrected }
}

/** Returns the records that hold the places of a group. */
export function currentRecords({ members }: Pick<ElectionGroup, 'members'>): readonly ElectionRecord[] {
  return members.map(({ read }) => read.record)
}

/** Returns the records of all members. A corrected election comes before its copy. */
export function allRecords({ members }: Pick<ElectionGroup, 'members'>): readonly ElectionRecord[] {
  return members.flatMap(({ corrected, read }) => [...corrected, read].map(({ record }) => record))
}

/** Returns the sets of members whose votes add up to one verdict. A roster decides nothing, and is in none. */
export function contestsIn({ kind, members }: ElectionGroup): readonly (readonly GroupMember[])[] {
  if (kind === 'poll') return [members]
  return members.filter((member) => !isRoster(firstRecord(member))).map((member) => [member])
}

/** Returns the members that people vote on, which are all but a meeting's roster. */
export function votesIn(group: ElectionGroup): readonly GroupMember[] {
  return group.kind === 'meeting' ? contestsIn(group).flat() : group.members
}

function firstRecord({ corrected, read }: Holders): ElectionRecord {
  return (corrected[0] ?? read).record
}

/** Returns the group that has only this election. */
export function groupOfOne(holders: Holders): ElectionGroup {
  const { read } = holders
  const { name } = read.record.draft
  return {
    id: firstRecord(holders).draft.uuid,
    name,
    kind: 'election',
    members: [{ number: 0, name, ...holders }],
    missing: [],
    selected: [read],
  }
}

/** Reads the series or complete poll of an election that is no copy; undefined if it is in none. */
async function readGroupAround(
  source: GroupSource,
  { record }: CertifiedElection,
): Promise<ElectionGroup | undefined> {
  const membership = membershipOf(record)
  if (membership !== undefined) return readSeries(source, membership.id, membership.series)

  const { uuid } = record.draft
  const id = pollIdIn(uuid)
  if (id === undefined) return undefined

  // The ledger counts these electorates together, even if another election has the poll's id.
  const length = record.ending?.electorates
  if (length !== undefined) return readPollMembers(source, id, await readAllElectorates(source, id, length))

  const poll = await readPoll(source, id)
  if (typeof poll !== 'object') return undefined
  return allRecords(poll).some(({ draft }) => draft.uuid === uuid) ? poll : undefined
}

/** Reads a series; undefined if nothing describes it. Papers can be missing, but motions have no gap. */
async function readSeries(
  source: GroupSource,
  id: string,
  known?: ElectionSeries,
): Promise<ElectionGroup | undefined> {
  const first = await readSeriesMember(source, id, 0)
  const series = first === undefined ? known : membershipOf(firstRecord(first))?.series
  if (series === undefined) return undefined

  const numbers = [...memberUuids(id, series).keys()]
  const members = compact([first])
  for (const next of batchesOf(numbers.slice(1), MEMBERS_AT_ONCE)) {
    const found = await mapAsync(next, (number) => readSeriesMember(source, id, number))
    members.push(...compact(found))
    if (series.kind === 'meeting' && found.includes(undefined)) break
  }

  if (members.length === 0) return undefined

  const papers = series.kind === 'papers' ? series.papers : []
  const missing = papers.filter((_, number) => !members.some((member) => member.number === number))
  const selected = members.map(({ read }) => read)
  return { id, name: series.name, kind: series.kind, series, members, missing, selected }
}

async function readSeriesMember(
  source: GroupSource,
  id: string,
  number: number,
): Promise<GroupMember | undefined> {
  const first = await unlessUnknown(source.election(memberUuid(id, number)))
  if (first === undefined || membershipOf(first.record) === undefined) return undefined
  const holders = await followCopies(source, first)
  return { number, name: holders.read.record.draft.name, ...holders }
}

/** Reads and verifies a poll. Returns the reason if the id is not that of a complete poll. */
async function readPoll(source: GroupSource, id: string): Promise<ElectionGroup | string> {
  const taken = `${id} is no poll: an election had this id first`
  // This early check needs only the first electorate, so it spares the download of the others.
  if (await isTakenByElection(source, id, 1)) return taken
  const reads = await readElectorates(source, id)
  const records = reads.map(({ record }) => record)
  const names = verifyPoll(source.networkId, id, records)
  if (!names.ok) return names.error.detail
  const { length } = names.value.electorates
  if (await isTakenByElection(source, id, length)) return taken
  return readPollMembers(source, id, reads.slice(0, length))
}

/** Follows the copies of a complete poll's electorates. Each is named "POLL: ELECTORATE". */
async function readPollMembers(
  source: GroupSource,
  id: string,
  reads: readonly CertifiedElection[],
): Promise<ElectionGroup> {
  const poll = reads[0]?.record.draft.name.split(SEPARATOR).slice(0, -1).join(SEPARATOR) ?? ''
  const members: GroupMember[] = []
  for (const [number, first] of reads.entries()) {
    const holders = await followCopies(source, first)
    const isLoose = first.record.ending?.electorates === undefined && holders.read !== first
    members.push({
      number,
      name: first.record.draft.name.slice(poll.length + SEPARATOR.length),
      ...(isLoose ? { read: first, corrected: [], looseCopy: holders.read } : holders),
    })
  }
  return { id, name: poll, kind: 'poll', members, missing: [], selected: members.map(({ read }) => read) }
}

async function readAllElectorates(
  source: GroupSource,
  id: string,
  length: number,
): Promise<readonly CertifiedElection[]> {
  const reads: CertifiedElection[] = []
  while (reads.length < length) {
    const numbers = countFrom(reads.length, Math.min(ELECTORATES_AT_ONCE, length - reads.length))
    reads.push(...(await mapAsync(numbers, (number) => source.election(electorateUuid(id, number)))))
  }
  return reads
}

/** Whether an election with the poll's id was drafted before one of the poll's first electorates. */
async function isTakenByElection(source: GroupSource, id: string, electorates: number): Promise<boolean> {
  const election = await source.position(id)
  if (election === undefined) return false
  for (let number = 0; number < electorates; number++) {
    const position = await source.position(electorateUuid(id, number))
    if (position === undefined && electorates > 1)
      throw new PsephosError('no-peer', `no peer that answers has all of poll ${id}`)
    if (position === undefined || isIdTaken(election, [position])) return true
  }
  return false
}

/**
 * Reads a poll's electorates by number, several at a time. Stops at the end of the poll, or at the first
 * election that is missing or cannot belong to the poll. Stopping early matters: any administrator could
 * draft large elections under the ids that come after the last electorate, and the client would download
 * them.
 */
async function readElectorates(source: GroupSource, id: string): Promise<readonly CertifiedElection[]> {
  const reads: CertifiedElection[] = []
  const isComplete = (): boolean =>
    givesPollId(
      source.networkId,
      id,
      reads.map(({ record }) => record),
    )
  while (reads.length < MAX_ELECTORATES && !isComplete()) {
    const numbers = countFrom(reads.length, ELECTORATES_AT_ONCE)
    const batch = numbers.map((number) => source.election(electorateUuid(id, number)))
    // An error matters only if it comes before the end of the poll.
    await Promise.allSettled(batch)

    for (const read of batch) {
      if (isComplete()) return reads
      const next = await unlessUnknown(read)
      if (next === undefined || !canSharePoll(next.record, (reads[0] ?? next).record)) return reads
      reads.push(next)
    }
  }
  return reads
}
