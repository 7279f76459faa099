/** The printer's side of `key.ts`: deals the key of return codes. */
import { assert } from '../../base/assert.ts'
import { toHex } from '../../base/bytes.ts'
import { encodePoint, GENERATOR, modOrder, type Point, pointToHex } from '../../crypto/group.ts'
import { type Random, randomScalar, randomScalars } from '../../crypto/random.ts'
import { multiplySecret, multiplySecrets } from '../../crypto/secrets.ts'
import { coefficientPoints, polynomialAt } from '../dkg/coefficients.ts'
import { derivePad, type ReturnKey, type ReturnKeyContext } from './key.ts'

/** Shares the secret k among the members with these encryption keys, in the order of the ceremony. */
export function dealReturnKey(
  secret: bigint,
  context: ReturnKeyContext & { readonly threshold: number; readonly encryptionKeys: readonly Point[] },
  random: Random,
): ReturnKey {
  const { threshold, encryptionKeys } = context
  assert(threshold >= 2 && threshold <= encryptionKeys.length, 'no member gets the whole secret')

  const polynomial = [secret, ...randomScalars(random, threshold - 1)]
  const e = randomScalar(random)
  const ephemeral = encodePoint(multiplySecret(GENERATOR, e))
  const shares = multiplySecrets(encryptionKeys.map((key) => [[key, e]])).map((shared, i) =>
    modOrder(polynomialAt(polynomial, i + 1) + derivePad({ ...context, index: i + 1 }, ephemeral, shared)),
  )
  return { coefficients: coefficientPoints(polynomial).map(encodePoint), ephemeral, shares }
}

/** Whether a key shares this secret, so that the trustees give the digits that were printed with it. */
export function isKeyOf(secret: bigint, { coefficients }: ReturnKey): boolean {
  return pointToHex(multiplySecret(GENERATOR, secret)) === toHex(coefficients[0]!)
}
