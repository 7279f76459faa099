/** Selects the members of an election group that a folder of the desk is about, and joins their rolls. */

import * as z from 'zod'
import { type CertifiedMember, type Member, memberOf } from '../../../client/group/member.ts'
import { type GroupModel, jointOf, modelOf } from '../../../client/group/model.ts'
import {
  allRecords,
  type ElectionGroup,
  followCopies,
  type GroupMember,
  readOriginals,
} from '../../../client/queries/group.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { concatAll, equalBytes, toHex } from '../../../core/base/bytes.ts'
import { indexBy } from '../../../core/base/collections.ts'
import { collect } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { provisionsOf, votersOnPaper } from '../../../core/ledger/record/course.ts'
import { listOriginals } from '../../../core/ledger/record/group.ts'
import { registrarsOf } from '../../../core/ledger/record/registrars.ts'
import { isRoster } from '../../../core/ledger/record/series.ts'
import { hasEnded, statusOf, type WithStatus } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { hexSchema } from '../../../node/system/files/json-files.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { includesBytes } from '../../office/base/lists.ts'
import { isPaperGroup, type PaperGroup } from '../../office/network/queries/papers.ts'
import { canHaveResult, recordsIn } from '../../office/network/queries/records.ts'
import { isTooOld } from '../../office/network/require-version.ts'
import type { ElectionFolder } from '../store/election.ts'
import { electionFile, fileSchema, STRINGS_BY_NAME } from '../store/json-file.ts'
import type { CachedRead, NetworkCache } from './network-cache.ts'

/** A roll that registrars sign. For ballot papers, it stands for one roll of each paper. */
export interface SignedRoll {
  /** In hexadecimal. For ballot papers, the hash of the roll of all voters, if this desk knows that roll. */
  readonly hash: string
  readonly publisher: Uint8Array
  readonly isComplete: boolean
  readonly signers: readonly Uint8Array[]
}

/** The members that share one folder: all ballot papers, or one election. A meeting goes by its roster. */
export interface GroupSelection<E = Member & ElectionWithCeremony> {
  readonly kind: 'election' | 'papers' | 'meeting'
  /** The ballot papers, or a list of the one election. Empty until the network shows them. */
  readonly members: readonly E[]
  /** The member that is furthest behind. Its uuid, name, roll and counts are only its own. */
  readonly slowest: E | undefined
  /** The election with exactly this id. Ballot papers have no common election, and so no common result. */
  readonly single: E | undefined
  /** The accepted roll, or else those that wait for signatures. */
  readonly rolls: readonly SignedRoll[]
  /** The hash of the accepted roll. */
  readonly acceptedRoll: string | undefined
}

/** An election on the network, with its folder at this desk. */
export interface PublishedElection extends GroupSelection<CertifiedMember> {
  /** The first id of the vote to which this election belongs: that of its series, or of its first original. */
  readonly voteId: string
  /** The id of the copy that holds this election's place, or else its own id. */
  readonly holderId: string
  /** The whole group to which the election belongs. */
  readonly group?: GroupModel | undefined
  /** The elections that are released and declared with this id: the whole group, or a group of one. */
  readonly joint?: GroupModel | undefined
  /** The members with their originals and their copies. An original comes before its copy. */
  readonly versions: readonly CertifiedMember[]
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

  const papers = isPaperGroup(group) ? group : undefined
  const { sets } = await rollSetsFile(folder).read()
  return { ...known, ...paperMembers(group, sets), joint: group, papers, folder, reading }
}

/** Where an id stands in its group. */
interface GroupPosition extends Pick<PublishedElection, 'voteId' | 'holderId' | 'lineage' | 'versions'> {
  readonly group: GroupModel
  /** The election with this id; undefined if the id is that of all ballot papers. */
  readonly read?: CertifiedMember
}

/** Reads the place of an election or of complete ballot papers. The reading has no value for other ids. */
export async function readPlace(network: NetworkCache, id: string): Promise<CachedRead<GroupPosition>> {
  const { value: group, ...reading } = await network.wholeGroup(id)
  if (group?.id === id && group.kind === 'papers' && group.missing.length === 0)
    return {
      ...reading,
      value: { group, voteId: id, holderId: id, lineage: allRecords(group), versions: group.lineage },
    }
  const read = group?.selected.find(({ record }) => record.draft.uuid === id)
  if (group === undefined || read === undefined) return reading

  const { value, problem } = await network.combine(async (source): Promise<GroupPosition> => {
    const originals = await readOriginals(source, read.record)
    const [first = read] = originals
    const { corrected, read: holder } = await followCopies(source, first)
    const versions = [
      ...indexBy([...corrected, holder, ...originals, read].map(memberOf), ({ uuid }) => uuid).values(),
    ]
    const lineage = recordsIn(versions)
    const voteId = group.kind === 'papers' ? group.id : first.record.draft.uuid
    return { group, read, voteId, holderId: holder.record.draft.uuid, lineage, versions }
  })
  return { ...reading, ...present({ value, problem }) }
}

