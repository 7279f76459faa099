/**
 * Writes files and directories so that they survive a power cut, on every platform and file system that
 * clerks use. It works around these limitations:
 * - Windows cannot sync a directory, and sometimes refuses to replace a file or an empty directory.
 * - Windows cannot truncate a file that is open for appending.
 * - FAT and some network drives have no hard links.
 *
 * Only a validator's WAL and last-signed record are written by separate code (`storage/files.ts`).
 */

import { randomUUID } from 'node:crypto'
import {
  constants,
  copyFile,
  type FileHandle,
  link,
  mkdtemp,
  open,
  readdir,
  rename,
  rmdir,
  stat,
  unlink,
} from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { hasErrorCode } from '../../../core/base/index.ts'
import { createDirectoryDurably, removeRecursively, writeAllBytes } from '../../../storage/writes.ts'
import { NodeError } from '../error.ts'
import { listFolder } from './folders.ts'

/** The operating system's file functions. Tests replace them to simulate the errors of other platforms. */
export interface FileSystem {
  readonly platform: NodeJS.Platform
  readonly copyFile: (from: string, to: string) => Promise<void>
  readonly link: (from: string, to: string) => Promise<void>
  readonly rename: (from: string, to: string) => Promise<void>
  readonly rmdir: (path: string) => Promise<void>
  /** Makes a file or directory durable. Windows syncs only files that are open for writing. */
  readonly sync: (path: string, flags: 'r' | 'r+') => Promise<void>
}

/**
 * Error codes that mean that the file system does not support hard links. On Windows, Node.js reports this as
 * `EISDIR`.
 */
const NO_LINKS = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EISDIR']

/**
 * Error codes that mean that a directory cannot be synced. They occur on some network drives, or without
 * permission to read the directory.
 */
