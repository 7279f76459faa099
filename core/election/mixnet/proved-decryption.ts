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
import { assert, sha256HexOf, toHex } from '../../base/index.ts'
import {
  bulkFor,
  bulkSecretsFor,
  deriveShortWeights,
  GENERATOR,
  hashToScalar,
  IDENTITY,
  linearCombination,
  modOrder,
  multiplySecret,
  type Point,
  type Random,
  randomScalar,
  sha256Hex,
} from '../../crypto/index.ts'
import { FACTOR_PROOF_BYTES } from '../limits.ts'
import {
  deriveFactorWeights,
  type FactorStatement,
  hashFactorStatement,
  proveStatement,
  verifyFactorSums,
} from '../proofs/factor-proof.ts'
import { buildDecryptionPrefix } from '../tally/partial-decryption.ts'
import type { Election } from '../types.ts'
import { CHALLENGE, DECRYPTION_WORDS, FACTOR, RESPONSE } from './layout.ts'
import {
  ALPHA,
  allChunksIn,
  areReduced,
  BETA,
  chunkIn,
  chunksOf,
  columnOf,
  computed,
  fieldIn,
  innerProduct,
  joined,
  type RecordField,
  type StoredBytes,
  scalarsIn,
  scalarWords,
  setField,
  sliceOf,
  WORD_BYTES,
  wordAt,
} from './record-list.ts'
import { countOf, type FlatTally } from './rows.ts'

type Decrypted = Pick<Election, 'fingerprint'>

const WORDS = 4
const FIELDS = {
  factor: { at: 0, words: 1, of: WORDS },
  a: { at: 1, words: 1, of: WORDS },
  b: { at: 2, words: 1, of: WORDS },
  commitments: { at: 1, words: 2, of: WORDS },
  response: { at: 3, words: 1, of: WORDS },
} as const satisfies Record<string, RecordField>

/** Number of ciphertexts whose nonces exist at the same time. Longer chunks are no faster. */
const DECRYPTED_AT_ONCE = 1024

/** Returns the size of a decryption of `count` ciphertexts, with its factor proof. */
export function provedDecryptionBytes(count: number): number {
  return count * WORDS * WORD_BYTES + FACTOR_PROOF_BYTES
}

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
    const records = chunkIn(decryption, chunk, WORDS)
    const nonces = Array.from({ length: chunk[1] - chunk[0] }, () => randomScalar(random))
    const [factors, b] = bulk.powers(fieldIn(chunkIn(ciphertexts, chunk, 2), ALPHA), privateKey, nonces)
    setField(records, FIELDS.factor, factors)
    setField(records, FIELDS.a, bulk.ofBases([GENERATOR], [nonces]))
    setField(records, FIELDS.b, b)

    const responses = deriveChallenges(election, X, records).map((c, i) =>
      modOrder(nonces[i]! - privateKey * c),
    )
    setField(records, FIELDS.response, scalarWords(responses))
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
    const records = chunkIn(decryption, chunk, WORDS)
    const responses = scalarsIn(fieldIn(records, FIELDS.response))
    if (!areReduced(responses)) return 'a scalar is not reduced modulo the order'

    const challenges = deriveChallenges(election, X, records)
    const weights = deriveShortWeights(seed, chunk[0], responses.length)
    // Pairs of alpha and its factor.
    const pairs = new Uint8Array(chunkIn(ciphertexts, chunk, 2))
    setField(pairs, BETA, fieldIn(records, FIELDS.factor))
    const pairScalars = weights.flatMap((w, i) => [modOrder(w * responses[i]!), modOrder(w * challenges[i]!)])

    const bulk = bulkFor(weights.length)
    const [commitments] = bulk.sumsOfPairs(fieldIn(records, FIELDS.commitments), [weights], 'subgroup') ?? []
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

/** Converts a decryption to the compact form of `bytes.ts`, which has challenges and no factor proof. */
export function compactDecryption(election: Decrypted, X: Point, decryption: StoredBytes): StoredBytes {
  return computed(extractFactors(decryption).length / WORD_BYTES, DECRYPTION_WORDS, (chunk) => {
    const records = chunkIn(decryption, chunk, WORDS)
    const compact = new Uint8Array((records.length / WORDS) * DECRYPTION_WORDS)
    setField(compact, FACTOR, fieldIn(records, FIELDS.factor))
    setField(compact, CHALLENGE, scalarWords(deriveChallenges(election, X, records)))
    setField(compact, RESPONSE, fieldIn(records, FIELDS.response))
    return compact
  })
}

/** Copies the factors out of a chunk of a decryption. The chunk must have whole records only. */
export function factorsOfChunk(chunk: Uint8Array): Uint8Array {
  assert(chunk.length % (WORDS * WORD_BYTES) === 0, 'a piece of a decryption has whole records')
  return fieldIn(chunk, FIELDS.factor)
}

function extractFactors(decryption: StoredBytes): StoredBytes {
  return columnOf(sliceOf(decryption, 0, decryption.length - FACTOR_PROOF_BYTES), FIELDS.factor)
}

/** Returns the factors of `count` ciphertexts from this form, from the compact form, or from a bare list. */
export function factorsIn(decryption: StoredBytes, count: number): StoredBytes {
  if (decryption.length === count * WORD_BYTES) return decryption
  if (decryption.length === provedDecryptionBytes(count)) return extractFactors(decryption)
  assert(decryption.length === count * DECRYPTION_WORDS * WORD_BYTES, 'a decryption fits its tally')
  return columnOf(decryption, FACTOR)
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

function deriveChallenges(election: Decrypted, X: Point, records: Uint8Array): readonly bigint[] {
  const prefix = buildDecryptionPrefix(election, X)
  const formatField = (i: number, { at }: RecordField): string => toHex(wordAt(records, i * WORDS + at))
  return Array.from({ length: records.length / (WORDS * WORD_BYTES) }, (_, i) =>
    hashToScalar(`${prefix}${formatField(i, FIELDS.a)},${formatField(i, FIELDS.b)}`),
  )
}
