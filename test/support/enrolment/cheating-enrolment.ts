/**
 * Plays an enrolment with two real servers and a third one that cheats. Ada and Ben are honest. Eve and Max
 * help the third server, which sees every entry and always confirms it. If a voter logs in at that server, it
 * can also have an earlier token for the voter's nonce, and further log-ins in the voter's name.
 */
import { join } from 'node:path'
import { decodeJwt } from 'jose'
import { EntryCheck } from '../../../apps/enrolment/entries/entry.ts'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import { type IndexedVoter, VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import type { EnrolmentTerms } from '../../../apps/enrolment/entries/terms.ts'
import { RejectedEntryError } from '../../../apps/enrolment/error.ts'
import { writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import {
  type Enrollee,
  type MergedChoices,
  type MergeWarning,
  mergeChoices,
} from '../../../apps/enrolment/evidence/merge.ts'
import { ProviderKeys } from '../../../apps/enrolment/log-in/token.ts'
import { withAcceptedRolls } from '../../../apps/enrolment/rolls/accepted.ts'
import { EnrolmentServer, type EnrolmentSigner } from '../../../apps/enrolment/serving/enrolment-server.ts'
import { readVoterList, type VoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { Entry, HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { privateKeyOf } from '../ledger/ledger-builders.ts'
import { anEnrolmentSigner } from './enrolment-server.ts'
import { SERVERS, type TestEnrolment, type TestTicket } from './merged-servers.ts'

/**
 * One step of the scenario. `to` lists the honest servers that get an entry; `source` counts back from a
 * voter's last entry.
 */
export type CheatStep =
  | {
      readonly does: 'enrol'
      readonly name: string
      readonly isOld: boolean
      readonly first?: EnrolmentCheat | undefined
      readonly to: readonly number[]
    }
  /** A weight of 0 removes the person. */
  | { readonly does: 'correct'; readonly name: string; readonly weight: number }
  | EnrolmentCheat

export interface EnrolmentCheat {
  readonly does: 'replay' | 'own' | 'same-nonce' | 'other-nonce' | 'half-copied' | 'earlier-token'
  readonly name: string
  readonly source: number
  readonly isStripped: boolean
  readonly to: readonly number[]
}

export interface CheatPlan {
  readonly hasExchange: boolean
  /** Whether devices use both groups of weight 1, and their reserves. */
  readonly hasReserves?: boolean
  readonly steps: readonly CheatStep[]
  /** The third server's file for the clerks who sign. */
  readonly file: readonly Line[]
  /** Its file for a clerk who then looks for the names on their roll. */
  readonly otherFile?: readonly Line[] | undefined
}

/** An entry that the third server has seen, counted back from the last one, with a date of its choice. */
interface Line {
  readonly entry: number
  readonly at: number
}

/** A log-in of an honest voter. */
export interface EnrolmentAttempt {
  readonly name: string
  readonly keys: readonly string[]
  readonly weight: number
  /** The number of honest servers that gave a receipt. With one, the device says "You are enrolled". */
  readonly receipts: number
  /** Whether an honest server still has the entry at the end. */
  readonly isKept: boolean
}

export interface CheatOutcome {
  /** The weights of the people on the last list. */
  readonly list: ReadonlyMap<string, number>
  readonly tries: readonly EnrolmentAttempt[]
  readonly roll: readonly { readonly name: string; readonly key: string; readonly weight: number }[]
  /** The numbers of the exchanges on whose rolls each person is. */
  readonly places: ReadonlyMap<string, readonly number[]>
  readonly faults: readonly MergeWarning[]
  /** The names that the other clerk finds for the keys of the roll, and the notes that this clerk reads. */
  readonly register: readonly { readonly name: string; readonly key: string }[]
  readonly otherFaults: readonly MergeWarning[]
}

const stripped = (entry: Entry): Entry => ({ ...entry, tickets: entry.tickets.map(withoutProof) })
const withoutProof = ({ proof: _, ...ticket }: HandedTicket): HandedTicket => ticket
const idOf = ({ token, salt }: Entry): string => `${decodeJwt(token).email} ${salt}`
const hashOf = (roll: readonly Enrollee[]): string =>
  `${roll.map(({ person, credential }) => `${toHex(credential)} ${person.weight}`).sort()}`
const fromLast = <T>(all: readonly T[], back: number): T | undefined => all.at(-1 - (back % all.length))

/** Ballots are slow to make, so all plays of a town draw the same tickets. */
const TICKETS = new WeakMap<TestEnrolment, Map<string, TestTicket>>()

/** Plays the steps, and merges the files of the three servers. */
export async function play(town: TestEnrolment, plan: CheatPlan): Promise<CheatOutcome> {
  const world = new World(town, plan)
  await world.restart()
  for (const step of plan.steps) await world.take(step)
  return world.outcome(plan)
}

class World {
  readonly #town: TestEnrolment
  readonly #terms: EnrolmentTerms
  readonly #hasReserves: boolean
  readonly #list = new Map(Object.entries({ eve: 1, ada: 1, max: 5, ben: 5, other: 1 }))
  readonly #databases = [createMemoryDatabase(), createMemoryDatabase()]
  readonly #signers: readonly EnrolmentSigner[]
  readonly #tries: (Omit<EnrolmentAttempt, 'isKept'> & { readonly entry: Entry })[] = []
  readonly #ofVoters: Entry[] = []
  readonly #seen: Entry[] = []
  #honest: { readonly book: EntryStore; readonly desk: EnrolmentServer }[] = []
  #seconds = 2000
  #drawn = 0

  constructor(town: TestEnrolment, { hasExchange, hasReserves = false }: CheatPlan) {
    const { network, election } = town.terms
    this.#town = town
    this.#hasReserves = hasReserves
    this.#terms = hasExchange ? town.terms : { ...town.terms, exchanges: [] }
    this.#signers = SERVERS.map((name) => anEnrolmentSigner(network, election, privateKeyOf(name), 1e7))
  }

  /** Starts the honest servers with the current list. */
  async restart(): Promise<void> {
    const people = new VoterIndex(this.#voters(), this.#terms.person, false)
    const keys = new ProviderKeys([this.#town.providerKey])
    const check = new EntryCheck(this.#terms, people, keys)
    const placeOf = ({ token }: Entry) => (people.find(decodeJwt(token)) as IndexedVoter | undefined)?.place
    const now = (): number => 1000 * this.#seconds
    this.#honest = []
    for (const [i, database] of this.#databases.entries()) {
      const { book } = await EntryStore.open(database, placeOf)
      await book.keepKeys(keys.all)
      const parts = { check, book, now, keys: { keys }, key: this.#signers[i], clientId: 'ab'[i] }
      this.#honest.push({ book, desk: new EnrolmentServer(parts as never) })
    }
  }

  async take(step: CheatStep): Promise<void> {
    if (step.does === 'correct') {
      if (step.weight === 0) this.#list.delete(step.name)
      else this.#list.set(step.name, step.weight)
      return this.restart()
    }
    if (step.does !== 'enrol') return this.#cheat(step)
    const { name, isOld, first, to } = step
    const proven = await this.#logIn(name, this.#tickets())
    const entry = isOld && this.#terms.exchanges.length > 0 ? stripped(proven) : proven
    this.#ofVoters.push(entry)
    this.#seen.push(entry)
    if (first !== undefined) await this.#cheat({ ...first, source: 0 })
    const receipts = await this.#handIn(entry, to)
    const keys = entry.tickets.map(({ credential }) => credential)
    this.#tries.push({ name, entry, keys, receipts, weight: this.#list.get(name) ?? 0 })
  }

  async outcome({ file, otherFile }: CheatPlan): Promise<CheatOutcome> {
    const { rolls, faults } = (await this.#merge(file)).merged
    const signed = [...rolls].filter(([, roll]) => roll.length > 0)
    const accepted = new Map(signed.map(([uuid, roll]) => [uuid, hashOf(roll)]))
    const other = otherFile && withAcceptedRolls(await this.#merge(otherFile), accepted, hashOf)
    const register = (other?.acceptedEntries ?? []).flatMap(({ person, tickets }) =>
      tickets.map(({ credential }) => ({ name: person.name, key: credential })),
    )
    const kept = new Set<string>()
    for (const { book } of this.#honest)
      for await (const [, { entry }] of book.entries()) kept.add(idOf(entry))
    const roll = [...rolls].flatMap(([uuid, enrollees]) =>
      enrollees.map(({ person, credential }) => {
        const ofExchange = uuid === this.#town.uuids[4] ? 5 : 1
        const weight = uuid === this.#terms.election ? Number(person.weight) : ofExchange
        return { name: person.name, key: toHex(credential), weight }
      }),
    )
    const tries = this.#tries.map(({ entry, ...one }) => ({ ...one, isKept: kept.has(idOf(entry)) }))
    const places = new Map<string, number[]>()
    for (const [uuid, enrollees] of rolls)
      for (const { person } of enrollees)
        places.set(person.name, [...(places.get(person.name) ?? []), this.#town.uuids.indexOf(uuid)])
    return { list: this.#list, tries, roll, places, faults, register, otherFaults: other?.faults ?? [] }
  }

  #merge(file: readonly Line[]): Promise<MergedChoices> {
    const seen = this.#seen.length === 0 ? [] : file
    const lines = seen.map(({ entry, at }) => ['', { entry: fromLast(this.#seen, entry), at, arrivedAt: at }])
    const cheating = { keys: () => [this.#town.providerKey], entries: () => lines } as unknown as EntryStore
    return inTemporaryDirectory(async (directory) => {
      const paths = SERVERS.map((name) => join(directory, name))
      for (const [i, book] of [...this.#honest.map(({ book }) => book), cheating].entries()) {
        const head = { terms: this.#terms, electionName: 'E', registrar: SERVERS[i]! }
        await writeEvidence(paths[i]!, head, book, this.#signers[i]!)
      }
      return mergeChoices(paths, [], this.#voters(), {})
    })
  }

  async #cheat(cheat: EnrolmentCheat): Promise<void> {
    const made = await this.#forged(cheat)
    const entry = cheat.isStripped ? stripped(made) : made
    this.#seen.push(entry)
    await this.#handIn(entry, cheat.to)
  }

  async #forged({ does, name, source }: EnrolmentCheat): Promise<Entry> {
    const seen = fromLast(this.#ofVoters, source)
    if (seen === undefined || does === 'own') return this.#logIn(name, this.#tickets())
    if (does === 'replay') return seen
    const copies = seen.tickets.map((handed) => ({ handed }))
    if (does === 'other-nonce') return this.#logIn(name, copies)
    if (does === 'half-copied')
      return this.#logIn(name, this.#tickets().with(source % copies.length, copies[source % copies.length]!))
    const { nonce, iat } = decodeJwt(seen.token)
    const times = does === 'earlier-token' ? { auth_time: iat! - 1, iat: iat! - 1 } : {}
    const { token } = await this.#logIn(name, copies, { nonce, ...times })
    return { ...seen, token }
  }

  #logIn(name: string, tickets: readonly TestTicket[], claims: object = {}): Promise<Entry> {
    const at = ++this.#seconds
    return this.#town.entry(name, tickets, { auth_time: at, iat: at, ...claims })
  }

  /** Returns the number of receipts. */
  async #handIn(entry: Entry, to: readonly number[]): Promise<number> {
    this.#seconds++
    let receipts = 0
    for (const desk of to)
      try {
        await this.#honest[desk]!.desk.enter(entry)
        receipts++
      } catch (error) {
        if (!(error instanceof RejectedEntryError)) throw error
      }
    return receipts
  }

  #tickets(): readonly TestTicket[] {
    const { election, exchanges } = this.#terms
    if (exchanges.length === 0) {
      const code = createCredential(systemRandom)
      const credential = toHex(publicCredential(credentialSecret(election, code)))
      return [{ code, handed: { election, credential } }]
    }
    const made = TICKETS.get(this.#town) ?? new Map<string, TestTicket>()
    TICKETS.set(this.#town, made)
    const draw = this.#drawn++
    const group = Math.floor(draw / 2) % 2
    return (this.#hasReserves ? [group, group + 2, 4] : [0, 4]).map((exchange) => {
      const id = `${draw} ${exchange}`
      if (!made.has(id)) made.set(id, this.#town.ticket(exchange))
      return made.get(id)!
    })
  }

  #voters(): VoterList {
    const rows = [...this.#list].map(([name, weight]) => `${name},${weight},${name}@x.example\n`)
    return unwrap(readVoterList(utf8(`name,votes,email\n${rows.join('')}`)))
  }
}
