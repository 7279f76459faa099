/**
 * Reads the facts that a report needs from an archive: its fingerprints, its election and its
 * trustees. This module does not verify the archive; the audit does.
 */
import { createHash } from 'node:crypto'
import { fromUtf8, toHex } from '../../../../core/base/bytes.ts'
import { countFrom } from '../../../../core/base/lists.ts'
import { parseEvent, parseSetup } from '../../../../core/election/archive/read-events.ts'
import { type ByteSource, sourceOf } from '../../../../core/election/archive/read-tar.ts'
import { loadFile, readFiles } from '../../../../core/election/audit/files.ts'
import { parseTrustees } from '../../../../core/election/dkg/verify-trustees.ts'
import { parseAnyElection } from '../../../../core/election/formats/election-json.ts'
import type { AnyElection } from '../../../../core/election/question-types.ts'
import type { TrusteeKind } from '../../../../core/election/types.ts'

/**
 * The parts of an archive that could be read. If the file is not an archive, only `hash` and `bytes` are set.
 */
export interface ArchiveFacts {
  /** SHA-256 of the file, hexadecimal. */
  readonly hash: string
  readonly bytes: number
  readonly election?: AnyElection
  readonly trustees?: readonly TrusteeKind[]
  /** The index (from 0) and the hash of the archive's last event. */
  readonly head?: { readonly height: number; readonly hash: string }
}

/** Reads the election and the trustees of an archive, and finds its last event. */
export function loadArchiveFacts(archive: Uint8Array | ByteSource): ArchiveFacts {
  const source = archive instanceof Uint8Array ? sourceOf(archive) : archive
  const facts = { hash: hashArchive(source), bytes: source.length }
  const read = readFiles(source)
  if (!read.ok) return facts

  const files = read.value
  const events = countFrom(0, files.count).filter((index) => !files.isData(index))
  if (events.length === 0) return facts

  const textAt = (index: number | undefined): string =>
    index === undefined ? '' : (fromUtf8(loadFile(source, files, index).content) ?? '')
  const textOf = (hash: Uint8Array | undefined): string => textAt(files.dataOf(hash ?? new Uint8Array(0)))
  const head = { height: events.length - 1, hash: toHex(files.hash(events.at(-1)!)) }
  const event = parseEvent(textAt(events[0]))
  const setup = parseSetup(event.ok && event.value.type === 'Setup' ? textOf(event.value.payload) : '')
  if (!setup.ok) return { ...facts, head }
  const election = parseAnyElection(textOf(setup.value.election))
  const trustees = parseTrustees(textOf(setup.value.trustees))
  return {
    ...facts,
    head,
    ...(election.ok && { election: election.value }),
    ...(trustees.ok && { trustees: trustees.value }),
  }
}

/** Returns the SHA-256 of a file, in hexadecimal. */
export function hashArchive(source: ByteSource): string {
  const hash = createHash('sha256')
  for (const piece of piecesOf(source)) hash.update(piece)
  return hash.digest('hex')
}

/** The number of bytes that are read at a time. */
const PIECE_BYTES: number = 1024 * 1024

export function* piecesOf(source: ByteSource): Generator<Uint8Array> {
  for (let at = 0; at < source.length; at += PIECE_BYTES)
    yield source.read(at, Math.min(PIECE_BYTES, source.length - at))
}
