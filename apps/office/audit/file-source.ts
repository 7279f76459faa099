/** Provides random access to files that might be too large to fit in memory. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { shell } from '../../../core/base/index.ts'
import { type ByteSource, createReadAhead } from '../../../core/election/audit/index.ts'
import { OfficeError } from '../base/error.ts'
import { unreadable } from '../base/files/read-write.ts'

/** How many bytes to read ahead. */
const AHEAD_BYTES: number = 1024 * 1024

/** The first bytes of a gzip file (RFC 1952), such as the download of the HTTP API. */
const GZIP_START: readonly number[] = [0x1f, 0x8b, 0x08]

/** Refuses a compressed archive, which would otherwise be judged as a damaged one. */
export function requireUnpacked(path: string, archive: SharedArchive): void {
  if (archive.length < GZIP_START.length) return
  const start = sourceOfShared(archive).read(0, GZIP_START.length)
  if (GZIP_START.every((byte, index) => start[index] === byte))
    throw new OfficeError(
      'file-malformed',
      `${path} is compressed; unpack it, and name the unpacked file: ${shell`gunzip ${path}`}`,
    )
}

/** Like {@link withFile}, but refuses a compressed archive. */
export function withArchiveFile<T>(path: string, use: (source: ByteSource) => T): T {
  return withFile(path, (source) => {
    requireUnpacked(path, source.read(0, Math.min(source.length, GZIP_START.length)))
    return use(source)
  })
}

export function withFile<T>(path: string, use: (source: ByteSource) => T): T {
  let file: number
  try {
    file = openSync(path, 'r')
  } catch (error) {
    throw unreadable(path, error)
  }

  try {
    const about = fstatSync(file)
    if (!about.isFile())
      throw new OfficeError('file-unreadable', `${path} is a directory, pipe or device; name a regular file`)
    return use(fileSource(path, file, about.size))
  } finally {
    closeSync(file)
  }
}

/** Returns a source that reads from the open file descriptor `file`, and reads ahead. */
export function fileSource(
  path: string,
  file: number,
  length: number,
  aheadBytes: number = AHEAD_BYTES,
): ByteSource {
  return createReadAhead(length, (at, wanted) => readAt(path, file, at, wanted), aheadBytes)
}

/** Reads exactly `length` bytes; fails if the file became shorter. */
function readAt(path: string, file: number, at: number, length: number): Uint8Array<ArrayBuffer> {
  // The memory need not be cleared first, because all of it is overwritten.
  const bytes = new Uint8Array(Buffer.allocUnsafeSlow(length).buffer)
  for (let done = 0; done < length; ) {
    let count: number
    try {
      count = readSync(file, bytes, done, length - done, at + done)
    } catch (error) {
      throw unreadable(path, error)
    }
    if (count === 0)
      throw new OfficeError('file-unreadable', `${path} became shorter while it was read; try again`)
    done += count
  }
  return bytes
}

/** An open file. All threads of the process can use its descriptor. */
export interface SharedFile {
  readonly path: string
  readonly file: number
  readonly length: number
}

export type SharedArchive = Uint8Array | SharedFile

/**
 * Maximum number of bytes that a thread reads at once. This is only a few ballots' worth, because the ballots
 * after them might be claimed by another thread.
 */
const PIECE_BYTES: number = 64 * 1024

/** Returns a `ByteSource` through which one thread reads an archive that all threads share. */
export function sourceOfShared(archive: SharedArchive): ByteSource {
  return archive instanceof Uint8Array
    ? { length: archive.length, read: (at, length) => archive.subarray(at, at + length) }
    : fileSource(archive.path, archive.file, archive.length, PIECE_BYTES)
}

/** Opens a file and leaves it open until the process ends. */
export async function openShared(path: string): Promise<SharedFile> {
  try {
    const file = openSync(path, 'r')
    return { path, file, length: fstatSync(file).size }
  } catch (error) {
    throw unreadable(path, error)
  }
}
