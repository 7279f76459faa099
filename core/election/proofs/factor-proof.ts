/**
 * Creates and verifies the factor proof: a single proof that all factors of a partial decryption are correct.
 * A factor is a ciphertext's alpha to the power of the trustee's private key. docs/specification/counting.md
 * defines the proof's bytes.
 *
 * In Belenios' own proof (specification 4.20), the factor is not hashed into the challenge. A trustee can
 * therefore choose a false factor after seeing the challenge, and that proof still verifies.
 *
 * The factor proof prevents this by first hashing the key, all alphas and all factors into a digest. The
 * digest determines a 128-bit weight for each pair of alpha and factor. Let A be the weighted sum of the
 * alphas, and F the weighted sum of the factors. One Chaum-Pedersen proof shows that F = [x]A for the same x
 * as in key = [x]g (the small exponents test of Bellare, Garay and Rabin 1998).
 *
 * A weighted sum can hide a component of small order, so the verifier checks that every factor is in the
 * subgroup. The key and the alphas need no such check, because every `Point` is in the subgroup. For an empty
 * tally, the proof only shows that the trustee knows the private key.
 */
import { assert } from '../../base/assert.ts'
import { concatAll, utf8 } from '../../base/bytes.ts'
import { sha256HexOf } from '../../base/sha256.ts'
import { sumOfPoints } from '../../crypto/bulk.ts'
import {
  GENERATOR,
  IDENTITY,
  modOrder,
  POINT_BYTES,
  type Point,
  pointsToHex,
  pointToHex,
} from '../../crypto/group.ts'
import { deriveScalar, deriveShortWeights, hashToScalar } from '../../crypto/hash.ts'
import { findPointFaults } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecret, multiplySecrets } from '../../crypto/secrets.ts'
import { decodeProof, encodeProof } from '../formats/compact.ts'
import { allChunksIn, chunkIn, chunksOf, type RecordChunk, type StoredBytes } from '../mixnet/record-list.ts'
import { encodedAlphas } from '../tally/partial-decryption.ts'
import type { Election, EncryptedTally, PartialDecryption } from '../types.ts'
import { verifySamePower } from './schnorr.ts'

type Decrypted = Pick<Election, 'fingerprint'>
type Factors = PartialDecryption['factors']

/** The statement that a proof is about. The points are encoded and concatenated. */
export interface FactorStatement {
  readonly key: Point
  readonly alphas: StoredBytes
  readonly factors: StoredBytes
  /** The hash, in hexadecimal, that commits to the key, the alphas and the factors. */
  readonly digest: string
}

/** Proves that `factors` are the alphas of the tally to the power of `privateKey`, which is in 1..q-1. */
export function proveFactors(
  election: Decrypted,
  tally: EncryptedTally,
  factors: Factors,
  privateKey: bigint,
  random: Random,
): Uint8Array {
  assert(privateKey > 0n, 'a private key is not zero')
  assert(hasShapeOf(tally, factors), 'there is one factor for each ciphertext')
  const statement = buildStatement(election, tally, multiplySecret(GENERATOR, privateKey), factors)
  return proveStatement(statement, privateKey, random)
}

/** Like {@link proveFactors}, for a statement about flat lists. */
export function proveStatement(statement: FactorStatement, privateKey: bigint, random: Random): Uint8Array {
  const base = sumWithWeights(statement, statement.alphas)

  // The nonce also depends on the key and the statement, so that the private key stays secret even if the
  // random source repeats its output.
  const w = deriveScalar(
    concatAll([random(32), utf8(privateKey.toString(16))]),
    `factor-nonce|${statement.digest}`,
  )

  const challenge = hashToScalar(
    buildChallengeText(statement, multiplySecrets([[[GENERATOR, w]], [[base, w]]])),
  )
  return encodeProof({ challenge, response: modOrder(w - privateKey * challenge) })
}

