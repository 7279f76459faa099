/** Verifies the entries in the evidence files. An entry that is in several files is verified once. */
import { createHash } from 'node:crypto'
import type { Entry } from '../../../client/index.ts'
import { type EntryCheck, type IdentifiedEntry, readEntry } from '../entries/entry.ts'
import type { IndexedVoter } from '../entries/people.ts'
import { PERSON_ENTRIES_MAX, STRANGERS_MAX } from '../limits.ts'
import { unverifiedClaims } from '../log-in/token.ts'
import type { VerifiedEntry } from './conflicts.ts'

/** An entry with a verified log-in, or the reason why its log-in is invalid. */
export type EntryValidation = VerifiedEntry | string

const TOO_MANY = `the file has more than ${PERSON_ENTRIES_MAX} entries of one person`
const STRANGERS = `the file has more than ${STRANGERS_MAX} entries that fit no single person on the list`

export class EntryVerifier {
  readonly #check: EntryCheck
  /** Caches the verification results, keyed by the entry's hash. */
  readonly #known = new Map<string, EntryValidation>()

  constructor(check: EntryCheck) {
    this.#check = check
  }

  /** The entries whose log-ins have been verified, from all files read so far. */
  get valid(): readonly VerifiedEntry[] {
    return [...this.#known.values()].filter((validation) => typeof validation !== 'string')
  }

  /**
   * Returns a function that verifies the entries of one file. The function's results do not depend on other
   * files.
   *
   * To limit the work, it verifies only a few entries per person. For this limit, the person is identified by
   * the token's unverified claims. Limiting the number of invalid signatures instead would be unfair to
   * honest servers: many tokens in an honest file fail verification if they were signed with a provider key
   * that most enrolment servers have not seen.
   */
  forFile(): (value: unknown) => Promise<EntryValidation> {
    const counts = new Map<IndexedVoter | undefined, number>()
    return async (value) => {
      const entry = readEntry(value)
      if (!entry.ok) return entry.error.detail

      const named = this.#check.people.find(unverifiedClaims(entry.value.token))
      const person = named === 'several' ? undefined : named
      const count = (counts.get(person) ?? 0) + 1
      counts.set(person, count)

      if (person === undefined && count > STRANGERS_MAX) return STRANGERS
      if (person !== undefined && count > PERSON_ENTRIES_MAX) return TOO_MANY
      return this.#judge(entry.value, person)
    }
  }

  async #judge(entry: Entry, charged: IndexedVoter | undefined): Promise<EntryValidation> {
    const id = createHash('sha256').update(JSON.stringify(entry)).digest('base64')
    const validation = this.#known.get(id) ?? (await this.#verify(entry, charged))
    this.#known.set(id, validation)
    return validation
  }

  async #verify(entry: Entry, charged: IndexedVoter | undefined): Promise<EntryValidation> {
    const identified = await this.#check.identify(entry)
    if (!identified.ok) return identified.error.detail
    if (identified.value.person !== charged) return 'the token can be read in two ways'
    return this.#withTickets(identified.value)
  }

  #withTickets(identified: IdentifiedEntry): EntryValidation {
    const tickets = this.#check.tickets(identified)
    const { entry, ...logIn } = identified
    const listed = entry.tickets.map(({ credential }) => credential)

    const verified = { ...logIn, files: new Set<number>(), listed }
    if (!tickets.ok) return { ...verified, isProven: false, tickets: [], problem: tickets.error.detail }
    return {
      ...verified,
      isProven: tickets.value.every(({ proof }) => proof !== undefined),
      tickets: tickets.value.map(({ election, credential }) => ({ election, credential })),
    }
  }
}
