/** Creates directories so that a power cut leaves either the whole directory or none. */
import { mkdtemp, readdir, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { createDirectoryDurably, removeRecursively } from '../../../storage/files.ts'
import { NodeError } from '../error.ts'
import { type FileSystem, REAL_FILE_SYSTEM, syncDirectory } from './durable-writes.ts'
import { listFolder } from './folders.ts'

/**
 * Renames the directory `draft` to `path`. Replaces an empty directory at `path`, and fails with `ENOTEMPTY`
 * or `EEXIST` if that directory is not empty.
 */
export async function renameOverEmptyDirectory(
  draft: string,
  path: string,
  system: FileSystem = REAL_FILE_SYSTEM,
): Promise<void> {
  try {
    await system.rename(draft, path)
  } catch (error) {
    if (system.platform !== 'win32' || !hasErrorCode(error, 'EPERM', 'EACCES')) throw error
    // Windows cannot replace a directory, not even an empty one.
    await system.rmdir(path).catch((reason: unknown) => {
      throw hasErrorCode(reason, 'ENOENT') ? error : reason
    })
    await system.rename(draft, path)
  }
}

/** Fails with `code` if a directory is the top of an empty disk, because no directory can take its place. */
export async function requireNoEmptyDisk(path: string, code: 'home-exists' | 'file-exists'): Promise<void> {
  const directory = resolve(path)
  const names = await readdir(directory).catch(() => undefined)
  if (names === undefined || names.some((name) => name !== 'lost+found')) return

  const [own, parent] = await Promise.all([stat(directory), stat(dirname(directory))])
  if (names.length > 0 || own.dev !== parent.dev) throw mountPointError(directory, code)
}

function mountPointError(directory: string, code: 'home-exists' | 'file-exists'): NodeError {
  const inside = join(directory, 'psephos')
  return new NodeError(
    code,
    `${directory} is a mount point: name a new directory inside it, such as ${inside}`,
  )
}

/**
 * Creates and fills a directory atomically. Only the current user may read the directory. Fails with `code`
 * if the directory exists and is not empty, or is a mount point.
 */
export async function createDirectoryAtomically<T>(
  path: string,
  code: 'home-exists' | 'file-exists',
  fill: (draft: string) => Promise<T>,
): Promise<T> {
  const directory = resolve(path)
  const notEmptyError = (cause?: unknown): NodeError =>
    new NodeError(
      code,
      `${directory} exists and is not empty: name another directory, or move its files away`,
      cause,
    )
  await requireNoEmptyDisk(directory, code)
  if ((await listFolder(directory)).length > 0) throw notEmptyError()

  await createDirectoryDurably(dirname(directory), syncDirectory)

  const draft = await mkdtemp(`${directory}.new-`)
  try {
    const value = await fill(draft)
    await renameOverEmptyDirectory(draft, directory).catch((error: unknown) => {
      // A bind mount can have the device of its parent, so it shows only here. Windows means an open file.
      throw hasErrorCode(error, 'EBUSY') && process.platform !== 'win32'
        ? mountPointError(directory, code)
        : error
    })
    await syncDirectory(dirname(directory))
    return value
  } catch (error) {
    await removeRecursively(draft)
    throw hasErrorCode(error, 'ENOTEMPTY', 'EEXIST') ? notEmptyError(error) : error
  }
}
