/**
 * Implements the `ProofBatch` interface with BigInt arithmetic. This is the fallback if the kernel is
 * unavailable, and tests use it as a reference for the kernel.
 */
import { pippenger } from '@noble/curves/abstract/curve.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import { assert } from '../base/assert.ts'
import { bigEndian, concatAll, equalBytes, littleEndian, toBase64, toHex, utf8 } from '../base/bytes.ts'
import { sumOf } from '../base/collections.ts'
import type {
  BatchGroup,
  BatchMessage,
  BatchPlan,
  BatchProof,
  BatchRecord,
  MessagePart,
  ProofBatch,
  WithProofBatch,
} from './batch.ts'
import { batchPoints } from './batch-size.ts'
import { COORDINATES_BYTES, decodeCoordinates, encodeCoordinates } from './coordinates.ts'
import { octupled } from './eighths.ts'
import {
  encodePoint,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  ORDER,
  POINT_BYTES,
  type Point,
} from './group.ts'
import { sha256 } from './hash.ts'
import { MAX_BATCH_POINTS } from './limits.ts'
import type { Random } from './random.ts'
import { drawWeights, WEIGHT_BYTES } from './weights.ts'

export const withPlainBatch: WithProofBatch = (groups, random, work) => work(createBatch(groups, random))

/**
 * A record's points, and whether the record passes all checks except its equations. `points` is undefined if
 * the coordinates sent with the record are invalid.
 */
interface Opened {
  readonly points: readonly Point[] | undefined
  readonly isFaithful: boolean
}

function createBatch(groups: readonly BatchGroup[], random: Random): ProofBatch {
  const stored = sumOf(groups, ({ plan, records }) => batchPoints(plan, records.length))
  assert(stored <= MAX_BATCH_POINTS, 'a batch has at most MAX_BATCH_POINTS points')

  const opened = groups.map(({ plan, records }) =>
    records.map((record): Opened => {
      const points = openRecord(plan, record)
      return {
        points,
        isFaithful: points !== undefined && isFaithfulRecord(plan, record.bytes, points),
      }
    }),
  )

  let weighed: readonly (WeightedRecord | undefined)[] | undefined
  return {
    isFaithful: opened.flat().map(({ isFaithful }) => isFaithful),
    vanishes: (indexes) => {
      weighed ??= groups.flatMap((group, index) => weighRecords(group, opened[index]!, random))
      const chosen = indexes.map((index) => {
        const record = weighed?.[index]
        assert(record !== undefined, 'only faithful records are added up')
        return record
      })
      return [0, 1].every((half) => isNeutralSum(chosen.map((terms) => terms[half]!)))
    },
    sums: (weights) => {
      const [group, ...others] = groups
      assert(group !== undefined && others.length === 0, 'only the ciphertexts of one plan are added up')
      assert(weights.length === group.records.length, 'every record has a weight')
      return encodeCoordinates(
        ciphertextIndexes(group.plan).map((place) => sumWeighted(opened[0]!, place, weights)),
      )
    },
  }
}

/** Lists the places of both halves of the ciphertexts that a record contains. */
function ciphertextIndexes({ written }: BatchPlan): readonly number[] {
  const places = new Set(written.map(({ place }) => place))
  return [...places].filter((place) => places.has(place ^ 1)).sort((a, b) => a - b)
}

function sumWeighted(opened: readonly Opened[], place: number, weights: readonly bigint[]): Point {
  return weights.reduce((sum, weight, index) => {
    return weight === 0n ? sum : sum.add(multiply(opened[index]!.points![place]!, weight))
  }, IDENTITY)
}

function openRecord(
  { recordBytes, points, sums }: BatchPlan,
  { bytes, eighths }: BatchRecord,
): readonly Point[] | undefined {
  assert(bytes.length === recordBytes, 'a record has the length of its plan')
  assert(
    eighths.length === points * COORDINATES_BYTES,
    'a record comes with as many points as its plan defines',
  )

  const decoded = decodeCoordinates(eighths)
  if (decoded === undefined) return undefined
  const octuples = decoded.map(octupled)
  const added = sums.flatMap(([from, to]) => [
    addRange(octuples, [from, to]),
    addRange(octuples, [from + 1, to]),
  ])
  return [...octuples, ...added]
}

function addRange(points: readonly Point[], [from, to]: readonly [number, number]): Point {
  let sum = points[from]!
  for (let place = from + 2; place < to; place += 2) sum = sum.add(points[place]!)
  return sum
}

function isFaithfulRecord(
  { written, messages, signature, equations }: BatchPlan,
  record: Uint8Array,
  points: readonly Point[],
): boolean {
  const encodings = points.map(encodePoint)
  return (
    written.every(({ place, at }) => equalBytes(record.subarray(at, at + POINT_BYTES), encodings[place]!)) &&
    [signature, ...equations].every(
      ({ challenge, response }) => scalarAt(record, challenge) < ORDER && scalarAt(record, response) < ORDER,
    ) &&
    haveChallenges(messages, record, encodings)
  )
}

