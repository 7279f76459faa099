/** Selects the members of an election group that a folder of the desk is about. */

import * as z from 'zod'
import {
  type CertifiedMember,
  type Member,
  type MemberWithCeremony,
  memberOf,
} from '../../../client/group/member.ts'
import { type GroupModel, jointOf, modelOf } from '../../../client/group/model.ts'
import type { ElectionGroup, GroupMember } from '../../../client/queries/group.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { listOriginals } from '../../../core/ledger/record/group.ts'
import type { WithStatus } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { hexSchema } from '../../../node/system/files/json-files.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import {
  type JoinedRolls,
  joinRolls,
  type RollSets,
  rollsOfMember,
} from '../../office/network/queries/joined-rolls.ts'
import { type GroupPosition, readPosition } from '../../office/network/queries/members.ts'
import { type PaperGroup, requirePapers } from '../../office/network/queries/papers.ts'
import { canHaveResult, recordsIn } from '../../office/network/queries/records.ts'
import { isTooOld } from '../../office/network/require-version.ts'
import type { ElectionFolder } from '../store/election.ts'
import { electionFile, fileSchema, STRINGS_BY_NAME } from '../store/json-file.ts'
import type { CachedRead, NetworkCache } from './network-cache.ts'

/** The members that share one folder: all ballot papers, or one election. A meeting goes by its roster. */
export interface GroupSelection<E = MemberWithCeremony> extends JoinedRolls {
  readonly kind: 'election' | 'papers' | 'meeting'
  /** The ballot papers, or a list of the one election. Empty until the network shows them. */
  readonly members: readonly E[]
  /** The member that is furthest behind. Its uuid, name, roll and counts are only its own. */
  readonly slowest: E | undefined
  /** The election with exactly this id. Ballot papers have no common election, and so no common result. */
  readonly single: E | undefined
}

/** An election on the network, with its folder at this desk. */
export interface PublishedElection
  extends GroupSelection<CertifiedMember>,
    Pick<GroupPosition, 'voteId' | 'holderId' | 'versions'> {
  /** The whole group to which the election belongs. */
  readonly group?: GroupModel | undefined
  /** The elections that are released and declared with this id: the whole group, or a group of one. */
  readonly joint?: GroupModel | undefined
  readonly lineage: readonly ElectionRecord[]
  readonly folder: ElectionFolder
  readonly reading: Omit<CachedRead<unknown>, 'value'>
  readonly papers?: (GroupModel & PaperGroup) | undefined
}

/** Reads the group of a folder's id. Ballot papers count as published when all of them are drafted. */
export async function resolveElection(
  network: NetworkCache,
  folder: ElectionFolder,
): Promise<PublishedElection> {
  const { value: position, ...reading } = await readPlace(network, folder.uuid)
  if (position === undefined) {
    const { corrects } = await folder.draft.read()
    const original = corrects === undefined ? undefined : (await readPlace(network, corrects)).value
    return { ...unpublished(folder, reading), voteId: original?.voteId ?? folder.uuid }
  }

  const { read, ...known } = position
  const { group } = position
  if (read !== undefined)
    return { ...known, ...singleMember(read), joint: jointOf(group, read), folder, reading }

  const papers = requirePapers(group)
  const { sets } = await rollSetsFile(folder).read()
  return { ...known, ...paperMembers(group, sets), joint: group, papers, folder, reading }
}

/** Reads the place of an election or of complete ballot papers. The reading has no value for other ids. */
export async function readPlace(
  network: NetworkCache,
  id: string,
): Promise<CachedRead<GroupPosition & Pick<PublishedElection, 'lineage'>>> {
  const { value: group, ...reading } = await network.wholeGroup(id)
  if (group === undefined) return reading
  const { value, problem } = await network.combine((source) => readPosition(source, group, id))
  return {
    ...reading,
    ...present({ value: value && { ...value, lineage: recordsIn(value.versions) }, problem }),
  }
}

