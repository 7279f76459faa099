/**
 * Reads and writes the roll, which Belenios calls `public_credentials` (specification 4.8). It is a list with
 * one line per voter: `point` or `point,weight`.
 *
 * The specification says that the list is "sorted", but not how. The official Belenios tool sorts the encoded
 * points as little-endian numbers (last byte first), and so does this module.
 *
 * This module's rules are stricter than the specification's:
 * - Either every line has a weight or none does. Weights have no leading zeros.
 * - No credential appears twice, and none is the neutral element (whose secret is 0).
 * - Weights are at least 1. The official server also accepts a weight of 0, so archives from other servers
 *   are read with `leastWeight` set to 0.
 */
import { assert } from '../../base/assert.ts'
import { concat, concatAll, equalBytes, toHex, utf8 } from '../../base/bytes.ts'
import { splitBytes, sumBigInts } from '../../base/collections.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { runningSha256 } from '../../base/sha256.ts'
import { bulkFor } from '../../crypto/bulk.ts'
import { encodePoint, IDENTITY, POINT_BYTES } from '../../crypto/group.ts'
import { findPointFaults } from '../../crypto/points.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { MAX_ROLL_ENTRIES, MAX_TOTAL_WEIGHT } from '../limits.ts'
import type { RollEntry } from '../types.ts'
import { compareCredentials } from './credential-order.ts'
import { type FlatRoll, type RollRejection, STREAM_CHUNK_VOTERS, streamRoll } from './roll-stream.ts'

const NEUTRAL = /* @__PURE__ */ encodePoint(IDENTITY)

export interface HashedRoll extends FlatRoll {
  /** The roll's hash, computed as Belenios hashes its public credentials. */
  readonly hash: Uint8Array
}

/**
 * Writes a roll as a sorted list. With `weighted`, every line has a weight; otherwise no line has a weight,
 * and all weights must be 1.
 */
export function publicCredentialsJson(entries: readonly RollEntry[], weighted: boolean): string {
  assert(weighted || entries.every(({ weight }) => weight === 1n), 'a roll without weights has weights of 1')
  const lines = [...entries]
    .sort((a, b) => compareCredentials(a.credential, b.credential))
    .map(({ credential, weight }) => `"${toHex(credential)}${weighted ? `,${weight}` : ''}"`)
  return `[${lines.join(',')}]`
}

/** Parses a roll from its canonical JSON, and checks that every credential is a point of the subgroup. */
export function parsePublicCredentials(
  json: string,
  leastWeight: 0n | 1n = 1n,
): Result<{ readonly entries: readonly RollEntry[]; readonly weighted: boolean }, RollRejection> {
  const roll = parseRoll(json, leastWeight)
  return roll.ok ? ok({ entries: rollEntries(roll.value), weighted: roll.value.isWeighted }) : roll
}

/** Returns a roll's entries from index `from` up to `to`, with an object for each. */
export function rollEntries(roll: FlatRoll, from = 0, to: number = roll.voters): readonly RollEntry[] {
  const entries: RollEntry[] = []
  for (let index = from; index < Math.min(to, roll.voters); index++)
    entries.push({
      credential: roll.credentials.slice(index * POINT_BYTES, (index + 1) * POINT_BYTES),
      weight: BigInt(roll.weights[index]!),
    })
  return entries
}

/** Sorts entries, and packs them into a roll. */
export function flatRoll(entries: readonly RollEntry[], isWeighted: boolean): FlatRoll {
  const sorted = entries.toSorted((a, b) => compareCredentials(a.credential, b.credential))
  return {
    voters: sorted.length,
    isWeighted,
    totalWeight: sumBigInts(sorted, ({ weight }) => weight),
    credentials: concatAll(sorted.map(({ credential }) => credential)),
    weights: Float64Array.from(sorted, ({ weight }) => Number(weight)),
  }
}

/** Returns a roll with the hash of its JSON. Never holds the whole JSON in memory. */
export function hashedRoll(roll: FlatRoll): HashedRoll {
  let hash = runningSha256().with('[')
  for (let from = 0; from < roll.voters; from += STREAM_CHUNK_VOTERS) {
    const json = publicCredentialsJson(rollEntries(roll, from, from + STREAM_CHUNK_VOTERS), roll.isWeighted)
    hash = hash.with(`${from === 0 ? '' : ','}${json.slice(1, -1)}`)
  }
  return { ...roll, hash: hash.with(']').digest() }
}

/**
 * Like {@link parsePublicCredentials}, but suits very large rolls, because it keeps no string, object or
 * bigint per voter.
 */
