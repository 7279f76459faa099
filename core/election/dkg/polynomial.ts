/**
 * Creates, verifies and encodes the public part of a dealer's polynomial (specification 4.6.4). A dealer is a
 * trustee that sends out shares in the key ceremony. The public part has the commitments to the coefficients,
 * and two signatures. The first signs the commitments. The second signs the commitments and all members'
 * certificates, so the members can check that they all saw the same certificates.
 *
 * This differs from the specification in two ways:
 * - A dealer does not publish the field `polynomial`, which holds the polynomial encrypted with the dealer's
 *   own key. The dealer can derive the polynomial again from its seed.
 * - A commitment must not be the neutral element.
 */
import { assert } from '../../base/assert.ts'
import { concat } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { POINT_BYTES, type Point } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { compactForm } from '../formats/compact.ts'
import { isIntegerIn } from '../formats/json.ts'
import { MAX_TRUSTEES } from '../limits.ts'
import { signMessage, verifyMessage } from '../proofs/schnorr.ts'
import { coefficientBytes, coefficientPoints } from './coefficients.ts'
import { writeCertificateMessages, writeCoefficients, writeSeenCertificates } from './messages.ts'
import type { CeremonyKeys, PolynomialPlace, PublicPolynomial } from './types.ts'

const SIGNATURES = compactForm('pair of signatures', 'polynomial-malformed', {
  signature: 'proof',
  certificatesSignature: 'proof',
})

/**
 * Creates the public part of a polynomial. `polynomial` has `threshold` coefficients in 1..q-1, the constant
 * coefficient first.
 */
export function createPublicPolynomial(
  { context, certificates, index }: PolynomialPlace,
  keys: CeremonyKeys,
  polynomial: readonly bigint[],
  random: Random,
): PublicPolynomial {
  assert(certificates.length === context.size && index >= 1 && index <= context.size, 'a dealer is a member')
  assert(polynomial.length === context.threshold, 'a polynomial has threshold many coefficients')
  assert(
    polynomial.every((coefficient) => coefficient > 0n),
    'no coefficient is zero',
  )

  const coefficients = coefficientPoints(polynomial)
  const messages = writeCertificateMessages(context, certificates)
  return {
    coefficients,
    signature: signMessage(keys.signing, writeCoefficients(coefficients), random),
    certificatesSignature: signMessage(keys.signing, writeSeenCertificates(messages, coefficients), random),
  }
}

/**
 * Verifies that there are `threshold` coefficients, none of them neutral, and that the dealer made both
 * signatures. Never throws.
 */
export function verifyPublicPolynomial(
  { context, certificates, index }: PolynomialPlace,
  polynomial: PublicPolynomial,
): Result<void, CodedError<'polynomial-invalid'>> {
  const { coefficients, signature, certificatesSignature } = polynomial
  const dealer = certificates[index - 1]
  if (dealer === undefined || certificates.length !== context.size)
    return refuse('polynomial-invalid', `no dealer ${index} among ${certificates.length} certificates`)

  if (coefficients.length !== context.threshold)
    return refuse(
      'polynomial-invalid',
      `${coefficients.length} coefficients for threshold ${context.threshold}`,
    )
  if (coefficients.some((point) => point.is0()))
    return refuse('polynomial-invalid', 'a coefficient is the neutral element')

  if (!verifyMessage(dealer.verification, writeCoefficients(coefficients), signature))
    return refuse('polynomial-invalid', "the coefficients' signature does not verify")
  const text = writeSeenCertificates(writeCertificateMessages(context, certificates), coefficients)
  return verifyMessage(dealer.verification, text, certificatesSignature)
    ? ok(undefined)
    : refuse('polynomial-invalid', 'the signature over certificates and coefficients does not verify')
}

/** Encodes a polynomial in 128 + 32 * threshold bytes: both signatures, then the coefficients. */
export function encodePublicPolynomial(polynomial: PublicPolynomial): Uint8Array {
  return concat(SIGNATURES.encode(polynomial), coefficientBytes(polynomial.coefficients))
}

/**
 * Decodes a polynomial. Checks that its points are in the group and that its scalars are less than the group
 * order. Does not verify its signatures.
 */
export function decodePublicPolynomial(
  bytes: Uint8Array,
): Result<PublicPolynomial, CodedError<'polynomial-malformed'>> {
  const count = (bytes.length - SIGNATURES.bytes) / POINT_BYTES
  if (!isIntegerIn(count, 1, MAX_TRUSTEES))
    return refuse(
      'polynomial-malformed',
      `${bytes.length} bytes are not those of 1 to ${MAX_TRUSTEES} points`,
    )

  const signatures = SIGNATURES.decode(bytes.subarray(0, SIGNATURES.bytes))
  if (!signatures.ok) return signatures

  const coefficients: Point[] = []
  for (const encoded of splitBytes(bytes.subarray(SIGNATURES.bytes), POINT_BYTES)) {
    const point = decodePoint(encoded)
    if (!point.ok)
      return refuse('polynomial-malformed', `coefficient ${coefficients.length + 1}: ${point.error.detail}`)
    coefficients.push(point.value)
  }
  return ok({ coefficients, ...signatures.value })
}
