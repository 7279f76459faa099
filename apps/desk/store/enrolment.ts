/**
 * Stores the result of counting the evidence: the files in which the enrolment servers report who has
 * enrolled. Also provides the paths of the evidence files and the rolls.
 */

import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import * as z from 'zod'
import { finalFrom } from '../../enrolment/evidence/completeness.ts'
import { readText } from '../../office/base/files/read-write.ts'
import { ROLL_BYTES_MAX, VOTERS_BYTES_MAX } from '../../office/base/limits.ts'
import { formHash, isRollOf } from '../../office/register/codes/roll-forms.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'
import {
  BOOLEAN_OR_FALSE,
  electionFile,
  migratedSchema,
  STRING_OR_EMPTY,
  STRINGS,
  STRINGS_OR_NONE,
} from './json-file.ts'

/**
 * The states of the evidence.
 *
 * - `differing`: the files disagree about the enrolment settings, such as the dates, and no version has a
 *   majority.
 * - `few`: the files that agree on the settings come from at most half of the enrolment servers.
 * - `doubtful`: a missing file could change the roll, so the clerk must confirm that no file is missing.
 * - `agreed`: the rolls can be signed.
 */
const STANDINGS = ['differing', 'few', 'doubtful', 'agreed'] as const

export type EnrolmentStatus = (typeof STANDINGS)[number]

/** A roll to sign, for the election itself or for one of its exchanges. */
export type MadeRoll = CountedEvidence['rolls'][number]

export type CountedEvidence = Readonly<z.infer<typeof COUNTED>>
export type WarningValues = CountedEvidence['faultValues'][number]

/** The result of counting the evidence, as stored in `enrolment.json`. */
const FIELDS = {
  /** The name of the folder that holds the rolls. The name is empty until a voter has enrolled. */
  lists: STRING_OR_EMPTY,
  isExchange: BOOLEAN_OR_FALSE,
  /** When enrolment ends, in milliseconds since 1970. */
  closesAt: z.number().default(0),
  /** More than half of the enrolment servers exported their evidence files at or after this time. */
  at: z.number().default(0),
  /** Whether the evidence files are sufficient for signing the rolls. */
  standing: z.enum(STANDINGS).default('few'),
  /**
   * The state of the network when the evidence was counted: the hashes of the accepted rolls, and the ids of
   * the elections that still needed a roll. Empty if no roll was accepted.
   */
  accepted: STRING_OR_EMPTY,
  /** The version of the list of voters that this count used (see `versionOf`). */
  list: STRING_OR_EMPTY,
  /** The keys of the registrars whose files are missing, or were exported before enrolment ended. */
  awaited: STRINGS_OR_NONE,
  /** When the clerk imported each evidence file, keyed by the registrar's public key. */
  brought: z.record(z.string(), z.number()).default({}),
  /** The evidence files in the folder `enrolment`, and whether the rolls were made from each. */
  files: z
    .array(
      z.object({ name: z.string(), registrar: z.string(), fingerprint: z.string(), isUsed: z.boolean() }),
    )
    .default([]),
  /**
   * The keys of the registrars whose evidence is ignored, because their enrolment servers exported
   * contradictory files after enrolment ended.
   */
  leftOut: STRINGS_OR_NONE,
  /** The names of the registrars whose evidence files were counted. */
  desks: STRINGS_OR_NONE,
  enrolled: z.int().default(0),
  eligible: z.int().default(0),
  rolls: z.array(z.object({ election: z.string(), voters: z.int() })).default([]),
  hasMissing: BOOLEAN_OR_FALSE,
  /**
   * Descriptions of the differences between the enrolment servers' files, with the names of the people
   * affected.
   */
  faults: STRINGS_OR_NONE,
  /** The `faults` for translation; `more` counts the people who are not named. */
  faultValues: z
    .array(z.object({ code: z.string(), registrar: z.string(), people: STRINGS, more: z.int() }))
    .default([]),
}

