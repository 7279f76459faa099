/**
 * Verifies the proof of a shuffle: CheckShuffleProof (specification 6; `shuffle.ts` explains the letters).
 * For N ciphertexts, it has N + 5 equations. They are written with sums here, k is the challenge (the
 * specification's c), and c^_0 is h:
 *
 *     t1   + k (SUM c_i - SUM h_i)      = s1 g
 *     t2   + k (c^_N - u_1 ... u_N h)   = s2 g
 *     t3   + k SUM u_i c_i              = s3 g + SUM s'_i h_i
 *     t41  + k SUM u_i beta_i           = -s4 y + SUM s'_i beta'_i
 *     t42  + k SUM u_i alpha_i          = -s4 g + SUM s'_i alpha'_i
 *     t^_i + k c^_i                     = s^_i g + s'_i c^_(i-1)
 *
 * The equations of t2, t41 and t42 are checked as they stand. Those of t1 and of each t^ are multiplied by
 * random 128-bit weights and added to that of t3 (Bellare, Garay, Rabin 1998). The weights come from a hash
 * of the whole shuffle, so every verifier gets the same result. A weighted sum can hide a component of small
 * order, so every point of the shuffle is also checked to be in the subgroup.
 */
import { concat } from '../../base/bytes.ts'
import { unwrap } from '../../base/result.ts'
import { sha256HexOf } from '../../base/sha256.ts'
import { bulkFor, sumOfPoints } from '../../crypto/bulk.ts'
import { encodePoint, GENERATOR, IDENTITY, modOrder, type Point } from '../../crypto/group.ts'
import { deriveShortWeights } from '../../crypto/hash.ts'
import { MAX_BULK_PAIRS } from '../../crypto/limits.ts'
import { decodePoint, decodePoints, linearCombination } from '../../crypto/points.ts'
import type { EncodedCiphertext } from '../types.ts'
import { encodeShuffle, shuffleBytes } from './bytes.ts'
import { deriveChallenge, deriveChallenges, type ShuffledElection } from './challenges.ts'
import { getGenerators } from './generators.ts'
import {
  AFTER,
  C,
  C_HAT,
  HEAD_POINTS,
  HEAD_WORDS,
  S_HAT,
  S_PRIME,
  SHUFFLE_WORDS,
  type ShuffleRow,
  splitShuffle,
  T_HAT,
} from './layout.ts'
import {
  allChunksIn,
  areReduced,
  chunkIn,
  chunksOf,
  fieldIn,
  innerProduct,
  joined,
  type StoredBytes,
  scalarsIn,
  scalarWords,
  WORD_BYTES,
} from './record-list.ts'
import { countOf, flatRow } from './rows.ts'
import type { ShuffleProof } from './shuffle.ts'

/** One less than the kernel takes, because each chunk also needs the c^ before it. */
const VERIFIED_AT_ONCE: number = MAX_BULK_PAIRS - 1

const INVALID_POINT = 'it has an invalid point'
const UNREDUCED = 'a scalar is not reduced modulo the order'

/**
 * Verifies a shuffle in compact form, which may be any bytes. Returns a description of the fault, or
 * undefined if the shuffle is valid. The flat `rows` must have equal lengths and valid points.
 */
export function findShuffleError(
  election: ShuffledElection,
  rows: readonly StoredBytes[],
  shuffle: StoredBytes,
  atOnce: number = VERIFIED_AT_ONCE,
): string | undefined {
  for (const row of rows.length === 0 ? [new Uint8Array()] : rows) {
    const expected = shuffleBytes(rows.length, countOf(row))
    if (shuffle.length !== expected) return `${shuffle.length} bytes, and the ciphertexts need ${expected}`
  }

  for (const [i, row] of splitShuffle(shuffle, rows.length).entries()) {
    const error = findRowError(election, rows[i]!, row, atOnce)
    if (error !== undefined) return error
  }
  return undefined
}

/** Like {@link findShuffleError} for one question, with an object for each ciphertext. */
export function findQuestionShuffleError(
  election: ShuffledElection,
  before: readonly EncodedCiphertext[],
  after: readonly EncodedCiphertext[],
  proof: ShuffleProof,
): string | undefined {
  const { tHats, sHats, sPrimes, c, cHats } = proof
  const count = before.length
  if (after.length !== count) return `${after.length} ciphertexts for ${count}`
  if ([tHats, sHats, sPrimes, c, cHats].some(({ length }) => length !== count))
    return `the proof is not one for ${count} ciphertexts`

  return findShuffleError(
    election,
    [flatRow(before)],
    encodeShuffle({ ciphertexts: [after], proofs: [proof] }),
  )
}

