/** Checks what only files can show: a backup, and the cause of a failed renewal. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { durationText, reasonOf } from '../../../core/base/index.ts'
import type { BackupManifest } from '../../../node/backup/manifest.ts'
import { loadManifest } from '../../../node/backup/restore.ts'
import { type PublicHome, peerIdPath } from '../../../node/home/home.ts'
import { AcmeStore } from '../../../node/web/acme/store.ts'
import { hostOf } from '../../../node/web/index.ts'
import { slowProgress } from '../../office/reporter.ts'
import type { Context } from '../context.ts'
import { about, type Finding } from './findings.ts'
import { BACKUP_AGE_MS } from './limits.ts'

const BACKUP = about('backup')
const MAKE_BACKUP = 'make a new one with psephos backup, and keep it on another machine'

/** Reports the last failed attempt to get a certificate by ACME, unless a later attempt has succeeded. */
export async function checkRenewal({
  directory,
  settings: { pages },
}: PublicHome): Promise<readonly Finding[]> {
  if (pages?.acme === undefined) return []
  const failures = await new AcmeStore(directory, hostOf(pages.address!), pages.acme).loadFailures()
  const last = failures.findLast(({ reason }) => reason !== undefined)
  if (last === undefined) return []
  const text = `getting a certificate failed ${durationText(Date.now() - last.at)} ago: ${last.reason}`
  return [about('certificate', 'claimed').fail(text, last.advice ?? "see the node's log")]
}

/** The node whose backup is expected, as far as the command knows it. */
interface Owner {
  readonly network: string | undefined
  readonly peerId: string | undefined
}

/** Checks that a backup is complete, recent, and of this node. */
export async function checkBackup(
  directory: string | undefined,
  owner: Owner,
  context: Context,
): Promise<Finding> {
  if (directory === undefined)
    return BACKUP.notChecked('backups cannot be seen from outside', 'name the newest one with --backup')
  try {
    const manifest = await loadManifest(directory)
    await requireUnchanged(directory, manifest, context)
    const peerId = (await readFile(peerIdPath(directory), 'utf8').catch(() => undefined))?.trim()
    return backupFinding(manifest, peerId, owner)
  } catch (error) {
    return BACKUP.fail(reasonOf(error), MAKE_BACKUP)
  }
}

function backupFinding(
  { name, network, height, madeAt }: BackupManifest,
  peerId: string | undefined,
  owner: Owner,
): Finding {
  const isOwnerKnown = peerId !== undefined && owner.peerId !== undefined
  if (isOwnerKnown && peerId !== owner.peerId)
    return BACKUP.fail(`it is of another node, ${name}`, MAKE_BACKUP)
  if (network === null) return BACKUP.warn('it was made before the node had a network', MAKE_BACKUP)
  if (network !== (owner.network ?? network)) return BACKUP.fail('it is of another network', MAKE_BACKUP)
  const ageMs = Math.max(0, Date.now() - Date.parse(madeAt))
  const text = `it is ${durationText(ageMs)} old, ends with block ${height}, and its files fit their hashes`
  if (ageMs > BACKUP_AGE_MS) return BACKUP.warn(text, MAKE_BACKUP)
  if (!isOwnerKnown) return BACKUP.notChecked(`${text}, but it may be of another node`, 'give --home')
  return BACKUP.ok(text)
}

async function requireUnchanged(
  directory: string,
  { files }: BackupManifest,
  context: Context,
): Promise<void> {
  const progress = slowProgress(context)
  for (const [done, { path, sha256 }] of files.entries()) {
    progress(() => `backup: ${done} of ${files.length} files`)
    const file = join(directory, path)
    if (!(await stat(file).catch(() => undefined))?.isFile()) throw new Error(`${file} is missing`)
    const hash = createHash('sha256')
    for await (const piece of createReadStream(file, { signal: context.signal() })) hash.update(piece)
    if (hash.digest('hex') !== sha256) throw new Error(`${file} was changed after the backup`)
  }
}
