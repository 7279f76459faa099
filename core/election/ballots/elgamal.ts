/**
 * Expresses the El Gamal encryption of a small number as sums for `multiplySecrets` to evaluate. Each sum
 * evaluates to an "eighth": a point of the ciphertext divided by 8 (`core/crypto/eighths.ts`). Accelerators
 * need these eighths. The caller gets the point itself by doubling its eighth three times.
 */
import { eighthOf, GENERATOR, modOrder, type Point, type SecretSum } from '../../crypto/index.ts'

/** A plaintext and the randomness with which it is encrypted. */
export interface EncryptionSecret {
  readonly randomness: bigint
  readonly plaintext: number
}

/** Returns the sums that give the eighths of a ciphertext's alpha and beta. */
export function encryptionOf(
  key: Point,
  { randomness, plaintext }: EncryptionSecret,
): readonly [SecretSum, SecretSum] {
  return [
    [[GENERATOR, eighthOf(randomness)]],
    [
      [key, eighthOf(randomness)],
      [GENERATOR, eighthOf(BigInt(plaintext))],
    ],
  ]
}

/** Returns the plaintext and randomness of a sum of ciphertexts. */
export function sumOfSecrets(secrets: readonly EncryptionSecret[]): EncryptionSecret {
  return {
    randomness: modOrder(secrets.reduce((sum, { randomness }) => sum + randomness, 0n)),
    plaintext: secrets.reduce((sum, { plaintext }) => sum + plaintext, 0),
  }
}