function haveChallenges(
  messages: readonly BatchMessage[],
  record: Uint8Array,
  encodings: readonly Uint8Array[],
): boolean {
  const hashes: Uint8Array[] = []
  for (const { parts, challenges } of messages) {
    const hash = hashParts(
      parts,
      record,
      (place) => encodings[place]!,
      (message) => hashes[message]!,
    )
    hashes.push(hash)
    const sum = challenges.reduce((total, at) => total + scalarAt(record, at), 0n)
    if (challenges.length > 0 && modOrder(bigEndian(hash)) !== modOrder(sum)) return false
  }
  return true
}

/**
 * Computes the SHA-256 of a message that consists of these parts. `encoding` gives the encodings of points,
 * `hash` the hashes of earlier messages.
 */
function hashParts(
  parts: readonly MessagePart[],
  record: Uint8Array,
  encoding: (place: number) => Uint8Array,
  hash: (message: number) => Uint8Array,
): Uint8Array {
  const writePart = (part: MessagePart): Uint8Array => {
    if ('bytes' in part) return part.bytes
    if ('point' in part) return utf8(toHex(encoding(part.point)))
    return utf8('scalar' in part ? scalarAt(record, part.scalar).toString() : toBase64(hash(part.hash)))
  }
  return sha256(concatAll(parts.map(writePart)))
}

export function hashPlainText({ written, messages, text = [] }: BatchPlan, record: Uint8Array): Uint8Array {
  const offsets = new Map(written.map(({ place, at }) => [place, at]))
  const encoding = (place: number): Uint8Array => {
    const at = offsets.get(place)
    assert(at !== undefined, 'a text has no points but written ones')
    return record.subarray(at, at + POINT_BYTES)
  }
  const hashMessage = (parts: readonly MessagePart[]): Uint8Array =>
    hashParts(parts, record, encoding, (message) => hashMessage(messages[message]!.parts))
  return hashMessage(text)
}

function scalarAt(record: Uint8Array, at: number): bigint {
  return littleEndian(new DataView(record.buffer, record.byteOffset), at)
}

/** Maps each point to its scalar. The scalars are not reduced. */
type Terms = Map<Point, bigint>

/** A record's terms in each of the two sums that `ProofBatch.vanishes` checks. */
type WeightedRecord = readonly [Terms, Terms]

function weighRecords(
  { plan: { signature, equations }, key, records }: BatchGroup,
  opened: readonly Opened[],
  random: Random,
): readonly (WeightedRecord | undefined)[] {
  const signatures = Math.ceil(records.length / 2)
  const weights = drawWeights(random, signatures + records.length * equations.length)
  return records.map(({ bytes }, index) => {
    const { points, isFaithful } = opened[index]!
    if (points === undefined || !isFaithful) return undefined

    const sums: WeightedRecord = [new Map(), new Map()]
    const weigh = (weight: bigint, { challenge, response }: BatchProof): readonly [c: bigint, r: bigint] => [
      weight * scalarAt(bytes, challenge),
      weight * scalarAt(bytes, response),
    ]

    const signatureSum = sums[index % 2]!
    const weight = scalarAt(weights, (index >> 1) * WEIGHT_BYTES)
    const [challenge, response] = weigh(weight, signature)
    addTerm(signatureSum, points[1]!, weight)
    addTerm(signatureSum, points[0]!, -challenge)
    addTerm(signatureSum, GENERATOR, -response)

    for (const [i, { commitment, of, value, ...proof }] of equations.entries()) {
      const weight = scalarAt(weights, (signatures + index * equations.length + i) * WEIGHT_BYTES)
      const [challenge, response] = weigh(weight, proof)
      for (const [half, sum] of sums.entries()) {
        addTerm(sum, points[commitment + half]!, weight)
        for (let place = of[0]; place < of[1]; place += 2) addTerm(sum, points[place + half]!, -challenge)
        addTerm(sum, half === 0 ? GENERATOR : key, -response)
      }
      addTerm(sums[1], GENERATOR, challenge * BigInt(value))
    }
    return sums
  })
}

function addTerm(terms: Terms, point: Point, scalar: bigint): void {
  terms.set(point, (terms.get(point) ?? 0n) + scalar)
}

function isNeutralSum(records: readonly Terms[]): boolean {
  const merged: Terms = new Map()
  for (const terms of records) for (const [point, scalar] of terms) addTerm(merged, point, scalar)
  const sum = pippenger(ed25519.Point, [...merged.keys()], [...merged.values()].map(modOrder))
  return sum.equals(IDENTITY)
}
