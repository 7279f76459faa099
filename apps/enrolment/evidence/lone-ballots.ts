/**
 * Collects the exchange ballots that might be missing from every honest enrolment server. An entry counts
 * even if only one server holds it, and that server could withhold the entry's ballot. So the registrar
 * copies these ballots from the evidence into a file, and the registrar's own server submits them
 * (`ballot-submitter.ts`).
 *
 * An entry must count even if only one server holds it. Otherwise, if an honest server missed a voter's
 * entry, a cheating server could remove the voter by dropping its own copy.
 */
import { join } from 'node:path'
import * as z from 'zod'
import type { HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { fromJson } from '../../../core/base/bytes.ts'
import { indexBy } from '../../../core/base/collections.ts'
import { sortByText } from '../../../core/base/lists.ts'
import { parseAnyBallot } from '../../../core/election/formats/ballot-json.ts'
import { pathExists } from '../../../node/home/home.ts'
import { readInput, writeNewFile } from '../../office/base/files/read-write.ts'
import { readEntry, TICKET } from '../entries/entry.ts'
import { LONE_BALLOTS_BYTES_MAX } from '../limits.ts'
import type { VerifiedEntry } from './conflicts.ts'
import type { EntryVerifier } from './entry-verifier.ts'
import { invalidFileError } from './file.ts'

const FILE = z.array(TICKET.refine(({ ballot = '' }) => parseAnyBallot(ballot).ok))

const fileIn = (directory: string): string => join(directory, 'ballots.json')

const idOf = ({ person, nonce }: VerifiedEntry): string => `${person.place}/${nonce}`

/**
 * Returns the entries for which at most half of the enrolment servers hold a copy with usable tickets. Only
 * copies in the first `servers` evidence files are considered. The result follows the order of the list of
 * voters.
 */
export function findLoneEntries(
  entries: readonly VerifiedEntry[],
  copies: readonly VerifiedEntry[],
  servers: number,
): readonly VerifiedEntry[] {
  const held = new Map(entries.map((entry) => [idOf(entry), { entry, holders: new Set<number>() }]))
  for (const copy of copies.filter(({ problem }) => problem === undefined))
    for (const file of copy.files) if (file < servers) held.get(idOf(copy))?.holders.add(file)

  return [...held.values()]
    .filter(({ holders }) => 2 * holders.size <= servers)
    .map(({ entry }) => entry)
    .sort((a, b) => a.person.place - b.person.place)
}

/** Returns the tickets of `entries` with their verified ballots. `verifier` must already have read the files. */
export async function collectBallots(
  entries: readonly VerifiedEntry[],
  paths: readonly string[],
  verifier: EntryVerifier,
): Promise<readonly HandedTicket[]> {
  const wanted = indexBy(entries, idOf)
  const ballots: HandedTicket[] = []

  for (const [file, path] of paths.entries()) {
    if (![...wanted.values()].some(({ files }) => files.has(file))) continue

    for await (const [verified, stored] of verifier.readFile(path)) {
      const entry = readEntry(stored.entry)
      if (typeof verified === 'string' || !entry.ok || verified.problem !== undefined) continue
      if (!wanted.delete(idOf(verified))) continue

      for (const { election, credential, ballot } of entry.value.tickets)
        if (verified.tickets.some((ticket) => ticket.election === election))
          ballots.push({ election, credential, ballot: ballot! })
    }
  }

  return sortByText(ballots, ({ credential }) => credential)
}

/** Writes the ballots next to the rolls, and returns the path. */
export async function writeLoneBallots(directory: string, ballots: readonly HandedTicket[]): Promise<string> {
  const path = fileIn(directory)
  await writeNewFile(path, `${JSON.stringify(ballots)}\n`, 0o600)
  return path
}

/**
 * Reads the ballots that a registrar has copied into its enrolment server's directory. Returns an empty list
 * if the file does not exist.
 */
export async function readLoneBallots(directory: string): Promise<readonly HandedTicket[]> {
  const path = fileIn(directory)
  if (!(await pathExists(path))) return []

  const { data } = FILE.safeParse(fromJson(await readInput(path, LONE_BALLOTS_BYTES_MAX)))
  if (data) return data
  throw invalidFileError(path, 'is damaged; copy it again')
}
