/**
 * Shuffles the ciphertexts of a question and proves that the shuffle is correct: GenShuffle and
 * GenShuffleProof (specification 6; `shuffle.ts` explains the letters). The new order and all randomness are
 * secret. There is a known weakness: the memory access pattern depends on the order, and other programs on
 * the same machine might observe that pattern.
 *
 * The proof contains a chain of commitments, each defined by the previous one (`c^` is read "c hat"):
 *
 *   c^_i = g^(r^_i) c^_(i-1)^(u'_i)
 *
 * This code computes the same points as follows, so that it only multiplies g and h, and no point has to wait
 * for the previous one:
 *
 *   c^_i = g^R_i h^U_i,  where R_i = r^_i + u'_i R_(i-1) and U_i = u'_i U_(i-1)
 */
import { assert } from '../../base/assert.ts'
import { bigEndian } from '../../base/bytes.ts'
import { bulkSecretsFor } from '../../crypto/bulk-secrets.ts'
import { encodePoints, GENERATOR, modOrder } from '../../crypto/group.ts'
import { type Random, randomScalars } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { shuffleBytes } from './bytes.ts'
import { deriveChallenge, deriveChallenges, type ShuffledElection } from './challenges.ts'
import { getGenerators } from './generators.ts'
import {
  AFTER_ALPHA,
  AFTER_BETA,
  C,
  C_HAT,
  HEAD_POINTS,
  HEAD_WORDS,
  S_HAT,
  S_PRIME,
  SHUFFLE_WORDS,
  T_HAT,
} from './layout.ts'
import {
  ALPHA,
  BETA,
  chunkIn,
  chunksOf,
  fieldIn,
  innerProduct,
  type RecordChunk,
  type StoredBytes,
  scalarsIn,
  scalarWords,
  setField,
  WORD_BYTES,
  wordAt,
} from './record-list.ts'
import { countOf } from './rows.ts'

/** Number of ciphertexts whose scalars are BigInt values at the same time. Longer chunks are no faster. */
const SHUFFLED_AT_ONCE = 1024

/** Shuffles flat rows of equal length, whose points must be valid. Returns the shuffle in compact form. */
export function makeShuffle(
  election: ShuffledElection,
  rows: readonly StoredBytes[],
  random: Random,
): Uint8Array {
  const count = rows[0] === undefined ? 0 : countOf(rows[0])
  const shuffle = new Uint8Array(shuffleBytes(rows.length, count))
  for (const [i, before] of rows.entries()) {
    assert(countOf(before) === count, 'the rows of a shuffle have equal lengths')
    const bytes = shuffle.subarray(shuffleBytes(i, count), shuffleBytes(i + 1, count))
    const head = chunkIn(bytes, [0, HEAD_WORDS])
    const records = bytes.subarray(HEAD_WORDS * WORD_BYTES)
    shuffleRow({ election, before, count, head, records }, random)
  }
  return shuffle
}

/** The shuffle of one question while it is made. The steps fill in `head` and `records`. */
interface Row {
  readonly election: ShuffledElection
  readonly before: StoredBytes
  readonly count: number
  readonly head: Uint8Array
  readonly records: Uint8Array
}

/** The secrets of the permutation. Lists of scalars are held as words. */
interface Permutation {
  /** The old index of the ciphertext in each new index. */
  readonly order: Uint32Array
  /** The new index of the ciphertext in each old index. */
  readonly places: Uint32Array
  /** r', the randomness of the re-encryption, by old index. */
  readonly fresh: Uint8Array
  /** The randomness of the commitments c, by old index. */
  readonly r: Uint8Array
}

/** The secrets of the proof. */
interface Secrets {
  readonly order: Uint32Array
  /** The sum of r, the sum of r weighted by the challenges u, and the sum of r' weighted by them. */
  readonly sums: readonly [bigint, bigint, bigint]
  /** r^, the randomness of the commitment chain. */
  readonly chain: Uint8Array
  /** w1 to w4. */
  readonly w: Uint8Array
  readonly wHats: Uint8Array
  readonly wPrimes: Uint8Array
}

/**
 * Returns how many scalars one call of the random source gives. Single calls cost a tenth of a shuffle's
 * time. Short rows still make them, because the test vectors pin the shuffles that a seeded source then
 * gives.
 */
