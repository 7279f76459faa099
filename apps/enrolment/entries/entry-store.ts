/**
 * Stores an enrolment server's entries in its database. An entry consists of a voter's log-in and the tickets
 * submitted with it. Each person normally has one entry, from their latest log-in. The stored entry also
 * records whether it replaced an earlier one.
 *
 * While a person is logging in, a cheating enrolment server can obtain extra log-ins in that person's name,
 * even through other servers. It could use them to submit its own tickets. To prevent this, a new entry
 * replaces the stored one only if the new log-in happened after the stored entry arrived here. If the
 * identity provider's clock is fast, two entries from the same log-in can both pass this check. They then
 * cancel each other, and both are kept as evidence. A replaced nonce never counts again for that person,
 * because a provider can renew an old token with a later time.
 *
 * A cheating server can also submit a copy of an entry before the voter submits the original. The copy may
 * lack the proofs, or carry another person's log-in for the same nonce. So an entry with proofs replaces a
 * copy without proofs, and is never refused because a copy arrived first. If two people claim the same
 * ticket, `conflicts.ts` decides between them.
 *
 * `enter` resolves once the entry is on disk. Entries that arrive together are written in one batch.
 */

import type { JWK } from 'jose'
import type { Entry, HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { concat, fromHex, fromJson, toHex, utf8 } from '../../../core/base/bytes.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { compact, includesAny, without } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import type { BatchOperation, Database } from '../../../storage/types.ts'
import { REPLACED_NONCES_MAX } from '../limits.ts'
import { keyId } from '../log-in/token.ts'

/** The state of the e-mail that notifies a person of their entry. */
export type NoticeState = 'waiting' | 'sent' | 'refused'

/**
 * A stored entry. A ticket that is for a different weight than the person's is stored without its proof and
 * ballot.
 */
export interface StoredEntry {
  readonly entry: Entry
  /** When the person logged in, in seconds since 1970. */
  readonly at: number
  /** When the entry arrived here, in seconds since 1970. Missing in entries that older releases stored. */
  readonly arrivedAt?: number
  /** Whether this server previously held a different entry (one with another nonce) for the same person. */
  readonly hasReplaced?: boolean
  /** The nonces of the person's replaced entries, oldest first. */
  readonly replaced?: readonly string[]
}

/** A checked entry, with the nonce of its log-in and the person's index in the list of voters. */
export interface CheckedEntry extends StoredEntry {
  readonly nonce: string
  readonly place: number
  /** Whether the person gets an e-mail about the entry. */
  readonly isTold: boolean
}

/** The result of storing an entry: `new`, `same` if it was already stored, or the reason for refusing it. */
export type StoreOutcome = 'new' | 'same' | 'newer-entry' | 'log-in-used' | 'log-in-early' | 'ticket-taken'

/**
 * A summary of one person's stored entries. If there are two, they come from the same log-in and cancel each
 * other.
 */
interface CurrentEntry {
  readonly at: number
  readonly arrivedAt: number
  readonly hasReplaced: boolean
  readonly replaced: readonly string[]
  readonly isProven: boolean
  readonly ids: readonly string[]
  readonly credentials: readonly string[]
}

/** The person who has handed in a ticket. */
interface Owner {
  readonly place: number
  /** The nonce of the log-in that the ticket's proof is bound to. Undefined if the ticket has no proof. */
  readonly provenFor: string | undefined
}

interface Waiting {
  readonly entry: CheckedEntry
  readonly done: (entered: StoreOutcome) => void
  readonly failed: (error: unknown) => void
}

const ENTRIES = 1
const KEYS = 2
const NOTICES = 3
const NONCE_DIGITS = 64

export class EntryStore {
  readonly #database: Database
  readonly #people = new Map<number, CurrentEntry>()
  /** Maps each ticket's public credential to the ticket's owner. */
  readonly #owners = new Map<string, Owner>()
  #waiting: Waiting[] = []
  #isWriting = false
  #written: Promise<void> = Promise.resolve()

  private constructor(database: Database) {
    this.#database = database
  }

  /**
   * Opens the store of entries. `placeOf` maps an entry to its person's current index in the list of voters.
   * The list may have changed since the entry was made.
   */
  static async open(
    database: Database,
    placeOf: (entry: Entry) => number | undefined,
  ): Promise<{ readonly book: EntryStore; readonly strangers: number }> {
    const store = new EntryStore(database)
    let strangers = 0

    for await (const [id, stored] of store.entries()) {
      const index = placeOf(stored.entry)
      if (index === undefined) strangers++
      else store.#place(index, id, stored)
    }

    return { book: store, strangers }
  }

  /** The number of people with an entry that counts. */
  get enrolled(): number {
    return this.#people.size - this.cancelled
  }

  /** The number of people whose entries cancel each other. */
  get cancelled(): number {
    return sumOf(this.#people.values(), ({ ids }) => Number(ids.length > 1))
  }

  /** Returns the nonce of the entry that counts for a person; undefined if no entry counts. */
  standing(index: number): string | undefined {
    const ids = this.#people.get(index)?.ids
    return ids?.length === 1 ? nonceIn(ids[0]!) : undefined
  }

  /** Whether the person has had entries with different nonces. Release 0.5 did not store this. */
  hasReplaced(index: number): boolean {
    return this.#people.get(index)?.hasReplaced === true
  }

  /**
   * Whether the person has a valid entry with this nonce, with proofs, and with a log-in time of `at` or
   * later.
   */
  has(index: number, nonce: string, at: number): boolean {
    const current = this.#people.get(index)
    return this.standing(index) === nonce && current!.isProven && current!.at >= at
  }

  /** Stores an entry, or says why it is refused. */
  enter(entry: CheckedEntry): Promise<StoreOutcome> {
    return new Promise((done, failed) => {
      this.#waiting.push({ entry, done, failed })
      if (!this.#isWriting) this.#written = this.#writeAll()
    })
  }

  entries(): AsyncIterable<readonly [id: string, kept: StoredEntry]> {
    return this.#read(ENTRIES)
  }

  async get(id: string): Promise<StoredEntry | undefined> {
    const value = await this.#database.get(keyIn(ENTRIES, id))
    return value && (fromJson(value) as StoredEntry)
  }

  /** Saves the state of the e-mail about an entry. */
  async note(id: string, notice: NoticeState): Promise<void> {
    await this.#database.write([encodePut(NOTICES, id, notice)])
  }

  /** Returns the state of each e-mail, keyed by entry id. */
  async notices(): Promise<ReadonlyMap<string, NoticeState>> {
    return new Map(await Array.fromAsync(this.#read<NoticeState>(NOTICES)))
  }

  /** Returns the identity provider's public keys that this enrolment server has seen. */
  keys(): Promise<readonly JWK[]> {
    return Array.fromAsync(this.#read<JWK>(KEYS), ([, key]) => key)
  }

  async keepKeys(keys: readonly JWK[]): Promise<void> {
    await this.#database.write(keys.map((key) => encodePut(KEYS, keyId(key), key)))
  }

  /** Waits for pending writes, and closes the database. */
  async close(): Promise<void> {
    await this.#written
    await this.#database.close()
  }

  /** Yields the ids and values in a bucket. */
  async *#read<T>(bucket: number): AsyncIterable<readonly [id: string, value: T]> {
    const range = { from: Uint8Array.of(bucket), to: Uint8Array.of(bucket + 1) }
    for await (const [key, value] of this.#database.entries(range))
      yield [toHex(key.subarray(1)), fromJson(value) as T]
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true
    while (this.#waiting.length > 0) {
      const batch = this.#nextBatch()
      const judged = batch.map((waiting) => {
        const id = this.#idOf(waiting.entry)
        const entry = this.#withHistory(waiting.entry)
        return { ...waiting, entry, id, ...this.#judge(entry, id) }
      })
      const operations = judged.flatMap(({ changes }) => changes)

      try {
        if (operations.length > 0) await this.#database.write(operations)
        for (const { entry, id, result, changes, done } of judged) {
          if (changes.length > 0) this.#place(entry.place, id, entry)
          done(result)
        }
      } catch (error) {
        for (const { failed } of batch) failed(error)
      }
    }
    // There must be no `await` between the end of the loop and this line. A caller may add an entry as soon
    // as its previous one is written, and that entry would stay in the queue if the flag were still set.
    this.#isWriting = false
  }

  /** Takes the next batch from the queue. A batch has at most one entry for each person and each ticket. */
  #nextBatch(): readonly Waiting[] {
    const busy = new Set<number | string>()
    const batch = this.#waiting.filter(({ entry }) => {
      const marks = [entry.place, ...credentialsIn(entry.entry)]
      const isFree = !includesAny(busy, marks)
      for (const mark of marks) busy.add(mark)
      return isFree
    })
    this.#waiting = without(this.#waiting, new Set(batch))
    return batch
  }

  /**
   * Returns the id under which to store an entry. A resubmission of the person's current entry keeps the same
   * id.
   */
  #idOf({ place: index, nonce, entry }: CheckedEntry): string {
    return this.standing(index) === nonce ? this.#people.get(index)!.ids[0]! : entryId(nonce, entry)
  }

  /**
   * Sets `hasReplaced` if the person has had an entry with another nonce. An entry that is sent again, for
   * example with its proofs, keeps the time at which it first arrived.
   */
  #withHistory(entry: CheckedEntry): CheckedEntry {
    const { place: index, nonce, at } = entry
    const current = this.#people.get(index)
    if (current === undefined) return { ...entry, hasReplaced: false }

    const hasReplaced = current.hasReplaced || current.ids.some((id) => nonceIn(id) !== nonce)
    const isAgain = this.standing(index) === nonce && at <= current.at
    const ended = at > current.at ? without(current.ids.map(nonceIn), [nonce]) : []

    const replaced = [...current.replaced, ...ended].slice(-REPLACED_NONCES_MAX)
    return { ...entry, hasReplaced, replaced, ...(isAgain && { arrivedAt: current.arrivedAt }) }
  }

  #judge(
    { place: index, nonce, at, arrivedAt, entry, isTold, hasReplaced, replaced = [] }: CheckedEntry,
    id: string,
  ): {
    readonly result: StoreOutcome
    readonly changes: readonly BatchOperation[]
  } {
    const refuse = (result: StoreOutcome) => ({ result, changes: [] })

    const current = this.#people.get(index)
    const isAgain = this.standing(index) === nonce
    if (isAgain) {
      const isBetter = isProven(entry) === current!.isProven ? at > current!.at : isProven(entry)
      if (!isBetter) return refuse('same')
    } else if (current !== undefined) {
      if (at < current.at || current.replaced.includes(nonce)) return refuse('newer-entry')
      // An entry that was cancelled becomes valid again only if it comes with a later log-in.
      if (at === current.at && current.ids.map(nonceIn).includes(nonce)) return refuse('log-in-used')
    }

    if (selectRollTickets(entry).some((ticket) => this.#isTaken(ticket, index, nonce)))
      return refuse('ticket-taken')

    const stored: StoredEntry = {
      entry,
      at,
      ...present({ arrivedAt }),
      ...(hasReplaced && { hasReplaced }),
      ...(replaced.length > 0 && { replaced }),
    }

    if (isAgain) return { result: 'same', changes: [encodePut(ENTRIES, id, stored)] }
    if (current !== undefined && at <= current.arrivedAt) return refuse('log-in-early')

    const isSecond = at === current?.at
    if (isSecond && current!.ids.length > 1) return refuse('log-in-used')
    const oldIds = isSecond ? [] : (current?.ids ?? [])
    const removed = oldIds.flatMap((oldId) =>
      [ENTRIES, NOTICES].map((bucket): BatchOperation => ({ type: 'remove', key: keyIn(bucket, oldId) })),
    )

    return {
      result: isSecond ? 'log-in-used' : 'new',
      changes: compact([
        ...removed,
        encodePut(ENTRIES, id, stored),
        isTold && !isSecond && encodePut(NOTICES, id, 'waiting' satisfies NoticeState),
      ]),
    }
  }

  /**
   * Whether the ticket belongs to another person and cannot be claimed. A new entry with a proof can claim
   * the ticket if the current owner has no proof, or has a proof for the same nonce.
   */
  #isTaken({ credential, proof }: HandedTicket, index: number, nonce: string): boolean {
    const owner = this.#owners.get(credential)
    if (owner === undefined || owner.place === index) return false
    return proof === undefined || (owner.provenFor ?? nonce) !== nonce
  }

  /** Adds a stored entry to the indexes in memory. */
  #place(
    index: number,
    id: string,
    { entry, at, arrivedAt = at, hasReplaced = false, replaced = [] }: StoredEntry,
  ): void {
    const current = this.#people.get(index)
    const isRival = current !== undefined && !current.ids.includes(id)
    if (isRival && current.at > at) return
    const isSecond = isRival && current.at === at

    const credentials = credentialsIn(entry)
    for (const credential of isSecond ? [] : (current?.credentials ?? []))
      if (this.#owners.get(credential)?.place === index) this.#owners.delete(credential)

    const provenFor = isProven(entry) ? nonceIn(id) : undefined
    for (const credential of credentials) {
      const owner = this.#owners.get(credential)
      if (owner === undefined || (owner.provenFor === undefined && provenFor !== undefined))
        this.#owners.set(credential, { place: index, provenFor })
    }

    this.#people.set(index, {
      at,
      arrivedAt,
      hasReplaced,
      replaced,
      isProven: provenFor !== undefined,
      ids: isSecond ? [...current!.ids, id] : [id],
      credentials: isSecond ? [...current!.credentials, ...credentials] : credentials,
    })
  }
}

/**
 * Returns the id under which a new entry and the state of its e-mail are stored. Two people can log in with
 * the same nonce, so the id also includes the hash of the token, which identifies the person. In older
 * releases the id was the nonce alone.
 */
export function entryId(nonce: string, { token }: Entry): string {
  return nonce + sha256Hex(token)
}

function nonceIn(id: string): string {
  return id.slice(0, NONCE_DIGITS)
}

/** Returns the tickets that are meant for a roll. Only these tickets are stored with a proof or a ballot. */
function selectRollTickets({ tickets }: Entry): readonly HandedTicket[] {
  return tickets.filter(({ proof, ballot }) => (proof ?? ballot) !== undefined)
}

function isProven(entry: Entry): boolean {
  return selectRollTickets(entry).every(({ proof }) => proof !== undefined)
}

function credentialsIn(entry: Entry): readonly string[] {
  return selectRollTickets(entry).map(({ credential }) => credential)
}

function keyIn(bucket: number, id: string): Uint8Array {
  return concat(Uint8Array.of(bucket), fromHex(id)!)
}

function encodePut(bucket: number, id: string, value: unknown): BatchOperation {
  return { type: 'put', key: keyIn(bucket, id), value: utf8(JSON.stringify(value)) }
}
