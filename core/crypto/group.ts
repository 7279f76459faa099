/**
 * Implements the Ed25519 group as Belenios uses it (specification section 5.2.1): the prime-order subgroup of
 * edwards25519. The specification uses multiplicative notation, while this code uses additive notation.
 *
 * An *encoded point* is 32 big-endian bytes: the encoding of RFC 8032 in reverse order. As text, a point is
 * those bytes written as 64 hexadecimal digits. A point from an untrusted source must be canonical (y < p,
 * and no sign bit if x = 0), on the curve, and in the subgroup ([q]P = 0). `decodePoint` always checks all
 * three (T06).
 *
 * Use these functions for public data only, because their running time depends on the scalars. To multiply by
 * a secret scalar, use `secrets.ts`.
 */
import { ed25519 } from '@noble/curves/ed25519.js'
import { assert } from '../base/assert.ts'
import { fromHex, littleEndian, toHex } from '../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../base/result.ts'

/** A point in extended coordinates. Compare points with `.equals`, never with `===`. */
export type Point = InstanceType<typeof ed25519.Point>

/** The order q of the subgroup. */
export const ORDER: bigint = ed25519.Point.Fn.ORDER
/** The generator g. */
export const GENERATOR: Point = ed25519.Point.BASE
export const IDENTITY: Point = ed25519.Point.ZERO
export const POINT_BYTES = 32
export const SCALAR_BYTES = 32

export type PointRejection = CodedError<'point-malformed' | 'point-outside-subgroup'>
export interface RejectedPoint {
  readonly ok: false
  readonly error: PointRejection
}

export function encodePoint(point: Point): Uint8Array {
  return point.toBytes().reverse()
}

/**
 * Decodes 32 big-endian bytes to a point, which must be canonical and on the curve. The caller must still
 * check the subgroup.
 */
export function decodeCurvePoint(bytes: Uint8Array): Result<Point, PointRejection> {
  if (bytes.length !== POINT_BYTES) return refuseLength(bytes)
  try {
    return ok(ed25519.Point.fromBytes(Uint8Array.from(bytes).reverse(), false))
  } catch {
    return refuseMalformed()
  }
}

/** Refuses an encoding of the wrong length. */
export const refuseLength = ({ length }: Uint8Array): RejectedPoint =>
  refuse('point-malformed', `a point has ${POINT_BYTES} bytes, not ${length}`)

/** Refuses 32 bytes that encode no point. */
export const refuseMalformed = (): RejectedPoint =>
  refuse('point-malformed', 'not the canonical encoding of a point on the curve')

export function refuseOutsideSubgroup(): RejectedPoint {
  return refuse('point-outside-subgroup', 'outside the prime-order subgroup')
}

export function pointToHex(point: Point): string {
  return toHex(encodePoint(point))
}

/** Writes several points in hexadecimal, with a single field inversion. */
export function pointsToHex(points: readonly Point[]): readonly string[] {
  const { Fp } = ed25519.Point
  const inverses = Fp.invertBatch(points.map((point) => point.Z))
  return points.map((point, index) => {
    const x = Fp.mul(point.X, inverses[index]!)
    const y = Fp.mul(point.Y, inverses[index]!)
    return (y | ((x & 1n) << 255n)).toString(16).padStart(2 * POINT_BYTES, '0')
  })
}

/** Encodes several points and concatenates them, with a single field inversion. */
export function encodePoints(points: readonly Point[]): Uint8Array {
  return fromHex(pointsToHex(points).join(''))!
}

/** Writes the extended coordinates X, Y, Z and T of several points, 32 bytes little-endian each. */
export function writeCoordinates(points: readonly Point[]): Uint8Array {
  const words = new BigUint64Array(points.length * 16)
  for (const [i, { X, Y, Z, T }] of points.entries())
    for (const [k, coordinate] of [X, Y, Z, T].entries())
      for (let word = 0; word < 4; word++)
        words[16 * i + 4 * k + word] = BigInt.asUintN(64, coordinate >> BigInt(64 * word))
  return new Uint8Array(words.buffer)
}

/** Makes a point from its affine coordinates, x then y, 32 bytes little-endian each. Does not check them. */
export function pointFromCoordinates(bytes: Uint8Array): Point {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  return ed25519.Point.fromAffine({ x: littleEndian(view, 0), y: littleEndian(view, 32) })
}

/** Reduces a number modulo q to 0..q-1. */
export function modOrder(value: bigint): bigint {
  const remainder = value % ORDER
  return remainder < 0n ? remainder + ORDER : remainder
}

/** Computes [k]P for a public k in 0..q-1. The time depends on k. */
export function multiply(point: Point, scalar: bigint): Point {
  assert(scalar >= 0n && scalar < ORDER, 'a scalar is reduced modulo the order')
  return point.multiplyUnsafe(scalar)
}

/**
 * Speeds up later calls of `multiplySecret` with this same point object. Use it only for keys that are used
 * many times, because building the tables takes up to 10 ms.
 */
export function precompute(point: Point): Point {
  if (prepared.has(point)) return point
  prepared.add(point)
  return point.precompute(6)
}

export function isPrecomputed(point: Point): boolean {
  return prepared.has(point)
}

/**
 * The points already passed to `precompute`. Precomputing a point twice would make noble drop its tables and
 * rebuild them.
 */
const prepared = new WeakSet<Point>()