const drawnAtOnce = (count: number): number => (count > 2 * SHUFFLED_AT_ONCE ? 64 : 1)

function shuffleRow(row: Row, random: Random): void {
  const { count } = row
  const order = drawOrder(count, random)
  const places = new Uint32Array(count)
  for (const [to, from] of order.entries()) places[from] = to

  const newList = (length = count): Uint8Array => new Uint8Array(length * WORD_BYTES)
  const [first, second, third, w] = [newList(), newList(), newList(), newList(4)]
  const draw = (list: Uint8Array): Uint8Array => fillRandomly(list, drawnAtOnce(count), random)

  try {
    const permutation = { order, places, fresh: draw(first), r: draw(second) }
    permuteCiphertexts(row, permutation)
    const u = deriveChallengeWords(row)
    const sums = computeSums(permutation, u)
    // The proof needs only these sums of r and r', so new scalars overwrite their lists.
    proveShuffle(
      row,
      { order, sums, chain: draw(first), w: draw(w), wHats: draw(second), wPrimes: draw(third) },
      u,
    )
  } finally {
    for (const list of [order, places, first, second, third, w]) list.fill(0)
  }
}

/** Overwrites a list with new random scalars, and returns it. */
function fillRandomly(list: Uint8Array, atOnce: number, random: Random): Uint8Array {
  for (const [from, to] of chunksOf(list.length / WORD_BYTES, atOnce)) {
    const words = scalarWords(randomScalars(random, to - from))
    list.set(words, from * WORD_BYTES)
    words.fill(0)
  }
  return list
}

/**
 * Draws a uniformly random permutation of 0 to count - 1 (Fisher-Yates shuffle). Each step uses 16 random
 * bytes, so the bias is below 2^-100.
 */
function drawOrder(count: number, random: Random): Uint32Array {
  const order = Uint32Array.from({ length: count }, (_, i) => i)
  for (let last = count - 1; last > 0; last--) {
    const picked = Number(bigEndian(random(16)) % BigInt(last + 1))
    const moved = order[last]!
    order[last] = order[picked]!
    order[picked] = moved
  }
  return order
}

const readScalars = (list: Uint8Array, chunk: RecordChunk): readonly bigint[] =>
  scalarsIn(chunkIn(list, chunk))

/** Reads a chunk of a list of scalars in the new order. */
const readPermuted = (list: Uint8Array, order: Uint32Array, chunk: RecordChunk): readonly bigint[] =>
  Array.from(order.subarray(...chunk), (from) => bigEndian(wordAt(list, from)))

/**
 * Writes the new ciphertexts e' and the commitments c. The inputs are read in their public order, because the
 * time to decode a point depends on the point.
 */
function permuteCiphertexts(
  { election, before, count, records }: Row,
  { order, places, fresh, r }: Permutation,
): void {
  const bulk = bulkSecretsFor(count)
  for (const chunk of chunksOf(count, SHUFFLED_AT_ONCE)) {
    const old = chunkIn(before, chunk, 2)
    const masks = readScalars(fresh, chunk)
    const hs = chunkIn(getGenerators(count).points, chunk)
    for (const [field, to, points] of [
      [AFTER_ALPHA, places, bulk.ofBases([GENERATOR], [masks], fieldIn(old, ALPHA))],
      [AFTER_BETA, places, bulk.ofBases([election.publicKey], [masks], fieldIn(old, BETA))],
      [C, order, bulk.ofBases([GENERATOR], [readPermuted(r, order, chunk)], hs)],
    ] as const) {
      setField(records, field, points, to.subarray(...chunk))
      points.fill(0)
    }
  }
}

/** Derives the challenges u from the permuted ciphertexts and the commitments c. */
function deriveChallengeWords(row: Row): Uint8Array {
  const challenges = deriveChallenges(row.election, row.before, row)
  const u = new Uint8Array(row.count * WORD_BYTES)
  for (const chunk of chunksOf(row.count, SHUFFLED_AT_ONCE))
    chunkIn(u, chunk).set(scalarWords(challenges(chunk)))
  return u
}

