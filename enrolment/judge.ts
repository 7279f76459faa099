/** Verifies the entries in the desks' files. An entry that several files have is verified once. */
import { createHash } from 'node:crypto'
import { type EntryCheck, type Identified, readEntry } from './entry.ts'
import { PERSON_ENTRIES_MAX } from './limits.ts'
import type { Listed } from './people.ts'
import type { Found } from './standing.ts'

/** An entry, or why it does not count. */
export type Verdict = Found | string

const TOO_MANY = `the file has more than ${PERSON_ENTRIES_MAX} entries of one person`

export class Judge {
  readonly #check: EntryCheck
  /** By the hashes of the entries. An entry without a valid log-in has no person. */
  readonly #known = new Map<string, { readonly person?: Listed; readonly verdict: Verdict }>()

  constructor(check: EntryCheck) {
    this.#check = check
  }

  /** The valid entries of all files so far. */
  get valid(): readonly Found[] {
    return [...this.#known.values()].map(({ verdict }) => verdict).filter((one) => typeof one !== 'string')
  }

  /** Returns a function that judges the entries of one file. Its verdicts do not depend on other files. */
  forFile(): (value: unknown) => Promise<Verdict> {
    const counts = new Map<Listed, number>()
    const hasRoom = (person: Listed): boolean => {
      const count = (counts.get(person) ?? 0) + 1
      counts.set(person, count)
      return count <= PERSON_ENTRIES_MAX
    }
    return (value) => this.#judge(value, hasRoom)
  }

  async #judge(value: unknown, hasRoom: (person: Listed) => boolean): Promise<Verdict> {
    const entry = readEntry(value)
    if (!entry.ok) return entry.error.detail
    const id = createHash('sha256').update(JSON.stringify(entry.value)).digest('base64')
    const known = this.#known.get(id)
    if (known !== undefined)
      return known.person === undefined || hasRoom(known.person) ? known.verdict : TOO_MANY
    const identified = await this.#check.identify(entry.value)
    if (!identified.ok) {
      this.#known.set(id, { verdict: identified.error.detail })
      return identified.error.detail
    }
    const { person } = identified.value
    if (!hasRoom(person)) return TOO_MANY
    const verdict = this.#withTickets(identified.value)
    this.#known.set(id, { person, verdict })
    return verdict
  }

  #withTickets(identified: Identified): Verdict {
    const tickets = this.#check.tickets(identified)
    if (!tickets.ok) return tickets.error.detail
    const { entry, ...logIn } = identified
    return {
      ...logIn,
      files: new Set<number>(),
      listed: entry.tickets.map(({ credential }) => credential),
      isProven: tickets.value.every(({ proof }) => proof !== undefined),
      tickets: tickets.value.map(({ election, credential }) => ({ election, credential })),
    }
  }
}
