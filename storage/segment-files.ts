/**
 * Implements the `SegmentFiles` port on the real file system, with calls that Windows also has. Each call opens
 * its file anew, so there is nothing to close. Only reading, writing and syncing run on another thread, because
 * the other calls take less time than the hand-over.
 */
import * as fs from 'node:fs'
import { readdir, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Mutex } from '../core/base/mutex.ts'
import { hasErrorCode } from '../core/base/unknown.ts'
import { StorageError } from './errors.ts'
import { createPrivateDirectory, systemFiles, toStorageError, withStorageErrors } from './files.ts'
import type { ChainDatabase, Database, DurableFiles, SegmentFiles } from './types.ts'

const [read, write, sync] = [promisify(fs.read), promisify(fs.write), promisify(fs.fdatasync)]

/** Matches the names of segment files. LevelDB ignores them, so they can lie among its files. */
export const SEGMENT_NAME: RegExp = /^blocks-\d+\.seg$/

export function formatSegmentName(segment: number): string {
  return `blocks-${String(segment).padStart(6, '0')}.seg`
}

/**
 * Joins a database with the segments in a directory. `files` makes the name of a new segment durable. The
 * database's lock also guards the segments, so closing waits for a running append, and refuses later ones.
 */
export function withSegmentFiles<T extends Database>(
  database: T,
  directory: string,
  files: Pick<DurableFiles, 'prepare' | 'remove'> = systemFiles,
): T & ChainDatabase {
  const pathOf = (segment: number): string => join(directory, formatSegmentName(segment))
  const appends = new Mutex()
  let durableSegment: number | undefined
  let isClosed = false

  const change = (segment: number, work: () => Promise<void>): Promise<void> =>
    appends.runExclusive(async () => {
      if (isClosed) throw new StorageError('closed', `${directory}: the database is closed`)
      await withStorageErrors(pathOf(segment), work)
    })
  const append: SegmentFiles['append'] = async (segment, position, bytes) => {
    if (segment !== durableSegment) await createPrivateDirectory(directory)
    const wasEmpty = await appendAndSync(pathOf(segment), position, bytes)
    if (segment !== durableSegment || wasEmpty) await files.prepare(pathOf(segment))
    durableSegment = segment
  }
  const close = async (): Promise<void> => {
    isClosed = true
    await appends.waitForUnlock()
    await database.close()
  }

  const segments: SegmentFiles = {
    read: (segment, position, length) => readRange(pathOf(segment), position, length),
    append: (segment, position, bytes) => change(segment, () => append(segment, position, bytes)),
    list: () => withStorageErrors(directory, () => listSegments(directory)),
    remove: (segment) => change(segment, () => files.remove(pathOf(segment))),
    measureFreeSpace: () =>
      withStorageErrors(directory, async () => {
        await createPrivateDirectory(directory)
        const { bavail, bsize } = await statfs(directory)
        return bavail * bsize
      }),
  }
  return { ...database, segments, close }
}

async function listSegments(directory: string): Promise<ReadonlyMap<number, number>> {
  await createPrivateDirectory(directory)
  const sizes = new Map<number, number>()
  for (const name of await readdir(directory))
    if (SEGMENT_NAME.test(name))
      sizes.set(Number(name.replaceAll(/\D/g, '')), (await stat(join(directory, name))).size)
  return sizes
}

async function readRange(path: string, position: number, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(Buffer.allocUnsafeSlow(length).buffer)
  let filled = 0
  try {
    using file = openDescriptor(path, fs.constants.O_RDONLY)
    for (let count = -1; count !== 0 && filled < length; filled += count)
      count = (await read(file.descriptor, bytes, filled, length - filled, position + filled)).bytesRead
  } catch (error) {
    // A lost file or a bad sector is damage, which peers can mend.
    if (!hasErrorCode(error, 'ENOENT', 'EIO')) throw toStorageError(path, error)
  }
  return bytes.subarray(0, filled)
}

/** Returns whether the file was empty or missing. */
async function appendAndSync(path: string, position: number, bytes: Uint8Array): Promise<boolean> {
  using file = openDescriptor(path, fs.constants.O_RDWR | fs.constants.O_CREAT)
  const { descriptor } = file
  const { size } = fs.fstatSync(descriptor)
  if (size > position) fs.ftruncateSync(descriptor, position)

  for (let done = 0; done < bytes.length;)
    done += (await write(descriptor, bytes, done, bytes.length - done, position + done)).bytesWritten
  await sync(descriptor)
  return size === 0
}

function openDescriptor(path: string, flags: number): { readonly descriptor: number } & Disposable {
  const descriptor = fs.openSync(path, flags, 0o600)
  return { descriptor, [Symbol.dispose]: () => fs.closeSync(descriptor) }
}
