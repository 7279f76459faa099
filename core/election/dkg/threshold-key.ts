/** Computes the public key that a key ceremony has produced (specification 4.6). */
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { IDENTITY, type Point } from '../../crypto/group.ts'
import { decodeJson } from '../formats/json.ts'
import { MAX_TRUSTEES_JSON } from '../limits.ts'
import type { ThresholdParameters } from '../types.ts'
import { coefficientsShape } from './messages.ts'

/**
 * Computes the joint public key of a threshold group: the product of A_z0 over all members z (4.6.4), where
 * A_z0 commits to the constant term of the member's polynomial. Returns a refusal if a commitment cannot be
 * parsed.
 */
export function computeThresholdKey(
  parameters: ThresholdParameters,
): Result<Point, CodedError<'trustees-invalid'>> {
  let key = IDENTITY
  for (const [index, { message }] of parameters.coefficients.entries()) {
    const coefficients = decodeJson(coefficientsShape, message, MAX_TRUSTEES_JSON)
    if (!coefficients.ok)
      return refuse('trustees-invalid', `member ${index + 1}: coefficients: ${coefficients.error.detail}`)
    key = key.add(coefficients.value.coefexps[0]!)
  }
  return ok(key)
}
