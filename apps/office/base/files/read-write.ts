/**
 * Reads and writes the files that users specify. Reads have a size limit, and each error message is one line.
 * Only the `replaceFile` functions overwrite an existing file. If the new content depends on the old, use
 * `change-file.ts`. In a desk's folder, codes and registers are encrypted (`encryption.ts`).
 */

import { type FileHandle, mkdir, open, stat, unlink } from 'node:fs/promises'
import { join, parse } from 'node:path'
import { concatAll, utf8 } from '../../../../core/base/bytes.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { accessNamedPath } from '../../../../node/home/owner.ts'
import { writeFileInPlace } from '../../../../node/system/files/create-files.ts'
import { type PendingFile, writeAtomically } from '../../../../node/system/files/durable-writes.ts'
import { say } from '../diagnostics/message.ts'
import { Refusal } from '../diagnostics/refusal.ts'
import { isFailure, ofFile } from '../error.ts'
import { readTextBytes } from './decode-text.ts'
import { assertPlain, decryptStored, type FileChunks, storedChunks } from './encryption.ts'

/**
 * Reads a file, and fails if it is larger than `bytesMax` bytes. If the file's size is known in advance,
 * `allocate` provides the buffer.
 */
export async function readInput(
  path: string,
  bytesMax: number,
  allocate: (bytes: number) => Uint8Array = (bytes) => new Uint8Array(bytes),
): Promise<Uint8Array> {
  await using file = await accessNamedPath(path, () => open(path, 'r')).catch((error: unknown) => {
    throw unreadable(path, error)
  })
  const stored = await readOpened(file, bytesMax, allocate).catch((error: unknown) => {
    throw isFailure(error) ? error : unreadable(path, error)
  })
  if (stored) return decryptStored(path, stored)
  throw new Refusal('file-too-large', say.files.tooLarge({ path, bytes: `${bytesMax}` }))
}

/** Reads a file straight into its buffer, which avoids the copy that `readFile` makes; undefined if it is too large. */
async function readOpened(
  file: FileHandle,
  bytesMax: number,
  allocate: (bytes: number) => Uint8Array,
): Promise<Uint8Array | undefined> {
  const about = await file.stat()
  if (about.size > bytesMax) return undefined
  // A pipe or device has no size, so it is read to its end or to the limit.
  if (!about.isFile() || about.size === 0)
    return readAtMost(file.createReadStream({ autoClose: false }), bytesMax)

  const bytes = allocate(about.size)
  let length = 0
  while (length < bytes.length) {
    const { bytesRead } = await file.read(bytes, length, bytes.length - length)
    // The file has shrunk.
    if (bytesRead === 0) break
    length += bytesRead
  }
  return bytes.subarray(0, length)
}

/** Reads a stream to its end. Stops, and returns undefined, as soon as it has more than `bytesMax` bytes. */
export async function readAtMost(
  stream: AsyncIterable<Uint8Array | string> | Iterable<Uint8Array>,
  bytesMax: number,
): Promise<Uint8Array | undefined> {
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of stream) {
    const piece = typeof chunk === 'string' ? utf8(chunk) : chunk
    length += piece.length
    if (length > bytesMax) return undefined
    chunks.push(piece)
  }
  return concatAll(chunks)
}

/** Reads a text file and detects its encoding. */
export async function readText(path: string, bytesMax: number): Promise<string> {
  return (await readBytesAs(path, bytesMax, readTextBytes)).text
}

export async function readBytesAs<T>(
  path: string,
  bytesMax: number,
  parse: (bytes: Uint8Array) => Result<T, CodedError>,
): Promise<T> {
  return ofFile(path, parse(await readInput(path, bytesMax)))
}

export async function readAs<T>(
  path: string,
  bytesMax: number,
  parse: (text: string) => Result<T, CodedError>,
): Promise<T> {
  return ofFile(path, parse(await readText(path, bytesMax)))
}

/**
 * Creates a directory that only its owner can read. An existing directory keeps its files and permissions.
 */
export async function makePrivateDirectory(path: string): Promise<void> {
  await mkdir(path, { recursive: true, mode: 0o700 }).catch(unwritable(path))
}

/**
 * Turns a name into readable text that is safe in a file name. The result is not unique, so callers add a
 * number.
 */
