/**
 * Creates and verifies the factor proof: a single proof that all factors of a partial decryption are correct.
 * A factor is a ciphertext's alpha to the power of the trustee's private key. docs/protocol.md defines the
 * proof's bytes.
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
import { assert, concatAll, toHex, utf8 } from '../base/index.ts'
import {
  arithmetic,
  deriveScalar,
  GENERATOR,
  hashToScalar,
  modOrder,
  multiplySecret,
  multiplySecrets,
  POINT_BYTES,
  type Point,
  pointRefusals,
  pointsToHex,
  pointToHex,
  type Random,
  sha256,
  sha256Hex,
} from '../crypto/index.ts'
import { decodeProof, encodeProof } from './compact.ts'
import { encodedAlphas } from './decryption.ts'
import { verifySamePower } from './schnorr.ts'
import type { Election, EncryptedTally, PartialDecryption } from './types.ts'

/** Length of a factor proof: its challenge and its response. */
export const FACTOR_PROOF_BYTES = 64

const WEIGHT_DIGITS = 32

type Decrypted = Pick<Election, 'fingerprint'>
type Factors = PartialDecryption['factors']

/** The statement that a proof is about. The points are encoded and concatenated. */
interface Statement {
  readonly alphas: Uint8Array
  readonly factors: Uint8Array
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
  const statement = statementOf(election, tally, multiplySecret(GENERATOR, privateKey), factors)
  const base = weightedSum(statement.alphas, weightsOf(statement))
  // The nonce also depends on the key and the statement, so that the private key stays secret even if the
  // random source repeats its output.
  const w = deriveScalar(
    concatAll([random(32), utf8(privateKey.toString(16))]),
    `factor-nonce|${statement.digest}`,
  )
  const challenge = hashToScalar(challengeText(statement, multiplySecrets([[[GENERATOR, w]], [[base, w]]])))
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
    pointRefusals(factors.flat()).every((refusal) => refusal === undefined) &&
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
  const decoded = decodeProof(proof)
  if (decoded === undefined || !hasShapeOf(tally, factors)) return false
  const statement = statementOf(election, tally, publicKey, factors)
  const weights = weightsOf(statement)
  const base = weightedSum(statement.alphas, weights)
  const power = weightedSum(statement.factors, weights)
  return verifySamePower({ key: publicKey, base, power }, decoded, (commitments) =>
    challengeText(statement, commitments),
  )
}

function hasShapeOf({ ciphertexts }: EncryptedTally, factors: Factors): boolean {
  return (
    factors.length === ciphertexts.length &&
    factors.every(
      (row, i) => row.length === ciphertexts[i]!.length && row.every(({ length }) => length === POINT_BYTES),
    )
  )
}

function statementOf(election: Decrypted, tally: EncryptedTally, key: Point, rows: Factors): Statement {
  const alphas = encodedAlphas(tally)
  const factors = concatAll(rows.flat())
  const lengths = rows.map((row) => row.length).join(',')
  const head = `factors|${election.fingerprint}|${pointToHex(key)}|${lengths}|`
  return { alphas, factors, digest: toHex(sha256(concatAll([utf8(head), alphas, factors]))) }
}

/** Derives a 128-bit weight for each factor. Each SHA-256 hash gives two weights. */
function weightsOf({ factors, digest }: Statement): readonly bigint[] {
  let hash = ''
  return Array.from({ length: factors.length / POINT_BYTES }, (_, i) => {
    if (i % 2 === 0) hash = sha256Hex(`factor-weights|${digest}|${i / 2}`)
    return BigInt(`0x${i % 2 === 0 ? hash.slice(0, WEIGHT_DIGITS) : hash.slice(WEIGHT_DIGITS)}`)
  })
}

function weightedSum(points: Uint8Array, weights: readonly bigint[]): Point {
  const sum = arithmetic().sumOfMultiples(points, weights)
  assert(sum !== undefined, 'alphas and checked factors are on the curve')
  return sum
}

function challengeText({ digest }: Statement, commitments: readonly Point[]): string {
  return `factor-proof|${digest}|${pointsToHex(commitments).join(',')}`
}
