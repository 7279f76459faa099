/**
 * Remembers what a registrar has decided about the paper voters of a copy's original, so that a release can
 * check them by person without a register. `KEY.carried` has a line for each copy: its uuid, and the public
 * credentials that must be struck off in it. The strikes make these credentials public in any case.
 */
import type { Client } from '../../../client/index.ts'
import { fromHex, toHex } from '../../../core/base/index.ts'
import {
  currentCredential,
  type ElectionRecord,
  firstCredential,
  isCopy,
} from '../../../core/ledger/index.ts'
import { exists } from '../../../node/home/home.ts'
import { readText, replaceFile } from '../files.ts'
import { ROLL_BYTES_MAX } from '../limits.ts'
import type { Session } from '../offices.ts'
import { struckKeys } from '../voters/double-votes.ts'
import { canNote } from '../voters/fixed-registers.ts'

interface Carried {
  readonly credential: Uint8Array
}

async function notesOf({ keyFile }: Session): Promise<readonly (readonly string[])[]> {
  const path = `${keyFile}.carried`
  const text = keyFile !== undefined && (await exists(path)) ? await readText(path, ROLL_BYTES_MAX) : ''
  return text.split('\n').flatMap((line) => (line === '' ? [] : [line.split(' ')]))
}

/** Notes the voters whose paper ballots count in a copy: none if they are void. Skips a read-only folder. */
export async function noteCarried(session: Session, uuid: string, voters: readonly Carried[]): Promise<void> {
  const { keyFile } = session
  if (keyFile === undefined || !(await canNote(keyFile))) return
  const others = (await notesOf(session)).filter(([copy]) => copy !== uuid)
  const lines = [...others, [uuid, ...voters.map(({ credential }) => toHex(credential))]]
  await replaceFile(`${keyFile}.carried`, lines.map((words) => `${words.join(' ')}\n`).join(''), 0o600)
}

/** Returns those of the voters who are neither struck off nor removed in a copy. */
export async function uncarriedAmong<V extends Carried>(
  client: Client,
  copy: ElectionRecord,
  voters: readonly V[],
): Promise<readonly V[]> {
  if (voters.length === 0) return []
  const { credentials } = await struckKeys(client, copy.draft.uuid)
  return voters.filter(
    ({ credential }) =>
      currentCredential(copy, credential) && !credentials.has(toHex(firstCredential(copy, credential))),
  )
}

/** Counts for each copy with a note the noted voters who still lack their strike. */
export async function countUncarried(
  session: Session,
  records: readonly ElectionRecord[],
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>()
  for (const copy of records.filter(isCopy)) {
    const { uuid } = copy.draft
    const line = (await notesOf(session)).find(([noted]) => noted === uuid)
    const voters = line
      ?.slice(1)
      .flatMap((key) => fromHex(key) ?? [])
      .map((credential) => ({ credential }))
    if (voters) counts.set(uuid, (await uncarriedAmong(session.client, copy, voters)).length)
  }
  return counts
}