/** Whether release 0.9 must still finish a vote, with its papers and copies, or the silent network leaves that open. */
export async function mayNeedOlderDesk(network: NetworkCache, id: string): Promise<boolean> {
  const { value, problem } = await readPlace(network, id)
  if (value === undefined) return problem !== undefined

  return value.lineage.filter(isTooOld).some((record) => {
    const lacksTotals = votersOnPaper(record) > 0 && agreedTotals(record) === undefined
    return (
      !hasEnded(record) || (statusOf(record) === 'tallied' && (record.ending !== undefined || lacksTotals))
    )
  })
}

/** Returns an election that the network does not show. */
export function unpublished(
  folder: ElectionFolder,
  reading: PublishedElection['reading'],
): PublishedElection {
  return {
    ...singleMember<CertifiedElection>(),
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
  const election = read && memberOf(read)
  const { roll, rolls = [] } = election?.record ?? {}
  return {
    kind: election && isRoster(election.record) ? 'meeting' : 'election',
    members: election ? [election] : [],
    slowest: election,
    single: election,
    rolls: (roll ? [roll] : rolls).map(signedRoll),
    acceptedRoll: roll && toHex(roll.hash),
  }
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

/** For the hash of each roll of all voters, the hashes of the papers' rolls by uuid. */
type RollSets = Readonly<Record<string, Readonly<Record<string, string>>>>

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

export function paperMembers(group: ElectionGroup, sets: RollSets): GroupSelection<CertifiedMember> {
  const papers = group.members.map(({ read }) => memberOf(read))
  const slowest = modelOf(group).slowest.read

  const records = recordsIn(papers)
  // A corrected copy has a roll of its own.
  const firsts = group.members.map(firstRecordOf)
  const sharing = liveAmong(firsts)
  const ended = firsts.filter(({ roll }) => roll !== undefined)
  return {
    kind: 'papers',
    members: papers,
    slowest,
    single: undefined,
    ...joinRolls([sharing, ended].find(({ length }) => length > 0) ?? records, sets),
  }
}

function signedRoll(roll: NonNullable<ElectionRecord['roll']> | ElectionRecord['rolls'][number]): SignedRoll {
  const isComplete = !('received' in roll) || roll.received === roll.chunks
  return { hash: toHex(roll.hash), publisher: roll.registrar, isComplete, signers: roll.signers }
}

/** Joins each registrar's rolls. They are complete, signed or accepted only if they are so on every paper. */
function joinRolls(
  records: readonly ElectionRecord[],
  sets: RollSets,
): Pick<GroupSelection, 'rolls' | 'acceptedRoll'> {
  const registrars = registrarsOf(records[0]!)
  const pendingOf = ({ rolls }: ElectionRecord, key: Uint8Array) =>
    rolls.find((roll) => equalBytes(roll.registrar, key))
  const joined = (publisher: Uint8Array): SignedRoll => {
    const rolls = records.map((record) => record.roll ?? pendingOf(record, publisher))
    const fits = (hash: string): boolean =>
      rolls.every((roll, i) => roll === undefined || sets[hash]![records[i]!.draft.uuid] === toHex(roll.hash))
    return {
      hash: Object.keys(sets).find(fits) ?? sha256Hex(concatAll(collect(rolls, (roll) => roll?.hash))),
      publisher,
      isComplete: rolls.every((roll) => roll && signedRoll(roll).isComplete),
      signers: registrars.filter((key) => rolls.every((roll) => roll && includesBytes(roll.signers, key))),
    }
  }

  const accepted = records.every(({ roll }) => roll) ? joined(records[0]!.roll!.registrar) : undefined
  const publishers = registrars.filter((key) => records.some((record) => pendingOf(record, key)))
  return { rolls: accepted ? [accepted] : publishers.map(joined), acceptedRoll: accepted?.hash }
}

/** Returns the provisions of a published election; none if it is not published. */
export function provisionsIn({ slowest }: GroupSelection): Partial<ReturnType<typeof provisionsOf>> {
  return slowest ? provisionsOf(slowest.record) : {}
}
