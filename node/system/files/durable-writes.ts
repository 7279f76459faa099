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
import { constants, copyFile, type FileHandle, link, open, rename, rmdir, unlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { writeAllBytes } from '../../../storage/files.ts'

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
 * Error codes that mean that a directory cannot be synced. They occur on some network drives, or without
 * permission to read the directory.
 */
const NO_DIRECTORY_SYNC = ['EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'EACCES']

export const REAL_FILE_SYSTEM: FileSystem = {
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

/** Creates, fills and syncs a file. Deletes it if a step fails. */
export async function writeAndSync<T>(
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

/**
 * Creates or replaces a file durably. After a crash, `path` holds either the complete old file or the
 * complete new one.
 */
export async function replaceFileAtomically(path: string, content: Uint8Array, mode: number): Promise<void> {
  await writeAtomically(path, { mode }, (draft) => draft.write(content))
}

/** Renames `draft` to `path`. On Windows, retries while another program has one of the two files open. */
export async function renameWithRetries(
  draft: string,
  path: string,
  system: FileSystem = REAL_FILE_SYSTEM,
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
 * Makes the entries of a directory durable. Does nothing on Windows, which cannot sync a directory and writes
 * entries to the file system's journal instead.
 */
export async function syncDirectory(path: string, system: FileSystem = REAL_FILE_SYSTEM): Promise<void> {
  if (system.platform === 'win32') return
  await system.sync(path, 'r').catch((error: unknown) => {
    if (!hasErrorCode(error, ...NO_DIRECTORY_SYNC)) throw error
  })
}

async function syncPath(path: string, flags: 'r' | 'r+'): Promise<void> {
  await using file = await open(path, flags)
  await file.sync()
}
