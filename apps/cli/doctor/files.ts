/** Checks what only files can show: a home, a backup, and the cause of a failed renewal. */
import { mkdtempDisposable, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { shell } from '../../../core/base/shell.ts'
import { durationText, reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { type PublicHome, peerIdPath } from '../../../node/home/home.ts'
import { hostnameOfUrl } from '../../../node/home/pages-settings.ts'
import { inspectHomeFiles } from '../../../node/offline/check-files.ts'
import { type BackupManifest, loadBackupManifest } from '../../../node/offline/manifest.ts'
import { copyAndVerifyBackup } from '../../../node/offline/restore.ts'
import { NodeError } from '../../../node/system/error.ts'
import { AcmeStore } from '../../../node/web/acme/store.ts'
import { createBroker, sanitiseAcmeProblem } from '../../../node/web-host/broker.ts'
import { throttleProgress } from '../../office/base/diagnostics/reporter.ts'
import type { CommandContext } from '../context.ts'
import { type DoctorResult, resultMakers } from './check-results.ts'
import { BACKUP_AGE_MS } from './limits.ts'

const BACKUP = resultMakers('backup')
const MAKE_BACKUP = 'make a new one with psephos backup, and keep it on another machine'

/** Reports the home's damaged files, and a failed renewal of its certificate. */
export async function checkHomeFiles(home: PublicHome): Promise<readonly DoctorResult[]> {
  const { directory } = home
  const health = resultMakers('health')
  const advice = shell`stop the node, and run psephos repair --home ${directory}`
  const files = await inspectHomeFiles(directory).then(
    ({ faults }) =>
      faults.map(({ kind, what }) => health[kind === 'missing-key' ? 'warn' : 'fail'](what, advice)),
    (error: unknown) => [health.notChecked(`its files: ${reasonOf(error)}`, "run this as the node's user")],
  )
  return [...files, ...(await checkRenewal(home))]
}

/** Reports the last failed attempt to get a certificate by ACME, unless a later attempt has succeeded. */
async function checkRenewal({
  directory,
  settings: { pages },
}: PublicHome): Promise<readonly DoctorResult[]> {
  if (pages?.acme === undefined) return []

  const address = pages.address!
  const failures = await new AcmeStore(hostnameOfUrl(address), createBroker(directory, pages)).loadFailures()
  const last = failures.findLast(({ reason }) => reason !== undefined)
  if (last?.reason === undefined) return []

  // The web server has written this file, and is not trusted.
  const { reason, advice } = sanitiseAcmeProblem({ ...last, reason: last.reason }, address)
  const text = `getting a certificate failed ${durationText(Date.now() - last.at)} ago: ${reason}`
  return [resultMakers('certificate', 'claimed').fail(text, advice)]
}

/** The node whose backup is expected, as far as the command knows it. */
interface Owner {
  readonly network: string | undefined
  readonly peerId: string | undefined
  /** The last good backup that its home has noted. */
  readonly noted?: string | undefined
}

/** Checks that a backup is sound, recent, and of this node. */
export async function checkBackup(
  directory: string | undefined,
  owner: Owner,
  context: CommandContext,
): Promise<DoctorResult> {
  if (directory === undefined)
    return owner.noted === undefined
      ? BACKUP.notChecked('backups cannot be seen from outside', 'name the newest one with --backup')
      : BACKUP.notChecked('the last good one was not read again', shell`add --backup ${owner.noted}`)

  try {
    const manifest = await loadBackupManifest(directory)
    await requireSound(directory, manifest, context)
    const peerId = (await readFile(peerIdPath(directory), 'utf8').catch(ignoreError))?.trim()

    const { name, network, height, madeAt } = manifest
    const isOwnerKnown = peerId !== undefined && owner.peerId !== undefined
    if (isOwnerKnown && peerId !== owner.peerId)
      return BACKUP.fail(`it is of another node, ${name}`, MAKE_BACKUP)
    if (network === null) return BACKUP.warn('it was made before the node had a network', MAKE_BACKUP)
    if (network !== (owner.network ?? network)) return BACKUP.fail('it is of another network', MAKE_BACKUP)

    const ageMs = Math.max(0, Date.now() - Date.parse(madeAt))
    const text = `it is ${durationText(ageMs)} old, ends with block ${height}, and was read back whole`
    if (ageMs > BACKUP_AGE_MS) return BACKUP.warn(text, MAKE_BACKUP)
    if (!isOwnerKnown) return BACKUP.notChecked(`${text}, but it may be of another node`, 'give --home')
    return BACKUP.ok(text)
  } catch (error) {
    if (error instanceof NodeError && error.code === 'disk-full')
      return BACKUP.notChecked(`${tmpdir()} has no room for a copy of it`, 'set TMPDIR to a larger disk')
    return BACKUP.fail(reasonOf(error), MAKE_BACKUP)
  }
}

/** Restores a backup into a temporary directory, and discards it. */
async function requireSound(
  backup: string,
  manifest: BackupManifest,
  context: CommandContext,
): Promise<void> {
  const progress = throttleProgress(context)
  const reportProgress = (unit: string) => (done: number, total: number, step?: string) => {
    context.signal().throwIfAborted()
    progress(
      () => `backup: ${done} of ${total} ${step === undefined ? unit : `(converting its copy: ${step})`}`,
    )
  }
  await using draft = await mkdtempDisposable(join(tmpdir(), 'psephos-doctor-'))
  const options = { backup, onProgress: reportProgress('bytes'), onHeight: reportProgress('blocks') }
  await (await copyAndVerifyBackup(manifest, draft.path, options)).chain.close()
}