const NO_DIRECTORY_SYNC = ['EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'EACCES']

const SYSTEM: FileSystem = {
  platform: process.platform,
  copyFile: (from, to) => copyFile(from, to, constants.COPYFILE_EXCL),
  link,
  rename,
  rmdir,
  sync: syncPath,
}

/** Maximum number of attempts to rename a file on Windows, where a virus scanner often has the file open. */
const RENAME_ATTEMPTS = 20
const RENAME_WAIT_MS = 100

/**
 * Matches the names of temporary files. Such a file is left behind if a process is killed while writing it.
 */
export const TEMPORARY_NAME: RegExp = /^\.[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

/** A file that is being written. */
export interface PendingFile {
  readonly path: string
  write(chunk: Uint8Array | string): Promise<void>
  /** Discards all chunks that were written so far. */
  restart(): Promise<void>
}

export interface WriteOptions {
  readonly mode: number
  /** Moves the complete temporary file to its final path. The default replaces an existing file. */
  readonly place?: (draft: string, path: string) => Promise<void>
  /**
   * Called when a file operation fails, so that the caller can throw its own error in place of the operating
   * system's.
   */
  readonly failed?: (error: unknown) => never
}

/** Writes a file under a temporary name, and moves it to `path` only when it is complete and durable. */
export async function writeAtomically<T>(
  path: string,
  options: WriteOptions,
  write: (draft: PendingFile) => Promise<T>,
): Promise<T> {
  const { place = renameWithRetries, failed } = options
  const draft = join(dirname(path), `.${randomUUID()}`)
  const value = await writeAndSync(draft, options, write)

  try {
    await place(draft, path).catch(failed)
  } finally {
    await unlink(draft).catch(() => {})
  }
  await syncDirectory(dirname(path)).catch(failed)
  return value
}

/** Writes a new file durably, without a temporary file. Fails with `EEXIST` if the name is taken. */
export async function writeFileInPlace(
  path: string,
  options: Omit<WriteOptions, 'place'>,
  write: (draft: PendingFile) => Promise<void>,
): Promise<void> {
  await writeAndSync(path, options, write)
  await syncDirectory(dirname(path)).catch(options.failed)
}

/** Creates, fills and syncs a file. Deletes it if a step fails. */
async function writeAndSync<T>(
  path: string,
  { mode, failed }: WriteOptions,
  write: (draft: PendingFile) => Promise<T>,
): Promise<T> {
  const file = await open(path, 'wx', mode).catch(failed)
  try {
    const value = await write({ path, ...createSequentialFileWriter(file, failed) })
    await file.sync().catch(failed)
    await file.close()
    return value
  } catch (error) {
    await file.close().catch(() => {})
    await unlink(path).catch(() => {})
    throw error
  }
}

/** Fills an empty file, chunk by chunk. The file must not be open for appending. */
export function createSequentialFileWriter(
  file: FileHandle,
  failed: WriteOptions['failed'],
): Omit<PendingFile, 'path'> & { length(): number } {
  let length = 0
  return {
    length: () => length,
    write: (chunk) => {
      const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk
      const position = length
      length += bytes.length
      return writeAllBytes(file, bytes, position).catch(failed)
    },
    restart: () => {
      length = 0
      return file.truncate(0).catch(failed)
    },
  }
}

/** Creates a file atomically and durably. Fails with `home-exists` if the name is taken. */
export async function createFileAtomically(path: string, content: Uint8Array, mode: number): Promise<void> {
  try {
    await writeAtomically(path, { mode, place: linkOrCopyExclusively }, (draft) => draft.write(content))
  } catch (error) {
    if (!hasErrorCode(error, 'EEXIST')) throw error
    throw new NodeError('home-exists', `${path} exists already; it is not overwritten`, error)
  }
}

/**
 * Creates or replaces a file durably. After a crash, `path` holds either the complete old file or the
 * complete new one.
 */
export async function replaceFileAtomically(path: string, content: Uint8Array, mode: number): Promise<void> {
  await writeAtomically(path, { mode }, (draft) => draft.write(content))
}

/** Renames a file or directory durably. If a file already exists at `to`, it is replaced. */
export async function moveDurably(from: string, to: string): Promise<void> {
  await renameWithRetries(from, to)
  for (const directory of new Set([dirname(to), dirname(from)])) await syncDirectory(directory)
}

/**
 * Hard-links the temporary file `draft` to `path` in the same directory, or copies it if the file system has
 * no hard links. Fails with `EEXIST` if `path` exists.
 */
export async function linkOrCopyExclusively(
  draft: string,
  path: string,
  system: FileSystem = SYSTEM,
): Promise<void> {
  try {
    await system.link(draft, path)
  } catch (error) {
    if (!hasErrorCode(error, ...NO_LINKS)) throw error
    await system.copyFile(draft, path)
    await system.sync(path, 'r+')
  }
}

/** Renames `draft` to `path`. On Windows, retries while another program has one of the two files open. */
export async function renameWithRetries(
  draft: string,
  path: string,
  system: FileSystem = SYSTEM,
): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await system.rename(draft, path)
    } catch (error) {
      const isInUse = system.platform === 'win32' && hasErrorCode(error, 'EPERM', 'EACCES', 'EBUSY')
      if (!isInUse || attempt === RENAME_ATTEMPTS) throw error
    }
    await wait(RENAME_WAIT_MS)
  }
}

/**
 * Renames the directory `draft` to `path`. Replaces an empty directory at `path`, and fails with `ENOTEMPTY`
 * or `EEXIST` if that directory is not empty.
 */
export async function renameOverEmptyDirectory(
  draft: string,
  path: string,
  system: FileSystem = SYSTEM,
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

/**
 * Makes the entries of a directory durable. Does nothing on Windows, which cannot sync a directory and writes
 * entries to the file system's journal instead.
 */
export async function syncDirectory(path: string, system: FileSystem = SYSTEM): Promise<void> {
  if (system.platform === 'win32') return
  await system.sync(path, 'r').catch((error: unknown) => {
    if (!hasErrorCode(error, ...NO_DIRECTORY_SYNC)) throw error
  })
}

async function syncPath(path: string, flags: 'r' | 'r+'): Promise<void> {
  await using file = await open(path, flags)
  await file.sync()
}
