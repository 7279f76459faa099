/**
 * Polynomials over Z_q and the commitments to their coefficients (specification 4.6.4 to 4.6.6). The
 * coefficients a_0, a_1, ... begin with the constant term, and their commitments are A_k = g^(a_k). A dealer
 * (the member that chose a polynomial) evaluates it with {@link polynomialAt}; all other parties evaluate the
 * commitments with {@link commitmentAt}.
 */
import { assert, concat } from '../../base/index.ts'
import {
  encodePoint,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  multiplySecrets,
  type Point,
} from '../../crypto/index.ts'

export function coefficientPoints(polynomial: readonly bigint[]): readonly Point[] {
  return multiplySecrets(polynomial.map((coefficient) => [[GENERATOR, coefficient]]))
}

export function coefficientBytes(points: readonly Point[]): Uint8Array {
  return concat(...points.map(encodePoint))
}

export function polynomialAt(polynomial: readonly bigint[], index: number): bigint {
  const x = BigInt(index)
  return polynomial.reduceRight((sum, coefficient) => modOrder(sum * x + coefficient), 0n)
}

/**
 * Computes g^f(index) from the commitments to the coefficients of f, for public points only. Horner's rule
 * needs only small exponents, so it is twenty times as fast as a sum of multiples.
 */
export function commitmentAt(coefficients: readonly Point[], index: number): Point {
  const x = BigInt(index)
  return coefficients.reduceRight((sum, coefficient) => multiply(sum, x).add(coefficient), IDENTITY)
}

/**
 * Multiplies the k-th commitments of all dealers, for each k. The products commit to the sum of all
 * polynomials. The first product is the members' joint public key.
 */
export function combinedCoefficients(all: readonly (readonly Point[])[]): readonly Point[] {
  const [first = [], ...others] = all
  assert(
    others.every(({ length }) => length === first.length),
    'every dealer has threshold many coefficients',
  )
  return first.map((point, k) => others.reduce((product, list) => product.add(list[k]!), point))
}
