/**
 * Decodes and fully validates public points, and computes sums of their multiples. Uses the fastest
 * arithmetic that this JavaScript engine supports.
 */
import { fromHex } from '../base/bytes.ts'
import { ok, type Result, refuse } from '../base/result.ts'
import type { GroupArithmetic } from './arithmetic.ts'
import { decodeCoordinates } from './coordinates.ts'
import {
  POINT_BYTES,
  type Point,
  type PointRejection,
  refuseLength,
  refuseMalformed,
  refuseOutsideSubgroup,
} from './group.ts'
import { loadKernel, startKernel } from './kernel/start.ts'
import { createPlainArithmetic } from './plain-arithmetic.ts'
import { GOOD_POINT, MALFORMED_POINT } from './point-validity.ts'

let chosen: GroupArithmetic | undefined
let start = startKernel

/**
 * Returns the `GroupArithmetic` implementation that this process uses: the WebAssembly kernel if it is
 * available, otherwise plain BigInt. Both give the same results.
 */
export function arithmetic(): GroupArithmetic {
  chosen ??= start() ?? createPlainArithmetic()
  return chosen
}

/**
 * Loads the kernel in a web page. Call this before working on many proofs. Outside a browser, this does
 * nothing.
 */
export async function loadArithmetic(): Promise<void> {
  chosen = (await loadKernel()) ?? chosen
}

/** Sets the function with which {@link arithmetic} starts the kernel. */
export function provideKernel(from: () => GroupArithmetic | undefined): void {
  start = from
  chosen = undefined
}

/**
 * Decodes 32 big-endian bytes to a point. The encoding must be canonical, and the point must be on the curve
 * and in the prime-order subgroup.
 */
export function decodePoint(bytes: Uint8Array): Result<Point, PointRejection> {
  if (bytes.length !== POINT_BYTES) return refuseLength(bytes)
  const point = arithmetic().decode(bytes)
  if (point === 'malformed') return refuseMalformed()
  return point === 'outside' ? refuseOutsideSubgroup() : ok(point)
}

/**
 * Decodes concatenated points with the checks of {@link decodePoint}. Returns undefined if any point fails.
 */
export function decodePoints(encoded: Uint8Array): readonly Point[] | undefined {
  const by = arithmetic()
  if (!by.check(encoded).every((validity) => validity === GOOD_POINT)) return undefined
  const coordinates = by.coordinates(encoded)
  return coordinates && decodeCoordinates(coordinates)
}

/**
 * Returns for each point the reason why {@link decodePoint} would refuse it, or undefined for a valid point.
 * This is faster than decoding the points one by one.
 */
export function findPointFaults(points: readonly Uint8Array[]): readonly (PointRejection | undefined)[] {
  const encoded = new Uint8Array(points.length * POINT_BYTES)
  for (const [i, point] of points.entries())
    if (point.length === POINT_BYTES) encoded.set(point, i * POINT_BYTES)
  return arithmetic()
    .check(encoded)
    .map((validity, i) => {
      const point = points[i]!
      if (point.length !== POINT_BYTES) return refuseLength(point).error
      if (validity === MALFORMED_POINT) return refuseMalformed().error
      return validity === GOOD_POINT ? undefined : refuseOutsideSubgroup().error
    })
}

/** Decodes 64 hexadecimal digits to a point, with the checks of {@link decodePoint}. */
export function pointFromHex(text: string): Result<Point, PointRejection> {
  const bytes = fromHex(text, POINT_BYTES)
  return bytes === undefined
    ? refuse('point-malformed', 'a point is 64 lower-case hexadecimal digits')
    : decodePoint(bytes)
}

/** Computes [k1]P1 + [k2]P2 + ... for public scalars in 0..q-1. */
export function linearCombination(terms: readonly (readonly [Point, bigint])[]): Point {
  return arithmetic().combination(terms)
}
