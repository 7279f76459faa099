/**
 * Remembers what a registrar has decided about the paper voters of a copy's original, so that a release can
 * check them by person without a register. `KEY.carried` has a line for each copy: its uuid, and the public
 * credentials that must be struck off in it. The strikes make these credentials public in any case.
 */

import { type Client, reconciliationOf } from '../../../../client/index.ts'
import { fromHex, toHex } from '../../../../core/base/index.ts'
import {
  companionOf,
  currentCredential,
  type ElectionRecord,
  firstCredential,
  isCopy,
  undecidedStrikes,
} from '../../../../core/ledger/index.ts'
import { exists } from '../../../../node/home/index.ts'
import { changeFile } from '../../files/change-file.ts'
import { readText } from '../../files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../limits.ts'
import { canNote } from '../../register/codes/fixed-registers.ts'
import { struckKeys, takenBackKeys } from '../../register/turnout/double-votes.ts'
import type { SigningSession } from '../../signing/session.ts'
import { earlierPaperVoters, readOriginals } from './release.ts'

interface Carried {
  readonly credential: Uint8Array
}

async function notesOf({ keyFile }: SigningSession): Promise<readonly (readonly string[])[]> {
  const path = `${keyFile}.carried`
  const text = keyFile !== undefined && (await exists(path)) ? await readText(path, ROLL_BYTES_MAX) : ''
  return text.split('\n').flatMap((line) => (line === '' ? [] : [line.split(' ')]))
}

/** Notes the voters whose paper ballots count in a copy: none if they are void. Skips a read-only folder. */
export async function noteCarried(
  session: SigningSession,
  uuid: string,
  voters: readonly Carried[],
): Promise<void> {
  const { keyFile } = session
  if (keyFile === undefined || !(await canNote(keyFile))) return
  await changeFile(`${keyFile}.carried`, async () => {
    const others = (await notesOf(session)).filter(([copy]) => copy !== uuid)
    const lines = [...others, [uuid, ...voters.map(({ credential }) => toHex(credential))]]
    return lines.map((words) => `${words.join(' ')}\n`).join('')
  })
}

/** Returns those of the voters who lack a strike in a copy, unless they are removed or it was taken back. */
export async function uncarriedAmong<V extends Carried>(
  client: Client,
  copy: ElectionRecord,
  voters: readonly V[],
): Promise<readonly V[]> {
  if (voters.length === 0) return []
  const settled = [await struckKeys(client, copy.draft.uuid), await takenBackKeys(client, copy)]
  return voters.filter(
    ({ credential }) =>
      currentCredential(copy, credential) &&
      !settled.some(({ credentials }) => credentials.has(toHex(firstCredential(copy, credential)))),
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
  const originals = await readOriginals(client, [copy])
  const original = originals.find(({ draft }) => draft.uuid === companionOf(copy).corrects)!
  if (compared.found < reconciliationOf(original).struckOff + undecidedStrikes(original)) return undefined
  if (earlierPaperVoters(original, originals) === 0) return []
  return (await checkCarried(client, original, compare))?.length === 0 ? [] : undefined
}

/** Counts the voters who still lack their strike, for each copy that the notes can check. */
export async function countUncarried(
  session: SigningSession,
  records: readonly ElectionRecord[],
): Promise<ReadonlyMap<string, number>> {
  const { client } = session
  const counts = new Map<string, number>()
  for (const record of records.filter(isCopy)) {
    const uncarried = await checkCarried(client, record, async (copy) => {
      const line = (await notesOf(session)).find(([noted]) => noted === copy.draft.uuid)
      if (line === undefined) return undefined
      if (line.length === 1) return 'void'
      const voters = line
        .slice(1)
        .flatMap((key) => fromHex(key) ?? [])
        .map((credential) => ({ credential }))
      return { found: voters.length, uncarried: await uncarriedAmong(client, copy, voters) }
    })
    if (uncarried) counts.set(record.draft.uuid, uncarried.length)
  }
  return counts
}
