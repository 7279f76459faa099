/**
 * Implements `psephos backup`, which copies the files of a home (a node's directory), even while the node is
 * running. `inventory.ts` says which. The copy counts only after it has passed the check of a home.
 *
 * The copy omits the WAL and the last-signed record, which guard against signing twice. They would be
 * outdated by the time the backup is restored, and an outdated guard is worse than none (T31).
 * `../safety/signing-recovery.ts` protects a restored validator instead.
 *
 * A home whose node was never started has no database. A backup is still useful, because the home's keys
 * exist nowhere else. A home that has lost its chain gets no backup, which would pass for a good one.
 */

import { rm } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { equalBytes } from '../../core/base/bytes.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { shell } from '../../core/base/shell.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { genesisAt } from '../../core/ledger/state/amendments.ts'
import { removeRecursively, systemFiles } from '../../storage/files.ts'
import { copyLevelDatabase } from '../../storage/level-copy.ts'
import { createStartCacheFile } from '../chain/start-cache-file.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import { isBackupGone, loadAncestorDirectoryIds } from '../home/backup-presence.ts'
import { BACKUP_MANIFEST, dataPaths, pathExists, readPartialHome, requireNotBackup } from '../home/home.ts'
import { createLostDataError, hasHadBlocks, requireLinkedData } from '../home/lost-data.ts'
import { type HomeNotes, loadHomeNote, type NotedBackup, saveHomeNote } from '../home/notes.ts'
import type { PassphraseProvider } from '../keys/files/key-files.ts'
import { NodeError, type NodeErrorCode } from '../system/error.ts'
import { createDirectoryAtomically } from '../system/files/durable-folders.ts'
import { listFolder } from '../system/files/folders.ts'
import { toAdvisedError } from '../system/process/lifetime.ts'
import { findDamageMessage, type OnHeight } from './check-chain.ts'
import { hasNoFiles } from './check-data.ts'
import { type CheckedHome, checkHome, listBackupDamage, summariseChainHead } from './check-home.ts'
import { listBackupFiles } from './inventory.ts'
import { MAX_NOTED_BACKUPS, MAX_NOTED_REASON_LENGTH } from './limits.ts'
import {
  type BackupManifest,
  copyFileKeepingTimes,
  encodeBackupManifest,
  findManifestHash,
  requireDiskSpace,
  syncAndHashFiles,
  syncUnchangedTables,
  tryLoadBackupManifest,
} from './manifest.ts'
import { deleteOldBackups, listHomeBackups } from './rotation.ts'
import { shareUnchangedFiles } from './shared-files.ts'
import type { ComparedHistory } from './verified-history.ts'

interface BackupOptions {
  readonly home: string
  readonly out: string
  /** How many dated backups to keep in the folder of `out` (`rotation.ts`). Default: all. */
  readonly keep?: number | undefined
  /** The passphrase, with which the copied keys are checked, and its file, which is never copied. */
  readonly passphrase?: { readonly ask: PassphraseProvider; readonly file?: string | undefined } | undefined
  /** The time of the backup, in milliseconds since 1970. */
  readonly now: number
  readonly release: string
  readonly onProgress?: (done: number, total: number) => void
  readonly onHeight?: OnHeight
}

export interface Backup {
  readonly manifest: BackupManifest
  /** Absent if the home has no chain. */
  readonly history: ComparedHistory | undefined
  /** Whether the keys are encrypted and were not opened. */
  readonly isLocked: boolean
  /** The files of the home and of its settings that the backup lacks. */
  readonly skipped: readonly string[]
  /** Sentences about keys that the card names and the home lacks. Older backups are kept then. */
  readonly missingKeys: readonly string[]
  /** The bytes that take no further room, because the backup before it in the same folder has them. */
  readonly sharedBytes: number
  readonly deleted: readonly string[]
}

const DAMAGE: readonly NodeErrorCode[] = ['storage-damaged', 'settings-invalid', 'genesis-invalid']

/**
 * Copies a home, and notes the outcome there. When the promise resolves, the copy is complete, sound and
 * durable. On failure it rejects with a `NodeError` and leaves no partial copy.
 */
