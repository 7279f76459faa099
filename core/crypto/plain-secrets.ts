/**
 * Computes sums of points multiplied by secret scalars, using the noble-curves library. This is the fallback
 * for JavaScript engines that cannot run the kernel for secrets. The sequence of operations is the same for
 * every scalar. The code is still not constant-time, because the time of a single BigInt operation may depend
 * on its operands (see the README of noble-curves).
 */
import { assert } from '../base/assert.ts'
import { IDENTITY, ORDER, type Point } from './group.ts'

/**
 * The sum [k1]P1 + [k2]P2 + ... for secret scalars in 0..q-1. The points and the number of terms are public,
 * and all points are in the subgroup.
 */
export type SecretSum = readonly (readonly [point: Point, scalar: bigint])[]

/**
 * Computes a list of `SecretSum`s. The two implementations, `plainSecretSums` and
 * `core/crypto/kernel/secret-kernel.ts`, give the same points.
 */
export type SecretSums = (sums: readonly SecretSum[]) => readonly Point[]

export const plainSecretSums: SecretSums = (sums) =>
  sums.map((terms) => terms.reduce((sum, [point, scalar]) => sum.add(multiplyPlain(point, scalar)), IDENTITY))

function multiplyPlain(point: Point, scalar: bigint): Point {
  assertReduced(scalar)
  // Noble refuses the scalar 0. Multiply by 1 instead, so that the time does not reveal that a vote or
  // another secret scalar is 0.
  const product = point.multiply(scalar === 0n ? 1n : scalar)
  return scalar === 0n ? IDENTITY : product
}

export function assertReduced(scalar: bigint): void {
  assert(scalar >= 0n && scalar < ORDER, 'a scalar is reduced modulo the order')
}

/**
 * Multiplies long lists of points by secret scalars in 0..q-1. Lists of points are encoded and concatenated.
 * They are public, and must be in the subgroup.
 */
export interface BulkSecrets {
  /**
   * Computes the points [scalars[0][i]]bases[0] + [scalars[1][i]]bases[1] + ... + plus[i]. There are one to
   * four bases.
   */
  ofBases(bases: readonly Point[], scalars: readonly (readonly bigint[])[], plus?: Uint8Array): Uint8Array
  /** Computes [scalars[0]]points[0] + [scalars[1]]points[1] + ... */
  sum(points: Uint8Array, scalars: readonly bigint[]): Point
  /** Computes the list of all [key]points[i], and the list of all [nonces[i]]points[i]. */
  powers(points: Uint8Array, key: bigint, nonces: readonly bigint[]): readonly [Uint8Array, Uint8Array]
}

/** The steps of {@link BulkSecrets} that need no secret, and run on the faster `GroupArithmetic`. */
export interface PublicWork {
  coordinates(points: Uint8Array): Uint8Array
  quarters(points: Uint8Array): readonly Uint8Array[]
}
