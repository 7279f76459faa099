/** Gives each poll, series and meeting one entry in the list of elections, and finds the votes that are too old for it. */

import type { Schedule } from '../../../client/group/member.ts'
import { type GroupModel, STATUS_ORDER } from '../../../client/group/model.ts'
import { pollsAmong, seriesAmong } from '../../../client/queries/listed-groups.ts'
import { groupBy } from '../../../core/base/collections.ts'
import { compact, mapAsync, sortBy } from '../../../core/base/lists.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import {
  type ElectionStatus,
  hasEnded,
  hasEndedWithoutResult,
  isUpcoming,
} from '../../../core/ledger/record/status.ts'
import type { ListedElection } from '../../office/network/queries/members.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import { findFileGroups, loadAfterwards } from '../store/afterwards.ts'
import { ElectionFolder } from '../store/election.ts'
import type { DeskFolder } from '../store/folder.ts'
import { groupsFile } from '../store/groups.ts'
import type { CachedRead, NetworkCache } from './network-cache.ts'

/** The parts of a complete group that its drafts fix. A meeting may have further motions by now. */
export interface GroupOutline extends Pick<GroupModel, 'id' | 'kind' | 'name'> {
  /** The members as first drafted. */
  readonly members: readonly { readonly uuid: string; readonly name: string }[]
}

/** One election, or all members of a group. */
export interface ElectionListRow {
  /** The id of the entry's page. */
  readonly id: string
  readonly name: string
  /** The election whose status the entry shows. */
  readonly first: ListedElection
  /** The electorates of a poll. */
  readonly electorates?: GroupOutline['members']
}

const outlinesIn = memoize((_: NetworkCache) => new Map<string, GroupOutline>())
/** The number of listed members with which an id last failed to be a complete group. */
const failuresIn = memoize((_: NetworkCache) => new Map<string, number>())

/** A poll shows the electorate whose status has the lowest number. */
const POLL_ORDER: Readonly<Record<ElectionStatus, number>> = {
  ...STATUS_ORDER,
  open: -2,
  'on-hold': -1,
  closed: -1,
}

/** Reads a complete poll, series or meeting once. The reading has no value for any other id. */
export async function readOutline(network: NetworkCache, id: string): Promise<CachedRead<GroupOutline>> {
  const known = outlinesIn(network).get(id)
  if (known !== undefined) return { value: known }
  const { value: group, ...reading } = await network.group(id)
  if (group === undefined || group.only || group.missing.length > 0) return reading

  const members = group.members.map(({ first, name }) => ({ uuid: first.uuid, name }))
  const value = { id, kind: group.kind, name: group.name, members }
  outlinesIn(network).set(id, value)
  return { value }
}

/** Returns the complete groups in a list, by the uuids of their members. */
export async function readListedGroups(
  network: NetworkCache,
  elections: readonly ListedElection[],
): Promise<ReadonlyMap<string, GroupOutline>> {
  const list = { elections, administrators: elections.map(({ administrator }) => administrator) }
  const failures = failuresIn(network)
  const groups = new Map<string, GroupOutline>()

  // Check one at a time, so that thousands of forged polls do not delay the clerk's other reads.
  for (const { id, members } of [...pollsAmong(list), ...seriesAmong(list)]) {
    if (failures.get(id) === members.length) continue
    // The list can be newer than the cached members.
    if (!outlinesIn(network).has(id)) network.forget(id)
    const { value, problem } = await readOutline(network, id)
    if (value === undefined) {
      if (problem === undefined) failures.set(id, members.length)
      continue
    }
    const uuids = value.kind === 'meeting' ? members : uuidsOf(value.members)
    for (const uuid of uuids) groups.set(uuid, value)
  }
  return groups
}

/** Returns the entries of a list, in the network's order. */
export function entriesOf(
  elections: readonly ListedElection[],
  groups: ReadonlyMap<string, GroupOutline>,
): readonly ElectionListRow[] {
  return [...groupBy(elections, ({ uuid }) => groups.get(uuid) ?? uuid)].flatMap(([group, listed]) => {
    if (typeof group === 'string') return listed.map(rowOf)
    const { id, kind, name, members } = group
    if (kind === 'meeting') return meetingRow(group, listed) ?? []

    const order = kind === 'poll' ? POLL_ORDER : STATUS_ORDER
    const [first] = sortBy(listed, (election) => order[election.status])
    return first ? { id, name, first, ...(kind === 'poll' && { electorates: members }) } : []
  })
}

function rowOf(first: ListedElection): ElectionListRow {
  return { id: first.uuid, name: first.name, first }
}

/** Shows a meeting by its roster. The ledger never opens a roster, and abandons it when the meeting ends. */
function meetingRow(
  { members }: GroupOutline,
  listed: readonly ListedElection[],
): ElectionListRow | undefined {
  const roster = listed.find(({ uuid }) => uuid === members[0]?.uuid)
  if (roster === undefined) return undefined
  const wasHeld = hasEndedWithoutResult(roster) && roster.roll !== undefined
  const closesAt = roster.course?.cancelledAt ?? roster.closesAt
  return rowOf(
    wasHeld
      ? { ...roster, status: 'tallied', awaitsOpening: false, closesAt }
      : meetingStanding(roster, listed),
  )
}

/** Returns a meeting's roster as if it were open once a motion has been. */
export function meetingStanding<T extends Schedule>(roster: T, motions: readonly Schedule[]): T {
  return isUpcoming(roster) && !motions.every(isUpcoming)
    ? { ...roster, status: 'open', awaitsOpening: false }
    : roster
}

export interface OldVote {
  /** The name of its folder. */
  readonly id: string
  /** Only set if the clerk must still delete private files, so that the vote stays listed. */
  readonly name?: string
}

/** The names of ended votes, by their ids. They never change. */
const namesIn = memoize((_: NetworkCache) => new Map<string, string>())

/** Returns the old votes among the folders `ids`. `listed` has the ids of the listed elections and groups. */
export async function findOldVotes(
  desk: DeskFolder,
  network: NetworkCache,
  ids: readonly string[],
  listed: ReadonlySet<string>,
): Promise<readonly OldVote[]> {
  const find = async (id: string): Promise<OldVote | undefined> => {
    const folder = new ElectionFolder(desk, id)
    const { poll } = await groupsFile(folder).read()
    const sent = poll || id
    if (listed.has(sent)) return undefined

    // The draft of several papers or groups has no tasks. They have folders of their own.
    const hasTasks = poll === '' && (await findFileGroups(folder)).length > 0
    const mayBeDraft = folder.hasDraft && (await loadAfterwards(folder)).archivedAt === undefined
    if (!hasTasks && !mayBeDraft) return { id }

    const name = await fetchEndedName(network, sent)
    return name === undefined ? undefined : { id, ...(hasTasks && { name }) }
  }

  // A folder that cannot be read must not hide the others. Its own page reports the fault.
  return compact(await mapAsync(ids, (id) => find(id).catch(ignoreError)))
}

async function fetchEndedName(network: NetworkCache, id: string): Promise<string | undefined> {
  const names = namesIn(network)
  const group = names.has(id) ? undefined : (await network.group(id)).value
  if (group?.lineage.some(hasEnded)) names.set(id, group.name)
  return names.get(id)
}
