/**
 * Keeps what a clerk needs to act on a motion with one click: the unlocked keys and the checked rolls. They
 * stay in memory for this one meeting, until the clerk locks them, their time ends or the desk closes.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { followMeeting, type Proceedings } from '../../../../client/index.ts'
import { equalBytes, toHex } from '../../../../core/base/index.ts'
import { publicKeyOf } from '../../../../core/crypto/index.ts'
import { moveDurably } from '../../../../node/file-system.ts'
import { exists } from '../../../../node/home/home.ts'
import { loadKey } from '../../../../node/keys/keys.ts'
import { normalisePassphrase } from '../../../../node/keys/keystore.ts'
import { OfficeError, orFail } from '../../../office/error.ts'
import { makePrivateDirectory, replaceFile } from '../../../office/files.ts'
import type { Seat } from '../../../office/meeting/acts.ts'
import type { Wording } from '../../../office/meeting/drafts.ts'
import {
  acceptedRoll,
  loadMotionRolls,
  type MotionRolls,
  motionsText,
} from '../../../office/meeting/rolls.ts'
import type { SigningKey } from '../../../office/offices.ts'
import { credentialsIn } from '../../../office/voters/credentials-file.ts'
import { FINALITY_TIMEOUT_S, UNLOCKED_MS } from '../../limits.ts'
import { settleCodes } from '../../model/voters/code-sets.ts'
import { ElectionFolder } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { type DeskOffice, heldOffices, keyPath } from '../../store/keys.ts'
import { rollHash } from '../../store/roll-hash.ts'
import { codeOf } from '../frame/problem.ts'
import type { PageRequest } from '../page.ts'

interface Kept {
  keys: Partial<Record<DeskOffice, SigningKey>>
  locking?: NodeJS.Timeout
  rolls?: MotionRolls
  /** The last wording, for rewording. */
  worded?: Wording
}

const KEPT = new WeakMap<DeskFolder, Map<string, Kept>>()

export function keptFor({ folder }: PageRequest, { id }: Proceedings): Kept {
  const all = KEPT.get(folder) ?? new Map<string, Kept>()
  const kept = all.get(id) ?? { keys: {} }
  KEPT.set(folder, all.set(id, kept))
  return kept
}

/** Returns the offices that this desk holds in a meeting. */
export async function officesIn(
  { folder }: PageRequest,
  { roster: { record } }: Proceedings,
): Promise<readonly DeskOffice[]> {
  const holders = { administrator: [record.administrator], registrar: record.draft.registrars }
  return (await heldOffices(folder))
    .filter(({ office, publicKey }) => holders[office].some((key) => equalBytes(key, publicKey)))
    .map(({ office }) => office)
}

/** Unlocks each key that has this passphrase. Returns whether there was one. */
export async function unlock(
  request: PageRequest,
  meeting: Proceedings,
  passphrase: string,
): Promise<boolean> {
  const kept = keptFor(request, meeting)
  const locked = (await officesIn(request, meeting)).filter((office) => kept.keys[office] === undefined)
  for (const office of locked)
    try {
      const privateKey = await loadKey(keyPath(request.folder, office), office, async () =>
        normalisePassphrase(passphrase),
      )
      kept.keys[office] = { privateKey, publicKey: publicKeyOf(privateKey) }
      clearTimeout(kept.locking)
      kept.locking = setTimeout(() => lock(request, meeting), UNLOCKED_MS).unref()
    } catch (error) {
      if (codeOf(error) !== 'passphrase-wrong') throw error
    }
  return locked.length === 0 || locked.some((office) => kept.keys[office] !== undefined)
}

export function lock(request: PageRequest, meeting: Proceedings): void {
  keptFor(request, meeting).keys = {}
}

/** Returns the clerk's seat in an office, with the meeting read anew. Fails if the key is locked. */
export async function seatOf(request: PageRequest, known: Proceedings, office: DeskOffice): Promise<Seat> {
  const key = keptFor(request, known).keys[office]
  if (key === undefined) throw new OfficeError('motion-moved-on', `the ${office}'s key is locked`)
  const connection = await request.network!.connection()
  const meeting = orFail(await followMeeting(connection.client, known.id, known))
  return { connection, meeting, key, timeout: FINALITY_TIMEOUT_S }
}

export function folderOf({ folder }: PageRequest, { roster }: Proceedings): ElectionFolder {
  return new ElectionFolder(folder, roster.record.draft.uuid)
}

/** Returns the path of this desk's `motions.json`. Because of its name, it is deleted with the registers. */
export function rollsPath(request: PageRequest, meeting: Proceedings): string {
  return join(folderOf(request, meeting).path, 'register-motions.json')
}

/**
 * Returns the rolls of the motions. Makes their file if this desk has the accepted voting codes. Returns
 * undefined if the clerk has yet to bring the file.
 */
export async function rollsOf(request: PageRequest, meeting: Proceedings): Promise<MotionRolls | undefined> {
  const kept = keptFor(request, meeting)
  const path = rollsPath(request, meeting)
  if (!(await exists(path))) {
    const folder = folderOf(request, meeting)
    const accepted = toHex(acceptedRoll(meeting.roster.record).hash)
    await settleCodes(folder, accepted)
    const roll = await folder.roll()
    const hasCodes = await exists(await credentialsIn(folder.credentials))
    if (roll === undefined || !hasCodes || (await rollHash(roll, accepted)) !== accepted) return undefined
    await replaceFile(path, await motionsText(meeting, folder.credentials), 0o600)
  }
  kept.rolls ??= await loadMotionRolls(path, meeting)
  return kept.rolls
}

/**
 * Stores another registrar's file, or returns false if it does not fit. The first file stays, so that its
 * author cannot swap codes later.
 */
export async function bringRolls(
  request: PageRequest,
  meeting: Proceedings,
  bytes: Uint8Array,
): Promise<boolean> {
  const path = rollsPath(request, meeting)
  if (await exists(path)) return true
  const offered = `${path}.offered`
  await makePrivateDirectory(folderOf(request, meeting).path)
  try {
    await replaceFile(offered, bytes, 0o600)
    await loadMotionRolls(offered, meeting)
    await moveDurably(offered, path)
    return true
  } catch (error) {
    if (codeOf(error) === 'file-unwritable') throw error
    return false
  } finally {
    await rm(offered, { force: true })
  }
}
