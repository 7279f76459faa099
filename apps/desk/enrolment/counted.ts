/** The stored count of the enrolment desks' evidence, and the paths of its files. */
import { basename, dirname, join } from 'node:path'
import * as z from 'zod'
import { toHex } from '../../../core/base/index.ts'
import { payloadHash } from '../../../core/election/index.ts'
import { exists } from '../../../node/home/home.ts'
import { finalFrom } from '../../enrolment/evidence/completeness.ts'
import { readText } from '../../office/files.ts'
import { ROLL_BYTES_MAX, VOTERS_BYTES_MAX } from '../../office/limits.ts'
import { isRollOf } from '../../office/voters/roll-forms.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'
import { STANDINGS, type Standing } from './standing.ts'

/** A list to sign: that of the election, or of one of its exchanges. */
export interface MadeRoll {
  readonly election: string
  readonly voters: number
}

/** A stored file of an enrolment desk. */
export interface KeptFile {
  /** Its name in the folder. */
  readonly name: string
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  readonly fingerprint: string
  /** Whether the lists were made with it. */
  readonly isUsed: boolean
}

/** The result of counting the evidence, as stored in `enrolment.json`. */
export interface Counted {
  readonly version: 1
  /** The folder with the lists; empty until a voter has enrolled. */
  readonly lists: string
  readonly isExchange: boolean
  /** When the voters can no longer log in, in milliseconds since 1970. */
  readonly closesAt: number
  /** The time at or after which the files of most desks were exported. */
  readonly at: number
  /** Whether the files are enough to sign. Undefined if an earlier release counted them. */
  readonly standing?: Standing
  /** Names the rolls that were accepted or open at the count; empty if none was accepted. */
  readonly accepted?: string
  /** The version of the list of voters that was counted. Undefined if an earlier release counted. */
  readonly list?: string
  /** The keys of the registrars whose files are missing, or are from before the end. */
  readonly awaited?: readonly string[]
  /** The keys of the registrars whose files have no time of export. */
  readonly undated?: readonly string[]
  /** When each file was brought, by its registrar's key. */
  readonly brought?: Readonly<Record<string, number>>
  /** The stored files. Undefined if an earlier release counted them. */
  readonly files?: readonly KeptFile[]
  /** The keys of the registrars whose desks do not count, because their final files differ. */
  readonly leftOut?: readonly string[]
  /** The names of the registrars whose desks' files were counted. */
  readonly desks: readonly string[]
  readonly enrolled: number
  readonly eligible: number
  readonly rolls: readonly MadeRoll[]
  readonly hasMissing: boolean
  /** The differences between the desks, with the names of people. */
  readonly faults: readonly string[]
  /** The same faults as values, for translation. Earlier releases did not store them. */
  readonly faultValues?: readonly FaultValues[]
}

export interface FaultValues {
  readonly code: string
  /** The name of the registrar; empty if the fault does not concern one enrolment server. */
  readonly registrar: string
  /** The first names, and the number of further ones. */
  readonly people: readonly string[]
  readonly more: number
}

export const COUNTED: z.ZodType<Counted> = z.object({
  version: z.literal(1),
  lists: z.string().default(''),
  isExchange: z.boolean().default(false),
  closesAt: z.number().default(0),
  at: z.number().default(0),
  standing: z.enum(STANDINGS).exactOptional(),
  accepted: z.string().exactOptional(),
  list: z.string().exactOptional(),
  awaited: z.array(z.string()).exactOptional(),
  undated: z.array(z.string()).exactOptional(),
  brought: z.record(z.string(), z.number()).exactOptional(),
  files: z
    .array(
      z.object({ name: z.string(), registrar: z.string(), fingerprint: z.string(), isUsed: z.boolean() }),
    )
    .exactOptional(),
  leftOut: z.array(z.string()).exactOptional(),
  desks: z.array(z.string()).default([]),
  enrolled: z.int().default(0),
  eligible: z.int().default(0),
  rolls: z.array(z.object({ election: z.string(), voters: z.int() })).default([]),
  hasMissing: z.boolean().default(false),
  faults: z.array(z.string()).default([]),
  faultValues: z
    .array(z.object({ code: z.string(), registrar: z.string(), people: z.array(z.string()), more: z.int() }))
    .exactOptional(),
})

// Earlier releases stored faults of any length.
export const fileOf = ({ path }: ElectionFolder): JsonFile<Counted> =>
  new JsonFile(join(path, 'enrolment.json'), COUNTED, { version: 1 }, VOTERS_BYTES_MAX)

export const folderOf = ({ path }: ElectionFolder): string => join(path, 'enrolment')

/** Returns the stored count; undefined if no evidence was brought. */
export async function countedIn(folder: ElectionFolder): Promise<Counted | undefined> {
  const file = fileOf(folder)
  return (await exists(file.path)) ? file.read() : undefined
}

/** Returns the ids (UUID) of the exchanges with voters; undefined as long as more voters can come. */
export function exchangesWithVoters({
  at,
  closesAt,
  isExchange,
  rolls,
  standing = 'agreed',
}: Counted): readonly string[] | undefined {
  return isExchange && standing === 'agreed' && at >= closesAt
    ? rolls.map(({ election }) => election)
    : undefined
}

/** Returns the path of a roll to sign. */
export function rollPath(
  folder: ElectionFolder,
  { lists, isExchange }: Counted,
  { election }: MadeRoll,
): string {
  return join(folderOf(folder), lists, ...(isExchange ? [election] : []), 'roll.json')
}

/** Returns the path of a roll's register, which names the person behind each entry. */
export function registerPath(folder: ElectionFolder, counted: Counted, roll: MadeRoll): string {
  return join(dirname(rollPath(folder, counted, roll)), 'register.csv')
}

/** Returns the path of the list of people who have not enrolled, as parts below the desk's folder. */
export function missingPath({ uuid, path }: ElectionFolder, { lists }: Counted): readonly string[] {
  return ['elections', uuid, basename(folderOf({ path } as ElectionFolder)), lists, 'missing.csv']
}

/** Returns the path of a stored file of an enrolment desk. */
export function evidencePath(folder: ElectionFolder, name: string): string {
  return join(folderOf(folder), basename(name))
}

/** Returns the hashes of the lists in hexadecimal, by the ids (UUID) of their elections. */
export async function rollHashes(
  folder: ElectionFolder,
  counted: Counted,
): Promise<ReadonlyMap<string, string>> {
  const hashes = new Map<string, string>()
  for (const roll of counted.rolls) {
    const path = rollPath(folder, counted, roll)
    if (await exists(path))
      hashes.set(roll.election, toHex(payloadHash((await readText(path, ROLL_BYTES_MAX)).trimEnd())))
  }
  return hashes
}

/** Returns the lists of this desk that the network has accepted. `accepted` is like {@link rollHashes}. */
export async function matchingRolls(
  folder: ElectionFolder,
  counted: Counted,
  accepted: ReadonlyMap<string, string>,
): Promise<readonly MadeRoll[]> {
  // One desk alone can put any names beside the keys of a roll, and an early file cannot contradict it.
  const { standing = 'agreed', desks, at } = counted
  const isWitnessed = standing === 'doubtful' && desks.length >= 2 && at >= finalFrom(counted)
  if (standing !== 'agreed' && !isWitnessed) return []
  const matching: MadeRoll[] = []
  for (const roll of counted.rolls) {
    const [hash, path] = [accepted.get(roll.election), rollPath(folder, counted, roll)]
    if (hash === undefined || !(await exists(path))) continue
    if (isRollOf(await readText(path, ROLL_BYTES_MAX), hash)) matching.push(roll)
  }
  return matching
}
