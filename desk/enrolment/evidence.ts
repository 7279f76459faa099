/**
 * What enrolment desks have, on the clerk's desk: the evidence of each desk, as `psephos enrolment export` wrote it, and the lists that follow from it. They are in
 * the folder `enrolment` of the election, and are made anew when a file is brought.
 */
import { randomUUID } from 'node:crypto'
import { cp, mkdir, readdir, rename, rm, stat } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import * as z from 'zod'
import { calendarTime } from '../../base/index.ts'
import { agreeingFiles } from '../../enrolment/agreement.ts'
import { exportTime, isOlder } from '../../enrolment/completeness.ts'
import { type EvidenceHead, readHead } from '../../enrolment/evidence.ts'
import { type MergeFault, verifyEvidence } from '../../enrolment/merge.ts'
import { quoted } from '../../enrolment/names.ts'
import { makeRolls } from '../../enrolment/roll.ts'
import { createDirectory } from '../../node/file-system.ts'
import { exists } from '../../node/home/home.ts'
import type { Desk } from '../../office/desk.ts'
import { OfficeError } from '../../office/error.ts'
import { makePrivateDirectory, replaceFile } from '../../office/files.ts'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'
import { STANDINGS, type Standing, standingOf } from './standing.ts'

/** Maximum number of people that a stored fault names. */
const NAMES_MAX = 1_000

/** A list to sign: that of the election, or of one of its exchanges. */
export interface MadeRoll {
  readonly election: string
  readonly voters: number
}

/** What the evidence says. */
export interface Counted {
  readonly version: 1
  /** The folder with the lists; empty as long as nobody has enrolled. */
  readonly lists: string
  readonly isExchange: boolean
  /** When the voters can no longer log in, in milliseconds since 1970. */
  readonly closesAt: number
  /** The time at or after which the files of most desks were exported. */
  readonly at: number
  /** Whether the files are enough to sign. Undefined if an earlier release counted them. */
  readonly standing?: Standing
  /** The keys of the registrars whose files are missing, or are from before the end. */
  readonly awaited?: readonly string[]
  /** The keys of the registrars whose files have no time of export. */
  readonly undated?: readonly string[]
  /** When each file was brought, by its registrar's key. */
  readonly brought?: Readonly<Record<string, number>>
  /** The names of the registrars whose desks have told what they have. */
  readonly desks: readonly string[]
  readonly enrolled: number
  readonly eligible: number
  readonly rolls: readonly MadeRoll[]
  readonly hasMissing: boolean
  /** What differs between the desks, in English, with the names of people. */
  readonly faults: readonly string[]
}

const COUNTED: z.ZodType<Counted> = z.object({
  version: z.literal(1),
  lists: z.string().default(''),
  isExchange: z.boolean().default(false),
  ...{ closesAt: z.number().default(0), at: z.number().default(0) },
  standing: z.enum(STANDINGS).exactOptional(),
  awaited: z.array(z.string()).exactOptional(),
  undated: z.array(z.string()).exactOptional(),
  brought: z.record(z.string(), z.number()).exactOptional(),
  desks: z.array(z.string()).default([]),
  ...{ enrolled: z.int().default(0), eligible: z.int().default(0) },
  rolls: z.array(z.object({ election: z.string(), voters: z.int() })).default([]),
  hasMissing: z.boolean().default(false),
  faults: z.array(z.string()).default([]),
})

// Earlier releases stored faults of any length.
const fileOf = ({ path }: ElectionFolder): JsonFile<Counted> =>
  new JsonFile(join(path, 'enrolment.json'), COUNTED, { version: 1 }, VOTERS_BYTES_MAX)

const folderOf = ({ path }: ElectionFolder): string => join(path, 'enrolment')

/** Returns what the evidence says; undefined as long as there is none. */
export async function countedIn(folder: ElectionFolder): Promise<Counted | undefined> {
  const file = fileOf(folder)
  return (await exists(file.path)) ? file.read() : undefined
}

/** Returns the ids (UUID) of the exchanges for which somebody has enrolled; undefined as long as more voters can come. */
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

/** The values that the desks' evidence must match. */
export interface Expected {
  readonly voters: StoredList
  /** Public keys of the election's registrars, in hexadecimal. */
  readonly registrars: readonly string[]
  readonly registrarName: (key: string) => string
}

interface Stored {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  readonly broughtAt: number
  readonly path: string
  readonly head: EvidenceHead
}

/**
 * Stores the evidence of a desk, in place of an older file of the same registrar, and counts again. A file that
 * differs from the others is kept, too, because the next file can show that it is the honest one.
 */
export async function bringEvidence(
  folder: ElectionFolder,
  bytes: Uint8Array,
  expected: Expected,
  desk: Desk,
): Promise<void> {
  const directory = folderOf(folder)
  await makePrivateDirectory(directory)
  const path = join(directory, `.${randomUUID()}`)
  await replaceFile(path, bytes, 0o600)
  try {
    const head = await readHead(path)
    const { registrar } = head.key
    if (head.terms.election !== folder.uuid)
      throw new OfficeError(
        'evidence-invalid',
        `this is the evidence for election ${quoted(head.terms.election)}`,
      )
    if (!expected.registrars.includes(registrar))
      throw new OfficeError('evidence-invalid', `the key ${registrar} is no registrar of this election`)
    await verifyEvidence(path)
    const stored = await storedFiles(folder, expected)
    const earlier = stored.find((one) => one.registrar === registrar)
    // Each registrar has files of the others, and can pass an old one on.
    if (earlier !== undefined && isOlder(head, earlier.head))
      throw new OfficeError('evidence-older', `a newer file of ${expected.registrarName(registrar)} is here`)
    const others = stored.filter((one) => one.registrar !== registrar)
    const counted = await count(
      folder,
      [...others, { path, head, registrar, broughtAt: Date.now() }],
      expected,
      desk,
    )
    // The file keeps the name that an earlier release gave it.
    await rename(path, earlier?.path ?? join(directory, `${registrar}.evidence`))
    await keepCount(folder, counted)
  } finally {
    await rm(path, { force: true })
  }
}

