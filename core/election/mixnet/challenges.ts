/**
 * Computes the hashes in a shuffle proof. The prover and the verifier share this code. In the hashed texts, a
 * comma follows every element of a list, including the last element.
 */
import { toHex } from '../../base/index.ts'
import { hashToScalar, type Point, pointToHex, sha256Hex } from '../../crypto/index.ts'
import type { EncodedCiphertext } from '../types.ts'
import type { ShuffleProof } from './shuffle.ts'

/** The fields of an election that a shuffle proof includes in its hashes. */
export interface ShuffledElection {
  readonly fingerprint: string
  readonly publicKey: Point
}

/**
 * Returns the text of the ciphertexts before and after the shuffle (e, e') and of the commitments c. Both
 * challenge hashes include this text.
 */
export function permutationText(
  before: readonly EncodedCiphertext[],
  after: readonly EncodedCiphertext[],
  c: readonly Uint8Array[],
): string {
  return ciphertextsText(before) + ciphertextsText(after) + pointsText(c)
}

function ciphertextsText(ciphertexts: readonly EncodedCiphertext[]): string {
  return pointsText(ciphertexts.flatMap(({ alpha, beta }) => [alpha, beta]))
}

function pointsText(points: readonly Uint8Array[]): string {
  return points.map((point) => `${toHex(point)},`).join('')
}

/** Derives the challenges u_1 to u_N from a hash, so that the prover cannot choose them. */
export function challengesOf(
  { fingerprint }: ShuffledElection,
  permutation: string,
  count: number,
): readonly bigint[] {
  const prefix = sha256Hex(`shuffle-challenges|${fingerprint}|${permutation}`)
  return Array.from({ length: count }, (_, i) => hashToScalar(prefix + sha256Hex(String(i))))
}

/** Derives the challenge to which the proof responds. */
export function challengeOf(
  { fingerprint, publicKey }: ShuffledElection,
  permutation: string,
  {
    t1,
    t2,
    t3,
    t41,
    t42,
    tHats,
    cHats,
  }: Pick<ShuffleProof, 't1' | 't2' | 't3' | 't41' | 't42' | 'tHats' | 'cHats'>,
): bigint {
  const commitments = pointsText([t1, t2, t3, t41, t42, ...tHats])
  return hashToScalar(
    `shuffle-challenge|${fingerprint}|${commitments}${permutation}${pointsText(cHats)}${pointToHex(publicKey)}`,
  )
}
