/**
 * Helpers for *eighths*. If A is a point in the prime-order subgroup, its eighth is the unique point P in
 * that subgroup with [8]P = A.
 *
 * An eighth proves that A is in the subgroup: because 8 is the cofactor of edwards25519, [8]P is in the
 * subgroup for every point P on the curve (docs/specification/accelerators.md).
 */
import { ed25519 } from '@noble/curves/ed25519.js'
import { modOrder, type Point } from './group.ts'

const EIGHTH = ed25519.Point.Fn.inv(8n)

/**
 * Computes k/8 modulo q, so that [k/8]P is the eighth of [k]P. k may be secret: the timing is that of any
 * other product modulo q.
 */
export function eighthOf(scalar: bigint): bigint {
  return modOrder(scalar * EIGHTH)
}

/** Computes [8]P by three doublings. */
export function octupled(point: Point): Point {
  return point.double().double().double()
}

/**
 * The eighth of g, written as a constant. Computing it would delay the start of each process and thread by
 * some milliseconds.
 */
export const GENERATOR_EIGHTH: Point = ed25519.Point.fromAffine({
  x: 0x4eb72f3f02280cf0d1d75f2fcdcf7317f692b1132ab5c126ad8448dc83f6f334n,
  y: 0x3d9390a2c053afc0dea48c9001849191a146a16791732e2f35d1e156463d379bn,
})
