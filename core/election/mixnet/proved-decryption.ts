/**
 * Makes and verifies partial decryptions of flat tallies, in a form that can be verified in batches:
 *
 *     for each ciphertext: factor A B response;  then the factor proof (`proofs/factor-proof.ts`)
 *
 * A and B are the commitments of Belenios' proof (`tally/partial-decryption.ts`), and its challenge c is
 * their hash. For the trustee's public key X, that proof is valid if
 *
 *     A = response g + c X      and      B = response alpha + c factor.
 *
 * Each ciphertext gets a 128-bit weight from a hash of everything. The verifier checks the weighted sum of
 * the equations about A, the weighted sum of those about B, and that all points are in the subgroup.
 */
import { assert } from '../../base/assert.ts'
import { sha256HexOf } from '../../base/sha256.ts'
import { bulkFor } from '../../crypto/bulk.ts'
import { bulkSecretsFor } from '../../crypto/bulk-secrets.ts'
import { GENERATOR, IDENTITY, modOrder, type Point } from '../../crypto/group.ts'
import { deriveShortWeights, sha256Hex } from '../../crypto/hash.ts'
import { linearCombination } from '../../crypto/points.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecret } from '../../crypto/secrets.ts'
import { FACTOR_PROOF_BYTES } from '../limits.ts'
import {
  deriveFactorWeights,
  type FactorStatement,
  hashFactorStatement,
  proveStatement,
  verifyFactorSums,
} from '../proofs/factor-proof.ts'
import {
  type Decrypted,
  deriveChallenges,
  extractFactors,
  PROVED_FIELDS,
  PROVED_WORDS,
  provedDecryptionBytes,
} from './decryption-form.ts'
import {
  ALPHA,
  allChunksIn,
  areReduced,
  BETA,
  chunkIn,
  chunksOf,
  columnOf,
  fieldIn,
  innerProduct,
  joined,
  type StoredBytes,
  scalarsIn,
  scalarWords,
  setField,
} from './record-list.ts'
import { countOf, type FlatTally } from './rows.ts'

/** Number of ciphertexts whose nonces exist at the same time. Longer chunks are no faster. */
const DECRYPTED_AT_ONCE = 1024

/** Makes a trustee's partial decryption. `privateKey` is in 1..q-1. */
export function makeDecryption(
  election: Decrypted,
  tally: FlatTally,
  privateKey: bigint,
  random: Random,
): Uint8Array {
  assert(privateKey > 0n, 'a private key is not zero')
  const X = multiplySecret(GENERATOR, privateKey)
  const ciphertexts = joined(tally)
  const count = countOf(ciphertexts)
  const bulk = bulkSecretsFor(count)

  const decryption = new Uint8Array(provedDecryptionBytes(count))
  for (const chunk of chunksOf(count, DECRYPTED_AT_ONCE)) {
    const records = chunkIn(decryption, chunk, PROVED_WORDS)
    const nonces = Array.from({ length: chunk[1] - chunk[0] }, () => randomScalar(random))
    const [factors, b] = bulk.powers(fieldIn(chunkIn(ciphertexts, chunk, 2), ALPHA), privateKey, nonces)
    setField(records, PROVED_FIELDS.factor, factors)
    setField(records, PROVED_FIELDS.a, bulk.ofBases([GENERATOR], [nonces]))
    setField(records, PROVED_FIELDS.b, b)

    const responses = deriveChallenges(election, X, records).map((c, i) =>
      modOrder(nonces[i]! - privateKey * c),
    )
    setField(records, PROVED_FIELDS.response, scalarWords(responses))
  }

  const proof = proveStatement(buildStatement(election, tally, X, decryption), privateKey, random)
  decryption.set(proof, decryption.length - FACTOR_PROOF_BYTES)
  return decryption
}

/**
 * Verifies Belenios' proofs and the factor proof of a decryption, which may be any bytes. Returns a
 * description of the fault, or undefined if the decryption is valid.
 */
export function findDecryptionError(
  election: Decrypted,
  tally: FlatTally,
  X: Point,
  decryption: StoredBytes,
  atOnce?: number,
): string | undefined {
  const ciphertexts = joined(tally)
  const expected = provedDecryptionBytes(countOf(ciphertexts))
  if (decryption.length !== expected)
    return `${decryption.length} bytes, and the ciphertexts need ${expected}`

  const statement = buildStatement(election, tally, X, decryption)
  const seed = decryptionSeed(statement.digest, decryption)
  let [base, power] = [IDENTITY, IDENTITY]
  for (const chunk of chunksOf(countOf(ciphertexts), atOnce)) {
    const records = chunkIn(decryption, chunk, PROVED_WORDS)
    const responses = scalarsIn(fieldIn(records, PROVED_FIELDS.response))
    if (!areReduced(responses)) return 'a scalar is not reduced modulo the order'

    const challenges = deriveChallenges(election, X, records)
    const weights = deriveShortWeights(seed, chunk[0], responses.length)
    // Pairs of alpha and its factor.
    const pairs = new Uint8Array(chunkIn(ciphertexts, chunk, 2))
    setField(pairs, BETA, fieldIn(records, PROVED_FIELDS.factor))
    const pairScalars = weights.flatMap((w, i) => [modOrder(w * responses[i]!), modOrder(w * challenges[i]!)])

    const bulk = bulkFor(weights.length)
    const [commitments] =
      bulk.sumsOfPairs(fieldIn(records, PROVED_FIELDS.commitments), [weights], 'subgroup') ?? []
    const [expectedB, proved] =
      bulk.sumsOfPairs(pairs, [pairScalars, deriveFactorWeights(statement, chunk)], 'subgroup') ?? []
    if (commitments === undefined || expectedB === undefined || proved === undefined)
      return 'it has an invalid point'

    const expectedA = linearCombination([
      [GENERATOR, modOrder(innerProduct(weights, responses))],
      [X, modOrder(innerProduct(weights, challenges))],
    ])
    if (!commitments[0].equals(expectedA) || !commitments[1].equals(expectedB[0].add(expectedB[1])))
      return 'the proof of a factor does not verify'

    base = base.add(proved[0])
    power = power.add(proved[1])
  }

  const proof = decryption.subarray(expected - FACTOR_PROOF_BYTES, expected)
  return verifyFactorSums(statement, base, power, proof) ? undefined : 'its factor proof does not verify'
}

/** Hashes a decryption and the factor proof's digest, which covers the election, the key and the alphas. */
export function decryptionSeed(digest: string, decryption: StoredBytes): string {
  return sha256Hex(`psephos weights of a decryption|${digest}|${sha256HexOf(allChunksIn(decryption))}`)
}

function buildStatement(
  election: Decrypted,
  tally: FlatTally,
  X: Point,
  decryption: StoredBytes,
): FactorStatement {
  return hashFactorStatement(
    election,
    X,
    tally.map(countOf),
    columnOf(joined(tally), ALPHA),
    extractFactors(decryption),
  )
}
