/**
 * Sums of secret multiples on the points of noble-curves, for engines without the kernel for secrets. All
 * scalars take the same steps, but this is still not constant-time, because BigInt does not promise that for
 * a single step (see the README of noble-curves).
 */
import { assert } from '../base/index.ts'
import { IDENTITY, ORDER, type Point } from './group.ts'

/**
 * The sum [k1]P1 + [k2]P2 + ... for secret scalars in 0..q-1. The points and their number are public, and all
 * points are in the subgroup.
 */
export type SecretSum = readonly (readonly [point: Point, scalar: bigint])[]

/**
 * Computes many sums. Both adapters give the same points; `core/crypto/kernel/secret-kernel.ts` is the other
 * one.
 */
export type SecretSums = (sums: readonly SecretSum[]) => readonly Point[]

export const plainSecretSums: SecretSums = (sums) =>
  sums.map((terms) => terms.reduce((sum, [point, scalar]) => sum.add(multiplyPlain(point, scalar)), IDENTITY))

function multiplyPlain(point: Point, scalar: bigint): Point {
  assertReduced(scalar)
  // Noble refuses the scalar 0. Multiply anyway, so that the time does not reveal a zero choice or branch.
  const product = point.multiply(scalar === 0n ? 1n : scalar)
  return scalar === 0n ? IDENTITY : product
}

export function assertReduced(scalar: bigint): void {
  assert(scalar >= 0n && scalar < ORDER, 'a scalar is reduced modulo the order')
}
