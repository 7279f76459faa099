/**
 * Evaluates polynomials over Z_q and the commitments to their coefficients (specification 4.6.4 to 4.6.6).
 * The coefficients are a_0, a_1, ..., where a_0 is the constant term. Their commitments are A_k = g^(a_k).
 *
 * The member of the key ceremony that chose a polynomial is called its *dealer*. The dealer evaluates the
 * polynomial with {@link polynomialAt}. Everyone else knows only the commitments, and evaluates them with
 * {@link evaluateCommitments}.
 */
import { assert } from '../../base/assert.ts'
import { concat } from '../../base/bytes.ts'
import { encodePoint, GENERATOR, IDENTITY, modOrder, multiply, type Point } from '../../crypto/group.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'

/** Computes the commitments A_k = g^(a_k). */
export function coefficientPoints(polynomial: readonly bigint[]): readonly Point[] {
  return multiplySecrets(polynomial.map((coefficient) => [[GENERATOR, coefficient]]))
}

export function coefficientBytes(points: readonly Point[]): Uint8Array {
  return concat(...points.map(encodePoint))
}

/**
 * Computes f(index) = a_0 + a_1 index + a_2 index^2 + ... For dealer i and member j, this is the share s_ij.
 */
export function polynomialAt(polynomial: readonly bigint[], index: number): bigint {
  const x = BigInt(index)
  return polynomial.reduceRight((sum, coefficient) => modOrder(sum * x + coefficient), 0n)
}

/**
 * Computes g^f(index), the product of A_k^(index^k) over all k (4.6.5). Use this for public points only. It
 * uses Horner's rule, which needs only small exponents and is twenty times as fast as a general
 * multi-exponentiation.
 */
export function evaluateCommitments(coefficients: readonly Point[], index: number): Point {
  const x = BigInt(index)
  return coefficients.reduceRight((sum, coefficient) => multiply(sum, x).add(coefficient), IDENTITY)
}

/**
 * Multiplies the k-th commitments of all dealers, for each k. The products commit to the sum of all
 * polynomials. The first product is the members' joint public key.
 */
export function combinedCoefficients(dealers: readonly (readonly Point[])[]): readonly Point[] {
  const [first = [], ...others] = dealers
  assert(
    others.every(({ length }) => length === first.length),
    'every dealer has threshold many coefficients',
  )
  return first.map((point, k) => others.reduce((product, commitments) => product.add(commitments[k]!), point))
}
