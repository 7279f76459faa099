/** Joins a registrar's own registers with the certified changes, to say which person has which code now. */
import { equalBytes, toHex } from '../../../core/base/index.ts'
import {
  currentCredential,
  type ElectionRecord,
  firstCredential,
  isBeforeCount,
  issueOf,
  isVoterChange,
  madeChanges,
  revocationOf,
  type VoterChange,
} from '../../../core/ledger/index.ts'
import { waitingRequests } from '../changes/standing.ts'
import { usageError } from '../error.ts'
import { finderOf } from '../voters/compare.ts'
import { type Person, personKey } from '../voters/directory.ts'
import { type Registered, readRegisterFile, type SpareLine } from '../voters/register.ts'
import { type Added, addedVoters, notedPeople, type Registers } from './added.ts'

/** One election of a book. */
export interface Sheet {
  readonly record: ElectionRecord
  /** The credentials of the spares, by number. */
  readonly spares: ReadonlyMap<number, Uint8Array>
  /** Each voter's first credential, by `personKey`. */
  readonly firsts: ReadonlyMap<string, Uint8Array>
  /** The voters, by their first credentials in hexadecimal. */
  readonly owners: ReadonlyMap<string, Person>
  /** Whether it is a corrected paper with new codes, and so with other spare letters than its series. */
  readonly hasOwnLetters: boolean
}

export interface Book {
  readonly registers: Registers
  /** All who ever were voters, including the added ones. */
  readonly people: readonly Registered[]
  readonly added: readonly Added[]
  readonly noted: ReadonlyMap<string, Person>
  readonly spares: readonly SpareLine[]
  /** The numbers of the spares that cancelled papers gave out. */
  readonly spent: ReadonlySet<number>
  readonly sheets: readonly Sheet[]
}

export async function loadBook(registers: Registers): Promise<Book> {
  const all = await readRegisterFile('', registers.all)
  if (all.people.some(({ isSecret }) => isSecret))
    throw usageError(`${registers.all} has the voters' secret codes; give register.csv instead`)
  const noted = await notedPeople(registers, all.spares)
  const spent = new Set<number>()
  for (const { read, register } of registers.cancelled ?? [])
    for (const { number, credentialOf } of (await readRegisterFile('', register)).spares)
      if (issueOf(read.record, credentialOf())) spent.add(number)
  const added = await addedVoters(registers)
  const everybody = [...all.people, ...added]
  const find = finderOf(everybody)
  const sheets: Sheet[] = []
  for (const { read, register } of registers.papers) {
    const own = register === registers.all ? all : await readRegisterFile('', register)
    const people = [...own.people, ...(await addedVoters(registers, { read, register }))]
    const hasOwnLetters = own.spares.some(({ secret }) => secret !== all.spares[0]?.secret)
    // New letters repeat the spent numbers, so the changes before the copy would look half made.
    const spares = own.spares.filter(
      (one) => !(hasOwnLetters && spent.has(one.number)) || issueOf(read.record, one.credentialOf()),
    )
    sheets.push({
      record: read.record,
      hasOwnLetters,
      spares: new Map(spares.map(({ number, credentialOf }) => [number, credentialOf()])),
      firsts: new Map(people.map((one) => [personKey(find(one) ?? one), one.credentialOf()])),
      owners: new Map(people.map((one) => [toHex(one.credentialOf()), find(one) ?? one])),
    })
  }
  return { registers, people: everybody, added, noted, spares: all.spares, spent, sheets }
}

/** Returns a person's valid credential in an election, if the person has one. */
export function credentialOn({ record, firsts }: Sheet, person: Person): Uint8Array | undefined {
  const first = firsts.get(personKey(person))
  return first && currentCredential(record, first)
}

/** Returns the number of the spare letter that has this credential. */
export function numberOn({ spares }: Sheet, credential: Uint8Array | undefined): number | undefined {
  return credential && [...spares].find(([, spare]) => equalBytes(spare, credential))?.[0]
}

export function isUnusedOn({ record, spares }: Sheet, number: number): boolean {
  return spares.has(number) && issueOf(record, spares.get(number)!) === undefined
}

/** Returns the spares that no election has given out. */
export function unusedSpares({ spares, spent, sheets }: Book): readonly SpareLine[] {
  return spares.filter(
    ({ number }) =>
      !spent.has(number) && sheets.every((sheet) => !sheet.spares.has(number) || isUnusedOn(sheet, number)),
  )
}

/** Returns the person whom a change is about; undefined if the registrar's own files do not say. */
export function personIn(
  { noted }: Book,
  { record, owners }: Sheet,
  change: VoterChange,
): Person | undefined {
  if (change.kind === 'add') return noted.get(toHex(change.person))
  return owners.get(toHex(firstCredential(record, change.credential)))
}

/** A change of one voter in all of that voter's elections. */
export interface VoterChangeRow {
  readonly kind: VoterChange['kind']
  readonly person: Person | undefined
  readonly spare: number | undefined
  readonly reason: string
  /** A change is `waiting` until all elections have made it, and `void` if its spare was revoked later. */
  readonly state: 'made' | 'waiting' | 'void'
}

export function isLive({ record }: Sheet): boolean {
  return isBeforeCount(record)
}

/** Whether an election lacks a person's change, or lets the person's new letter vote for another. */
function lagsOn(sheet: Sheet, person: Person, number: number | undefined): boolean {
  const own = credentialOn(sheet, person)
  if (number === undefined || isUnusedOn(sheet, number)) return own !== undefined
  const spare = sheet.spares.get(number)
  if (spare === undefined) return false
  return own === undefined ? revocationOf(sheet.record, spare) === undefined : !equalBytes(own, spare)
}

/** Lists the changes of voters that are made or requested. */
export function entriesIn(book: Book): readonly VoterChangeRow[] {
  const entries = new Map<string, VoterChangeRow>()
  for (const isMade of [true, false])
    for (const sheet of book.sheets)
      for (const { request } of isMade ? madeChanges(sheet.record) : waitingRequests([sheet.record])) {
        const { change, reason } = request
        if (!isVoterChange(change)) continue
        const person = personIn(book, sheet, change)
        const spare = 'spare' in change ? numberOn(sheet, change.spare) : undefined
        const isVoid =
          'spare' in change && numberOn(sheet, currentCredential(sheet.record, change.spare)) !== spare
        const lags = (other: Sheet): boolean => person !== undefined && lagsOn(other, person, spare)
        const isWhole = isMade && !book.sheets.filter(isLive).some(lags)
        const state = isVoid ? 'void' : isWhole ? 'made' : 'waiting'
        entries.set([change.kind, spare, person && personKey(person)].join(), {
          kind: change.kind,
          person,
          spare,
          reason,
          state,
        })
      }
  return [...entries.values()]
}

/** Returns the number of additions, made or requested, whose person this registrar has not typed. */
export function unseenAdditions(book: Book): number {
  return entriesIn(book).filter(({ kind, person }) => kind === 'add' && person === undefined).length
}

/** Returns the people whose first code is revoked, by `personKey`. */
export function revokedPeople(book: Book): ReadonlyMap<string, 'replaced' | 'removed'> {
  return new Map(
    entriesIn(book).flatMap(({ kind, person, state }) =>
      person === undefined || kind === 'add' || state === 'waiting'
        ? []
        : [[personKey(person), kind === 'remove' ? 'removed' : 'replaced'] as const],
    ),
  )
}