/** Whether release 0.9 must still finish a vote, with its papers and copies, or the silent network leaves that open. */
export async function mayNeedOlderDesk(network: NetworkCache, id: string): Promise<boolean> {
  const { value, problem } = await readPlace(network, id)
  if (value === undefined) return problem !== undefined
  return value.versions.some((member) => isTooOld(member) && member.waitsFor !== undefined)
}

/** Returns an election that the network does not show. */
export function unpublished(
  folder: ElectionFolder,
  reading: PublishedElection['reading'],
): PublishedElection {
  return {
    ...singleMember<CertifiedMember>(),
    voteId: folder.uuid,
    holderId: folder.uuid,
    lineage: [],
    versions: [],
    folder,
    reading,
  }
}

/** Returns the election that a record of the lineage corrects, then the one which that corrects, and so on. */
export function originalsIn(
  { lineage }: Pick<PublishedElection, 'lineage'>,
  copy: ElectionRecord,
): readonly ElectionRecord[] {
  return listOriginals(copy, (uuid) => lineage.find(hasUuid(uuid)))
}

export function singleMember<E extends ElectionWithCeremony>(read?: E): GroupSelection<E & Member> {
  const single = read && memberOf(read)
  const kind = single?.isVotedOn === false ? 'meeting' : 'election'
  return { kind, members: single ? [single] : [], slowest: single, single, ...rollsOfMember(single) }
}

/** Returns the record of exactly this id. Ballot papers have no common record, and so no common result. */
export function ownRecord({ kind, slowest }: GroupSelection): ElectionRecord | undefined {
  return kind === 'papers' ? undefined : slowest?.record
}

export { recordsIn, uuidsOf } from '../../office/network/queries/records.ts'

export function recordsOf({ members }: GroupSelection): readonly ElectionRecord[] {
  return recordsIn(members)
}

/** Returns a test for the record with this uuid. */
export function hasUuid(uuid: string): (record: ElectionRecord) => boolean {
  return ({ draft }) => draft.uuid === uuid
}

/** Returns the record of a member as it was first drafted. */
export function firstRecordOf({ corrected, read }: GroupMember): ElectionRecord {
  return (corrected[0] ?? read).record
}

/** Leaves out the elections that have ended without a result. */
export function liveAmong<T extends WithStatus>(elections: readonly T[]): T[] {
  return elections.filter(canHaveResult)
}

const ROLL_SETS = fileSchema({
  sets: z.record(hexSchema(32), STRINGS_BY_NAME).default({}),
})

const rollSetsFile = electionFile('rolls.json', ROLL_SETS)

/** Records which rolls belong together. Unless it `replaces`, throws if the roll of all voters has other rolls. */
export async function noteRolls(
  folder: ElectionFolder,
  wholeHash: Uint8Array,
  papers: ReadonlyMap<string, Uint8Array>,
  replaces = false,
): Promise<void> {
  const hashes = [...papers].map(([uuid, hash]) => [uuid, toHex(hash)] as const)
  await rollSetsFile(folder).change((before) => {
    const set = (replaces ? undefined : before.sets[toHex(wholeHash)]) ?? Object.fromEntries(hashes)
    if (hashes.some(([uuid, hash]) => set[uuid] !== hash))
      throw new Refusal('register-unfit', say.connection.otherRolls)
    return { ...before, sets: { ...before.sets, [toHex(wholeHash)]: set } }
  })
}

export function paperMembers(papers: ElectionGroup, sets: RollSets): GroupSelection<CertifiedMember> {
  const group = modelOf(papers)
  const members = group.members.map(({ read }) => read)
  return {
    kind: 'papers',
    members,
    slowest: group.slowest.read,
    single: undefined,
    ...joinRolls(group, sets),
  }
}

/** Returns the provisions of a published election; none if it is not published. */
export function provisionsIn({ slowest }: GroupSelection): Member['terms'] {
  return slowest?.terms ?? {}
}
