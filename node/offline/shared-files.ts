/**
 * Lets the backups in one folder share their unchanged tables and segments by hard links. Each backup is still a
 * whole directory, which can be copied, restored or deleted alone.
 *
 * A file is shared only after the new backup was checked, because the check opens the database, and LevelDB could
 * write through a link. The older file is read again first, so a new backup never inherits damage.
 */

import { link, lstat, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { dataPaths } from '../home/home.ts'
import { syncDirectory } from '../system/files/durable-writes.ts'
import { type BackupFile, syncAndHashFile } from './manifest.ts'

const SHAREABLE = /^data\/chain\/.+\.(?:ldb|seg)$/

/** Replaces the files of a new backup by links to equal ones in an older backup, and returns their bytes. */
export async function shareUnchangedFiles(
  backup: string,
  files: readonly BackupFile[],
  older: { readonly place: string; readonly files: readonly BackupFile[] },
): Promise<number> {
  const olderPaths = new Map(older.files.map(({ path, sha256 }) => [sha256, path]))
  let bytes = 0
  for (const file of files) {
    const path = olderPaths.get(file.sha256)
    if (path === undefined || !SHAREABLE.test(file.path) || !SHAREABLE.test(path)) continue
    if (await replaceByLink(join(backup, file.path), join(older.place, path), file.sha256))
      bytes += file.bytes
  }

  if (bytes > 0) await syncDirectory(dataPaths(backup).database)
  return bytes
}

/** Keeps the copy if the older file is gone, damaged or another user's, or if the disk has no hard links. */
async function replaceByLink(copy: string, older: string, sha256: string): Promise<boolean> {
  const linked = `${copy}.link`
  try {
    await link(older, linked)
    const [own, found] = await Promise.all([lstat(copy), lstat(linked)])
    if (!found.isFile() || found.uid !== own.uid || (await syncAndHashFile(linked)).sha256 !== sha256)
      return false
    await rename(linked, copy)
    return true
  } catch {
    return false
  } finally {
    await rm(linked, { force: true })
  }
}
