/**
 * Remembers what a registrar has decided about the paper voters of a copy's original, so that a release can
 * check them by person without a register. `KEY.carried` has a line for each copy: its uuid, the public credentials
 * or tickets that must be struck off in it, and a dash for each voter who needs no strike. The strikes make these keys
 * public in any case. A line with only the uuid says that the earlier ballots are void.
 */

import { type Client, readOriginals, reconciliationOf } from '../../../../client/index.ts'
import { toHex } from '../../../../core/base/index.ts'
import {
  currentCredential,
  type ElectionRecord,
  firstCredential,
  hasEndedWithoutResult,
  undecidedStrikes,
} from '../../../../core/ledger/index.ts'
import { changeFile } from '../../base/files/change-file.ts'
import { loadLinesIfAny } from '../../base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../base/limits.ts'
import { recordsIn } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { hasAdditions } from '../../register/codes/changes/added.ts'
import { canNote } from '../../register/codes/fixed-registers.ts'
import { struckKeys, takenBackKeys } from '../../register/turnout/double-votes.ts'
import { fetchRollExchanges } from '../strike/strike-keys.ts'
import { earlierPaperVoters } from './release.ts'

/** Ends the line of a copy in which the earlier ballots count. Releases up to 0.10 did not write it. */
export const COUNTS = 'count'

interface Carried {
  readonly credential: Uint8Array
}

/** The endings of the files beside a key. Each has one line of words for an election, which begins with its id. */
type NotesFile = 'carried' | 'paths'

async function loadNotes(
  { keyFile }: SigningSession,
  file: NotesFile,
): Promise<readonly (readonly string[])[]> {
  const lines = keyFile === undefined ? [] : await loadLinesIfAny(`${keyFile}.${file}`, ROLL_BYTES_MAX)
  return lines.map((line) => line.split(' '))
}

/** Loads the words that are noted for an election; undefined if it has no line. */
export async function loadNote(
  session: SigningSession,
  file: NotesFile,
  id: string,
): Promise<readonly string[] | undefined> {
  return (await loadNotes(session, file)).find(([noted]) => noted === id)?.slice(1)
}

/** Replaces the line of an election. Skips a read-only folder. */
export async function saveNote(
  session: SigningSession,
  file: NotesFile,
  line: readonly string[],
): Promise<void> {
  const { keyFile } = session
  if (keyFile === undefined || !(await canNote(keyFile))) return

  await changeFile(`${keyFile}.${file}`, async () => {
    const others = (await loadNotes(session, file)).filter(([id]) => id !== line[0])
    return [...others, line].map((words) => `${words.join(' ')}\n`).join('')
  })
}

/** Notes the voters whose paper ballots count in a copy. */
export async function noteCarried(
  session: SigningSession,
  uuid: string,
  earlier: { readonly voters: readonly Carried[]; readonly settled: number } | 'void',
): Promise<void> {
  if (earlier === 'void') return saveNote(session, 'carried', [uuid])
  const keys = earlier.voters.map(({ credential }) => toHex(credential))
  await saveNote(session, 'carried', [uuid, ...keys, ...Array<string>(earlier.settled).fill('-'), COUNTS])
}

/** Whether a voter who is missing from a copy's roll may now have a spare, or a code for the next copy. */
export function mayHaveRejoined(copy: ElectionRecord): boolean {
  return hasAdditions(copy) || hasEndedWithoutResult(copy)
}

/** Returns those of the voters who lack a strike in a copy, unless they are removed or it was taken back. */
export async function fetchUncarried<V extends Carried>(
  client: Client,
  copy: ElectionRecord,
  voters: readonly V[],
): Promise<readonly V[]> {
  if (voters.length === 0) return []

  const kind = (await fetchRollExchanges(client, copy)).length > 0 ? 'tickets' : 'credentials'
  const settled = [await struckKeys(client, copy.draft.uuid), await takenBackKeys(client, copy)]
  return voters.filter(
    ({ credential }) =>
      currentCredential(copy, credential) &&
      !settled.some((keys) => keys[kind].has(toHex(firstCredential(copy, credential)))),
  )
}

/** How many paper voters of its direct original were found in a copy, and which of them lack their strike. */
export interface CarryComparison<V> {
  readonly found: number
  readonly uncarried: readonly V[]
}

/**
 * Returns the voters who lack their strike in a copy. Returns undefined instead of none if the comparison can
 * have missed a voter: one with a half-signed strike, with another name, or from an earlier original.
 */
export async function checkCarried<V>(
  client: Client,
  copy: ElectionRecord,
  compare: (copy: ElectionRecord) => Promise<CarryComparison<V> | 'void' | undefined>,
): Promise<readonly V[] | undefined> {
  const compared = await compare(copy)
  if (compared === 'void') return []
  if (compared === undefined || compared.uncarried.length > 0) return compared?.uncarried

  const originals = recordsIn(await readOriginals(client, copy))
  const original = originals.at(-1)!
  if (compared.found < reconciliationOf(original).struckOff + undecidedStrikes(original)) return undefined
  if (earlierPaperVoters(original, originals, true) === 0) return []
  return (await checkCarried(client, original, compare))?.length === 0 ? [] : undefined
}