export async function backupHome(options: BackupOptions): Promise<Backup> {
  const { home, out, now: at, keep } = options
  await requireNotBackup(home)

  try {
    const made = await createVerifiedHomeCopy(options)
    const noted = await describeBackup({ ...made.manifest, place: resolve(out) })
    await updateBackupNote(home, async (before) => ({
      ...(await buildNoteAfterBackup(before, made, noted)),
      older: await listOlderBackups(before, made.manifest, noted.place),
      digestOffset: made.history?.offset,
    }))

    const rotates = keep !== undefined && made.missingKeys.length === 0
    const deleted = rotates ? await deleteOldBackups(dirname(out), made.manifest, keep) : []
    await updateBackupNote(home, async (note) => ({
      ...note,
      older: note.older?.filter(({ place }) => !deleted.some((path) => resolve(path) === place)),
    }))
    return { ...made, deleted }
  } catch (error) {
    const isMissing = hasErrorCode(error, 'storage-missing')
    const failure = toAdvisedError(error, isMissing ? home : undefined)
    const reason = failure.message.slice(0, MAX_NOTED_REASON_LENGTH)
    await updateBackupNote(home, async (before) => ({
      ...before,
      failed: { at, isDamage: DAMAGE.includes(failure.code), reason },
    }))
    throw failure
  }
}

/** Tells a restored home of its backup and of those beside it, which may hold records that it disposes of again. */
export function noteRestoredBackup(home: string, manifest: BackupManifest, place: string): Promise<void> {
  return updateBackupNote(home, async () => ({
    older: [...(await listOlderBackups({}, manifest, place)), await describeBackup({ ...manifest, place })],
  }))
}

async function describeBackup(backup: BackupManifest & { readonly place: string }): Promise<NotedBackup> {
  const { madeAt, height, place, erased } = backup
  return {
    at: Date.parse(madeAt),
    height,
    place,
    erased,
    directoryIds: await loadAncestorDirectoryIds(place),
  }
}

/**
 * Lists the backups that may come to hold disposed records. Those in the new backup's folder are read there,
 * because the note does not know the backups of an earlier release or a lost machine.
 */
async function listOlderBackups(
  { good, keyless, older = [] }: HomeNotes['backup'],
  made: BackupManifest,
  place: string,
): Promise<readonly NotedBackup[]> {
  const folder = dirname(place)
  const found = new Map<string, NotedBackup>()
  for (const backup of [...older, good, keyless]) {
    if (backup === undefined) continue
    const isGone =
      dirname(backup.place) === folder ? !(await pathExists(backup.place)) : await isBackupGone(backup)
    if (!isGone) found.set(backup.place, backup)
  }
  for (const backup of await listHomeBackups(folder, made))
    found.set(backup.place, await describeBackup(backup))

  found.delete(place)
  return [...found.values()].sort((a, b) => a.at - b.at).slice(0, MAX_NOTED_BACKUPS)
}

async function buildNoteAfterBackup(
  { good }: HomeNotes['backup'],
  { manifest, missingKeys }: Omit<Backup, 'deleted'>,
  made: NotedBackup,
): Promise<HomeNotes['backup']> {
  const older = await tryLoadBackupManifest(good?.place)
  const hasLostKey =
    missingKeys.length > 0 &&
    older?.files.some(
      ({ path }) => path.startsWith('keys/') && findManifestHash(manifest, path) === undefined,
    )
  return hasLostKey ? { good, keyless: made } : { good: made }
}

/** A home that cannot be written can still be backed up. */
async function updateBackupNote(
  home: string,
  update: (before: HomeNotes['backup']) => Promise<HomeNotes['backup']>,
): Promise<void> {
  if (!(await pathExists(join(home, 'keys')))) return
  await saveHomeNote(home, 'backup', await update((await loadHomeNote(home, 'backup')) ?? {})).catch(
    () => undefined,
  )
}

