/**
 * Makes a consistent copy of a LevelDB database while another process writes to it. The copy is made directly
 * from the database's files.
 *
 * This relies on how LevelDB treats its files (LevelDB, doc/impl.md):
 * - A table file never changes once it is complete. Only `level-scrub.ts` marks blocks that are damaged already.
 * - The MANIFEST lists the current tables and logs, and is append-only.
 * - Logs are append-only, and a log is complete once a newer one appears.
 * - LevelDB removes a file only after the MANIFEST records that the file is no longer needed.
 *
 * So if neither the file CURRENT nor the length of the MANIFEST changes during the copy, every file listed in
 * the MANIFEST existed the whole time. The copy then looks like the database after a power cut: it has all
 * batches up to some point. The last log might end in a partial write, which does no harm.
 *
 * A chain's segments are listed afterwards, so they have all records that this database names (`segments.ts`).
 * If an erasure has deleted a segment meanwhile, the attempt is repeated.
 *
 * Tables and segments are first hard-linked into a staging directory, which is fast whatever their size, and then
 * copied from there. Never open the staging directory as a database. LevelDB reuses file numbers, so it would
 * write through the links into the original database's files.
 */

import * as fs from 'node:fs/promises'
import { join } from 'node:path'
import { sumOf } from '../core/base/collections.ts'
import { hasErrorCode } from '../core/base/unknown.ts'
import { StorageError } from './errors.ts'
import { createPrivateDirectory, removeRecursively, toStorageError } from './files.ts'
import { MAX_COPY_TRIES } from './limits.ts'
import { SEGMENT_NAME } from './segment-files.ts'

export interface LevelCopy {
  readonly from: string
  /**
   * A temporary directory on the same file system as `from`. It must not exist yet, and is removed at the
   * end.
   */
  readonly staging: string
  readonly to: string
  /** Called with the copy's size in bytes before copying begins. May throw to cancel the copy. */
  readonly onSize?: (bytes: number) => Promise<void>
  /** Called after each file with the number of bytes copied so far. */
  readonly onCopied?: (bytes: number) => void
}

/**
 * Copies a database, even if another process has it open. Rejects with `failed` if LevelDB reorganised its
 * files during every attempt.
 */
export async function copyLevelDatabase({ from, staging, to, onSize, onCopied }: LevelCopy): Promise<void> {
  try {
    await stageLevelFiles(from, staging)

    const names = await fs.readdir(staging)
    const files = await Promise.all(
      names.map(async (name) => ({ name, size: (await fs.stat(join(staging, name))).size })),
    )
    await onSize?.(sumOf(files, ({ size }) => size))

    await createPrivateDirectory(to)
    let copiedBytes = 0
    for (const { name, size } of files) {
      // Copy-on-write, if the file system supports it.
      await fs.copyFile(join(staging, name), join(to, name), fs.constants.COPYFILE_FICLONE)
      copiedBytes += size
      onCopied?.(copiedBytes)
    }
  } catch (error) {
    throw error instanceof Error && 'syscall' in error ? toStorageError(from, error) : error
  } finally {
    await removeRecursively(staging)
  }
}

async function stageLevelFiles(from: string, staging: string): Promise<void> {
  await readLevelManifestNameAndSize(from)

  for (let tries = 0; tries < MAX_COPY_TRIES; tries++) {
    await removeRecursively(staging)
    await fs.mkdir(staging, { mode: 0o700 })
    if (await tryStageLevelFiles(from, staging)) return
  }

  throw new StorageError(
    'failed',
    `${from}: the database was reorganised during each of ${MAX_COPY_TRIES} attempts to copy it; try ` +
      'again when there is less to write',
  )
}

/** Makes one attempt at a copy. Returns false if LevelDB reorganised the database meanwhile. */
async function tryStageLevelFiles(from: string, staging: string): Promise<boolean> {
  const before = await readLevelManifestNameAndSize(from)
  const segments = await listSegments(from)

  try {
    for (const name of await fs.readdir(from)) {
      if (/^\d+\.(?:ldb|sst)$/.test(name)) await linkOrCopy(join(from, name), join(staging, name))
      if (/^\d+\.log$/.test(name)) await fs.copyFile(join(from, name), join(staging, name))
    }

    const manifest = await readFirstBytes(join(from, before.manifest), before.size)
    await fs.writeFile(join(staging, before.manifest), manifest, { mode: 0o600 })
    await fs.writeFile(join(staging, 'CURRENT'), `${before.manifest}\n`, { mode: 0o600 })
    const after = await readLevelManifestNameAndSize(from)
    if (after.manifest !== before.manifest || after.size !== before.size) return false

    for (const name of new Set([...segments, ...(await listSegments(from))]))
      await linkOrCopy(join(from, name), join(staging, name))
    return true
  } catch (error) {
    if (hasErrorCode(error, 'ENOENT')) return false
    throw error
  }
}

async function listSegments(directory: string): Promise<readonly string[]> {
  return (await fs.readdir(directory)).filter((name) => SEGMENT_NAME.test(name))
}

interface ManifestState {
  readonly manifest: string
  readonly size: number
}

async function readLevelManifestNameAndSize(path: string): Promise<ManifestState> {
  for (let tries = 0; tries < MAX_COPY_TRIES; tries++) {
    const current = await fs.readFile(join(path, 'CURRENT'), 'utf8').catch((error: unknown) => {
      throw hasErrorCode(error, 'ENOENT')
        ? new StorageError('missing', `${path}: there is no database yet: start the node first`, error)
        : error
    })
    const manifest = current.trim()
    if (!/^MANIFEST-\d+$/.test(manifest))
      throw new StorageError('damaged', `${path}: the file CURRENT does not name a MANIFEST`)

    try {
      return { manifest, size: (await fs.stat(join(path, manifest))).size }
    } catch (error) {
      // The MANIFEST is gone if the database was reopened after CURRENT was read. Try again to find the new
      // MANIFEST.
      if (!hasErrorCode(error, 'ENOENT')) throw error
    }
  }
  throw new StorageError('damaged', `${path}: the MANIFEST that the file CURRENT names is missing`)
}

/** Hard-links a file, or copies it if the file system has no hard links. */
async function linkOrCopy(from: string, to: string): Promise<void> {
  await fs.link(from, to).catch((error: unknown) => {
    if (hasErrorCode(error, 'ENOENT')) throw error
    return fs.copyFile(from, to)
  })
}

async function readFirstBytes(path: string, size: number): Promise<Uint8Array> {
  const file = await fs.open(path, 'r')
  try {
    const bytes = new Uint8Array(size)
    const { bytesRead } = await file.read(bytes, 0, size, 0)
    if (bytesRead !== size)
      throw new StorageError('failed', `${path}: the file became shorter while it was copied`)
    return bytes
  } finally {
    await file.close()
  }
}
