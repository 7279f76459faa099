/**
 * Implements `psephos restore`, which creates a home from a backup. It compares the hashes, runs the check of
 * a home, and plans the recovery as `psephos repair` does.
 *
 * A restored validator does not vote until the other validators have reported their heights
 * (`../safety/signing-recovery.ts`). If an election closed before the restore, a restored trustee decrypts it
 * only with the operator's permission (`../safety/trustee-decryptions.ts`).
 */

import { dirname, join, resolve } from 'node:path'
import { assert } from '../../core/base/assert.ts'
import { sumOf } from '../../core/base/collections.ts'
import { BACKUP_MANIFEST, dataPaths, listKeySetFiles } from '../home/home.ts'
import { markHasBlocks } from '../home/lost-data.ts'
import { markHomeRestored } from '../home/marks.ts'
import type { NodeSettings } from '../home/settings.ts'
import { openDecryptionRecords } from '../safety/trustee-decryptions.ts'
import { NodeError } from '../system/error.ts'
import { createDirectoryAtomically } from '../system/files/durable-folders.ts'
import { rethrowAsNodeError } from '../system/process/lifetime.ts'
import { buildRepairAdvice, type RepairAdvice } from './advice.ts'
import { noteRestoredBackup } from './backup.ts'
import type { OnHeight } from './check-chain.ts'
import { type CheckedHome, checkHome, listBackupDamage, summariseChainHead } from './check-home.ts'
import {
  type BackupManifest,
  copyFileKeepingTimes,
  createDamagedBackupError,
  loadBackupManifest,
  requireDiskSpace,
  syncAndHashFiles,
} from './manifest.ts'
import { findNodeAhead, planRepair } from './plan.ts'
import { gatherRepairContext, type RepairContextOptions } from './repair-context.ts'
import { listDatedBackupPaths, listHomeBackups } from './rotation.ts'

interface UnpackOptions {
  readonly backup: string
  /** Whether to leave out the database, for example because it is damaged. */
  readonly withoutChain?: boolean | undefined
  readonly onProgress?: (done: number, total: number) => void
  readonly onHeight?: OnHeight | undefined
}

type RestoreOptions = UnpackOptions &
  Pick<RepairContextOptions, 'home' | 'peers' | 'now' | 'onAsk' | 'passphraseOption'>

export interface RestoredHome {
  /** The backup's manifest. Its height and block id are those of the new home. */
  readonly manifest: BackupManifest
  readonly settings: NodeSettings
  /**
   * Whether and when the restored node votes on blocks.
   * - `waits`: it votes after it has asked the other validators for their heights.
   * - `alone`: it cannot ask for their heights, because the network has too few other validators.
   * - `joins`: it has not joined a network yet.
   * - `observes`: it never votes, because it has no validator key.
   */
  readonly vote: 'waits' | 'alone' | 'joins' | 'observes'
  /** Undefined if the home has no network yet. */
  readonly advice: RepairAdvice | undefined
  /** Sentences about keys that the card names and the backup never had. */
  readonly missingKeys: readonly string[]
  /** A later backup of the same home, in the same folder. */
  readonly newer?: string | undefined
}

/**
 * Makes a home from a backup. On failure it leaves no partial home, and rejects with a `NodeError` that says
 * what is wrong.
 */
export async function restoreHome(options: RestoreOptions): Promise<RestoredHome> {
  const listed = await loadBackupManifest(options.backup).catch(async (error: unknown) => {
    const [newest] = await listDatedBackupPaths(options.backup)
    if (newest === undefined) throw error
    const text = `${options.backup} is a folder of backups: name one of them. The newest is ${newest}`
    throw new NodeError('backup-invalid', text, error)
  })

  const manifest = options.withoutChain ? omitChainFromManifest(listed) : listed
  return createDirectoryAtomically(options.home, 'file-exists', async (draft) => {
    const checked = await copyAndVerifyBackup(manifest, draft, options)
    const recovery = planRestoredRecovery(manifest, checked, options)
    const restored = await recovery.finally(checked.chain.close)
    if (listed.height > 0) await markHasBlocks(draft)
    await noteRestoredBackup(draft, listed, resolve(options.backup))
    return restored
  }).catch(rethrowAsNodeError)
}

const isChainDatabasePath = (path: string): boolean => path.startsWith('data/')

function omitChainFromManifest(manifest: BackupManifest): BackupManifest {
  const files = manifest.files.filter(({ path }) => !isChainDatabasePath(path))
  return { ...manifest, height: 0, blockId: manifest.network, files }
}

