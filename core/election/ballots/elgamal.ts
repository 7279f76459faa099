/**
 * Encrypts a small number m with El Gamal (specification 4.11.1): alpha = g^r and beta = y^r g^m, for a
 * random r and the election key y.
 *
 * This module only drafts the products, so that one call of `multiplySecrets` can compute all points of an
 * answer. Each product gives an *eighth*, a point whose eighth power is the wanted point
 * (`core/crypto/eighths.ts`). Accelerators need the eighths, and `octupled` gives the point itself.
 */
import { fromHex } from '../../base/bytes.ts'
import { sumBigInts, sumOf } from '../../base/collections.ts'
import { eighthOf } from '../../crypto/eighths.ts'
import { GENERATOR, modOrder, type Point, pointsToHex } from '../../crypto/group.ts'
import type { SecretSum } from '../../crypto/plain-secrets.ts'
import type { EncodedCiphertext } from '../types.ts'

/** A plaintext m, and the randomness r with which it is encrypted. */
export interface EncryptionSecret {
  readonly r: bigint
  readonly m: number
}

/** Drafts the eighths of a ciphertext's alpha and beta. */
export function draftCiphertext(
  y: Point,
  { r, m }: { readonly r: bigint; readonly m: number | bigint },
): readonly [SecretSum, SecretSum] {
  return [
    [[GENERATOR, eighthOf(r)]],
    [
      [y, eighthOf(r)],
      [GENERATOR, eighthOf(BigInt(m))],
    ],
  ]
}

/** Returns the r and m of a product of ciphertexts. */
export function addSecrets(secrets: readonly EncryptionSecret[]): EncryptionSecret {
  return {
    r: modOrder(sumBigInts(secrets, ({ r }) => r)),
    m: sumOf(secrets, ({ m }) => m),
  }
}

/**
 * Multiplies the ciphertexts with these indexes, and writes the product as `alpha,beta`. `points` begins with
 * alpha and beta of each ciphertext.
 */
export function formatProduct(points: readonly Point[], indexes: readonly number[]): string {
  const multiply = (half: number): Point =>
    indexes.map((i) => points[2 * i + half]!).reduce((a, b) => a.add(b))
  return pointsToHex([multiply(0), multiply(1)]).join(',')
}

/** Converts the text `alpha,beta` to an encoded ciphertext. */
export function encodeCiphertextText(text: string): EncodedCiphertext {
  const [alpha, beta] = text.split(',').map((half) => fromHex(half)!)
  return { alpha: alpha!, beta: beta! }
}
