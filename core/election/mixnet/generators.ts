/**
 * Derives the points h, h_1, h_2, ... from which shuffle proofs build their commitments (specification 4.19).
 * The points come from hashes, so no discrete logarithm between two of them, or between one of them and g, is
 * known. All elections use the same points.
 */
import { assert, bigEndian, concatAll, toBigEndian } from '../../base/index.ts'
import {
  arithmetic,
  encodePoints,
  GENERATOR,
  IDENTITY,
  MALFORMED_POINT,
  POINT_BYTES,
  type Point,
  sha256,
} from '../../crypto/index.ts'

export interface Generators {
  readonly h: Point
  /** h_1 to h_N. */
  readonly points: readonly Point[]
  /** The encodings of h and h_1 to h_N, one after the other. */
  readonly encoded: Uint8Array
}

/** Cache of the generators computed so far, beginning with h. */
let known: { readonly points: readonly Point[]; readonly encoded: Uint8Array } | undefined

/** Returns h and h_1 to h_count. */
export function generators(count: number): Generators {
  let { points, encoded } = known ?? { points: [], encoded: new Uint8Array() }
  if (points.length <= count) {
    const more = createFrom(points.length, count + 1)
    encoded = concatAll([encoded, encodePoints(more)])
    points = [...points, ...more]
    known = { points, encoded }
    const all = concatAll([encodePoints([IDENTITY, GENERATOR]), encoded])
    const names = new Set<string>()
    for (let at = 0; at < all.length; at += POINT_BYTES) names.add(all.subarray(at, at + POINT_BYTES).join())
    assert(names.size * POINT_BYTES === all.length, 'the generators differ from each other and from g')
  }
  return {
    h: points[0]!,
    points: points.slice(1, count + 1),
    encoded: encoded.subarray(0, (count + 1) * POINT_BYTES),
  }
}

/**
 * Derives the generators with indexes from..to-1, where h has index 0. For each generator, reads a hash as an
 * integer and increments it until it encodes a curve point. The generator is 8 times that point.
 */
function createFrom(from: number, to: number): readonly Point[] {
  const numbers = Array.from({ length: to - from }, (_, i) => bigEndian(sha256(`ggen|${from + i - 1}`)) >> 2n)
  const isFound = numbers.map(() => false)
  for (let missing = [...numbers.keys()]; missing.length > 0; missing = missing.filter((i) => !isFound[i])) {
    const verdicts = arithmetic().check(concatAll(missing.map((i) => toBigEndian(numbers[i]!, POINT_BYTES))))
    for (const [at, i] of missing.entries())
      if (verdicts[at] === MALFORMED_POINT) numbers[i]! += 1n
      else isFound[i] = true
  }
  const found = concatAll(numbers.map((number) => toBigEndian(number, POINT_BYTES)))
  const points = arithmetic().addWeighted(
    numbers.map(() => IDENTITY),
    [{ points: found, weight: 8n }],
  )
  assert(points !== undefined, 'the found points are on the curve')
  return points
}
