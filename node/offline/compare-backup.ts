/**
 * Compares a home with its last backup, to find damage that no reader of a file can see: a deleted record of
 * the trustee, and a file that is still well-formed. Every write gives a file a new time. So a file that has
 * the time of its copy, but other bytes, was changed by the disk.
 */

import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { sha256Hex } from '../../core/base/sha256.ts'
import { pathExists } from '../home/home.ts'
import { loadHomeNote } from '../home/notes.ts'
import { accessNamedPath } from '../home/owner.ts'
import { isPermanentTrusteeFile, openDecryptionRecords } from '../safety/trustee-decryptions.ts'
import type { FileDamage } from './check-keys.ts'
import { type BackupManifest, findManifestHash, tryLoadBackupManifest } from './manifest.ts'

/** A copy's time is rounded to milliseconds. */
const SAME_TIME_MS = 2

/** Whether a backup has the same bytes in a file as the home. */
export async function matchesBackup(home: string, manifest: BackupManifest, path: string): Promise<boolean> {
  const bytes = await accessNamedPath(home, () => readFile(join(home, path))).catch(() => undefined)
  return bytes !== undefined && sha256Hex(bytes) === findManifestHash(manifest, path)
}

/** Whether the last checked backup is still there, and has these files of the home as they are now. */
export async function isInLastBackup(home: string, paths: readonly string[]): Promise<boolean> {
  const good = (await loadHomeNote(home, 'backup'))?.good
  const manifest = await tryLoadBackupManifest(good?.place)
  if (manifest === undefined) return false
  return (await Promise.all(paths.map((path) => matchesBackup(home, manifest, path)))).every(Boolean)
}

/** Returns the faults that the last backup reveals; none if that backup cannot be read. */
export async function findDamageAgainstBackup(home: string): Promise<readonly FileDamage[]> {
  const good = (await loadHomeNote(home, 'backup'))?.good
  const manifest = await tryLoadBackupManifest(good?.place)
  if (good === undefined || manifest === undefined || Date.parse(manifest.madeAt) !== good.at) return []

  // A later mark as restored covers a missing record.
  const restoredAt = await openDecryptionRecords(home)
    .loadRestoredAt()
    .catch(() => undefined)
  const isCovered = (restoredAt ?? 0) > good.at

  const faults: FileDamage[] = []
  for (const { path } of manifest.files) {
    const isRecord = isPermanentTrusteeFile(path)
    if (!isRecord && path !== 'node.yaml' && !path.startsWith('keys/')) continue

    const [file, kind] = [join(home, path), isRecord ? 'trustee-record' : 'file'] as const
    if (!(await pathExists(file))) {
      if (isRecord && !isCovered) faults.push({ path, kind, what: `${file} is missing` })
      continue
    }

    // Read the bytes before the time, because the running node may write the file in between.
    if (
      (await matchesBackup(home, manifest, path)) ||
      !(await haveSameModificationTime(file, join(good.place, path)))
    )
      continue
    faults.push({
      path,
      kind,
      what: `${file} has changed since the last backup, although it was not written`,
    })
  }
  return faults
}

async function haveSameModificationTime(...files: readonly [string, string]): Promise<boolean> {
  const [first, second] = await Promise.all(files.map((file) => stat(file).catch(() => undefined)))
  return (
    first !== undefined && second !== undefined && Math.abs(first.mtimeMs - second.mtimeMs) < SAME_TIME_MS
  )
}