// Release 0.5 stored only sufficient counts, and their faults only in English.
export const COUNTED = migratedSchema(
  FIELDS,
  {
    standing: z.string().default('agreed'),
    faults: STRINGS_OR_NONE,
    faultValues: z.unknown().optional(),
  },
  ({ faults, faultValues = faults.map((code) => ({ code, registrar: '', people: [], more: 0 })) }) => ({
    faultValues,
  }),
)

export const enrolmentFile = electionFile<CountedEvidence>('enrolment.json', COUNTED, VOTERS_BYTES_MAX, {
  version: 2,
})

export const evidenceFolder = ({ path }: ElectionFolder): string => fileIn(path, 'enrolment')

/** Returns the stored result of counting the evidence; undefined if no evidence was imported. */
export async function loadCounted(folder: ElectionFolder): Promise<CountedEvidence | undefined> {
  const file = enrolmentFile(folder)
  return existsSync(file.path) ? file.read() : undefined
}

/**
 * Returns the uuids of the exchanges that have voters. Returns undefined if the election has no exchange, if
 * the evidence is not sufficient for signing the rolls, or if the evidence was exported before enrolment
 * ended.
 */
export function exchangesWithVoters({
  at,
  closesAt,
  isExchange,
  rolls,
  standing,
}: CountedEvidence): readonly string[] | undefined {
  return isExchange && standing === 'agreed' && at >= closesAt
    ? rolls.map(({ election }) => election)
    : undefined
}

/** Returns the path of a roll to sign. */
export function rollPath(folder: ElectionFolder, { lists }: CountedEvidence, { election }: MadeRoll): string {
  return join(evidenceFolder(folder), lists, election === folder.uuid ? '' : election, 'roll.json')
}

/** Returns the path of a roll's register, which names the person behind each entry. */
export function registerPath(folder: ElectionFolder, counted: CountedEvidence, roll: MadeRoll): string {
  return join(rollPath(folder, counted, roll), '../register.csv')
}

/** Returns the path of `missing.csv`, which lists the people who have not enrolled. */
export function missingPath(folder: ElectionFolder, { lists }: CountedEvidence): string {
  return join(evidenceFolder(folder), lists, 'missing.csv')
}

/** Returns the path of a stored evidence file. */
export function evidencePath(folder: ElectionFolder, name: string): string {
  return join(evidenceFolder(folder), basename(name))
}

/** Returns the hashes of this desk's rolls in hexadecimal, keyed by election uuid. */
export async function loadRollHashes(
  folder: ElectionFolder,
  counted: CountedEvidence,
): Promise<ReadonlyMap<string, string>> {
  const hashes = new Map<string, string>()
  for (const roll of counted.rolls) {
    const path = rollPath(folder, counted, roll)
    if (existsSync(path)) hashes.set(roll.election, formHash(await readText(path, ROLL_BYTES_MAX)))
  }
  return hashes
}

/**
 * Returns those of this desk's rolls that the network has accepted. `accepted` maps each election's uuid to
 * the hash of its accepted roll.
 */
export async function findMatchingRolls(
  folder: ElectionFolder,
  counted: CountedEvidence,
  accepted: ReadonlyMap<string, string>,
): Promise<readonly MadeRoll[]> {
  // A cheating enrolment server can attach false names to the keys on a roll. The only way to detect this is
  // a file that another server exported after enrolment ended. So if some files might be missing
  // (`doubtful`), require that at least two servers exported their files after enrolment ended.
  const { standing, desks, at } = counted
  const isWitnessed = standing === 'doubtful' && desks.length >= 2 && at >= finalFrom(counted)
  if (standing !== 'agreed' && !isWitnessed) return []

  const matching: MadeRoll[] = []
  for (const roll of counted.rolls) {
    const hash = accepted.get(roll.election)
    const path = rollPath(folder, counted, roll)
    if (hash && existsSync(path) && isRollOf(await readText(path, ROLL_BYTES_MAX), hash)) matching.push(roll)
  }
  return matching
}
