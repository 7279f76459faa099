/** Joins a registrar's own registers with the certified changes, to say which person has which code now. */

import type { CertifiedElection } from '../../../../client/types.ts'
import { equalBytes, fromHex, toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { countWhere } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { present } from '../../../../core/base/present.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { isVoterChange } from '../../../../core/ledger/changes/allowed.ts'
import {
  currentCredential,
  firstCredential,
  issueOf,
  madeChanges,
  revocationOf,
} from '../../../../core/ledger/record/course.ts'
import { isBeforeCount, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, VoterChange } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type ListedPerson, PersonDirectory, personKey } from '../../importing/voters/directory.ts'
import { scaleOf } from '../../importing/voters/scale.ts'
import { requestId, waitingRequests } from '../../network/queries/request-status.ts'
import {
  type AddedVoter,
  loadAddedVoters,
  loadNotedPeople,
  type SharedRegisters,
  tagOf,
} from './changes/added.ts'
import { isSamePerson, labelOf, tracerOf } from './compare.ts'
import { type RegisterEntry, readRegisterFile, readSpares, type SpareLine } from './register.ts'
import { isLogInCopy, type PaperRegister } from './shared-codes.ts'

/** The codes of one election or ballot paper. */
export interface ElectionCodes {
  readonly record: ElectionRecord
  /** The credentials of the spares, by number. */
  readonly spares: ReadonlyMap<number, Uint8Array>
  /** Each voter's first credential, by `personKey`. */
  readonly firsts: ReadonlyMap<string, Uint8Array>
  /** The voters, by their first credentials in hexadecimal. */
  readonly owners: ReadonlyMap<string, ListedPerson>
  /** Whether it is a corrected paper with new codes, and so with other spare letters than its series. */
  readonly hasOwnLetters: boolean
}

/** A change of one voter in all of that voter's elections. */
export interface VoterChangeRow {
  readonly kind: VoterChange['kind']
  readonly person: ListedPerson | undefined
  readonly spare: number | undefined
  readonly reason: string
  /** A change is `waiting` until all elections have made it, and `void` if its spare was revoked later. */
  readonly state: 'made' | 'waiting' | 'void'
  /** The ids of its requests. Each ballot paper has its own. */
  readonly requests: readonly string[]
}

/** Empty if a person still has the first letter. */
export interface LetterStatus {
  readonly revoked?: 'replaced' | 'removed'
  /** The number of the spare letter that is valid for the person. */
  readonly letter?: number
}

interface PaperPeople {
  /** The first credentials on this paper, by the hexadecimal credentials in the register of all voters. */
  readonly credentials: ReadonlyMap<string, Uint8Array>
  /** The people who are on a corrected paper, but not in the register of all voters. */
  readonly unmatched: readonly string[]
}

export interface VoterRegister<P extends PaperRegister = PaperRegister> {
  readonly registers: SharedRegisters
  /** All who ever were voters, including the added ones. */
  readonly people: readonly RegisterEntry[]
  readonly added: readonly AddedVoter[]
  /** See {@link loadLatecomers}. */
  readonly latecomers: readonly RegisterEntry[]
  readonly spares: readonly SpareLine[]
  /** The spares that no election has given out. */
  readonly unusedSpares: readonly SpareLine[]
  /** The number of spare letters that can still be handed out. */
  readonly lettersLeft: number
  /** The weight of one vote of an added voter. */
  readonly weightScale: bigint
  readonly elections: readonly ElectionCodes[]
  /** The changes of voters that are made or requested. */
  readonly changes: readonly VoterChangeRow[]
  /** Number of additions, made or requested, whose person this registrar has not typed. */
  readonly unseenAdditions: number
  /** Returns each ballot paper with its people. Throws if the register has a person or credential twice. */
  boxes(): readonly (P & PaperPeople)[]
  /** Returns the tag by which the chain names an added voter. */
  tagOf(person: ListedPerson): Uint8Array
  /** Finds the person of a line from another file, also by a former name. */
  find(person: ListedPerson): RegisterEntry | undefined
  /** Returns the public credential that is valid for a person. Default: in the first election. */
  currentCode(person: ListedPerson, election?: ElectionCodes): Uint8Array | undefined
  status(person: ListedPerson): LetterStatus
  /** Like `status`, for the secret code of a letter. It counts as revoked once any election refuses it. */
  statusOfLetter(code: string): LetterStatus
  /** Returns the person whom a change is about; undefined if the registrar's own files do not say. */
  personIn(election: ElectionCodes, change: VoterChange): ListedPerson | undefined
}

