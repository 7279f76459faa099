/**
 * Reads an enrolment server's stored entries, whether or not the server is running. A running server locks
 * its database, so this module reads a copy. The copy contains names and log-ins, so it is deleted right
 * after use.
 */
import { randomUUID } from 'node:crypto'
import { rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { compact, without } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { StorageError } from '../../../storage/errors.ts'
import { copyLevelDatabase } from '../../../storage/level-copy.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { OfficeError } from '../../office/base/error.ts'
import { requireFree } from '../../office/base/files/read-write.ts'
import { writeTable } from '../../office/base/files/spreadsheet.ts'
import { readTrust } from '../../office/network/connection.ts'
import { writeEvidence } from '../evidence/file.ts'
import { readEnrolmentKey } from '../key.ts'
import { readPeople, registrarOf } from '../open.ts'
import { type CastStates, readCastStates } from '../serving/ballot-submitter.ts'
import { loadFacts } from '../serving/facts.ts'
import type { EnrolmentSettings } from '../settings.ts'
import { voterIndexOf } from '../start.ts'
import { EntryStore, type NoticeState } from './entry-store.ts'
import { type IndexedVoter, VoterIndex } from './people.ts'
import { buildTerms } from './terms.ts'

/** Calls `use` with an enrolment server's list of voters and its stored entries. */
async function withRecords<T>(
  settings: EnrolmentSettings,
  use: (people: VoterIndex, store: EntryStore) => Promise<T>,
): Promise<T> {
  const people = new VoterIndex(
    await readPeople(settings),
    settings.person,
    settings.provider.assignsAddresses,
  )
  const copy = join(settings.data, `copy-${randomUUID()}`)
  const from = join(settings.data, 'entries')
  const staging = `${copy}-files`

  try {
    await copyLevelDatabase({ from, staging, to: copy }).catch((error: unknown) => {
      if (!(error instanceof StorageError && error.code === 'missing')) throw error
      throw noEntriesError(settings.data, error)
    })

    const { book: store } = await EntryStore.open(await openLevelDatabase(copy), (entry) =>
      voterIndexOf(people, entry),
    )
    try {
      return await use(people, store)
    } finally {
      await store.close()
    }
  } finally {
    await rm(copy, { recursive: true, force: true })
  }
}

export interface EnrolmentCounts {
  readonly eligible: number
  readonly enrolled: number
  /** The number of people whose entries cancel each other. These people must log in again. */
  readonly cancelled: number
  /** The number of people whose confirmation e-mail could not be delivered. */
  readonly untold: number
  /** The number of people whose confirmation e-mail the server will still try to send. */
  readonly waiting: number
  /** The progress of submitting each exchange's ballots. Empty until the first exchange opens. */
  readonly exchanges: CastStates
}

export interface StatusOptions {
  /** The path of a new file that will list the people who have not enrolled and need a reminder. */
  readonly missing?: string
  /** The path of a new file that will list the enrolled people, who get a confirmation by post. */
  readonly letters?: string
  /** The path of a new file that will list the people whose confirmation e-mail failed or waits. */
  readonly unconfirmed?: string
}

/** Counts the people who have enrolled, and writes the lists that the options ask for. */
export async function readStatus(
  settings: EnrolmentSettings,
  { missing, letters, unconfirmed }: StatusOptions,
): Promise<EnrolmentCounts> {
  return withRecords(settings, async (people, store) => {
    const enrolled = people.all.filter(({ place }) => store.standing(place) !== undefined)
    if (missing !== undefined) await writePeople(missing, people, without(people.all, new Set(enrolled)))
    if (letters !== undefined) await writePeople(letters, people, enrolled, store)

    const untold = await findByNotice('refused', people, store)
    const waiting = await findByNotice('waiting', people, store)
    if (unconfirmed !== undefined) await writePeople(unconfirmed, people, [...untold, ...waiting], store)

    return {
      eligible: people.all.length,
      enrolled: store.enrolled,
      cancelled: store.cancelled,
      exchanges: await readCastStates(settings.data),
      untold: untold.length,
      waiting: waiting.length,
    }
  })
}

/** Returns the people on the list whose confirmation e-mail is in this state. */
async function findByNotice(
  state: NoticeState,
  people: VoterIndex,
  store: EntryStore,
): Promise<readonly IndexedVoter[]> {
  const indexes = new Set<number | undefined>()
  for (const [id, notice] of await store.notices()) {
    const stored = notice === state ? await store.get(id) : undefined
    if (stored !== undefined) indexes.add(voterIndexOf(people, stored.entry))
  }

  return people.all.filter(({ place: index }) => indexes.has(index))
}

/** Writes people with the columns of the list. With `store`, a last column marks the replaced entries. */
async function writePeople(
  path: string,
  { headings }: VoterIndex,
  listed: readonly IndexedVoter[],
  store?: EntryStore,
): Promise<void> {
  const rows = listed.map(({ name, id = '', email = '', others = [], place }) =>
    compact([
      name,
      id,
      email,
      ...headings.map((_, i) => others[i] ?? ''),
      store && (store.hasReplaced(place) ? 'yes' : ''),
    ]),
  )
  await writeTable(path, compact(['name', 'number', 'email', ...headings, store && 'replaced']), rows, 0o600)
}

/** Writes the evidence of an enrolment server for the other registrars, and returns the number of entries. */
export async function exportEvidence(settings: EnrolmentSettings, out: string): Promise<number> {
  const { data, election, genesis } = settings
  await requireFree(out)
  const network = toHex((await readTrust(genesis)).networkId)
  const key = await readEnrolmentKey(settings.key, { network, election })
  const facts = await loadFacts(data, election)

  if (facts === undefined) throw noEntriesError(data)
  const { electionName, exchanges, series } = facts
  const terms = buildTerms(settings, { network, exchanges, series })
  const registrars = facts.registrars.map(([publicKey]) => publicKey)
  const names = Object.fromEntries(facts.registrars)

  // Read the clock before copying the database, so that the file contains every entry stored up to
  // `exportedAt`.
  const exportedAt = Date.now()
  const head = { terms, electionName, registrar: registrarOf(facts, key), registrars, names, exportedAt }
  return withRecords(settings, (_people, store) => writeEvidence(out, head, store, key))
}

/** Deletes all entries of an enrolment server, which must be stopped. Returns false if the user declines. */
export async function forgetEntries(
  { data }: EnrolmentSettings,
  user: { agrees(facts: string, question: string): Promise<boolean> },
): Promise<boolean> {
  const entries = join(data, 'entries')
  if (!(await stat(entries).catch(ignoreError))?.isDirectory()) throw noEntriesError(data)

  const database = await openLevelDatabase(entries).catch((error: unknown) => {
    if (!(error instanceof StorageError && error.code === 'locked')) throw error
    throw new OfficeError('desk-running', 'the enrolment server is running; stop it first')
  })
  await database.close()

  const isWanted = await user.agrees(
    `This deletes all entries in ${data}: who enrolled, with which ticket, ` +
      'and the log-ins that prove it. It cannot be undone. Do it after the deadline for complaints.',
    'Delete the entries for good?',
  )

  if (isWanted) await rm(data, { recursive: true })
  return isWanted
}

function noEntriesError(data: string, cause?: unknown): OfficeError {
  return new OfficeError(
    'no-entries',
    `there are no entries in ${data}; start the server with psephos enrolment run`,
    cause,
  )
}