export function fileName(name: string): string {
  return name.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 40) || 'unnamed'
}

/** Writes a whole file atomically and durably. Replaces any existing file. */
export async function replaceFile(path: string, content: Uint8Array | string, mode = 0o644): Promise<void> {
  await writeAtomically(path, { mode, failed: unwritable(path) }, fillWith(storedChunks(path, [content])))
}

function fillWith(chunks: FileChunks): (draft: PendingFile) => Promise<void> {
  return async (draft) => {
    for await (const chunk of chunks) await draft.write(chunk)
  }
}

/**
 * Lets `write` fill a temporary file in chunks. The temporary file replaces `path` only if `write`
 * succeeds. It cannot encrypt, so in a desk's folder it takes only plain files.
 */
export async function replaceFileBy<T>(path: string, write: (draft: PendingFile) => Promise<T>): Promise<T> {
  assertPlain(path)
  return writeAtomically(path, { mode: 0o644, failed: unwritable(path) }, write)
}

/** Fails if the file exists. Commands run this check before they do anything that cannot be undone. */
export async function requireFree(path: string): Promise<void> {
  if (await accessNamedPath(path, () => stat(path)).catch(ignoreError)) throw fileExists(path)
}

export async function writeNewFile(path: string, content: Uint8Array | string, mode: number): Promise<void> {
  await writeNewFileOf(path, [content], mode)
}

/** Writes a new file in chunks. Deletes the file if producing or writing a chunk fails. */
export async function writeNewFileOf(path: string, chunks: FileChunks, mode: number): Promise<void> {
  await writeFileInPlace(path, { mode, failed: unwritable(path) }, fillWith(storedChunks(path, chunks)))
}

/**
 * Writes a document to `out`. A document with more than `most` pages is split into files numbered 001, 002
 * and so on. `piecesOf` returns the pages from index `from` up to but excluding `upTo`. If writing one file
 * fails, the files already written are deleted.
 */
export async function writeStacks(
  out: string,
  { pages, most }: { readonly pages: number; readonly most: number },
  piecesOf: (from: number, upTo: number) => Iterable<string>,
  mode: number,
): Promise<readonly string[]> {
  const count = Math.max(1, Math.ceil(pages / most))
  const { dir, name, ext } = parse(out)
  const numbered = (i: number): string => join(dir, `${name}-${String(i + 1).padStart(3, '0')}${ext}`)
  const files = count === 1 ? [out] : tabulate(count, numbered)
  for (const file of files) await requireFree(file)

  const written: string[] = []
  try {
    for (const [i, file] of files.entries()) {
      await writeNewFileOf(file, piecesOf(i * most, Math.min((i + 1) * most, pages)), mode)
      written.push(file)
    }
  } catch (error) {
    for (const file of written) await unlink(file)
    throw error
  }
  return files
}

export function unreadable(path: string, error: unknown): Refusal {
  const cause = codeOf(error)
  if (cause === 'ENOENT' || cause === 'ENOTDIR')
    return new Refusal('file-not-found', say.files.missing({ path }), 'restore-file')
  if (cause === 'EISDIR' || cause === 'EACCES')
    return new Refusal('file-unreadable', say.files[cause === 'EISDIR' ? 'directory' : 'forbidden']({ path }))
  return new Refusal('file-unreadable', say.files.unreadable({ path, cause })).causedBy(error)
}

/** Returns an error handler that throws a refusal that says why `path` cannot be written. */
export function unwritable(path: string): (error: unknown) => never {
  return (error) => {
    if (codeOf(error) === 'EEXIST') throw fileExists(path)
    throw new Refusal(
      'file-unwritable',
      say.files.unwritable({ path, cause: codeOf(error) }),
      'check-disk',
    ).causedBy(error)
  }
}

function fileExists(path: string): Refusal {
  return new Refusal('file-exists', say.files.exists({ path }), 'choose-path')
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : 'unknown reason'
}

/** Reads the lines of a text file that are not empty. A missing file has none. */
export async function loadLinesIfAny(path: string, bytesMax: number): Promise<readonly string[]> {
  return (await pathExists(path)) ? (await readText(path, bytesMax)).split('\n').filter(Boolean) : []
}
