/** Opens archives and dossiers, and provides random access to files that might not fit in memory. */
import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs'
import {
  DOSSIER_BYTES_MAX,
  type Dossier,
  type DossierArchive,
  type FileKind,
  kindOfFile,
  readDossier,
} from '../../../client/archive/files.ts'
import { shell } from '../../../core/base/shell.ts'
import { type ByteSource, createReadAhead, sourceOf } from '../../../core/election/archive/read-tar.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { OfficeError, ofFile } from '../base/error.ts'
import { readInput, unreadable } from '../base/files/read-write.ts'
import { oneLine } from '../base/format/text.ts'
import { ARCHIVE_BYTES_MAX } from '../base/limits.ts'

/** How many bytes to read ahead. */
const AHEAD_BYTES: number = 1024 * 1024

/** Refuses a compressed file, which would otherwise be judged as a damaged one. Returns the kind of any other. */
export function requireUnpacked(path: string, file: ByteSource): Exclude<FileKind, 'gzip'> {
  const kind = kindOfFile(file)
  if (kind !== 'gzip') return kind
  throw new OfficeError(
    'file-malformed',
    `${path} is compressed; unpack it, and name the unpacked file: ${shell`gunzip ${path}`}`,
  )
}

/** Fails unless a file is of one of these kinds, because another would be judged as a damaged archive. */
export function requireKind(path: string, file: ByteSource, ...wanted: readonly FileKind[]): FileKind {
  const kind = requireUnpacked(path, file)
  if (wanted.includes(kind)) return kind

  const names = wanted.map((one) => KIND_NAMES[one]).join(' or ')
  const advice = kind === 'dossier' ? '. Unpack the dossier to get its election.bel' : ''
  const remedy = kind === 'declaration' ? 'verify-declaration' : undefined
  throw new Refusal('wrong-file', `${path} is ${KIND_NAMES[kind]}; name ${names}${advice}`, remedy, {
    path,
  })
}

const KIND_NAMES: Readonly<Record<FileKind, string>> = {
  dossier: 'a dossier (.zip)',
  declaration: 'a declaration (declaration.html)',
  report: 'a report or another web page',
  gzip: 'a compressed file',
  archive: 'an archive (.bel)',
}

/** An archive with its path, and the files that a dossier has beside it. */
export interface NamedArchive extends Partial<Pick<DossierArchive, 'proofs' | 'companion'>> {
  readonly name: string
  readonly archive: SharedArchive
}

export type OpenDossier = Omit<Dossier, 'archives'> & { readonly archives: readonly NamedArchive[] }

/** Unpacks a dossier in memory. The names of its files begin with `path`. */
export async function unpackDossier(path: string, zip: SharedArchive): Promise<OpenDossier> {
  if (zip.length > DOSSIER_BYTES_MAX)
    throw new OfficeError('file-too-large', `${path} has over 2 GiB; unpack it, and name its files`)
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

/** Opens an archive, or those of a dossier. */
export async function openArchives(path: string): Promise<readonly NamedArchive[]> {
  const archive = await openInput(path)
  const kind = requireKind(path, sourceOfShared(archive), 'dossier', 'archive')
  return kind === 'archive' ? [{ name: path, archive }] : (await unpackDossier(path, archive)).archives
}

/** Opens a file of any size until the process ends, or reads a pipe. */
export function openInput(path: string): Promise<SharedArchive> {
  return statSync(path, { throwIfNoEntry: false })?.isFile()
    ? openShared(path)
    : readInput(path, ARCHIVE_BYTES_MAX)
}

/** Like {@link withFile}, but refuses the other kinds of files. */
export function withArchiveFile<T>(path: string, use: (source: ByteSource) => T): T {
  return withFile(path, (source) => {
    requireKind(path, source, 'archive')
    return use(source)
  })
}

export function withFile<T>(path: string, use: (source: ByteSource) => T): T {
  const file = attempt(path, () => openSync(path, 'r'))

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
  for (let done = 0; done < length;) {
    const count = attempt(path, () => readSync(file, bytes, done, length - done, at + done))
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
    ? sourceOf(archive)
    : fileSource(archive.path, archive.file, archive.length, PIECE_BYTES)
}

/** Opens a file and leaves it open until the process ends. */
export async function openShared(path: string): Promise<SharedFile> {
  const file = attempt(path, () => openSync(path, 'r'))
  return { path, file, length: attempt(path, () => fstatSync(file).size) }
}

/** Runs an operation on a file, and turns its error into one that says why the file cannot be read. */
function attempt<T>(path: string, operation: () => T): T {
  try {
    return operation()
  } catch (error) {
    throw unreadable(path, error)
  }
}
