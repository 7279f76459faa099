/**
 * Reads the roll of an archive. To save memory, an audit reads the roll's lines several times instead of
 * keeping them.
 */
import { fromUtf8, toHex } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import { parseEvent, parseSetup } from '../archive/read-events.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { findCredentialFault } from '../voters/roll.ts'
import { type RollRejection, streamRoll } from '../voters/roll-stream.ts'
import type { FileLocation } from './files.ts'
import { readPlainFiles } from './plain-files.ts'

export interface ArchivedRoll {
  readonly place: FileLocation
  readonly voters: number
  readonly totalWeight: bigint
  /** The weight of each voter. Undefined if every voter has the weight 1. */
  readonly weights: Float64Array | undefined
}

/** Reads a roll without checking its credentials: {@link findBadCredential} does that. */
export function readRoll(archive: ByteSource, place: FileLocation): Result<ArchivedRoll, RollRejection> {
  let voters = 0
  let totalWeight = 0n
  let weights: Float64Array | undefined
  for (const chunk of streamRoll(rollAt(archive, place), 0)) {
    if (!chunk.ok) return chunk
    const { isWeighted } = chunk.value
    // Each line is longer than a credential's 64 digits, so this size is an upper bound on the number of
    // voters.
    if (isWeighted) weights ??= new Float64Array(place.length / (2 * POINT_BYTES))
    weights?.set(chunk.value.weights, voters)
    voters += chunk.value.voters
    totalWeight += chunk.value.totalWeight
  }
  return ok({ place, voters, totalWeight, weights: weights?.slice(0, voters) })
}

/** Returns the part of the archive that holds the roll's text. */
export function rollAt(archive: ByteSource, { at, length }: FileLocation): ByteSource {
  return { length, read: (from, bytes) => archive.read(at + from, bytes) }
}

/**
 * Why a credential was refused, and the index of the roll's chunk (`voters/roll-stream.ts`) that contains it.
 */
export interface BadCredential {
  readonly piece: number
  readonly refused: Result<never, RollRejection>
}

/**
 * Finds the first invalid credential on a roll. To split the work among threads, pass the number of threads
 * as `of` and this thread's index as `share`. Each thread then checks only its own chunks of the roll, and
 * the caller picks the result with the lowest `piece`.
 */
export function findBadCredential(roll: ByteSource, share = 0, of = 1): BadCredential | undefined {
  let number = 0
  let line = 0
  let last: Uint8Array | undefined
  for (const chunk of streamRoll(roll, 0)) {
    if (!chunk.ok) return undefined
    const { credentials, voters } = chunk.value
    const refused = number % of === share ? findCredentialFault(credentials, line, last) : undefined
    if (refused !== undefined) return { piece: number, refused }
    number += 1
    line += voters
    last = credentials.subarray(-POINT_BYTES)
  }
  return undefined
}

/**
 * Maximum number of data files before the first event: the election, the trustees, the roll, the roll's
 * optional certificate, and the file with their hashes.
 */
const FIRST_FILES = 5

/**
 * Locates the roll by reading only the first files of an archive, so that other threads can check the roll
 * while this thread lists the remaining files. Returns undefined if the first files are unusual.
 */
export function findRoll(archive: ByteSource): FileLocation | undefined {
  const places = new Map<string, FileLocation>()
  const readText = (place: FileLocation | undefined): string =>
    (place && fromUtf8(archive.read(place.at, place.length))) ?? ''

  let roll: FileLocation | undefined
  readPlainFiles(archive, ({ kind, hash, at, length }) => {
    if (kind === 'data') return places.set(toHex(hash), { at, length }).size <= FIRST_FILES
    const event = parseEvent(readText({ at, length }))
    const setup = parseSetup(readText(event.ok ? places.get(toHex(event.value.payload ?? NONE)) : undefined))
    if (setup.ok) roll = places.get(toHex(setup.value.credentials))
    return false
  })
  return roll
}

const NONE = new Uint8Array()