/** Reads the registers. With the election's `uuid`, also takes a file of secret codes, which has no spares. */
export async function loadVoterRegister<P extends PaperRegister>(
  registers: SharedRegisters<P>,
  uuid = '',
): Promise<VoterRegister<P>> {
  const joint = await readRegisterFile(uuid, registers.all)
  if (uuid === '' && joint.people.some(({ isSecret }) => isSecret))
    throw new Refusal('usage', say.register.hasCodes({ file: registers.all }))

  const noted = await loadNotedPeople(registers, joint.spares)
  const spent = new Set<number>()
  for (const { read, register } of registers.cancelled ?? [])
    for (const { number, credentialOf } of await readSpares(register))
      if (issueOf(read.record, credentialOf())) spent.add(number)

  const added = await loadAddedVoters(registers)
  const latecomers = await loadLatecomers(registers)
  const everybody = withAdded(joint.people, [...added, ...latecomers])
  const { find, mapCodes, mapLogIns } = indexPeople(everybody)
  const elections: ElectionCodes[] = []
  for (const paper of registers.papers) {
    const { read, register } = paper
    const paperFile = register === registers.all ? joint : await readRegisterFile('', register)
    const people = withAdded(paperFile.people, await loadAddedVoters(registers, paper))
    const hasOwnLetters = paperFile.spares.some(({ secret }) => secret !== joint.spares[0]?.secret)
    // New letters repeat the spent numbers, so the changes before the copy would look half made.
    const spares = paperFile.spares.filter(
      (spare) => !(hasOwnLetters && spent.has(spare.number)) || issueOf(read.record, spare.credentialOf()),
    )
    elections.push({
      record: read.record,
      hasOwnLetters,
      spares: new Map(spares.map(({ number, credentialOf }) => [number, credentialOf()])),
      // The register of letters has a seal, and says itself who was renamed.
      ...(isLogInCopy(paper) && !paperFile.hasSeal ? mapLogIns : mapCodes)(people),
    })
  }

  const personIn: VoterRegister['personIn'] = ({ record, owners }, change) =>
    change.kind === 'add'
      ? noted.get(toHex(change.person))
      : owners.get(toHex(firstCredential(record, change.credential)))
  const isUnused = ({ number }: SpareLine): boolean =>
    !spent.has(number) && elections.every((codes) => !codes.spares.has(number) || isUnusedOn(codes, number))
  const unusedSpares = joint.spares.filter(isUnused)
  const changes = listChanges(elections, personIn)
  const statuses = computeStatuses(changes)

  return {
    registers,
    people: everybody,
    added,
    latecomers,
    spares: joint.spares,
    unusedSpares,
    lettersLeft: unusedSpares.length,
    weightScale: scaleOf(joint.spares),
    tagOf: (person) => tagOf(joint.spares, person),
    elections,
    changes,
    unseenAdditions: countWhere(changes, ({ kind, person }) => kind === 'add' && person === undefined),
    boxes: () =>
      matchPeople(everybody, elections).map((paperPeople, i) => ({
        ...registers.papers[i]!,
        ...paperPeople,
      })),
    find,
    currentCode: (person, election = elections[0]!) => credentialOn(election, person),
    status: (person) => statuses.get(personKey(find(person) ?? person)) ?? {},
    statusOfLetter: (code) => {
      for (const { record, owners } of elections) {
        const credential = publicCredential(credentialSecret(record.draft.uuid, code))
        if (revocationOf(record, credential) === undefined) continue
        const owner = owners.get(toHex(credential))
        return { revoked: 'replaced', ...(owner && statuses.get(personKey(owner))) }
      }
      return {}
    },
    personIn,
  }
}

