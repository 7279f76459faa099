/**
 * What enrolment desks have, on the clerk's desk: the evidence of each desk, as `psephos enrolment export` wrote it, and the lists that follow from it. They are in
 * the folder `enrolment` of the election, and are made anew when a file is brought.
 */
import { randomUUID } from 'node:crypto'
import { cp, mkdir, readdir, rename, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import * as z from 'zod'
import { readHead } from '../../enrolment/evidence.ts'
import { makeRolls } from '../../enrolment/roll.ts'
import { createDirectory } from '../../node/file-system.ts'
import { exists } from '../../node/home/home.ts'
import type { Desk } from '../../office/desk.ts'
import { OfficeError } from '../../office/error.ts'
import { makePrivateDirectory, replaceFile } from '../../office/files.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'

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
  /** When the last file was brought. */
  readonly at: number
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
  desks: z.array(z.string()).default([]),
  ...{ enrolled: z.int().default(0), eligible: z.int().default(0) },
  rolls: z.array(z.object({ election: z.string(), voters: z.int() })).default([]),
  hasMissing: z.boolean().default(false),
  faults: z.array(z.string()).default([]),
})

const fileOf = ({ path }: ElectionFolder): JsonFile<Counted> =>
  new JsonFile(join(path, 'enrolment.json'), COUNTED, { version: 1 })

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
}: Counted): readonly string[] | undefined {
  return isExchange && at >= closesAt ? rolls.map(({ election }) => election) : undefined
}

/** The values that the desks' evidence must match. */
export interface Expected {
  readonly voters: StoredList
  /** Public keys of the election's registrars, in hexadecimal. */
  readonly registrars: readonly string[]
}

/** Stores the evidence of a desk, in place of an earlier file of the same desk, and counts again. A file that does not fit the others is not kept. */
export async function bringEvidence(
  folder: ElectionFolder,
  bytes: Uint8Array,
  expected: Expected,
  desk: Desk,
): Promise<void> {
  const directory = folderOf(folder)
  await makePrivateDirectory(directory)
  const draft = join(directory, `.${randomUUID()}`)
  await replaceFile(draft, bytes, 0o600)
  try {
    const { terms, key } = await readHead(draft)
    if (terms.election !== folder.uuid)
      throw new OfficeError('evidence-invalid', `this is the evidence for election ${terms.election}`)
    const name = `${key.publicKey.slice(0, 32)}.evidence`
    const others = (await readdir(directory)).filter((one) => one.endsWith('.evidence') && one !== name)
    await countAgain(folder, [draft, ...others.map((one) => join(directory, one))], expected, desk)
    await rename(draft, join(directory, name))
  } finally {
    await rm(draft, { force: true })
  }
}

async function countAgain(
  folder: ElectionFolder,
  files: readonly string[],
  { voters, registrars }: Expected,
  desk: Desk,
): Promise<void> {
  const directory = folderOf(folder)
  const { closesAt, exchanges } = (await readHead(files[0]!)).terms
  const lists = `lists-${randomUUID()}`
  const out = join(directory, lists)
  const options = { ...voters.options, voters: join(folder.path, voters.file), out, registrars }
  const made = await makeRolls(files, options, desk).catch((error: unknown) => {
    if (error instanceof OfficeError && error.code === 'nobody-enrolled') return undefined
    throw error
  })
  const counted: Counted = {
    ...{ version: 1, lists, isExchange: exchanges.length > 0, closesAt, at: Date.now() },
    ...{ desks: made?.desks ?? [], enrolled: made?.enrolled ?? 0, eligible: made?.eligible ?? voters.voters },
    rolls: (made?.rolls ?? []).map(({ election, voters: count }) => ({ election, voters: count })),
    hasMissing: made?.missing !== undefined,
    faults: (made?.faults ?? []).map(({ desk: of, detail, people }) =>
      [of, detail, people.join(', ')].filter((part) => part !== undefined && part !== '').join(': '),
    ),
  }
  await fileOf(folder).change(() => counted)
  for (const name of await readdir(directory))
    if (name.startsWith('lists-') && name !== lists) await rm(join(directory, name), { recursive: true })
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
