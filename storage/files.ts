/**
 * Implements the `DurableFiles` interface on the real file system. It follows the POSIX rules for making
 * files survive a power cut. A new file is durable once both the file and its directory are synced. To
 * replace a file, the code writes a complete new file and renames it over the old one.
 */
import { closeSync, existsSync, fstatSync, fsync, openSync, writeFileSync, writeSync } from 'node:fs'
import {
  constants,
  copyFile,
  type FileHandle,
  mkdir,
  open,
  readFile,
  rename,
  rm,
  stat,
} from 'node:fs/promises'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { reasonOf } from '../core/base/text.ts'
import { hasErrorCode } from '../core/base/unknown.ts'
import { StorageError } from './errors.ts'
import type { DurableFiles, OpenFile } from './types.ts'

export const systemFiles: DurableFiles = {
  read: readIfPresent,
  prepare: createAndSyncParentDirectory,
  replace: replaceDurably,
  remove: removeDurably,
  open: async (path) => wrapFileHandle(await open(path, 'r+')),
}

/** A file that discards all writes. The in-memory WAL and last-signed record use it. */
export const NO_FILE: OpenFile = {
  write: async () => {},
  truncate: async () => {},
  sync: async () => {},
  close: async () => {},
}
export const NO_FILES: DurableFiles = {
  read: async () => undefined,
  prepare: async () => {},
  replace: async () => {},
  remove: async () => {},
  open: async () => NO_FILE,
}

/** Creates a directory and its missing parents, and calls `sync` for each directory that gets a new entry. */
export async function createDirectoryDurably(
  directory: string,
  sync: (directory: string) => Promise<void>,
): Promise<void> {
  const parent = dirname(directory)
  const isNew = !existsSync(directory) && parent !== directory
  if (isNew) await createDirectoryDurably(parent, sync)

  // This also fails if a file is in the way.
  await createPrivateDirectory(directory)
  if (isNew) await sync(parent)
}

async function createAndSyncParentDirectory(path: string): Promise<void> {
  const directory = dirname(path)
  await createDirectoryDurably(directory, syncDirectory)

  // An earlier process may have been killed between renaming a file and syncing the directory. Sync now, or a
  // power cut could still undo that rename.
  await syncDirectory(directory)
}

async function replaceDurably(path: string, bytes: Uint8Array): Promise<void> {
  const newPath = `${path}.new`
  await openWriteAndSync(newPath, 'w', bytes)
  await rename(newPath, path)
  await syncDirectory(dirname(path))
}

async function removeDurably(path: string): Promise<void> {
  await rm(path, { force: true })
  await syncDirectory(dirname(path))
}

const syncDescriptor = promisify(fsync)

/**
 * Opens a file or directory, writes `bytes` if given, and syncs it to disk. Only the sync runs on another
 * thread. The other calls are synchronous, because handing them to a thread would take longer than running
 * them.
 */
export async function openWriteAndSync(path: string, flags: string, bytes?: Uint8Array): Promise<void> {
  const descriptor = openSync(path, flags, 0o600)
  try {
    if (bytes !== undefined) writeFileSync(descriptor, bytes)
    await syncDescriptor(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

async function readIfPresent(path: string, maxBytes: number): Promise<Uint8Array | undefined> {
  try {
    const { size } = await stat(path)
    if (size > maxBytes) {
      throw new StorageError(
        'damaged',
        `${path}: the file has ${size} bytes, but psephos writes at most ${maxBytes}`,
      )
    }

    const bytes = await readFile(path)
    return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
  } catch (error) {
    if (hasErrorCode(error, 'ENOENT')) return undefined
    throw toStorageError(path, error)
  }
}

/** Like `openWriteAndSync`, the result writes on this thread. */
function wrapFileHandle(file: FileHandle): OpenFile {
  return {
    write: async (bytes, position) => {
      for (let done = 0; done < bytes.length;)
        done += writeSync(file.fd, bytes, done, bytes.length - done, position + done)
    },
    isDetached: () => fstatSync(file.fd).nlink !== 1,
    truncate: (length) => file.truncate(length),
    sync: () => file.datasync(),
    close: () => file.close(),
  }
}

/** Writes all the bytes at a position, and keeps writing after a partial write. */
export async function writeAllBytes(file: FileHandle, bytes: Uint8Array, position: number): Promise<void> {
  let written = 0
  while (written < bytes.length) {
    const { bytesWritten } = await file.write(bytes, written, bytes.length - written, position + written)
    written += bytesWritten
  }
}

/** Runs `work` on a file, and converts any error to a `StorageError`. */
export async function withStorageErrors<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw toStorageError(path, error)
  }
}

/** Wraps an operating system error in a `StorageError`. An existing `StorageError` is returned unchanged. */
export function toStorageError(path: string, error: unknown): StorageError {
  if (error instanceof StorageError) return error
  return new StorageError(
    'failed',
    `${path}: ${reasonOf(error)}; check the disk's free space, health and permissions`,
    error,
  )
}

/** Makes the entries of a directory durable: new, renamed and removed names. */
function syncDirectory(path: string): Promise<void> {
  return openWriteAndSync(path, 'r')
}

/**
 * Copies a file durably to a new name. The original stays in place, so nothing is lost if the process crashes
 * before the caller replaces the original.
 */
export function copyAside(path: string, aside: string): Promise<void> {
  return withStorageErrors(aside, async () => {
    await copyFile(path, aside, constants.COPYFILE_EXCL)
    await openWriteAndSync(aside, 'r+')
    await syncDirectory(dirname(path))
  })
}

/** Moves a directory durably. */
export function moveAside(path: string, aside: string): Promise<void> {
  return withStorageErrors(aside, async () => {
    await rename(path, aside)
    await syncDirectory(dirname(path))
  })
}

/** Creates a directory and its missing parents, for the owner alone. Nothing is synced. */
export async function createPrivateDirectory(path: string): Promise<void> {
  await mkdir(path, { recursive: true, mode: 0o700 })
}

/** Removes a file, or a directory with its content, if it exists. Nothing is synced. */
export function removeRecursively(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true })
}