/**
 * Copies a backup into an empty directory, and checks all of it there, because opening a database changes its
 * files. Fails with `backup-invalid` or `disk-full`. The caller must close the chain.
 */
export async function copyAndVerifyBackup(
  manifest: BackupManifest,
  draft: string,
  { backup, onProgress, onHeight }: UnpackOptions,
): Promise<CheckedHome> {
  const total = sumOf(manifest.files, ({ bytes }) => bytes)
  await requireDiskSpace(draft, total)

  for (const { path } of manifest.files)
    await copyFileKeepingTimes(draft, backup, path).catch((error: NodeJS.ErrnoException) => {
      // An unreadable file is reported below, with the changed ones.
      if (error.code === 'ENOSPC') throw error
    })

  let readBytes = 0
  const found = await syncAndHashFiles(draft, (bytes) => {
    readBytes += bytes
    onProgress?.(readBytes, total)
  })

  const hashes = new Map(found.map(({ path, sha256 }) => [path, sha256]))
  const wrong = manifest.files
    .filter(({ path, sha256 }) => hashes.get(path) !== sha256)
    .map(({ path }) => path)
  const first = wrong.find((path) => !isChainDatabasePath(path)) ?? wrong[0]
  if (first !== undefined) {
    const what = hashes.has(first) ? 'was changed after the backup' : 'is missing or cannot be read'
    throw createRestoreError(`${join(backup, first)} ${what}`, isChainDatabasePath(first))
  }

  const checked = await checkHome(draft, { onHeight, mayConvert: true })
  const [damage, ...more] = listBackupDamage(checked)
  const what = damage?.replaceAll(draft, backup) ?? findBackupMismatch(manifest, checked)
  if (what === undefined) return checked
  await checked.chain.close()
  throw createRestoreError(what, checked.chain.count > 0 && more.length === 0)
}

function createRestoreError(what: string, isOnlyChain: boolean): NodeError {
  const { code, message } = createDamagedBackupError(what)
  const keys = '. If there is none, psephos restore --without-chain saves the keys and settings'
  return new NodeError(code, isOnlyChain ? `${message}${keys}` : message)
}

function findBackupMismatch(manifest: BackupManifest, checked: CheckedHome): string | undefined {
  const { network, height, blockId } = summariseChainHead(checked)
  if (network !== manifest.network)
    return `its genesis file is of another network than ${BACKUP_MANIFEST} names`
  if (height === manifest.height && blockId === manifest.blockId) return undefined
  return `its chain ends with block ${height}, and ${BACKUP_MANIFEST} names another last block`
}

async function planRestoredRecovery(
  manifest: BackupManifest,
  checked: CheckedHome,
  options: RestoreOptions,
): Promise<RestoredHome> {
  const { directory: draft, files, members } = checked
  if ((await listKeySetFiles(draft)).some(({ purpose }) => purpose === 'trustee'))
    await openDecryptionRecords(draft).markRestored(options.now)
  // Mark the home as restored even if the backup has no chain, because the original home may have voted after
  // the backup was made.
  if (files.hasValidatorKey)
    await markHomeRestored(
      dataPaths(draft),
      `Restored from a backup of ${manifest.madeAt}, height ${manifest.height}.`,
    )

  const missingKeys = files.faults.map(({ what }) => what.replaceAll(draft, options.home))
  assert(files.settings !== undefined, 'a checked backup has sound settings')
  const restored = { manifest, settings: files.settings, missingKeys }
  if (files.trust === undefined)
    return { ...restored, vote: files.hasValidatorKey ? 'joins' : 'observes', advice: undefined }

  const source = resolve(options.backup)
  const backup = (await listHomeBackups(dirname(source), manifest)).find(
    ({ place, height }) => place !== source && height > manifest.height,
  )

  const findings = { ...checked.findings, faults: [], isRestored: files.hasValidatorKey }
  // The old node may still run, because a restore is also the way to look at a running node's database.
  const context = await gatherRepairContext(
    { ...checked, findings },
    { ...options, backup, asksEveryNode: false },
  )

  const canAsk = (findNodeAhead(context)?.validators.length ?? members.count) > 1
  const vote = files.hasValidatorKey ? (canAsk ? 'waits' : 'alone') : 'observes'
  return { ...restored, vote, advice: buildRepairAdvice(planRepair(context), context), newer: backup?.place }
}
