/** Finds the certified elections that an id stands for: several ballot papers, or a list of one. */

import * as z from 'zod'
import { type CertifiedElection, type ElectionWithCeremony, readSeries } from '../../../client/index.ts'
import { concatAll, equalBytes, present, toHex } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  type ElectionStatus,
  isRoster,
  isSeriesId,
  isVoid,
  membershipOf,
  memberUuid,
  registrarsOf,
  seriesIdIn,
  statusOf,
} from '../../../core/ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import { type CertifiedPapers, papersIn } from '../../office/reading/chain/papers.ts'
import type { ElectionFolder } from '../store/election.ts'
import { fileIn } from '../store/files.ts'
import { JsonFile } from '../store/json-file.ts'
import type { CachedRead, NetworkCache } from './network-cache.ts'

/** A roll that registrars sign. For ballot papers, it stands for one roll of each paper. */
export interface SignedRoll {
  /** In hexadecimal. For ballot papers, the hash of the roll of all voters, if this desk knows that roll. */
  readonly hash: string
  readonly publisher: Uint8Array
  readonly isComplete: boolean
  readonly signers: readonly Uint8Array[]
}

/** What an id stands for. A meeting goes by the uuid of its roster. */
export interface VoteMembers<E = ElectionWithCeremony> {
  readonly kind: 'election' | 'papers' | 'meeting'
  /** The ballot papers, or a list of the one election. Empty until the network shows them. */
  readonly members: readonly E[]
  /** The member that is furthest behind. Its uuid, name, roll and counts are only its own. */
  readonly slowest: E | undefined
  /** The accepted roll, or else those that wait for signatures. */
  readonly rolls: readonly SignedRoll[]
  /** The hash of the accepted roll. */
  readonly acceptedRoll: string | undefined
}

/** An election on the network, with its folder at this desk. */
export interface PublishedElection extends VoteMembers<CertifiedElection> {
  /** The first id of the vote to which this election belongs: that of its series, or of its first original. */
  readonly voteId: string
  readonly folder: ElectionFolder
  readonly reading: Omit<CachedRead<unknown>, 'value'>
  readonly papers?: CertifiedPapers | undefined
}

export async function resolveElection(
  network: NetworkCache,
  folder: ElectionFolder,
): Promise<PublishedElection> {
  const { value: papers, ...ofPapers } = await papersAt(network, folder.uuid)
  if (papers !== undefined) {
    const { sets } = await rollSetsFile(folder).read()
    const originals = await Promise.all(papers.papers.map(({ record }) => originalsOf(network, record)))
    return {
      ...paperMembers(papers.id, papers.papers, sets, originals.flat()),
      voteId: papers.id,
      folder,
      papers,
      reading: ofPapers,
    }
  }
  const { value, ...reading } = await network.election(folder.uuid)
  const corrects = value ? undefined : (await folder.draft.read()).corrects
  const known = corrects === undefined ? value : (await network.election(corrects)).value
  const voteId = known ? await voteIdOf(network, known.record) : folder.uuid
  return { ...singleMember(value), voteId, folder, reading }
}

/** Returns the first id of an election's vote. A corrected copy has that of its original. */
export async function voteIdOf(network: NetworkCache, record: ElectionRecord): Promise<string> {
  const origin = (await originalsOf(network, record)).at(-1) ?? record
  // While the network is silent, the original may be unread.
  const { corrects } = companionOf(origin)
  if (corrects !== undefined) return seriesIdIn(corrects) ?? corrects
  const member = membershipOf(origin)
  return member?.series.kind === 'papers' ? member.id : origin.draft.uuid
}

/** Returns the id of the copy that holds an election's place, or else the given id. */
export async function latestUuid(network: NetworkCache, id: string): Promise<string> {
  const successor = isSeriesId(id) ? undefined : (await network.election(id)).value?.record.course?.successor
  return successor === undefined ? id : latestUuid(network, successor)
}

/** Returns the ids under which a vote can have files: its first id, its members and their originals. */
export async function voteUuids(
  network: NetworkCache,
  election: PublishedElection,
): Promise<readonly string[]> {
  const records = recordsOf(election)
  const originals = await Promise.all(records.map((record) => originalsOf(network, record)))
  return [...new Set([election.voteId, ...[...originals.flat(), ...records].map(({ draft }) => draft.uuid)])]
}

export function singleMember<E extends ElectionWithCeremony>(election?: E): VoteMembers<E> {
  const { roll, rolls = [] } = election?.record ?? {}
  return {
    kind: election && isRoster(election.record) ? 'meeting' : 'election',
    members: election ? [election] : [],
    slowest: election,
    rolls: (roll ? [roll] : rolls).map(signedRoll),
    acceptedRoll: roll && toHex(roll.hash),
  }
}

/** Returns the record of exactly this id. Ballot papers have no common record, and so no common result. */
export function ownRecord({ kind, slowest }: VoteMembers): ElectionRecord | undefined {
  return kind === 'papers' ? undefined : slowest?.record
}

export function recordsOf({ members }: VoteMembers): readonly ElectionRecord[] {
  return members.map(({ record }) => record)
}

/** Returns the election that a copy corrects, then the one which that corrects, and so on. */
export async function originalsOf(
  network: NetworkCache,
  copy: ElectionRecord,
): Promise<readonly ElectionRecord[]> {
  const { corrects } = companionOf(copy)
  const original = corrects && (await network.election(corrects)).value?.record
  return original ? [original, ...(await originalsOf(network, original))] : []
}