/** Counts the stored files again. */
export async function countAgain(folder: ElectionFolder, expected: Expected, desk: Desk): Promise<Counted> {
  return keepCount(folder, await count(folder, await storedFiles(folder, expected), expected, desk))
}

/** Notes the clerk's word that no more files will come. */
export async function confirmCount(folder: ElectionFolder): Promise<void> {
  await fileOf(folder).change((counted) => ({ ...counted, standing: 'agreed' }))
}

async function storedFiles(folder: ElectionFolder, { registrars }: Expected): Promise<readonly Stored[]> {
  const directory = folderOf(folder)
  const counted = await fileOf(folder).read()
  const names = (await readdir(directory)).filter((name) => name.endsWith('.evidence'))
  const files = await Promise.all(
    names.map(async (name) => {
      const path = join(directory, name)
      const head = await readHead(path)
      const { registrar } = head.key
      const broughtAt = counted.brought?.[registrar] ?? Math.min(counted.at, (await stat(path)).mtimeMs)
      return { path, head, registrar, broughtAt }
    }),
  )
  // An earlier release also stored files of keys that are no registrars.
  return files.filter(({ registrar }) => registrars.includes(registrar))
}

async function count(
  folder: ElectionFolder,
  files: readonly Stored[],
  { voters, registrars, registrarName }: Expected,
  desk: Desk,
): Promise<Counted> {
  const all = files.map((one) => ({ ...one, at: exportTime(one.head, one.broughtAt) }))
  const brought = Object.fromEntries(all.map(({ registrar, broughtAt }) => [registrar, broughtAt]))
  const undated = all.filter(({ head }) => head.exportedAt === undefined).map(({ registrar }) => registrar)
  const empty = COUNTED.parse({ version: 1, brought, undated, eligible: voters.voters })
  const agreeing = agreeingFiles(all)
  const terms = agreeing[0]?.head.terms
  if (terms === undefined)
    return { ...empty, standing: 'differing', awaited: registrars.filter((key) => !(key in brought)) }
  const lists = `lists-${randomUUID()}`
  const out = join(folderOf(folder), lists)
  const options = {
    ...voters.options,
    voters: join(folder.path, voters.file),
    out,
    registrars,
    registrarName,
  }
  const paths = all.map(({ path }) => path)
  const made = await makeRolls(paths, options, desk).catch((error: unknown) => {
    if (error instanceof OfficeError && error.code === 'nobody-enrolled') return undefined
    throw error
  })
  return {
    ...empty,
    ...standingOf({ all, agreeing, terms }, registrars),
    lists,
    isExchange: terms.exchanges.length > 0,
    closesAt: calendarTime(Math.max(0, terms.closesAt)),
    desks: registrars.filter((key) => agreeing.some(({ registrar }) => registrar === key)).map(registrarName),
    ...(made && {
      enrolled: made.enrolled,
      eligible: made.eligible,
      rolls: made.rolls.map(({ election, voters }) => ({ election, voters })),
      hasMissing: made.missing !== undefined,
      faults: made.faults.map(faultText),
    }),
  }
}

function faultText({ desk = '', detail, people }: MergeFault): string {
  const names = people.slice(0, NAMES_MAX)
  if (people.length > NAMES_MAX)
    names.push(`and ${people.length - NAMES_MAX} more (psephos enrolment roll names all)`)
  return [desk, detail, names.join(', ')].filter((part) => part !== '').join(': ')
}

async function keepCount(folder: ElectionFolder, counted: Counted): Promise<Counted> {
  const directory = folderOf(folder)
  await fileOf(folder).change(() => counted)
  for (const name of await readdir(directory))
    if (name.startsWith('lists-') && name !== counted.lists)
      await rm(join(directory, name), { recursive: true })
  return counted
}

/** The path of a list to sign. */
export function rollPath(
  folder: ElectionFolder,
  { lists, isExchange }: Counted,
  { election }: MadeRoll,
): string {
  return join(folderOf(folder), lists, ...(isExchange ? [election] : []), 'roll.json')
}

/** The path of the register beside a list to sign: who has which entry. */
export function registerPath(folder: ElectionFolder, counted: Counted, roll: MadeRoll): string {
  return join(dirname(rollPath(folder, counted, roll)), 'register.csv')
}

/** The parts of the path of the list of people who have not enrolled, below the folder of the desk. */
export function missingPath({ uuid, path }: ElectionFolder, { lists }: Counted): readonly string[] {
  return ['elections', uuid, basename(folderOf({ path } as ElectionFolder)), lists, 'missing.csv']
}

/** Puts the list and the register where the desk looks for those of voting codes, so that voters on paper can be struck off. */
export async function keepRoll(folder: ElectionFolder, counted: Counted): Promise<void> {
  if ((await folder.roll()) !== undefined || counted.isExchange) return
  const from = join(folderOf(folder), counted.lists)
  await createDirectory(folder.credentials, 'file-exists', async (out) => {
    await mkdir(out, { recursive: true })
    await cp(from, out, { recursive: true })
  })
}
