/**
 * Saves a vote's folders as one hand-over file from the registrar to itself, and restores them. Its parts are
 * named `UUID/PATH`, beside the network and the clerk's old keys.
 * Only this file has the codes, because nobody could delete them from a file that was sent.
 */

import { readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { claimsOf, encryptHandover, type HandoverFiles } from '../../../office/acts/handover.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { ignoring, isFailure } from '../../../office/base/error.ts'
import { changeFile } from '../../../office/base/files/change-file.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { HANDOVER_BYTES_MAX } from '../../../office/base/limits.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { ADDED_FILE, mergeNotes } from '../../../office/register/codes/changes/added.ts'
import { CODE_FILES } from '../../../office/register/codes/codes-folder.ts'
import { RETURN_SECRET_FILE } from '../../../office/register/codes/credentials-file.ts'
import { deletePrivate } from '../../../office/register/codes/forget.ts'
import { isRollOf } from '../../../office/register/codes/roll-forms.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { groupOfFile, listFilesBelow } from '../../store/files.ts'
import { forgetBackup, takeOverSecrets } from '../../store/old-files.ts'
import { packOldKeys, restoreOldKeys } from '../../store/old-keys.ts'
import { inCodesTurn, inLongTurn } from '../../store/turns.ts'
import { type Desk, folderOf } from '../desk.ts'
import { type PublishedElection, resolveElection } from '../members.ts'
import { settleCodes } from '../voters/code-sets.ts'
import { findMadeRoll, loadAdded, loadEditions, needsCodes } from './editions.ts'
import { networkParts, partsBelow } from './network-parts.ts'
import { codesVersion } from './status.ts'

export const BACKUP_STEP = 'backup'

/** Unfinished and unused files, those that a recount makes again, and the list with its own day of deletion. */
const LEFT_OUT =
  /^(?:credentials\.|register-(?:offered|new)|election\.(?!json)|who-voted|attendance|afterwards|(?!superseded-).*\.html$)/
/** Files that go with a roll. The desk's own ones replace those that came back from another registrar. */
const OF_ROLL = /^(?:journal\.json|rolls\.json|voters-|register-)/
const CODES: readonly string[] = [...CODE_FILES, RETURN_SECRET_FILE]
/** These say that a folder is restored, so they are written last. */
const LAST: readonly string[] = ['journal.json', 'credentials/roll.json']

/** Returns the backup, and notes that the codes are saved. */
export async function makeBackup(
  desk: Desk,
  election: PublishedElection,
  key: SigningKey,
): Promise<Uint8Array> {
  for (const { folder, acceptedRoll } of await loadEditions(desk, election))
    if (acceptedRoll) await settleCodes(folderOf(desk, folder.uuid), acceptedRoll)

  const editions = await loadEditions(desk, election)
  const ids = editions.flatMap(({ voteId, versions }) => [voteId, ...uuidsOf(versions)])
  const parts = { ...(await networkParts(desk)), ...(await packOldKeys(desk.folder)) }
  for (const id of new Set(ids)) {
    const { path } = folderOf(desk, id)
    for (const name of (await listFilesBelow(path)).filter(isBackedUp)) {
      const file = join(path, name)
      // The files of an old key stay encrypted, because the desk cannot open them.
      parts[`${id}/${name}`] = await (groupOfFile(name) === 'aside'
        ? readFile(file)
        : readInput(file, HANDOVER_BYTES_MAX))
    }
  }

  const { networkId } = desk.network!.trust
  const file = encryptHandover(
    parts,
    { networkId, election: election.voteId, step: BACKUP_STEP, registrars: [key.publicKey] },
    key,
  )
  for (const edition of editions) await noteSaved(edition)
  return file
}

async function noteSaved(edition: PublishedElection): Promise<void> {
  const savedCodes = await codesVersion(edition)
  if (savedCodes) await edition.folder.progress.set({ savedCodes })
}

function isBackedUp(name: string): boolean {
  const steps = name.split('/')
  return (
    steps.every((step) => /^[^.\\:][^\\:]*$/.test(step)) && !!groupOfFile(steps[0]!) && !LEFT_OUT.test(name)
  )
}

/** Returns the public key that a backup names as its sender; undefined if the file is damaged, or no backup. */
export function findBackupKey(file: Uint8Array): Uint8Array | undefined {
  try {
    const { step, sender } = claimsOf(file)
    return step === BACKUP_STEP ? sender : undefined
  } catch (error) {
    return ignoring('handover-damaged')(error)
  }
}

/**
 * Adds a backup's files to the desk. Newer work stays, and codes come back only while they can vote. `saver` is the
 * key of the backup, and `present` is the desk's.
 */
export async function restoreBackup(
  desk: Desk,
  election: PublishedElection,
  parts: HandoverFiles,
  saver: SigningKey,
  present: SigningKey,
): Promise<void> {
  await restoreOldKeys(desk.folder, parts)
  const takesCodes = needsCodes(await loadEditions(desk, election))
  const ids = unique(Object.keys(parts).map((name) => name.split('/')[0]!))
  for (const id of ids.filter(isUuid)) {
    const files = partsBelow(parts, `${id}/`)
      .filter(([name]) => isBackedUp(name) && (takesCodes || !CODES.includes(basename(name))))
      .sort(([a], [b]) => LAST.indexOf(a) - LAST.indexOf(b))
    const folder = folderOf(desk, id)
    await inLongTurn(folder, () => inCodesTurn(folder, () => restoreFolder(desk, folder, new Map(files))))
    if (equalBytes(saver.publicKey, present.publicKey)) continue

    await forgetBackup(folder)
    await takeOverSecrets(folder, saver, present)
  }
}

async function restoreFolder(
  { network }: Desk,
  folder: ElectionFolder,
  files: ReadonlyMap<string, Uint8Array>,
): Promise<void> {
  // The work before this turn may have published the roll of the codes that lie here.
  network!.forget(folder.uuid)
  const edition = await resolveElection(network!, folder)
  if (edition.members.length === 0 || edition.reading.problem)
    throw new Refusal('no-peer', say.restoring.silent({ uuid: folder.uuid }))
  if (isOutdated(edition, files)) {
    // A copy's earlier codes do not spoil those of its original.
    if (folder.uuid !== edition.voteId) return
    throw new Refusal('register-unsigned', say.restoring.unsigned)
  }

  const { comparedLists, isHandedBack } = await folder.progress.read()
  const hasCompared = !isHandedBack && edition.rolls.some(({ hash }) => comparedLists?.[hash])
  const isLost = !hasCompared && !(await findMadeRoll(edition))
  // The network has no roll of the codes that lie here.
  if (isLost && files.has('credentials/roll.json')) await deletePrivate([folder.credentials])

  const added = await loadAdded(edition)
  for (const [name, bytes] of files) {
    const path = join(folder.path, name)
    const replaces = isLost && OF_ROLL.test(name)
    if (basename(name) === ADDED_FILE) await mergeNotes(dirname(path), bytes)
    else
      await changeFile(path, async () => (replaces || (await isMissingOrDamaged(path)) ? bytes : undefined))
  }

  if (isLost) await noteSaved(await resolveElection(network!, folder))
  if (added && folder.roll()) await mergeNotes(folder.credentials, added)
}

function isMissingOrDamaged(path: string): Promise<boolean> {
  return readInput(path, HANDOVER_BYTES_MAX).then(
    ({ length }) => length === 0,
    (error: unknown) => isFailure(error, 'file-not-found', 'desk-damaged'),
  )
}

/** Whether the files have the codes of a roll that this registrar has replaced since. */
function isOutdated(edition: PublishedElection, files: ReadonlyMap<string, Uint8Array>): boolean {
  return edition.members.some(({ uuid, roll, pendingRolls }) => {
    const made = files.get(edition.papers ? `credentials/${uuid}/roll.json` : 'credentials/roll.json')
    const hashes = (roll ? [roll] : pendingRolls).map(({ hash }) => toHex(hash))
    if (made === undefined || hashes.length === 0) return false
    return !hashes.some(
      (hash) => files.has(`register-${hash}.csv`) || isRollOf(new TextDecoder().decode(made), hash),
    )
  })
}