function findRowError(
  election: ShuffledElection,
  before: StoredBytes,
  row: ShuffleRow,
  atOnce: number,
): string | undefined {
  const commitments = decodePoints(chunkIn(row.head, [0, HEAD_POINTS]))
  if (commitments === undefined) return INVALID_POINT
  const responses = scalarsIn(chunkIn(row.head, [HEAD_POINTS, HEAD_WORDS]))
  if (!areReduced(responses)) return UNREDUCED

  const [t1, t2, t3, t41, t42] = commitments as [Point, Point, Point, Point, Point]
  const [s1, s2, s3, s4] = responses as [bigint, bigint, bigint, bigint]

  const k = deriveChallenge(election, before, row)
  const seed = weightsSeed(k, row)
  const w1 = deriveShortWeights(seed, 0, 1)[0]!
  const sums = computeSums(election, before, row, { k, seed, w1 }, atOnce)
  if (typeof sums === 'string') return sums

  const { h } = getGenerators(0)
  const times = (scalar: bigint, point: Point): readonly [Point, bigint] => [point, modOrder(scalar)]
  const isZero = (first: Point, ...terms: (readonly [Point, bigint])[]): boolean =>
    first.add(linearCombination(terms)).is0()
  const isValid =
    isZero(t3.add(sums.weighted), times(w1, t1), times(-w1 * s1 - s3 - sums.sHats, GENERATOR)) &&
    isZero(t2, times(k, sums.lastCHat), times(-k * sums.product, h), times(-s2, GENERATOR)) &&
    isZero(t41.add(sums.betas), times(s4, election.publicKey)) &&
    isZero(t42.add(sums.alphas), times(s4, GENERATOR))
  return isValid ? undefined : 'its proof does not verify'
}

/** The terms that depend on all ciphertexts, moved to the left sides of their equations. */
interface Sums {
  /** The multiples of h, h_i, c_i, c^_i and t^_i in the weighted sum of equations. */
  readonly weighted: Point
  /** The weighted sum of all s^_i. */
  readonly sHats: bigint
  readonly alphas: Point
  readonly betas: Point
  /** The product of all u_i. */
  readonly product: bigint
  readonly lastCHat: Point
}

/** Adds up the terms chunk by chunk. Returns a description of the fault if a point or scalar is invalid. */
function computeSums(
  election: ShuffledElection,
  before: StoredBytes,
  row: ShuffleRow,
  { k, seed, w1 }: { readonly k: bigint; readonly seed: string; readonly w1: bigint },
  atOnce: number,
): Sums | string {
  const { h, points: hs } = getGenerators(countOf(before))
  const challenges = deriveChallenges(election, before, row)
  let sums: Sums = {
    weighted: IDENTITY,
    sHats: 0n,
    alphas: IDENTITY,
    betas: IDENTITY,
    product: 1n,
    lastCHat: h,
  }

  for (const chunk of chunksOf(countOf(before), atOnce)) {
    const records = chunkIn(row.records, chunk, SHUFFLE_WORDS)
    const sHats = scalarsIn(fieldIn(records, S_HAT))
    const sPrimes = scalarsIn(fieldIn(records, S_PRIME))
    if (!areReduced(sHats) || !areReduced(sPrimes)) return UNREDUCED

    const u = challenges(chunk)
    const ku = u.map((value) => modOrder(k * value))
    const w = deriveShortWeights(seed, 1 + chunk[0], u.length)
    const kw1 = modOrder(k * w1)

    // Each c^ is on the left side of its own equation, and on the right side of the next one.
    const chain = concat(encodePoint(sums.lastCHat), fieldIn(records, C_HAT))
    const chainScalars = [0n, ...w].map((weight, i) =>
      modOrder(k * weight - (i < w.length ? w[i]! * sPrimes[i]! : 0n)),
    )
    const terms = [
      sumOfPoints(
        concat(fieldIn(records, C), chain),
        [...ku.map((value) => modOrder(kw1 + value)), ...chainScalars],
        'subgroup',
      ),
      sumOfPoints(fieldIn(records, T_HAT), w, 'subgroup'),
      sumOfPoints(
        chunkIn(hs, chunk),
        sPrimes.map((value) => modOrder(-kw1 - value)),
        'curve',
      ),
    ]

    const bulk = bulkFor(u.length)
    const old = bulk.sumsOfPairs(chunkIn(before, chunk, 2), [ku], 'curve')?.[0]
    const shuffled = bulk.sumsOfPairs(fieldIn(records, AFTER), [sPrimes], 'subgroup')?.[0]
    if (old === undefined || shuffled === undefined || !terms.every((term) => term !== undefined))
      return INVALID_POINT

    sums = {
      weighted: terms.reduce((sum, term) => sum.add(term), sums.weighted),
      sHats: sums.sHats + innerProduct(w, sHats),
      alphas: sums.alphas.add(old[0]).subtract(shuffled[0]),
      betas: sums.betas.add(old[1]).subtract(shuffled[1]),
      product: u.reduce((product, value) => modOrder(product * value), sums.product),
      lastCHat: unwrap(decodePoint(chain.subarray(-WORD_BYTES))),
    }
  }
  return sums
}

/** Hashes the row and the challenge, which covers the election and the ciphertexts before the shuffle. */
export function weightsSeed(challenge: bigint, { head, records }: ShuffleRow): string {
  return `psephos weights of a shuffle|${sha256HexOf(allChunksIn(joined([scalarWords([challenge]), head, records])))}`
}
