/** Names the backups in a folder after their times, and deletes old ones. */

import { readdir, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { isoTime } from '../../core/base/iso-time.ts'
import { removeRecursively } from '../../storage/files.ts'
import { listFolder } from '../system/files/folders.ts'
import { MAX_BACKUP_MS } from './limits.ts'
import { type BackupManifest, findManifestHash, tryLoadBackupManifest } from './manifest.ts'

const DATED = /^\d{4}-\d\d-\d\dT\d{6}Z$/

/** Returns a name such as `2027-01-31T030000Z`. Such names sort by time. */
export function formatDatedBackupName(time: number): string {
  return `${isoTime(time).slice(0, 19).replaceAll(':', '')}Z`
}

/** Lists the paths in a folder that have dated names, the newest first. */
export async function listDatedBackupPaths(folder: string): Promise<readonly string[]> {
  const names = (await listFolder(folder)).filter((name) => DATED.test(name))
  return names
    .sort()
    .reverse()
    .map((name) => join(folder, name))
}

/** Lists the dated backups in a folder that are of the same home as `sample`, the newest first. */
export async function listHomeBackups(
  folder: string,
  sample: BackupManifest,
): Promise<readonly (BackupManifest & { readonly place: string })[]> {
  const peerId = findManifestHash(sample, 'peer-id')
  const backups = []
  for (const place of await listDatedBackupPaths(folder)) {
    const manifest = await tryLoadBackupManifest(place)
    const isOwn =
      manifest !== undefined && peerId !== undefined && findManifestHash(manifest, 'peer-id') === peerId
    if (isOwn) backups.push({ ...manifest, place })
  }
  return backups
}

/**
 * Deletes all but the newest `keep` backups of a home, and returns their paths. It keeps the one just made,
 * each with a longer chain, and the newest with a whole history. It also deletes what killed backups have left.
 */
export async function deleteOldBackups(
  folder: string,
  made: BackupManifest,
  keep: number,
): Promise<readonly string[]> {
  const now = Date.parse(made.madeAt)
  const others = (await listHomeBackups(folder, made)).filter(
    ({ place }) => place !== join(folder, formatDatedBackupName(now)),
  )
  const lastWhole = [made, ...others].find(({ lacksHistory }) => !lacksHistory)
  const old = others.slice(keep - 1).filter((other) => other.height <= made.height && other !== lastWhole)
  for (const { place } of old) {
    // Rename it first, so that a crash leaves no half of a backup under a backup's name.
    await rename(place, `${place}.new-delete`)
    await rm(`${place}.new-delete`, { recursive: true })
  }

  for (const name of await readdir(folder)) {
    const [date = '', rest] = name.split('.new-')
    if (rest !== undefined && DATED.test(date) && date < formatDatedBackupName(now - MAX_BACKUP_MS))
      await removeRecursively(join(folder, name))
  }
  return old.map(({ place }) => place)
}
