/**
 * Derives the points h, h_1, h_2, ... from which shuffle proofs build their commitments (specification 6).
 * The points come from hashes, so no discrete logarithm between two of them, or between one of them and g, is
 * known. All elections use the same points.
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { unwrap } from '../../base/result.ts'
import { bulkFor } from '../../crypto/bulk.ts'
import { encodePoints, GENERATOR, IDENTITY, type Point } from '../../crypto/group.ts'
import { sha256Hex } from '../../crypto/hash.ts'
import { decodePoint } from '../../crypto/points.ts'
import { chunkIn, chunksOf, scalarWords, WORD_BYTES } from './record-list.ts'

export interface ShuffleGenerators {
  readonly h: Point
  /** The encodings of h_1 to h_N, one after the other. */
  readonly points: Uint8Array
}

/** Cache of the generators computed so far. */
let cached: ShuffleGenerators | undefined

/** Returns h and h_1 to h_count. */
export function getGenerators(count: number): ShuffleGenerators {
  cached ??= { h: unwrap(decodePoint(deriveGenerators(-1, 0))), points: new Uint8Array() }
  const { h } = cached

  const start = cached.points.length / WORD_BYTES
  if (start < count) {
    const more = chunksOf(count - start).map(([from, to]) => deriveGenerators(start + from, start + to))
    const points = concatAll([encodePoints([IDENTITY, GENERATOR, h]), cached.points, ...more])
    assert(areDifferent(points), 'the generators differ from each other and from g')
    cached = { h, points: points.subarray(3 * WORD_BYTES) }
  }
  return { h, points: chunkIn(cached.points, [0, count]) }
}

/** Returns the encodings of all h_i that this thread has derived. */
export function knownGenerators(): Uint8Array {
  return cached?.points ?? new Uint8Array()
}

/** Takes the {@link knownGenerators} of another thread of this process, instead of deriving them again. */
export function adoptGenerators(points: Uint8Array): void {
  if (points.length > knownGenerators().length) cached = { h: getGenerators(0).h, points }
}

/** Whether points differ already in their first eight bytes. */
function areDifferent(points: Uint8Array): boolean {
  const view = new DataView(points.buffer, points.byteOffset)
  const starts = new BigUint64Array(points.length / WORD_BYTES).map((_, i) =>
    view.getBigUint64(i * WORD_BYTES),
  )
  return starts.sort().every((start, i) => start !== starts[i + 1])
}

/**
 * Derives the generators with indexes from..to-1, where h has index -1. For each generator, reads a hash as
 * an integer and increments it until it encodes a curve point. The generator is 8 times that point.
 */
function deriveGenerators(from: number, to: number): Uint8Array {
  const bulk = bulkFor(to - from)
  const numbers = Array.from(
    { length: to - from },
    (_, i) => BigInt(`0x${sha256Hex(`ggen|${from + i}`)}`) >> 2n,
  )

  for (let missing = [...numbers.keys()]; missing.length > 0;) {
    const areFound = bulk.areOnCurve(scalarWords(missing.map((i) => numbers[i]!)))
    missing = missing.filter((_, at) => !areFound[at])
    for (const i of missing) numbers[i]! += 1n
  }

  return bulk.addRows([{ points: scalarWords(numbers), weight: 8n }])
}
