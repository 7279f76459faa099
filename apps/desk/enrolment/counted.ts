/**
 * Stores the result of counting the enrolment desks' evidence, and gives the paths of the evidence files and
 * rolls.
 */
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

/** A roll to sign, for the election itself or for one of its exchanges. */
export interface MadeRoll {
  readonly election: string
  readonly voters: number
}

/** A stored file of an enrolment desk. */
export interface KeptFile {
  /** The file's name in the folder `enrolment`. */
  readonly name: string
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  readonly fingerprint: string
  /** Whether the rolls were made from this file. */
  readonly isUsed: boolean
}

/** The result of counting the evidence, as stored in `enrolment.json`. */
export interface Counted {
  readonly version: 1
  /** The name of the folder with the rolls; empty until a voter has enrolled. */
  readonly lists: string
  readonly isExchange: boolean
  /** When enrolment ends, in milliseconds since 1970. */
  readonly closesAt: number
  /** The evidence files of most enrolment desks were exported at or after this time. */
  readonly at: number
  /**
   * Whether the evidence files suffice to sign the rolls. Undefined if an earlier release counted the
   * evidence.
   */
  readonly standing?: Standing
  /**
   * The state of the network when the evidence was counted: the hashes of the accepted rolls, and the ids of
   * the elections that still needed a roll. Empty if no roll was accepted.
   */
  readonly accepted?: string
  /**
   * The version (`versionOf`) of the list of voters that was used. Undefined if an earlier release counted
   * the evidence.
   */
  readonly list?: string
  /** The keys of the registrars whose files are missing, or were exported before enrolment ended. */
  readonly awaited?: readonly string[]
  /** The keys of the registrars whose files have no time of export. */
  readonly undated?: readonly string[]
  /** When the clerk imported each evidence file, by its registrar's key. */
  readonly brought?: Readonly<Record<string, number>>
  /** The stored evidence files. Undefined if an earlier release counted the evidence. */
  readonly files?: readonly KeptFile[]
  /**
   * The keys of the registrars whose evidence is ignored. The enrolment desk of each such registrar has
   * exported conflicting files after enrolment ended.
   */
  readonly leftOut?: readonly string[]
  /** The names of the registrars whose desks' files were counted. */
  readonly desks: readonly string[]
  readonly enrolled: number
  readonly eligible: number
  readonly rolls: readonly MadeRoll[]
  readonly hasMissing: boolean
  /**
   * Descriptions of the differences between the enrolment desks' files, with the names of the people
   * affected.
   */
  readonly faults: readonly string[]
  /** The `faults` as structured values, for translation. Earlier releases did not store these values. */
  readonly faultValues?: readonly FaultValues[]
}

export interface FaultValues {
  readonly code: string
  /** The name of the registrar; empty if the fault does not concern one enrolment server. */
  readonly registrar: string
  /** The names of the first few people affected. `more` is the number of people who are not named. */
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

// Returns `enrolment.json`. Its size limit is high, because earlier releases stored faults of any length.
export const fileOf = ({ path }: ElectionFolder): JsonFile<Counted> =>
  new JsonFile(join(path, 'enrolment.json'), COUNTED, { version: 1 }, VOTERS_BYTES_MAX)

export const folderOf = ({ path }: ElectionFolder): string => join(path, 'enrolment')

/** Returns the stored result of counting the evidence; undefined if no evidence was imported. */
export async function countedIn(folder: ElectionFolder): Promise<Counted | undefined> {
  const file = fileOf(folder)
  return (await exists(file.path)) ? file.read() : undefined
}

/**
 * Returns the uuids of the exchanges that have voters. Undefined if the election has no exchange. Also
 * undefined if the evidence does not suffice to sign the rolls, or was exported before enrolment ended.
 */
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

/**
 * Returns the path of the list of people who have not enrolled, as segments relative to the desk's folder.
 */
export function missingPath({ uuid, path }: ElectionFolder, { lists }: Counted): readonly string[] {
  return ['elections', uuid, basename(folderOf({ path } as ElectionFolder)), lists, 'missing.csv']
}

/** Returns the path of a stored file of an enrolment desk. */
export function evidencePath(folder: ElectionFolder, name: string): string {
  return join(folderOf(folder), basename(name))
}

/** Returns the hashes of this desk's rolls in hexadecimal, by the uuids of their elections. */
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

/**
 * Returns this desk's rolls that the network has accepted. `accepted` has the accepted rolls' hashes by
 * election uuid.
 */
export async function matchingRolls(
  folder: ElectionFolder,
  counted: Counted,
  accepted: ReadonlyMap<string, string>,
): Promise<readonly MadeRoll[]> {
  // A cheating enrolment desk can put false names beside a roll's keys. Only another desk's file from after
  // the end of enrolment can expose such names. So if files may be missing (`doubtful`), require such late
  // files from at least two desks.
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
