/**
 * Describes which ballots an audit examines, and where they are in the archive. Every field of `BallotWork`
 * except `archive` can be sent to other threads.
 */

import { toHex } from '../../base/bytes.ts'
import { sha256Hex } from '../../base/sha256.ts'
import { type ArchiveEntry, nameOf } from '../archive/archive.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { TAR_BLOCK_BYTES } from '../archive/tar.ts'
import type { AnyElection } from '../question-types.ts'
import type { LimitWork } from './limits.ts'
import { hashOf, loadFileHeader } from './plain-files.ts'

export interface BallotWork {
  readonly archive: ByteSource
  /** The election's JSON. If this is undefined, the audit only checks that each ballot is well formed. */
  readonly election: string | undefined
  /**
   * For each ballot in order, the number of the tar block that holds the header of its data file; 0 if the
   * file is missing.
   */
  readonly headers: Uint32Array
  /** The weight of each ballot. It is 0 for a ballot that does not count. */
  readonly weights: Uint8Array | Float64Array
  /**
   * Number of ballots in the run (`ballot-run.ts`). These ballots come first in `headers`, and their file
   * names are checked when they are examined.
   */
  readonly inRun: number
  /** Present if the ballots must prove limits. */
  readonly limited?: LimitWork | undefined
}

/**
 * Number of ballots that are verified together, so that they can share computations. Progress is reported
 * after each group. With hints (`hints.ts`), a larger group (`BALLOTS_WITH_HINTS`) is faster.
 */
export const BALLOTS_AT_ONCE = 64
export const BALLOTS_WITH_HINTS = 256

/**
 * Creates a {@link BallotWork} for `count` ballots. `run` holds the tar header positions of the ballots in
 * the run (`ballot-run.ts`). The new arrays are in shared memory if the platform allows it.
 */
export function createBallotWork(
  archive: ByteSource,
  election: AnyElection | undefined,
  count: number,
  run: Uint32Array,
  isWeighted: boolean,
  limited?: LimitWork,
): BallotWork {
  const allocate = (bytes: number): SharedArrayBuffer | ArrayBuffer =>
    typeof SharedArrayBuffer === 'function' ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes)
  const headers = new Uint32Array(allocate(count * Uint32Array.BYTES_PER_ELEMENT))
  headers.set(run)
  const weights = isWeighted
    ? new Float64Array(allocate(count * Float64Array.BYTES_PER_ELEMENT))
    : new Uint8Array(allocate(count))
  const work = { archive, election: election?.json, headers, weights, inRun: run.length }
  if (limited === undefined) return work

  const lines = new Uint8Array(allocate(limited.lines.length))
  lines.set(limited.lines)
  return { ...work, limited: { ...limited, lines } }
}

export function ballotCount({ headers }: Pick<BallotWork, 'headers'>): number {
  return headers.length
}

/**
 * A ballot's JSON. `misnamed` lists the ballot's files whose names do not match the hash of their content.
 * Names are only checked for ballots in the run (`ballot-run.ts`).
 */
export interface ReadBallot {
  readonly json: Uint8Array | undefined
  readonly misnamed: readonly string[]
}

export function loadBallotJson({ archive, headers }: BallotWork, index: number): Uint8Array | undefined {
  const header = headers[index]!
  if (header === 0) return undefined
  const { at, length } = loadFileHeader(archive, header * TAR_BLOCK_BYTES)
  return archive.read(at, length)
}

export function ballotWeight({ weights }: BallotWork, index: number): bigint {
  return BigInt(weights[index]!)
}

/** Reads a ballot, and checks the names of its files if the ballot is in the run (`ballot-run.ts`). */
export function readBallot(work: BallotWork, index: number): ReadBallot {
  const { archive, headers, inRun } = work
  if (index >= inRun) return { json: loadBallotJson(work, index), misnamed: [] }

  const data = loadFileHeader(archive, headers[index]! * TAR_BLOCK_BYTES)
  const json = archive.read(data.at, data.length)
  const event = loadFileHeader(archive, data.end)
  const eventJson = archive.read(event.at, event.length)
  return {
    json,
    misnamed: [...listMisnamed('data', data.digits, json), ...listMisnamed('event', event.digits, eventJson)],
  }
}

/**
 * Returns a list with the file's name if that name is not the hash of the content; otherwise an empty list.
 */
function listMisnamed(
  kind: ArchiveEntry['kind'],
  digits: Uint8Array,
  content: Uint8Array,
): readonly string[] {
  const hash = sha256Hex(content)
  for (let i = 0; i < digits.length; i++)
    if (hash.charCodeAt(i) !== digits[i]) return [nameOf({ kind, hash: toHex(hashOf(digits)) })]
  return []
}
