/**
 * Remembers what a registrar has decided about the paper voters of a copy's originals, so that a release can
 * check them by person without a register. `KEY.carried` has a line for each comparison of a copy with an original.
 * It has the public credentials or tickets that must be struck off in the copy, and a dash for each voter who needs
 * no strike. The strikes make these keys public in any case. A plus marks a voter who was not on the original's roll.
 * The word `void` says that the earlier ballots do not count.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberOf } from '../../../../client/group/member.ts'
import { readOriginals } from '../../../../client/queries/group.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { collect } from '../../../../core/base/lists.ts'
import { currentCredential, firstCredential } from '../../../../core/ledger/record/course.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { changeFile } from '../../base/files/change-file.ts'
import { loadLinesIfAny } from '../../base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../base/limits.ts'
import { type MemberOrRecord, toRecord } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { hasAdditions } from '../../register/codes/changes/added.ts'
import { canNote } from '../../register/codes/fixed-registers.ts'
import { struckKeys, takenBackKeys } from '../../register/turnout/double-votes.ts'
import { fetchRollExchanges } from '../strike/strike-keys.ts'

interface Carried {
  readonly credential: Uint8Array
  /** Set if the voter was not on the original's roll, and so accounts for none of its strikes. */
  readonly isNewcomer?: boolean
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

/** Returns the id of a comparison's line. That with the direct original has the copy's uuid alone. */
function nameComparison(uuid: string, { draft, course }: ElectionRecord): string {
  return (course?.successor ?? uuid) === uuid ? uuid : `${uuid}/${draft.uuid}`
}

/** Notes the voters whose paper ballots count in a copy. */
export async function noteCarried(
  session: SigningSession,
  uuid: string,
  earlier:
    | { readonly original: ElectionRecord; readonly voters: readonly Carried[]; readonly settled: number }
    | 'void',
): Promise<void> {
  if (earlier === 'void') return saveNote(session, 'carried', [uuid, earlier])
  const { original, voters, settled } = earlier
  const keys = voters.map(({ credential, isNewcomer }) => `${isNewcomer ? '+' : ''}${toHex(credential)}`)
  await saveNote(session, 'carried', [
    nameComparison(uuid, original),
    ...keys,
    ...Array<string>(settled).fill('-'),
  ])
}

/** Compares a copy with an original by the note of {@link noteCarried}. */
export async function compareByNote(
  session: SigningSession,
  copy: Member,
  original: Member,
): Promise<CarryComparison<Carried> | 'void'> {
  const words = (await loadNote(session, 'carried', nameComparison(copy.uuid, original.record))) ?? []
  if (words.includes('void')) return 'void'

  const voters = collect(words, (word) => fromHex(word.replace('+', ''))).map((credential) => ({
    credential,
  }))
  const settled = mayHaveRejoined(copy.record) ? [] : words.filter((word) => word === '-')
  return {
    found: collect(words, fromHex).length + settled.length,
    uncarried: await fetchUncarried(session.client, copy, voters),
  }
}

/** Whether a voter who is missing from a copy's roll may now have a spare, or a code for the next copy. */
export function mayHaveRejoined(copy: ElectionRecord): boolean {
  return hasAdditions(copy) || hasEndedWithoutResult(copy)
}

/** Returns those of the voters who lack a strike in a copy, unless they are removed or it was taken back. */
export async function fetchUncarried<V extends Carried>(
  client: Client,
  election: MemberOrRecord,
  voters: readonly V[],
): Promise<readonly V[]> {
  if (voters.length === 0) return []
  const copy = toRecord(election)

  const kind = (await fetchRollExchanges(client, copy)).length > 0 ? 'tickets' : 'credentials'
  const settled = [await struckKeys(client, copy.draft.uuid), await takenBackKeys(client, copy)]
  return voters.filter(
    ({ credential }) =>
      currentCredential(copy, credential) &&
      !settled.some((keys) => keys[kind].has(toHex(firstCredential(copy, credential)))),
  )
}

/** How many paper voters of an original were found in a copy, and which of them lack their strike. */
export interface CarryComparison<V> {
  readonly found: number
  readonly uncarried: readonly V[]
}

/**
 * Returns the voters who lack their strike in a copy. Returns undefined instead of none if the comparisons can
 * have missed a voter: one with a half-signed or nameless strike, with another name, or from an earlier original.
 */
export async function checkCarried<V>(
  client: Client,
  member: Member,
  compare: (copy: Member, original: Member) => Promise<CarryComparison<V> | 'void' | undefined>,
): Promise<readonly V[] | undefined> {
  const check = async (
    copy: Member,
    [original, ...earlier]: readonly Member[],
  ): Promise<readonly V[] | undefined> => {
    if (original === undefined || copy.terms.paper === false) return []
    const compared = await compare(copy, original)
    if (compared === 'void') return []

    const { found = 0, uncarried = [] } = compared ?? {}
    if (uncarried.length > 0) return uncarried
    if (found < reconciliationOf(original.record).struckOff + original.undecidedStrikes) return undefined
    // If the original has the strikes of the earlier elections, this comparison has covered them.
    return (await check(original, earlier))?.length === 0 ? [] : check(copy, earlier)
  }
  return check(member, (await readOriginals(client, member.record)).map(memberOf).reverse())
}