/** Reads the ballot papers with this id. The reading has no value unless all of them are drafted. */
export async function papersAt(network: NetworkCache, id: string): Promise<CachedRead<CertifiedPapers>> {
  if (!isSeriesId(id)) return {}
  let { value: _, ...state } = await network.election(memberUuid(id, 0))
  const read = async (uuid: string): Promise<CertifiedElection> => {
    const { value, ...own } = await network.election(uuid)
    if (own.problem !== undefined) state = own
    if (value === undefined) throw new OfficeError('unknown-election', `there is no election ${uuid}`)
    return value
  }
  const value = await readSeries(read, id).then(papersIn, () => undefined)
  return { ...state, ...present({ value }) }
}

/** For the hash of each roll of all voters, the hashes of the papers' rolls by uuid. */
type RollSets = Readonly<Record<string, Readonly<Record<string, string>>>>

const ROLL_SETS = z.looseObject({
  version: z.literal(1),
  sets: z.record(z.string().regex(/^[0-9a-f]{64}$/), z.record(z.string(), z.string())).default({}),
})

function rollSetsFile({ path }: ElectionFolder): JsonFile<{ readonly sets: RollSets }> {
  return new JsonFile<{ readonly sets: RollSets }>(fileIn(path, 'rolls.json'), ROLL_SETS, { version: 1 })
}

/** Records which rolls belong together. Throws if the roll of all voters already belongs to other rolls. */
export async function noteRolls(
  folder: ElectionFolder,
  all: Uint8Array,
  papers: ReadonlyMap<string, Uint8Array>,
): Promise<void> {
  const hashes = [...papers].map(([uuid, hash]) => [uuid, toHex(hash)] as const)
  await rollSetsFile(folder).change((before) => {
    const set = before.sets[toHex(all)] ?? Object.fromEntries(hashes)
    if (hashes.some(([uuid, hash]) => set[uuid] !== hash))
      throw new OfficeError(
        'register-unfit',
        'this desk knows the same codes with other rolls; ask for new codes',
      )
    return { ...before, sets: { ...before.sets, [toHex(all)]: set } }
  })
}

/** How far a paper has come in each status. */
export const PROGRESS: Readonly<Record<ElectionStatus, number>> = {
  draft: 0,
  frozen: 1,
  open: 2,
  'on-hold': 3,
  closed: 3,
  sorting: 4,
  decrypting: 5,
  tallied: 6,
  declared: 7,
  cancelled: 8,
  abandoned: 8,
  failed: 8,
}

export function paperMembers<E extends ElectionWithCeremony>(
  id: string,
  papers: readonly E[],
  sets: RollSets,
  originals: readonly ElectionRecord[] = [],
): VoteMembers<E> {
  const rank = ({ record, ceremony }: E): number =>
    2 * PROGRESS[statusOf(record)] + Number(ceremony.step === 'done')
  const [slowest] = papers.toSorted((a, b) => rank(a) - rank(b) || closingOf(b.record) - closingOf(a.record))
  const records = papers.map(({ record }) => record)
  // A corrected copy has a roll of its own.
  const sharing = records.filter((one) => !isVoid(one) && seriesIdIn(one.draft.uuid) === id)
  const ended = [...records, ...originals].filter((one) => one.roll && seriesIdIn(one.draft.uuid) === id)
  return {
    kind: 'papers',
    members: papers,
    slowest,
    ...jointRolls([sharing, ended].find(({ length }) => length > 0) ?? records, sets),
  }
}

function signedRoll(roll: NonNullable<ElectionRecord['roll']> | ElectionRecord['rolls'][number]): SignedRoll {
  const isComplete = !('received' in roll) || roll.received === roll.chunks
  return { hash: toHex(roll.hash), publisher: roll.registrar, isComplete, signers: roll.signers }
}

/** Joins each registrar's rolls. They are complete, signed or accepted only if they are so on every paper. */
function jointRolls(
  records: readonly ElectionRecord[],
  sets: RollSets,
): Pick<VoteMembers, 'rolls' | 'acceptedRoll'> {
  const registrars = registrarsOf(records[0]!)
  const pendingOf = ({ rolls }: ElectionRecord, key: Uint8Array) =>
    rolls.find((one) => equalBytes(one.registrar, key))
  const joined = (publisher: Uint8Array): SignedRoll => {
    const rolls = records.map((one) => one.roll ?? pendingOf(one, publisher))
    const fits = (hash: string): boolean =>
      rolls.every((roll, i) => roll === undefined || sets[hash]![records[i]!.draft.uuid] === toHex(roll.hash))
    return {
      hash:
        Object.keys(sets).find(fits) ?? toHex(sha256(concatAll(rolls.flatMap((roll) => roll?.hash ?? [])))),
      publisher,
      isComplete: rolls.every((roll) => roll && signedRoll(roll).isComplete),
      signers: registrars.filter((key) =>
        rolls.every((roll) => roll?.signers.some((one) => equalBytes(one, key))),
      ),
    }
  }
  const accepted = records.every(({ roll }) => roll) ? joined(records[0]!.roll!.registrar) : undefined
  const publishers = registrars.filter((key) => records.some((one) => pendingOf(one, key)))
  return { rolls: accepted ? [accepted] : publishers.map(joined), acceptedRoll: accepted?.hash }
}