/**
 * Verifies that each factor equals alpha^x for the same x as in `publicKey` = g^x. Safe for untrusted factors
 * and proofs.
 */
export function verifyFactors(
  election: Decrypted,
  tally: EncryptedTally,
  publicKey: Point,
  factors: Factors,
  proof: Uint8Array,
): boolean {
  return (
    findPointFaults(factors.flat()).every((rejection) => rejection === undefined) &&
    verifyCheckedFactors(election, tally, publicKey, factors, proof)
  )
}

/**
 * Like {@link verifyFactors}, but skips the subgroup checks, which halves the time. `verifyPartialDecryption`
 * must have accepted the factors.
 */
export function verifyCheckedFactors(
  election: Decrypted,
  tally: EncryptedTally,
  publicKey: Point,
  factors: Factors,
  proof: Uint8Array,
): boolean {
  return (
    hasShapeOf(tally, factors) && verifyStatement(buildStatement(election, tally, publicKey, factors), proof)
  )
}

/** Like {@link verifyCheckedFactors}, for a statement about flat lists. */
export function verifyStatement(statement: FactorStatement, proof: Uint8Array): boolean {
  const { alphas, factors } = statement
  return verifyFactorSums(
    statement,
    sumWithWeights(statement, alphas),
    sumWithWeights(statement, factors),
    proof,
  )
}

/**
 * Verifies the proof, given the sums of the alphas and of the checked factors with
 * {@link deriveFactorWeights}.
 */
export function verifyFactorSums(
  statement: FactorStatement,
  base: Point,
  power: Point,
  proof: Uint8Array,
): boolean {
  const decoded = decodeProof(proof)
  const text = (commitments: readonly Point[]): string => buildChallengeText(statement, commitments)
  return decoded !== undefined && verifySamePower({ key: statement.key, base, power }, decoded, text)
}

function hasShapeOf({ ciphertexts }: EncryptedTally, factors: Factors): boolean {
  return (
    factors.length === ciphertexts.length &&
    factors.every(
      (row, i) => row.length === ciphertexts[i]!.length && row.every(({ length }) => length === POINT_BYTES),
    )
  )
}

function buildStatement(
  election: Decrypted,
  tally: EncryptedTally,
  key: Point,
  rows: Factors,
): FactorStatement {
  const lengths = rows.map((row) => row.length)
  return hashFactorStatement(election, key, lengths, encodedAlphas(tally), concatAll(rows.flat()))
}

/** Hashes the statement about a tally whose rows have these lengths. */
export function hashFactorStatement(
  { fingerprint }: Decrypted,
  key: Point,
  lengths: readonly number[],
  alphas: StoredBytes,
  factors: StoredBytes,
): FactorStatement {
  function* listHashedParts(): Generator<Uint8Array> {
    yield utf8(`factors|${fingerprint}|${pointToHex(key)}|${lengths.join(',')}|`)
    yield* allChunksIn(alphas)
    yield* allChunksIn(factors)
  }
  return { key, alphas, factors, digest: sha256HexOf(listHashedParts()) }
}

/** Derives the 128-bit weights for a chunk of the factors. */
export function deriveFactorWeights({ digest }: FactorStatement, [from, to]: RecordChunk): readonly bigint[] {
  return deriveShortWeights(`factor-weights|${digest}`, from, to - from)
}

function sumWithWeights(statement: FactorStatement, points: StoredBytes): Point {
  return chunksOf(points.length / POINT_BYTES).reduce((sum, chunk) => {
    const part = sumOfPoints(chunkIn(points, chunk), deriveFactorWeights(statement, chunk), 'curve')
    assert(part !== undefined, 'alphas and checked factors are on the curve')
    return sum.add(part)
  }, IDENTITY)
}

function buildChallengeText({ digest }: FactorStatement, commitments: readonly Point[]): string {
  return `factor-proof|${digest}|${pointsToHex(commitments).join(',')}`
}
