/** Verifies the entries in the evidence files. An entry that is in several files is verified once. */
import { hash } from 'node:crypto'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { addTo } from '../../../core/base/collections.ts'
import { type EntryCheck, findNamedVoter, readEntry } from '../entries/entry.ts'
import type { StoredEntry } from '../entries/entry-store.ts'
import type { IndexedVoter } from '../entries/people.ts'
import { PERSON_ENTRIES_MAX, STRANGERS_MAX } from '../limits.ts'
import type { VerifiedEntry } from './conflicts.ts'
import { readEntries } from './file.ts'

/** An entry with a verified log-in, or the reason why its log-in is invalid. */
export type EntryValidation = VerifiedEntry | string

const TOO_MANY = `the file has more than ${PERSON_ENTRIES_MAX} entries of one person`
const STRANGERS = `the file has more than ${STRANGERS_MAX} entries that fit no single person on the list`

export interface EntryVerifier {
  /** Returns the entries whose log-ins have been verified, from all files read so far. */
  valid(): readonly VerifiedEntry[]
  /**
   * Yields each entry of a file with its validation. The results do not depend on other files.
   *
   * To limit the work, it verifies only a few entries per person. For this limit, the person is identified by
   * the token's unverified claims. Limiting the number of invalid signatures instead would be unfair to
   * honest servers: many tokens in an honest file fail verification if they were signed with a provider key
   * that most enrolment servers have not seen.
   */
  readFile(path: string): AsyncIterable<readonly [EntryValidation, StoredEntry]>
}

export function createEntryVerifier(check: EntryCheck): EntryVerifier {
  /** Caches the verification results, keyed by the entry's hash. */
  const known = new Map<string, EntryValidation>()

  const judge = async (
    value: unknown,
    counts: Map<IndexedVoter | undefined, number>,
  ): Promise<EntryValidation> => {
    const entry = readEntry(value)
    if (!entry.ok) return entry.error.detail

    const person = findNamedVoter(check.people, entry.value.token)
    addTo(counts, person)
    if (counts.get(person)! > (person ? PERSON_ENTRIES_MAX : STRANGERS_MAX))
      return person ? TOO_MANY : STRANGERS

    const id = hashEntry(entry.value)
    return known.get(id) ?? known.getOrInsert(id, await verifyEntry(check, entry.value, person))
  }

  return {
    valid: () => [...known.values()].filter((validation) => typeof validation !== 'string'),
    async *readFile(path) {
      const counts = new Map<IndexedVoter | undefined, number>()
      for await (const stored of readEntries(path)) yield [await judge(stored.entry, counts), stored]
    },
  }
}

export function hashEntry(entry: Entry): string {
  return hash('sha256', JSON.stringify(entry), 'base64')
}

async function verifyEntry(
  check: EntryCheck,
  entry: Entry,
  charged: IndexedVoter | undefined,
): Promise<EntryValidation> {
  const identified = await check.identify(entry)
  if (!identified.ok) return identified.error.detail
  const { entry: _, ...logIn } = identified.value
  if (logIn.person !== charged) return 'the token can be read in two ways'

  const tickets = check.tickets(identified.value)
  const listed = entry.tickets.map(({ credential }) => credential)
  const verified = { ...logIn, files: new Set<number>(), listed }
  if (!tickets.ok) return { ...verified, isProven: false, tickets: [], problem: tickets.error.detail }
  return {
    ...verified,
    isProven: tickets.value.every(({ proof }) => proof !== undefined),
    tickets: tickets.value.map(({ election, credential }) => ({ election, credential })),
  }
}
