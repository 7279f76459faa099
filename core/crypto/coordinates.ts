/**
 * Encodes points as their affine coordinates x and y, each 32 bytes little-endian. Unlike the usual 32-byte
 * encoding of a point, this format can be decoded without computing a square root.
 */
import { ed25519 } from '@noble/curves/ed25519.js'
import { concatAll, littleEndian, toBigEndian } from '../base/bytes.ts'
import type { Point } from './group.ts'

const { p: P, d: D } = ed25519.Point.CURVE()
const FIELD_BYTES = 32
export const COORDINATES_BYTES: number = 2 * FIELD_BYTES

/** Encodes the coordinates of several points, with a single field inversion. */
export function encodeCoordinates(points: readonly Point[]): Uint8Array {
  const { Fp } = ed25519.Point
  const inverses = Fp.invertBatch(points.map(({ Z }) => Z))
  return concatAll(
    points.flatMap(({ X, Y }, index) =>
      [X, Y].map((coordinate) => toBigEndian(Fp.mul(coordinate, inverses[index]!), FIELD_BYTES).reverse()),
    ),
  )
}

/**
 * Decodes coordinates; undefined if a coordinate is not below p or a point is not on the curve. The points
 * may be outside the subgroup.
 */
export function decodeCoordinates(bytes: Uint8Array): readonly Point[] | undefined {
  if (bytes.length % COORDINATES_BYTES !== 0) return undefined

  const points: Point[] = []
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  for (let at = 0; at < bytes.length; at += COORDINATES_BYTES) {
    const x = littleEndian(view, at)
    const y = littleEndian(view, at + FIELD_BYTES)
    if (x >= P || y >= P) return undefined
    const xx = (x * x) % P
    const yy = (y * y) % P
    // -x^2 + y^2 = 1 + d x^2 y^2 (RFC 8032, 5.1)
    if ((yy - xx - 1n - D * xx * yy) % P !== 0n) return undefined
    points.push(ed25519.Point.fromAffine({ x, y }))
  }
  return points
}