type People = readonly RegisterEntry[]

/**
 * Reads the people who have logged in only for a corrected ballot paper, with their credentials there. A namesake of
 * an earlier voter is one of them. A person with an earlier voter's number or address is not.
 */
export async function loadLatecomers({ all, papers }: SharedRegisters): Promise<People> {
  const copies = papers.filter((paper) => paper.register !== all && isLogInCopy(paper))
  if (copies.length === 0) return []

  const { people } = await readRegisterFile('', all)
  let latecomers: People = []
  for (const { register } of copies) {
    const known = withAdded(people, latecomers)
    const { findRenamed } = indexPeople(known)
    const keys = setOf(known, (person) => toHex(person.credentialOf()))
    // A credential identifies a person among all voters. So a voter who enrols another's key gets a stand-in for it.
    const withOwnKey = (person: RegisterEntry): RegisterEntry =>
      keys.has(toHex(person.credentialOf()))
        ? { ...person, credentialOf: () => sha256(personKey(person)) }
        : person

    const newcomers = (await readRegisterFile('', register)).people.filter(
      (person) => !person.history && (person.id || person.email) && !findRenamed(person),
    )
    latecomers = withAdded(latecomers, newcomers.map(withOwnKey))
  }
  return latecomers
}

/** Keeps the array if no voter was added, so that its index stays valid. */
function withAdded(people: People, added: People): People {
  return added.length === 0 ? people : [...people, ...added]
}

const indexPeople = memoize((everybody: People) => {
  const find = tracerOf(everybody)
  let directory: PersonDirectory<RegisterEntry> | undefined
  /** Also finds a person whose name has changed, by the number or address with which the person logs in. */
  const findRenamed: typeof find = (person) => {
    const named = find(person)
    if (named) return named
    directory ??= new PersonDirectory(everybody)
    const match = directory.find({ ...person, name: '' })
    return typeof match === 'object' && isSamePerson({ ...person, name: match.name }, match)
      ? match
      : undefined
  }

  const createMapper = (findOwner: typeof find) =>
    memoize((people: People): Pick<ElectionCodes, 'firsts' | 'owners'> => {
      const firsts = new Map<string, Uint8Array>()
      const owners = new Map<string, ListedPerson>()
      for (const person of people) {
        const owner = findOwner(person) ?? person
        const credential = person.credentialOf()
        firsts.set(personKey(owner), credential)
        owners.set(toHex(credential), owner)
      }
      return { firsts, owners }
    })
  return { find, findRenamed, mapCodes: createMapper(find), mapLogIns: createMapper(findRenamed) }
})

function credentialOn({ record, firsts }: ElectionCodes, person: ListedPerson): Uint8Array | undefined {
  const first = firsts.get(personKey(person))
  return first && currentCredential(record, first)
}

/** Returns the number of the spare letter that has this credential. */
export function numberOn({ spares }: ElectionCodes, credential: Uint8Array | undefined): number | undefined {
  return credential && [...spares].find(([, spare]) => equalBytes(spare, credential))?.[0]
}

export function isUnusedOn({ record, spares }: ElectionCodes, number: number): boolean {
  return spares.has(number) && issueOf(record, spares.get(number)!) === undefined
}

/** Whether an election still takes this kind of change. One whose count waits may have to reopen first. */
export function isLive({ record }: ElectionCodes, kind: VoterChange['kind']): boolean {
  if (statusOf(record) === 'closed') return kind === 'remove'
  return isBeforeCount(record) && statusOf(record) !== 'on-hold'
}

/** Whether an election lacks a person's change, or lets the person's new letter vote for another. */
function lagsOn(codes: ElectionCodes, person: ListedPerson, number: number | undefined): boolean {
  const current = credentialOn(codes, person)
  if (number === undefined || isUnusedOn(codes, number)) return current !== undefined
  const spare = codes.spares.get(number)
  if (spare === undefined) return false
  return current === undefined ? revocationOf(codes.record, spare) === undefined : !equalBytes(current, spare)
}

