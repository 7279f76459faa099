/**
 * Creates and verifies partial decryptions (specification 4.20). A trustee with the private key x and the
 * public key X = g^x publishes the *factor* alpha^x for every ciphertext of the tally. Each factor comes with
 * a proof, whose challenge is the hash of "decrypt|phi|X|A,B":
 *
 *     prover     A = g^w                       B = alpha^w
 *     verifier   A = g^response X^challenge    B = alpha^response factor^challenge
 *
 * If a proof fails, the refusal names the ciphertext, and the public key identifies the trustee at fault
 * (T19). The hash does not cover the factor, so a false factor can pass this module's checks. If an election
 * has safeguards, the ledger therefore also requires `../proofs/factor-proof.ts`.
 */
import { assert } from '../../base/assert.ts'
import { sumOf } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { type CodedError, ok, type Result } from '../../base/result.ts'
import type { PowerStatement } from '../../crypto/arithmetic.ts'
import {
  encodePoint,
  encodePoints,
  GENERATOR,
  type Point,
  pointsToHex,
  pointToHex,
} from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { arithmetic, decodePoint } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecret, multiplySecrets } from '../../crypto/secrets.ts'
import { decodeJson, named, objectShape, type Shape } from '../formats/json.ts'
import { encodedPointShape, proofShape } from '../formats/json-values.ts'
import { byList, tableShape } from '../formats/rows.ts'
import { MAX_DECRYPTION_JSON } from '../limits.ts'
import { chunksOf, type RecordChunk, wordAt } from '../mixnet/record-list.ts'
import { formatPoints } from '../proofs/disjunction.ts'
import { proveSamePowers } from '../proofs/schnorr.ts'
import type { Election, EncryptedTally, PartialDecryption, Place } from '../types.ts'

/** The fingerprint is the only field of an election that decryption proofs hash. */
type Decrypted = Pick<Election, 'fingerprint'>

export type DecryptionRejection = CodedError<
  'wrong-shape' | 'point-malformed' | 'point-outside-subgroup' | 'decryption-proof'
> & { readonly place: Place }

const decryptionShape = (): Shape<PartialDecryption> =>
  objectShape({
    factors: named('decryption_factors', tableShape(encodedPointShape)),
    proofs: named('decryption_proofs', tableShape(proofShape)),
  })

/**
 * Creates a trustee's partial decryption of the whole tally. `privateKey` is in 1..q-1. For a member of a
 * threshold group, it is the member's share S_j.
 */
export function createPartialDecryption(
  election: Decrypted,
  tally: EncryptedTally,
  privateKey: bigint,
  random: Random,
): PartialDecryption {
  assert(privateKey > 0n, 'a private key is not zero')
  const prefix = buildDecryptionPrefix(election, multiplySecret(GENERATOR, privateKey))
  const buildText = (commitments: readonly Point[]): string => prefix + pointsToHex(commitments).join(',')

  const alphas = tally.ciphertexts.flat().map(({ alpha }) => alpha)
  const factors = multiplySecrets(alphas.map((alpha) => [[alpha, privateKey]]))
  const proofs = proveSamePowers(privateKey, alphas, buildText, random)

  /** Splits a flat list into the rows of the tally. */
  return {
    factors: byList(tally.ciphertexts, factors.map(encodePoint)),
    proofs: byList(tally.ciphertexts, proofs),
  }
}

/** Returns the prefix of the text that each proof hashes. The proof's commitments follow the prefix. */
export function buildDecryptionPrefix({ fingerprint }: Decrypted, X: Point): string {
  return `decrypt|${fingerprint}|${pointToHex(X)}|`
}

