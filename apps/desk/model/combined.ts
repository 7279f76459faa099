/**
 * Presents several ballot papers as one election, so that the pages for voters, codes, letters and paper
 * voters need no second form. That election is as far as its slowest paper. Its roll stands for one roll of
 * each paper, and has the hash of the roll of all voters if this desk has made or compared these rolls.
 */

import * as z from 'zod'
import { type CertifiedElection, readSeries } from '../../../client/index.ts'
import { concatAll, equalBytes, fromHex, present, toHex } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import {
  closingOf,
  type ElectionRecord,
  type ElectionStatus,
  isRoster,
  isSeriesId,
  isVoid,
  memberUuid,
  seriesIdIn,
  statusOf,
  undecidedStrikes,
} from '../../../core/ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import { type CertifiedPapers, papersIn } from '../../office/series/papers.ts'
import type { ElectionFolder } from '../store/election.ts'
import { fileIn } from '../store/files.ts'
import { JsonFile } from '../store/json-file.ts'
import type { NetworkCache, Reading } from './network-cache.ts'

/** What an id stands for. A meeting goes by the uuid of its roster. */
export interface ResolvedElection {
  readonly kind: 'election' | 'papers' | 'meeting'
  /** The certified ballot papers, or a list of the one election. Empty until they are published. */
  readonly members: readonly CertifiedElection[]
  /** The one election, or the one that stands for all `papers`. */
  readonly reading: Reading<CertifiedElection>
  readonly papers?: CertifiedPapers | undefined
}

/** An election on the network, with its folder at this desk. */
export type Published = Pick<ResolvedElection, 'members' | 'papers' | 'reading'> & {
  readonly folder: ElectionFolder
}

export async function resolveElection(
  network: NetworkCache,
  folder: ElectionFolder,
): Promise<ResolvedElection> {
  const { value: papers, ...state } = await papersAt(network, folder.uuid)
  const reading = papers
    ? { ...state, value: await combine(folder, papers) }
    : await network.election(folder.uuid)
  if (papers !== undefined) return { kind: 'papers', members: papers.papers, reading, papers }
  const members = reading.value ? [reading.value] : []
  return { kind: members.some(({ record }) => isRoster(record)) ? 'meeting' : 'election', members, reading }
}

/** Reads the ballot papers with this id. The reading has no value unless all of them are drafted. */
export async function papersAt(network: NetworkCache, id: string): Promise<Reading<CertifiedPapers>> {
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
  sorting: 4,
  decrypting: 5,
  tallied: 6,
  cancelled: 7,
  abandoned: 7,
}

/** Returns the one election that stands for all papers. It has no result, and its counts are one paper's. */
async function combine(
  folder: ElectionFolder,
  { id, series, papers }: CertifiedPapers,
): Promise<CertifiedElection> {
  const rank = ({ record, ceremony }: CertifiedElection): number =>
    2 * PROGRESS[statusOf(record)] + Number(ceremony.step === 'done')
  const slowest = papers.toSorted(
    (a, b) => rank(a) - rank(b) || closingOf(b.record) - closingOf(a.record),
  )[0]!
  const records = papers.map(({ record }) => record)
  const live = records.filter((one) => !isVoid(one))
  const [struck] = live.filter(({ paper }) => paper).sort((a, b) => undecidedStrikes(b) - undecidedStrikes(a))
  // A corrected copy has a roll of its own.
  const members = live.filter(({ draft }) => seriesIdIn(draft.uuid) === id)
  const { roll: _roll, result: _result, draft, ...common } = slowest.record
  const record: ElectionRecord = {
    ...common,
    draft: { ...draft, uuid: id, name: series.name },
    ...present({ paper: struck?.paper }),
    ...combineRolls(members.length > 0 ? members : records, (await rollSetsFile(folder).read()).sets),
  }
  return { ...slowest, record }
}

type PaperRoll = Pick<ElectionRecord['rolls'][number], 'hash' | 'signers'> | undefined

function combineRolls(
  records: readonly ElectionRecord[],
  sets: RollSets,
): Pick<ElectionRecord, 'roll' | 'rolls'> {
  const joined = (rolls: readonly PaperRoll[]): NonNullable<PaperRoll> => {
    const fits = (set: RollSets[string]): boolean =>
      rolls.every((roll, i) => roll === undefined || set[records[i]!.draft.uuid] === toHex(roll.hash))
    const known = Object.keys(sets).find((hash) => fits(sets[hash]!))
    const hasSignedAll = (key: Uint8Array): boolean =>
      rolls.every((roll) => roll?.signers.some((signer) => equalBytes(signer, key)))
    return {
      hash: known ? fromHex(known)! : sha256(concatAll(rolls.flatMap((roll) => (roll ? [roll.hash] : [])))),
      signers: records[0]!.draft.registrars.filter(hasSignedAll),
    }
  }
  const accepted = records.map(({ roll }) => roll)
  if (accepted.every((roll) => roll !== undefined))
    return { roll: { ...accepted[0]!, ...joined(accepted) }, rolls: [] }
  const rolls = records[0]!.draft.registrars.flatMap((registrar) => {
    const own = records.map((record) => record.rolls.find((roll) => equalBytes(roll.registrar, registrar)))
    const first = own.find((roll) => roll !== undefined)
    const whole = own.filter((roll, i) => accepted[i] || (roll && roll.received === roll.chunks))
    const standing = { chunks: records.length, received: whole.length }
    return first ? [{ ...first, ...standing, ...joined(own.map((roll, i) => accepted[i] ?? roll)) }] : []
  })
  return { rolls }
}
