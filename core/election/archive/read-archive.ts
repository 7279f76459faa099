/** Reads the `.bel` archive that `archive.ts` defines and writes. */

import { fromUtf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { sha256Hex } from '../../crypto/hash.ts'
import { type ArchiveEntry, type ArchiveFile, HEADER_NAME, nameOf } from './archive.ts'
import { parseArchiveHeader } from './read-events.ts'
import { arrivingTarFiles, type ByteSource, type DatedTarFile, sourceOf, tarFiles } from './read-tar.ts'
import { TAR_BLOCK_BYTES } from './tar.ts'

const FILE_NAME = /^([0-9a-f]{64})\.(data|event)\.json$/

export type ArchivePart = { readonly kind: 'header'; readonly timestamp: number } | ArchiveFile

/**
 * Yields the parts of an archive in order, and stops at the first malformed part. The caller must check the
 * contents and look for duplicates.
 */
export function* archiveParts(
  source: ByteSource,
): Generator<Result<ArchivePart, CodedError<'archive-malformed'>>, void> {
  for (const file of tarFiles(source)) {
    const part = file.ok ? toArchivePart(file.value) : file
    yield part
    if (!part.ok) return
  }
}

export async function* arrivingParts(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Result<ArchivePart, CodedError<'archive-malformed'>>, void> {
  for await (const file of arrivingTarFiles(chunks)) {
    const part = file.ok ? toArchivePart(file.value) : file
    yield part
    if (!part.ok) return
  }
}

function toArchivePart({
  name,
  content,
  time,
  at,
}: DatedTarFile): Result<ArchivePart, CodedError<'archive-malformed'>> {
  if (at > TAR_BLOCK_BYTES) {
    const match = FILE_NAME.exec(name)
    return match === null
      ? refuse('archive-malformed', `${name}: not the name of a data or event file`)
      : ok({ kind: match[2] as ArchiveFile['kind'], hash: match[1]!, at, content })
  }

  if (name !== HEADER_NAME) return refuse('archive-malformed', `begins with ${name}, not ${HEADER_NAME}`)
  const header = parseArchiveHeader(fromUtf8(content) ?? '')
  if (!header.ok) return refuse('archive-malformed', `${HEADER_NAME}: ${header.error.detail}`)
  const { timestamp } = header.value
  return timestamp === BigInt(time)
    ? ok({ kind: 'header', timestamp: time })
    : refuse('archive-malformed', `${HEADER_NAME}: timestamp ${timestamp}, files' time ${time}`)
}

/**
 * Lists the files of an archive. Refuses duplicate events, but allows duplicate data files. Those occur in an
 * election without questions: all its decryptions are equal, and the official Belenios tool writes a file for
 * each.
 */
export function archiveDirectory(
  bytes: Uint8Array,
): Result<
  { readonly timestamp: number; readonly files: readonly ArchiveFile[] },
  CodedError<'archive-malformed'>
> {
  const files: ArchiveFile[] = []
  const events = new Set<string>()
  let timestamp = 0
  for (const part of archiveParts(sourceOf(bytes))) {
    if (!part.ok) return part
    if (part.value.kind === 'header') {
      timestamp = part.value.timestamp
      continue
    }
    const { kind, hash } = part.value
    if (events.has(hash)) return refuse('archive-malformed', `${nameOf(part.value)}: appears twice`)
    if (kind === 'event') events.add(hash)
    files.push(part.value)
  }

  return ok({ timestamp, files })
}

export function isNamedByHash(file: ArchiveFile): boolean {
  return sha256Hex(file.content) === file.hash
}

/**
 * Reads the entries of a `.bel` archive. Each file must be named by the hash of its content, contain UTF-8,
 * and have exactly the tar header that `encodeTar` writes.
 */
export function readArchive(
  bytes: Uint8Array,
): Result<
  { readonly timestamp: number; readonly entries: readonly ArchiveEntry[] },
  CodedError<'archive-malformed'>
> {
  const directory = archiveDirectory(bytes)
  if (!directory.ok) return directory

  const entries: ArchiveEntry[] = []
  for (const file of directory.value.files) {
    const name = nameOf(file)
    if (!isNamedByHash(file)) return refuse('archive-malformed', `${name}: not the hash of its content`)
    const json = fromUtf8(file.content)
    if (json === undefined) return refuse('archive-malformed', `${name}: not UTF-8`)
    entries.push({ kind: file.kind, json })
  }
  return ok({ timestamp: directory.value.timestamp, entries })
}
