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
  shortWeights,
} from '../../crypto/index.ts'
import { FACTOR_PROOF_BYTES } from '../limits.ts'
import {
  type FactorStatement,
  factorStatement,
  factorWeights,
  proveStatement,
  verifyFactorSums,
} from '../proofs/factor-proof.ts'
import { decryptionPrefix } from '../tally/partial-decryption.ts'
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
  const key = multiplySecret(GENERATOR, privateKey)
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
    const responses = challengesIn(election, key, records).map((c, i) =>
      modOrder(nonces[i]! - privateKey * c),
    )
    setField(records, FIELDS.response, scalarWords(responses))
  }
  const proof = proveStatement(statementOf(election, tally, key, decryption), privateKey, random)
  decryption.set(proof, decryption.length - FACTOR_PROOF_BYTES)
  return decryption
}

/**
 * Verifies Belenios' proofs and the factor proof of a decryption, which may be any bytes. Returns a
 * description of the fault, or undefined if the decryption is valid.
 */
export function decryptionError(
  election: Decrypted,
  tally: FlatTally,
  key: Point,
  decryption: StoredBytes,
  atOnce?: number,
): string | undefined {
  const ciphertexts = joined(tally)
  const expected = provedDecryptionBytes(countOf(ciphertexts))
  if (decryption.length !== expected)
    return `${decryption.length} bytes, and the ciphertexts need ${expected}`
  const statement = statementOf(election, tally, key, decryption)
  const seed = decryptionSeed(statement.digest, decryption)
  let [base, power] = [IDENTITY, IDENTITY]
  for (const chunk of chunksOf(countOf(ciphertexts), atOnce)) {
    const records = chunkIn(decryption, chunk, WORDS)
    const responses = scalarsIn(fieldIn(records, FIELDS.response))
    if (!areReduced(responses)) return 'a scalar is not reduced modulo the order'
    const challenges = challengesIn(election, key, records)
    const weights = shortWeights(seed, chunk[0], responses.length)
    // Pairs of alpha and its factor.
    const pairs = new Uint8Array(chunkIn(ciphertexts, chunk, 2))
    setField(pairs, BETA, fieldIn(records, FIELDS.factor))
    const ofPairs = weights.flatMap((w, i) => [modOrder(w * responses[i]!), modOrder(w * challenges[i]!)])
    const bulk = bulkFor(weights.length)
    const [left] = bulk.sumsOfPairs(fieldIn(records, FIELDS.commitments), [weights], 'subgroup') ?? []
    const [right, proved] =
      bulk.sumsOfPairs(pairs, [ofPairs, factorWeights(statement, chunk)], 'subgroup') ?? []
    if (left === undefined || right === undefined || proved === undefined) return 'it has an invalid point'
    const a = linearCombination([
      [GENERATOR, modOrder(innerProduct(weights, responses))],
      [key, modOrder(innerProduct(weights, challenges))],
    ])
    if (!left[0].equals(a) || !left[1].equals(right[0].add(right[1])))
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
export function compactDecryption(election: Decrypted, key: Point, decryption: StoredBytes): StoredBytes {
  return computed(factorsOf(decryption).length / WORD_BYTES, DECRYPTION_WORDS, (chunk) => {
    const records = chunkIn(decryption, chunk, WORDS)
    const compact = new Uint8Array((records.length / WORDS) * DECRYPTION_WORDS)
    setField(compact, FACTOR, fieldIn(records, FIELDS.factor))
    setField(compact, CHALLENGE, scalarWords(challengesIn(election, key, records)))
    setField(compact, RESPONSE, fieldIn(records, FIELDS.response))
    return compact
  })
}

/** Copies the factors out of a chunk of a decryption. The chunk must have whole records only. */
export function factorsOfChunk(chunk: Uint8Array): Uint8Array {
  assert(chunk.length % (WORDS * WORD_BYTES) === 0, 'a piece of a decryption has whole records')
  return fieldIn(chunk, FIELDS.factor)
}

function factorsOf(decryption: StoredBytes): StoredBytes {
  return columnOf(sliceOf(decryption, 0, decryption.length - FACTOR_PROOF_BYTES), FIELDS.factor)
}

/** Returns the factors of `count` ciphertexts from this form, from the compact form, or from a bare list. */
export function factorsIn(decryption: StoredBytes, count: number): StoredBytes {
  if (decryption.length === count * WORD_BYTES) return decryption
  if (decryption.length === provedDecryptionBytes(count)) return factorsOf(decryption)
  assert(decryption.length === count * DECRYPTION_WORDS * WORD_BYTES, 'a decryption fits its tally')
  return columnOf(decryption, FACTOR)
}

function statementOf(
  election: Decrypted,
  tally: FlatTally,
  key: Point,
  decryption: StoredBytes,
): FactorStatement {
  return factorStatement(
    election,
    key,
    tally.map(countOf),
    columnOf(joined(tally), ALPHA),
    factorsOf(decryption),
  )
}

function challengesIn(election: Decrypted, key: Point, records: Uint8Array): readonly bigint[] {
  const prefix = decryptionPrefix(election, key)
  const text = (i: number, { at }: RecordField): string => toHex(wordAt(records, i * WORDS + at))
  return Array.from({ length: records.length / (WORDS * WORD_BYTES) }, (_, i) =>
    hashToScalar(`${prefix}${text(i, FIELDS.a)},${text(i, FIELDS.b)}`),
  )
}