async function createVerifiedHomeCopy(options: BackupOptions): Promise<Omit<Backup, 'deleted'>> {
  const { out, passphrase, onHeight } = options
  const home = await readPartialHome(options.home)
  await requireLinkedData(home.directory)
  // Ask before the copy is made, because a running node may get its first block meanwhile.
  const needsChain = await hasHadBlocks(home.directory)
  const { paths, skipped } = await listBackupFiles(home, passphrase?.file ? [out, passphrase.file] : [out])

  return createDirectoryAtomically(out, 'file-exists', async (draft) => {
    for (const path of paths)
      await copyFileKeepingTimes(draft, home.directory, path).catch(async (error: unknown) => {
        // The running node may have removed the file.
        if (await pathExists(join(home.directory, path))) throw error
      })
    await copyChainDatabase(draft, options)

    const { digestOffset, good } = (await loadHomeNote(home.directory, 'backup')) ?? {}
    const older = await tryLoadBackupManifest(good?.place)
    const tables = older ? await syncUnchangedTables(draft, older) : []
    const since = {
      digestOffset,
      soundTables: new Set(tables.map(({ path }) => basename(path))),
      cache: await createStartCacheFile(dataPaths(home.directory).startCache, systemFiles).load(),
    }
    const checked = await checkHome(draft, {
      ask: passphrase?.ask,
      onHeight,
      since,
      original: home.directory,
    })
    await checked.chain.close()

    const withHomePaths = (what: string): string => what.replaceAll(draft, home.directory)
    const [damage] = listBackupDamage(checked)
    if (damage !== undefined) throw createDamagedCopyError(withHomePaths(damage), options)
    if (needsChain && checked.chain.height === 0)
      throw createLostDataError(home.directory, 'no backup was made')
    const { isLocked, faults } = checked.files
    if (isLocked && options.keep !== undefined)
      throw new NodeError(
        'passphrase-missing',
        '--keep deletes older backups, so it must check the encrypted keys: give --passphrase-file FILE',
      )

    // Remove LevelDB's lock file and its text logs, which reveal this machine's directory names.
    for (const name of ['LOG', 'LOG.old', 'LOCK'])
      await rm(join(dataPaths(draft).database, name), { force: true })

    const missing = checked.chain.store?.missingHistory()
    const manifest: BackupManifest = {
      version: 1,
      backup: 'home',
      name: home.settings.name,
      ...summariseChainHead(checked),
      madeAt: isoTime(options.now),
      release: options.release,
      erased: checked.chain.erased || undefined,
      lacksHistory: (missing && missing.gaps.length + missing.lists.size > 0) || undefined,
      files: await syncAndHashFiles(draft, undefined, tables),
    }
    await systemFiles.replace(join(draft, BACKUP_MANIFEST), encodeBackupManifest(manifest))
    const [neighbour] = await listHomeBackups(dirname(out), manifest)
    return {
      manifest,
      sharedBytes: neighbour ? await shareUnchangedFiles(draft, manifest.files, neighbour) : 0,
      history: checked.chain.history,
      isLocked,
      skipped,
      missingKeys: [...faults.map(({ what }) => withHomePaths(what)), ...listLostRotations(checked)],
    }
  })
}

/** Finds out if the home comes from a backup that is older than a rotation. The newer backups must then stay. */
function listLostRotations({
  chain: { state },
  files: { validators, peerId },
}: CheckedHome): readonly string[] {
  if (state === undefined || peerId === undefined || validators.length === 0) return []
  const seat = genesisAt(state, Number.POSITIVE_INFINITY).validators.find((one) =>
    isPeerOfValidator(one, peerId),
  )
  const isHeld = seat === undefined || validators.some((key) => equalBytes(key, seat.publicKey))
  return isHeld ? [] : [`the new key of the validator "${seat.name}" is missing`]
}

function createDamagedCopyError(what: string, { home, out }: BackupOptions): NodeError {
  return new NodeError(
    'storage-damaged',
    `no backup was made, because the copy is damaged: ${what}. Keep your older backups. ` +
      `If the home is sound, check the disk of ${dirname(out)}. ` +
      shell`To check the home, stop the node, and run psephos repair --home ${home}`,
  )
}

async function copyChainDatabase(draft: string, options: BackupOptions): Promise<void> {
  const paths = dataPaths(options.home)
  if (await hasNoFiles(paths.database)) return

  let total = 0
  await removeStaleStagingDirectories(paths.data)
  await copyLevelDatabase({
    from: paths.database,
    staging: join(paths.data, `${STAGING}${process.pid}`),
    to: dataPaths(draft).database,
    onSize: async (bytes) => {
      total = bytes
      await requireDiskSpace(draft, bytes)
    },
    onCopied: (bytes) => options.onProgress?.(bytes, total),
  }).catch((error: unknown) => {
    const isHeadless = hasErrorCode(error, 'missing')
    const what = isHeadless ? `${join(paths.database, 'CURRENT')} is missing` : findDamageMessage(error)
    throw what === undefined ? error : createDamagedCopyError(what, options)
  })
}

const STAGING = 'backup-'

/**
 * Removes the staging directories that were left behind when a backup process was killed. Otherwise their
 * links to LevelDB's table files would take up disk space after LevelDB has deleted those files.
 */
async function removeStaleStagingDirectories(data: string): Promise<void> {
  for (const name of await listFolder(data)) {
    const pid = name.startsWith(STAGING) ? Number(name.slice(STAGING.length)) : Number.NaN
    if (Number.isSafeInteger(pid) && !isProcessRunning(pid)) await removeRecursively(join(data, name))
  }
}

function isProcessRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return hasErrorCode(error, 'EPERM')
  }
}
