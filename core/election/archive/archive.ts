/**
 * Writes the `.bel` archive of an election (specification 4.4). An archive contains a BELENIOS
 * header, followed by data files and event files. Each of these files is named after the SHA-256 of its
 * content.
 *
 * The archive's timestamp is in the BELENIOS header, and every tar header must repeat it. No hash covers the
 * timestamp, so two archives that differ only in the timestamp are equally valid.
 */
import { assert } from '../../base/assert.ts'
import { toHex, utf8 } from '../../base/bytes.ts'
import { sha256Hex } from '../../crypto/hash.ts'
import { archiveHeaderJson } from './events.ts'
import { encodeTar, encodeTarFile, frameTarFile, TAR_BLOCK_BYTES, type TarFile } from './tar.ts'

export interface ArchiveEntry {
  readonly kind: 'data' | 'event'
  readonly json: string
}

export type HashedEntry = ArchiveEntry & { readonly hash: Uint8Array }

/** A data file that is written in chunks, because it may have tens of megabytes. The roll is such a file. */
export interface LongEntry {
  readonly kind: 'long'
  /** Hash of the whole text, which is ASCII. */
  readonly hash: Uint8Array
  readonly length: number
  readonly texts: Iterable<string>
}

export interface ArchiveFile {
  readonly kind: ArchiveEntry['kind']
  readonly hash: string
  readonly at: number
  readonly content: Uint8Array
}

export const HEADER_NAME = 'BELENIOS'
const ENCODER = /* @__PURE__ */ new TextEncoder()

/** Writes a `.bel` archive. `timestamp`: when the election began, in seconds since 1970. */
export function writeArchive(timestamp: number, entries: Iterable<ArchiveEntry>): Uint8Array {
  const files = Array.from(entries, ({ kind, json }): TarFile => {
    const content = utf8(json)
    return { name: nameOf({ kind, hash: sha256Hex(content) }), content }
  })

  const events = files.map(({ name }) => name).filter((name) => name.endsWith('.event.json'))
  assert(new Set(events).size === events.length, 'an archive holds an event once')
  return encodeTar([createHeaderFile(timestamp), ...files], timestamp)
}

/**
 * Like {@link writeArchive}, but for boards larger than memory. Each chunk but the last has `pieceBytes`. The
 * caller must not pass an event twice.
 */
export async function* archivePieces(
  timestamp: number,
  entries: AsyncIterable<HashedEntry | LongEntry>,
  pieceBytes: number,
): AsyncGenerator<Uint8Array, void> {
  let piece = new Uint8Array(pieceBytes)
  let length = 0
  function* append(parts: Iterable<Uint8Array>): Iterable<Uint8Array> {
    for (let part of parts) {
      while (length + part.length >= pieceBytes) {
        piece.set(part.subarray(0, pieceBytes - length), length)
        part = part.subarray(pieceBytes - length)
        yield piece
        piece = new Uint8Array(pieceBytes)
        length = 0
      }
      piece.set(part, length)
      length += part.length
    }
  }

  // A board has two small files for each ballot, so all files share these buffers.
  const header = new Uint8Array(TAR_BLOCK_BYTES)
  const content = new Uint8Array(pieceBytes)
  const encodeFile = (name: string, json: string): readonly Uint8Array[] => {
    const { read, written } = ENCODER.encodeInto(json, content)
    const bytes = read === json.length ? content.subarray(0, written) : utf8(json)
    return [header, bytes, frameTarFile(name, bytes.length, timestamp, header).end]
  }

  yield* append(encodeTarFile(createHeaderFile(timestamp), timestamp))
  for await (const entry of entries) {
    const name = nameOf({ kind: entry.kind === 'long' ? 'data' : entry.kind, hash: toHex(entry.hash) })
    const parts =
      entry.kind === 'long' ? encodeLongFile(name, entry, timestamp) : encodeFile(name, entry.json)
    for (const full of append(parts)) yield full
  }
  if (length > 0) yield piece.subarray(0, length)
}

function createHeaderFile(timestamp: number): TarFile {
  return { name: HEADER_NAME, content: utf8(archiveHeaderJson(timestamp)) }
}

function* encodeLongFile(
  name: string,
  { length, texts }: LongEntry,
  timestamp: number,
): Iterable<Uint8Array> {
  const { header, end } = frameTarFile(name, length, timestamp)
  yield header

  let written = 0
  for (const text of texts) {
    const part = utf8(text)
    written += part.length
    yield part
  }
  assert(written === length, 'a long file has the length that it was said to have')
  yield end
}

export function nameOf({ hash, kind }: Pick<ArchiveFile, 'hash' | 'kind'>): string {
  return `${hash}.${kind}.json`
}