function listChanges(
  elections: readonly ElectionCodes[],
  personIn: VoterRegister['personIn'],
): readonly VoterChangeRow[] {
  const entries = new Map<string, VoterChangeRow>()
  for (const isMade of [true, false])
    for (const codes of elections)
      for (const { request } of isMade ? madeChanges(codes.record) : waitingRequests([codes.record])) {
        const { change, reason } = request
        if (!isVoterChange(change)) continue

        const person = personIn(codes, change)
        const spare = 'spare' in change ? numberOn(codes, change.spare) : undefined
        const isVoid =
          'spare' in change && numberOn(codes, currentCredential(codes.record, change.spare)) !== spare
        const lags = (election: ElectionCodes): boolean =>
          person !== undefined && lagsOn(election, person, spare)
        const isWhole = isMade && !elections.filter((election) => isLive(election, change.kind)).some(lags)
        const state = isVoid ? 'void' : isWhole ? 'made' : 'waiting'

        const key = [change.kind, spare, person && personKey(person)].join()
        const requests = [...(entries.get(key)?.requests ?? []), requestId(request)]
        entries.set(key, { kind: change.kind, person, spare, reason, state, requests })
      }
  return [...entries.values()]
}

function computeStatuses(changes: readonly VoterChangeRow[]): ReadonlyMap<string, LetterStatus> {
  const statuses = new Map<string, LetterStatus>()
  for (const { kind, person, spare, state } of changes) {
    if (person === undefined || state === 'waiting') continue
    // The rows are in the order of the ballot papers, not of time. A removal is always a person's last change.
    const key = personKey(person)
    if (statuses.get(key)?.revoked === 'removed') continue
    const status: LetterStatus = {
      ...(kind !== 'add' && { revoked: kind === 'remove' ? 'removed' : 'replaced' }),
      ...(state === 'made' && present({ letter: spare })),
    }
    statuses.set(key, { ...statuses.get(key), ...status })
  }
  return statuses
}

function matchPeople(
  people: readonly RegisterEntry[],
  elections: readonly ElectionCodes[],
): readonly PaperPeople[] {
  const known = new Map<string, string>()
  for (const person of people) {
    if (known.has(personKey(person)))
      throw new Refusal('register-unfit', say.register.listedTwice({ name: labelOf(person) }))
    known.set(personKey(person), toHex(person.credentialOf()))
  }

  if (new Set(known.values()).size < known.size)
    throw new Refusal('register-unfit', say.register.credentialTwice)

  return elections.map(({ owners }) => {
    const credentials = new Map<string, Uint8Array>()
    const unmatched: string[] = []
    for (const [credential, person] of owners) {
      const key = known.get(personKey(person))
      if (key === undefined || credentials.has(key)) unmatched.push(labelOf(person))
      else credentials.set(key, fromHex(credential)!)
    }
    return { credentials, unmatched }
  })
}

/** An election in which voters cast ballots. A ballot paper also says which credentials its voters have. */
export interface RegisterElection extends Partial<PaperPeople> {
  readonly read: CertifiedElection
}

/** Turns a credential of the register of all voters into the voter's credential in a box, if there is one. */
export function credentialIn(
  { credentials }: RegisterElection,
  registered: Uint8Array,
): Uint8Array | undefined {
  return credentials === undefined ? registered : credentials.get(toHex(registered))
}

/** Like {@link credentialIn}, but follows replacements. Undefined for a removed voter. */
export function currentCodeIn(box: RegisterElection, registered: Uint8Array): Uint8Array | undefined {
  const first = credentialIn(box, registered)
  return first && currentCredential(box.read.record, first)
}

/** Whether a proxy has a person's code, in this election or since its original. A request counts, too. */
export function hasProxy(register: VoterRegister, person: RegisterEntry): boolean {
  return (
    person.history?.letter === 'proxy' ||
    register.changes.some((row) => row.kind === 'proxy' && row.person && register.find(row.person) === person)
  )
}

/** Returns the spare code that is valid for a person, unless a proxy has it. */
export function findOwnSpare(register: VoterRegister, person: RegisterEntry): RegisterEntry | undefined {
  if (hasProxy(register, person)) return undefined
  return register.spares.find(({ number }) => number === register.status(person).letter)
}
