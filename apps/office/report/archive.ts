/**
 * Reads the facts that a report needs from an archive: everything about the election except the ballots and
 * the result. This module does not verify the archive; the audit does.
 */
import { createHash } from 'node:crypto'
import { fromUtf8, toHex } from '../../../core/base/index.ts'
import { fileAt, readFiles } from '../../../core/election/audit/index.ts'
import type { ByteSource, EventType, FlatRoll, TrusteeKind } from '../../../core/election/index.ts'
import {
  parseEvent,
  parseRoll,
  parseSetup,
  parseSizedTally,
  parseTrustees,
  sourceOf,
} from '../../../core/election/index.ts'
import { type AnyElection, parseAnyElection } from '../../../core/election/internal.ts'

/**
 * The parts of an archive that could be read. If the file is not an archive, only `hash` and `bytes` are set.
 */
export interface ArchiveFacts {
  /** SHA-256 of the file, hexadecimal. */
  readonly hash: string
  readonly bytes: number
  readonly election?: AnyElection
  readonly trustees?: readonly TrusteeKind[]
  readonly roll?: { readonly voters: number; readonly totalWeight: bigint; readonly isWeighted: boolean }
  /** The total weight of the voters whose ballots were tallied. */
  readonly talliedWeight?: bigint
  /** The index (from 0) and the hash of the archive's last event. */
  readonly head?: { readonly height: number; readonly hash: string }
}

/**
 * Maximum number of events to search for the encrypted tally, going backwards from the end of the archive.
 * The tally is followed by at most 256 shuffles, 256 decryptions and the result.
 */
const LAST_EVENTS = 520

/**
 * Reads the election, the trustees and the roll of an archive, and the total weight of its tallied ballots.
 */
export function archiveFacts(archive: Uint8Array | ByteSource): ArchiveFacts {
  const source = archive instanceof Uint8Array ? sourceOf(archive) : archive
  const facts = { hash: hashOf(source), bytes: source.length }
  const read = readFiles(source)
  if (!read.ok) return facts
  const files = read.value
  const events: number[] = []
  let eventCount = 0
  for (let index = 0; index < files.count; index++) {
    if (files.isData(index)) continue
    eventCount += 1
    events.push(index)
    // Keep only the first event and the last `LAST_EVENTS` events.
    if (events.length > 1 + LAST_EVENTS) events.splice(1, 1)
  }
  const dataOf = (hash: Uint8Array | undefined): Uint8Array => {
    const index = files.dataOf(hash ?? new Uint8Array(0))
    return index === undefined ? new Uint8Array(0) : fileAt(source, files, index).content
  }
  const textOf = (hash: Uint8Array | undefined): string => fromUtf8(dataOf(hash)) ?? ''
  const payloadOf = (type: EventType, among: readonly number[]): string => {
    const found = among.map((index) => parseEvent(fromUtf8(fileAt(source, files, index).content) ?? ''))
    return found
      .map((event) => (event.ok && event.value.type === type ? textOf(event.value.payload) : ''))
      .join('')
  }
  const setup = parseSetup(payloadOf('Setup', events.slice(0, 1)))
  const tally = parseSizedTally(payloadOf('EncryptedTally', events.slice(-LAST_EVENTS)))
  const last = events.at(-1)
  const head = last === undefined ? undefined : { height: eventCount - 1, hash: toHex(files.hash(last)) }
  if (!setup.ok) return { ...facts, ...(head && { head }) }
  const election = parseAnyElection(textOf(setup.value.election))
  const trustees = parseTrustees(textOf(setup.value.trustees))
  const roll = parseRoll(dataOf(setup.value.credentials), 0n)
  return {
    ...facts,
    ...(head && { head }),
    ...(election.ok && { election: election.value }),
    ...(trustees.ok && { trustees: trustees.value }),
    ...(roll.ok && { roll: sizeOf(roll.value) }),
    ...(tally.ok && { talliedWeight: tally.value.total_weight }),
  }
}

/** Keeps only the figures of a roll that a report shows. */
function sizeOf({ voters, totalWeight, isWeighted }: FlatRoll): NonNullable<ArchiveFacts['roll']> {
  return { voters, totalWeight, isWeighted }
}

const HASHED_BYTES: number = 1024 * 1024

function hashOf(source: ByteSource): string {
  const hash = createHash('sha256')
  for (let at = 0; at < source.length; at += HASHED_BYTES)
    hash.update(source.read(at, Math.min(HASHED_BYTES, source.length - at)))
  return hash.digest('hex')
}