function computeSums({ order, fresh, r }: Permutation, u: Uint8Array): Secrets['sums'] {
  let [sumOfR, weightedR, weightedFresh] = [0n, 0n, 0n]
  for (const chunk of chunksOf(order.length, SHUFFLED_AT_ONCE)) {
    const us = readScalars(u, chunk)
    const rs = readScalars(r, chunk)
    sumOfR = rs.reduce((sum, value) => sum + value, sumOfR)
    weightedR += innerProduct(rs, us)
    weightedFresh += innerProduct(readScalars(fresh, chunk), us)
  }
  return [sumOfR, weightedR, weightedFresh]
}

function proveShuffle(row: Row, secrets: Secrets, u: Uint8Array): void {
  const { election, before, count, head, records } = row
  const { order, sums, chain, w, wHats, wPrimes } = secrets
  const [sumOfR, weightedR, weightedFresh] = sums

  const lastExponent = commitToChain(row, secrets, u)
  commitToProducts(row, secrets)
  const challenge = deriveChallenge(election, before, row)

  const respond = (nonces: readonly bigint[], values: readonly bigint[]): Uint8Array =>
    scalarWords(nonces.map((nonce, i) => modOrder(nonce + challenge * values[i]!)))
  head.set(respond(scalarsIn(w), [sumOfR, lastExponent, weightedR, weightedFresh]), HEAD_POINTS * WORD_BYTES)
  for (const chunk of chunksOf(count, SHUFFLED_AT_ONCE)) {
    const chunkRecords = chunkIn(records, chunk, SHUFFLE_WORDS)
    setField(chunkRecords, S_HAT, respond(readScalars(wHats, chunk), readScalars(chain, chunk)))
    setField(chunkRecords, S_PRIME, respond(readScalars(wPrimes, chunk), readPermuted(u, order, chunk)))
  }
}

/** Writes c^ and t^. Returns R_N, the exponent of g in the last c^. */
function commitToChain({ count, records }: Row, secrets: Secrets, u: Uint8Array): bigint {
  const bulk = bulkSecretsFor(count)
  const bases = [GENERATOR, getGenerators(count).h]

  let R = 0n
  let U = 1n
  for (const chunk of chunksOf(count, SHUFFLED_AT_ONCE)) {
    const chain = readScalars(secrets.chain, chunk)
    const wHats = readScalars(secrets.wHats, chunk)
    const wPrimes = readScalars(secrets.wPrimes, chunk)
    const tHatExponents: [bigint[], bigint[]] = [[], []]
    const cHatExponents: [bigint[], bigint[]] = [[], []]
    for (const [i, uPrime] of readPermuted(u, secrets.order, chunk).entries()) {
      tHatExponents[0].push(modOrder(wHats[i]! + wPrimes[i]! * R))
      tHatExponents[1].push(modOrder(wPrimes[i]! * U))
      R = modOrder(chain[i]! + uPrime * R)
      U = modOrder(uPrime * U)
      cHatExponents[0].push(R)
      cHatExponents[1].push(U)
    }

    const chunkRecords = chunkIn(records, chunk, SHUFFLE_WORDS)
    setField(chunkRecords, T_HAT, bulk.ofBases(bases, tHatExponents))
    setField(chunkRecords, C_HAT, bulk.ofBases(bases, cHatExponents))
  }
  return R
}

/** Writes t1, t2, t3, t41 and t42. */
function commitToProducts({ election, count, head, records }: Row, { w, wPrimes }: Secrets): void {
  const bulk = bulkSecretsFor(count)
  const [w1, w2, w3, w4] = scalarsIn(w) as [bigint, bigint, bigint, bigint]
  let products = multiplySecrets([
    [[GENERATOR, w3]],
    [[election.publicKey, modOrder(-w4)]],
    [[GENERATOR, modOrder(-w4)]],
  ])

  for (const chunk of chunksOf(count, SHUFFLED_AT_ONCE)) {
    const chunkRecords = chunkIn(records, chunk, SHUFFLE_WORDS)
    const nonces = readScalars(wPrimes, chunk)
    const lists = [
      chunkIn(getGenerators(count).points, chunk),
      fieldIn(chunkRecords, AFTER_BETA),
      fieldIn(chunkRecords, AFTER_ALPHA),
    ]
    products = products.map((product, i) => product.add(bulk.sum(lists[i]!, nonces)))
  }

  head.set(encodePoints([...multiplySecrets([[[GENERATOR, w1]], [[GENERATOR, w2]]]), ...products]))
}