export function verifyPartialDecryption(
  election: Decrypted,
  tally: EncryptedTally,
  publicKey: Point,
  decryption: PartialDecryption,
): Result<void, DecryptionRejection> {
  const { factors, proofs } = decryption
  const alphas = encodedAlphas(tally)
  const lengthsOf = (rows: readonly (readonly unknown[])[]): readonly number[] =>
    rows.map(({ length }) => length)
  const allFactors = factors.flat()
  const allProofs = proofs.flat()

  const [first] = findDecryptionFaults(election, publicKey, {
    ciphertexts: lengthsOf(tally.ciphertexts),
    factors: lengthsOf(factors),
    proofs: lengthsOf(proofs),
    statements: ([from, to]) =>
      allProofs
        .slice(from, to)
        .map((proof, i) => ({ ...proof, base: wordAt(alphas, from + i), power: allFactors[from + i]! })),
  })
  return first === undefined ? ok(undefined) : { ok: false, error: first }
}

/** Encodes the alphas of a tally. Cached, because every trustee's proofs need them. */
export const encodedAlphas: (tally: EncryptedTally) => Uint8Array = memoize((tally: EncryptedTally) =>
  encodePoints(tally.ciphertexts.flat().map(({ alpha }) => alpha)),
)

/** Number of ciphertexts whose proofs are verified together, so that they share one field inversion. */
const VERIFIED_AT_ONCE = 256

/** A partial decryption with its tally: the lengths of their rows, and any chunk of their proofs. */
export interface StatedDecryption
  extends Readonly<Record<'ciphertexts' | 'factors' | 'proofs', readonly number[]>> {
  /**
   * Returns a chunk of the proofs, counted through all rows. `base` is alpha, and `power` is the factor. It
   * is called only if the lengths agree.
   */
  readonly statements: (chunk: RecordChunk) => readonly PowerStatement[]
}

/**
 * Yields every fault of a partial decryption, in order. Verification is lazy, so a caller that stops early
 * skips the remaining proofs.
 */
export function* findDecryptionFaults(
  election: Decrypted,
  publicKey: Point,
  { ciphertexts, factors, proofs, statements }: StatedDecryption,
): Generator<DecryptionRejection> {
  if (factors.join() !== ciphertexts.join() || proofs.join() !== ciphertexts.join()) {
    const detail = `${factors.join()} factors and ${proofs.join()} proofs for ${ciphertexts.join()} ciphertexts`
    yield { code: 'wrong-shape', detail, place: {} }
    return
  }

  const prefix = buildDecryptionPrefix(election, publicKey)
  const count = sumOf(ciphertexts)
  for (const chunk of chunksOf(count, VERIFIED_AT_ONCE)) {
    const chunkStatements = statements(chunk)
    const commitments = arithmetic().powerCommitments(publicKey, chunkStatements)
    for (const [i, { power, challenge }] of chunkStatements.entries()) {
      const place = { question: 0, choice: chunk[0] + i }
      while (place.choice >= ciphertexts[place.question]!) place.choice -= ciphertexts[place.question++]!
      const where = `question ${place.question + 1}, choice ${place.choice + 1}`

      // The commitments are empty if the factor is no point of the subgroup.
      const factor = commitments[i]!.length === 0 ? decodePoint(power) : undefined
      if (factor?.ok === false)
        yield { code: factor.error.code, detail: `${where}: the factor is ${factor.error.detail}`, place }
      else if (hashToScalar(prefix + formatPoints(commitments[i]!)) !== challenge)
        yield {
          code: 'decryption-proof',
          detail: `${where}: the proof of the factor does not verify`,
          place: { ...place, proof: 'decryption' },
        }
    }
  }
}

export function partialDecryptionJson(decryption: PartialDecryption): string {
  return decryptionShape().write(decryption)
}

/** Parses a partial decryption from canonical JSON. Checks neither its points nor its proofs. */
export function parsePartialDecryption(
  json: string,
): Result<PartialDecryption, CodedError<'decryption-malformed'>> {
  return decodeJson(decryptionShape(), json, MAX_DECRYPTION_JSON, 'decryption-malformed')
}
