/**
 * Knows the names of added voters. The chain has only a keyed tag of each. A registrar notes the people whom
 * it types, and a note counts only if a certified change has its tag. So a wrong note can mislead no strike.
 * A registrar who did not sign an addition sees a label such as `[spare 3]`, until it adds that person, too.
 */
import { createHmac } from 'node:crypto'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { jsonOf, toHex } from '../../../../../core/base/bytes.ts'
import { indexBy } from '../../../../../core/base/collections.ts'
import { countWhere } from '../../../../../core/base/lists.ts'
import { unicodeJson } from '../../../../../core/base/unicode.ts'
import { issueOf, madeChanges } from '../../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import { pathExists } from '../../../../../node/home/home.ts'
import { say, warn } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { changeFile } from '../../../base/files/change-file.ts'
import { readText } from '../../../base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../../base/limits.ts'
import { type ListedPerson, personKey } from '../../../importing/voters/directory.ts'
import { numberKey } from '../../../importing/voters/names.ts'
import { type RegisterEntry, readSpares, type SpareLine } from '../register.ts'
import { findSeriesFolder, type PaperRegister } from '../shared-codes.ts'

/** The people whom a registrar has asked to add. The file lies beside the register. */
export const ADDED_FILE = 'register-added.json'

/** The registers of the elections that share one set of codes. A single election is its only paper. */
export interface SharedRegisters<P extends PaperRegister = PaperRegister> {
  /** The path of the register of all voters. */
  readonly all: string
  /** The file beside which added voters are noted, if `all` is only a temporary copy. */
  readonly origin?: string
  readonly papers: readonly P[]
  /** Cancelled papers that gave out spares. Their voters still have those letters. */
  readonly cancelled?: readonly P[]
}

export function singleRegister(record: ElectionRecord, register: string): SharedRegisters {
  return { all: register, papers: [{ read: { record }, register }] }
}

/** Returns the public tag of a person. It covers the name and the voter number. */
export function tagOf([spare]: readonly SpareLine[], { name, id = '' }: ListedPerson): Uint8Array {
  const hmac = createHmac('sha256', spare?.secret ?? '')
  return new Uint8Array(hmac.update(`psephos/added-voter\n${personKey({ name, id })}`).digest())
}

/** Returns a search for an added voter among `people`: by number, or by name if a number is missing. */
export function lookalikesIn(
  people: readonly ListedPerson[],
): (added: ListedPerson) => ListedPerson | undefined {
  const marksOfPeople = people.map(({ name, id = '', email = '' }) => [name, id, email].map(numberKey))
  return (added) => {
    const name = numberKey(added.name)
    const id = numberKey(added.id ?? '')
    const index = marksOfPeople.findIndex((marks) => {
      if (id !== '' && marks.includes(id)) return true
      return marks.includes(name) && (id === '' || marks[1] === '')
    })
    return people[index]
  }
}

const NOTES = z.array(z.strictObject({ name: z.string(), id: z.string() }))

async function loadNotes(directory: string): Promise<readonly ListedPerson[]> {
  const file = join(directory, ADDED_FILE)
  if (!(await pathExists(file))) return []

  const { data, error } = NOTES.safeParse(jsonOf(await readText(file, VOTERS_BYTES_MAX)))
  if (data) return data
  throw new Refusal('register-invalid', say.register.damagedNotes({ file })).causedBy(error)
}

/** Returns the people whom this registrar has typed, by their tags in hexadecimal. */
export async function loadNotedPeople(
  { all, origin = all }: SharedRegisters,
  spares: readonly SpareLine[],
): Promise<ReadonlyMap<string, ListedPerson>> {
  const directory = dirname(origin)
  const seriesFolder = findSeriesFolder(directory)
  const ofSeries = seriesFolder === undefined ? [] : await loadNotes(seriesFolder)
  return indexBy([...ofSeries, ...(await loadNotes(directory))], (person) => toHex(tagOf(spares, person)))
}

export async function notePerson(
  { all, origin = all }: SharedRegisters,
  { name, id = '' }: ListedPerson,
): Promise<void> {
  const directory = dirname(origin)
  await changeFile(join(directory, ADDED_FILE), async () => {
    const others = (await loadNotes(directory)).filter(
      (person) => personKey(person) !== personKey({ name, id }),
    )
    return JSON.stringify([...others, { name, id }])
  })
}

/** Adds the people in another copy of the notes. A damaged copy adds none, because they can be typed again. */
export async function mergeNotes(directory: string, copy: Uint8Array): Promise<void> {
  await changeFile(join(directory, ADDED_FILE), async () => {
    const people = [...(NOTES.safeParse(unicodeJson(copy)).data ?? []), ...(await loadNotes(directory))]
    const text = JSON.stringify([...indexBy(people, personKey).values()])
    return Buffer.byteLength(text) <= VOTERS_BYTES_MAX ? text : undefined
  })
}

/** An added voter, with the spare's credential in the register of all voters. */
export interface AddedVoter extends RegisterEntry {
  readonly weight: bigint
  readonly weightScale: bigint
  /** If this registrar has not typed the person, the name only says which spare the person has. */
  readonly isSeen: boolean
}

export function hasAdditions(record: ElectionRecord): boolean {
  return madeChanges(record).some(({ request }) => request.change.kind === 'add')
}

/**
 * Returns the added voters, including those who were removed later. With `only`, returns those of one paper,
 * with their credentials there.
 */
export async function loadAddedVoters(
  registers: SharedRegisters,
  only?: PaperRegister,
): Promise<readonly AddedVoter[]> {
  const asked = only ? [only] : [...(registers.cancelled ?? []), ...registers.papers]
  const papers = asked.filter(({ read }) => hasAdditions(read.record))
  if (papers.length === 0) return []

  const spares = await readSpares(registers.all)
  const noted = await loadNotedPeople(registers, spares)
  const additions: { number: number; time: number; person: ListedPerson | undefined }[] = []
  for (const { read, register } of papers)
    for (const { number, credentialOf } of await readSpares(register)) {
      const made = issueOf(read.record, credentialOf())
      if (made?.request.change.kind === 'add')
        additions.push({ number, time: made.time, person: noted.get(toHex(made.request.change.person)) })
    }

  // A further paper can add a person with another spare. The first one keeps identifying the person.
  const people = new Map<number, ListedPerson | undefined>()
  const known = new Set<ListedPerson | undefined>()
  for (const { number, person } of additions.sort((a, b) => a.time - b.time)) {
    if (person === undefined || !known.has(person)) people.set(number, person)
    known.add(person)
  }

  const lines = only ? await readSpares(only.register) : spares
  return lines
    .filter(({ number }) => people.has(number))
    .map(({ number, weight, weightScale = 1n, credentialOf }) => {
      const person = people.get(number)
      return {
        name: `[spare ${number}]`,
        ...person,
        weight,
        weightScale,
        credentialOf,
        isSeen: person !== undefined,
      }
    })
}

/** Warns if this registrar has not typed some of the added voters. */
export function warnOfUnseen(added: readonly AddedVoter[], reporter: Reporter): void {
  const count = countWhere(added, ({ isSeen }) => !isSeen)
  if (count > 0) warn(reporter, say.spares.unseen({ count }))
}
