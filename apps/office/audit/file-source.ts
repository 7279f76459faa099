/** Opens archives and dossiers, and provides random access to files that might not fit in memory. */
import { fstatSync, openSync, readSync, statSync } from 'node:fs'
import {
  DOSSIER_BYTES_MAX,
  type Dossier,
  type DossierArchive,
  readDossier,
} from '../../../client/archive/files.ts'
import { type ByteSource, createReadAhead, sourceOf } from '../../../core/election/archive/read-tar.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { ofFile } from '../base/error.ts'
import { readInput, unreadable } from '../base/files/read-write.ts'
import { oneLine } from '../base/format/text.ts'
import { ARCHIVE_BYTES_MAX } from '../base/limits.ts'

/** How many bytes to read ahead. */
const AHEAD_BYTES: number = 1024 * 1024

/** An archive with its path, and the files that a dossier has beside it. */
export interface NamedArchive extends Partial<Pick<DossierArchive, 'proofs' | 'companion'>> {
  readonly name: string
  readonly archive: SharedArchive
}

export type OpenDossier = Omit<Dossier, 'archives'> & { readonly archives: readonly NamedArchive[] }

/** Unpacks a dossier in memory. The names of its files begin with `path`. */
export async function unpackDossier(path: string, zip: SharedArchive): Promise<OpenDossier> {
  if (zip.length > DOSSIER_BYTES_MAX) throw new Refusal('file-too-large', say.audit.tooLarge({ file: path }))
  const { declarations, archives, others } = ofFile(path, await readDossier(sourceOfShared(zip)))
  const named = (name: string): string => `${path}/${oneLine(name)}`
  return {
    others: others.map((entry) => ({ ...entry, name: named(entry.name) })),
    declarations: declarations.map(({ name, content }) => ({ name: named(name), content })),
    archives: archives.map(({ name, content, ...beside }) => ({
      ...beside,
      name: named(name),
      archive: content,
    })),
  }
}

/** Opens a file of any size until the process ends, or reads a pipe. */
export function openInput(path: string): Promise<SharedArchive> {
  return statSync(path, { throwIfNoEntry: false })?.isFile()
    ? openShared(path)
    : readInput(path, ARCHIVE_BYTES_MAX)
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
  for (let done = 0; done < length;) {
    const count = attempt(path, () => readSync(file, bytes, done, length - done, at + done))
    if (count === 0) throw new Refusal('file-unreadable', say.audit.shrunk({ file: path }))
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
    ? sourceOf(archive)
    : fileSource(archive.path, archive.file, archive.length, PIECE_BYTES)
}

/** Opens a file and leaves it open until the process ends. */
export async function openShared(path: string): Promise<SharedFile> {
  const file = openDescriptor(path)
  return { path, file, length: attempt(path, () => fstatSync(file).size) }
}

export function openDescriptor(path: string): number {
  return attempt(path, () => openSync(path, 'r'))
}

/** Runs an operation on a file, and turns its error into one that says why the file cannot be read. */
function attempt<T>(path: string, operation: () => T): T {
  try {
    return operation()
  } catch (error) {
    throw unreadable(path, error)
  }
}