export function parseRoll(json: string, leastWeight: 0n | 1n = 1n): Result<FlatRoll, RollRejection> {
  // A character outside ASCII takes several bytes, but the roll is refused at the first of them.
  const read = (at: number, length: number): Uint8Array =>
    utf8(json.slice(at, at + length)).subarray(0, length)
  const roll = scanRoll({ length: json.length, read }, Number(leastWeight))
  if (!roll.ok) return roll

  const { voters, credentials, totalWeight } = roll.value
  for (let from = 0; from < voters; from += STREAM_CHUNK_VOTERS) {
    const chunk = credentials.subarray(from * POINT_BYTES, (from + STREAM_CHUNK_VOTERS) * POINT_BYTES)
    const refused = findCredentialFault(
      chunk,
      from,
      from === 0 ? undefined : credentialAt(roll.value, from - 1),
    )
    if (refused !== undefined) return refused
  }
  return findWeightFault(totalWeight) ?? roll
}

export function findWeightFault(totalWeight: bigint): Result<never, RollRejection> | undefined {
  return totalWeight > MAX_TOTAL_WEIGHT
    ? refuse('roll-weight', `a total weight of ${totalWeight}, at most ${MAX_TOTAL_WEIGHT}`)
    : undefined
}

/**
 * Finds the index of a credential on the roll; undefined if the roll does not list it. Safe for untrusted
 * bytes.
 */
export function placeOnRoll({ voters, credentials }: FlatRoll, credential: Uint8Array): number | undefined {
  if (credential.length !== POINT_BYTES) return undefined
  let low = 0
  let high = voters
  while (low < high) {
    const middle = (low + high) >>> 1
    const order = compareCredentials(credentials, credential, middle * POINT_BYTES)
    if (order === 0) return middle
    if (order < 0) low = middle + 1
    else high = middle
  }
  return undefined
}

function credentialAt({ credentials }: FlatRoll, index: number): Uint8Array {
  return credentials.subarray(index * POINT_BYTES, (index + 1) * POINT_BYTES)
}

/** Reads a roll without checking its credentials or its total weight. */
function scanRoll(json: ByteSource, leastWeight: number): Result<FlatRoll, RollRejection> {
  const room = Math.min(Math.floor(json.length / (2 * POINT_BYTES + 3)), MAX_ROLL_ENTRIES)
  const credentials = new Uint8Array(room * POINT_BYTES)
  const weights = new Float64Array(room)
  let voters = 0
  let totalWeight = 0n
  let isWeighted = false

  for (const chunk of streamRoll(json, leastWeight)) {
    if (!chunk.ok) return chunk
    credentials.set(chunk.value.credentials, voters * POINT_BYTES)
    weights.set(chunk.value.weights, voters)
    voters += chunk.value.voters
    totalWeight += chunk.value.totalWeight
    isWeighted ||= chunk.value.isWeighted
  }

  return ok({
    voters,
    isWeighted: isWeighted && voters > 0,
    totalWeight,
    credentials: credentials.subarray(0, voters * POINT_BYTES),
    weights: weights.subarray(0, voters),
  })
}

/**
 * Returns a refusal for the first credential that is outside the subgroup, is the neutral element, or does
 * not sort after the previous credential. This check takes much longer than parsing the roll. `line` is the
 * number of lines before these credentials, and `last` is the credential on the last of those lines.
 */
export function findCredentialFault(
  credentials: Uint8Array,
  line: number,
  last: Uint8Array | undefined,
): Result<never, RollRejection> | undefined {
  const points = splitBytes(credentials, POINT_BYTES)
  const refusals = areInSubgroup(credentials) ? [] : findPointFaults(points)

  let before = last
  for (const [i, credential] of points.entries()) {
    const location = `line ${line + i + 1}`
    const rejection = refusals[i]
    if (rejection !== undefined) return refuse(rejection.code, `${location}: ${rejection.detail}`)
    if (equalBytes(credential, NEUTRAL)) return refuse('roll-malformed', `${location} is the neutral element`)
    const order = before === undefined ? -1 : compareCredentials(before, credential)
    if (order === 0) return refuse('roll-duplicate', `${location} repeats a credential`)
    if (order > 0) return refuse('roll-unsorted', `${location} is out of order`)
    before = credential
  }
  return undefined
}

/**
 * Whether all points are in the subgroup. For thousands of points, this takes half the time of checking each
 * point (docs/specification/accelerators.md).
 */
function areInSubgroup(points: Uint8Array): boolean {
  const pairs = points.length % (2 * POINT_BYTES) === 0 ? points : concat(points, NEUTRAL)
  return bulkFor(pairs.length / (2 * POINT_BYTES)).sumsOfPairs(pairs, [], 'subgroup') !== undefined
}
