/**
 * Shuffles the ciphertexts of a question and proves that the shuffle is correct (`shuffle.ts`). The new order
 * and all randomness are secret. There is a known weakness: the memory access pattern depends on the order,
 * and other programs on the same machine might observe that pattern.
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
import { assert, bigEndian, concatAll } from '../../base/index.ts'
import {
  decodePoints,
  encodePoints,
  GENERATOR,
  modOrder,
  multiplySecrets,
  POINT_BYTES,
  type Point,
  precompute,
  type Random,
  randomScalar,
  type SecretSum,
} from '../../crypto/index.ts'
import type { EncodedCiphertext } from '../types.ts'
import { challengeOf, challengesOf, permutationText, type ShuffledElection } from './challenges.ts'
import { generators } from './generators.ts'
import type { Shuffle, ShuffleProof } from './shuffle.ts'

/** Shuffles the ciphertexts of each question. The ciphertexts must be valid. */
export function createShuffle(
  election: ShuffledElection,
  rows: readonly (readonly EncodedCiphertext[])[],
  random: Random,
): Shuffle {
  const shuffled = rows.map((row) => shuffleRow(election, row, random))
  return {
    ciphertexts: shuffled.map(({ ciphertexts }) => ciphertexts),
    proofs: shuffled.map(({ proof }) => proof),
  }
}

interface ShuffledRow {
  readonly ciphertexts: readonly EncodedCiphertext[]
  readonly proof: ShuffleProof
}

function shuffleRow(
  election: ShuffledElection,
  before: readonly EncodedCiphertext[],
  random: Random,
): ShuffledRow {
  const count = before.length
  const key = precompute(election.publicKey)
  const order = randomOrder(count, random)
  const scalars = (): readonly bigint[] => before.map(() => randomScalar(random))
  const points = decodePoints(concatAll(before.flatMap(({ alpha, beta }) => [alpha, beta])))
  assert(points !== undefined, 'the ciphertexts to shuffle are valid')
  const fresh = scalars()
  const masks = multiplySecrets(fresh.flatMap((r): readonly SecretSum[] => [[[GENERATOR, r]], [[key, r]]]))
  const anew = fresh.map((_, i) => ({
    alpha: points[2 * i]!.add(masks[2 * i]!),
    beta: points[2 * i + 1]!.add(masks[2 * i + 1]!),
  }))
  const after = order.map((from) => anew[from]!)
  const ciphertexts = encodedPairs(after)
  const { h, points: hs } = generators(count)
  const r = scalars()
  const committed = [...multiplySecrets(r.map((exponent) => [[GENERATOR, exponent]]))]
  for (const [i, from] of order.entries()) committed[from] = committed[from]!.add(hs[i]!)
  const c = encodedList(committed)
  const permutation = permutationText(before, ciphertexts, c)
  const u = challengesOf(election, permutation, count)
  const secrets = { order, fresh, r, u, chain: scalars(), h: precompute(h) }
  return { ciphertexts, proof: prove(election, secrets, { after, hs, c, permutation }, random) }
}

/** The inputs of the proof. All fields except `u` and `h` are secret. */
interface Secrets {
  readonly order: readonly number[]
  /** r', the randomness of the re-encryption. */
  readonly fresh: readonly bigint[]
  readonly r: readonly bigint[]
  readonly u: readonly bigint[]
  /** r^, the randomness of the commitment chain. */
  readonly chain: readonly bigint[]
  readonly h: Point
}

interface Committed {
  readonly after: readonly { readonly alpha: Point; readonly beta: Point }[]
  readonly hs: readonly Point[]
  readonly c: readonly Uint8Array[]
  readonly permutation: string
}

function prove(
  election: ShuffledElection,
  { order, fresh, r, u, chain, h }: Secrets,
  { after, hs, c, permutation }: Committed,
  random: Random,
): ShuffleProof {
  const primes = order.map((from) => u[from]!)
  const [w1, w2, w3, w4] = [0, 0, 0, 0].map(() => randomScalar(random)) as [bigint, bigint, bigint, bigint]
  const wHats = order.map(() => randomScalar(random))
  const wPrimes = order.map(() => randomScalar(random))
  const power = (ofG: bigint, ofH: bigint): SecretSum => [
    [GENERATOR, modOrder(ofG)],
    [h, modOrder(ofH)],
  ]
  const chained: SecretSum[] = []
  let [ofG, ofH] = [0n, 1n]
  for (const [i, prime] of primes.entries()) {
    chained.push(power(wHats[i]! + wPrimes[i]! * ofG, wPrimes[i]! * ofH))
    ofG = modOrder(chain[i]! + prime * ofG)
    ofH = modOrder(prime * ofH)
    chained.push(power(ofG, ofH))
  }
  const links = encodedList(multiplySecrets(chained))
  const product = (of: readonly Point[], from = 0): SecretSum =>
    of.map((point, i) => [point, wPrimes[from + i]!])
  // The kernel computes two sums in the time of one, so t3 is split into two halves.
  const half = hs.length >> 1
  const [ofW1, ofW2, t3Start, t3End, ...t4] = multiplySecrets([
    [[GENERATOR, w1]],
    [[GENERATOR, w2]],
    [[GENERATOR, w3], ...product(hs.slice(0, half))],
    product(hs.slice(half), half),
    [[election.publicKey, modOrder(-w4)], ...product(after.map(({ beta }) => beta))],
    [[GENERATOR, modOrder(-w4)], ...product(after.map(({ alpha }) => alpha))],
  ]) as [Point, Point, Point, Point, Point, Point]
  const [t1, t2, t3, t41, t42] = encodedList([ofW1, ofW2, t3Start.add(t3End), ...t4]) as [
    Uint8Array,
    Uint8Array,
    Uint8Array,
    Uint8Array,
    Uint8Array,
  ]
  const tHats = links.filter((_, i) => i % 2 === 0)
  const cHats = links.filter((_, i) => i % 2 === 1)
  const commitments = { t1, t2, t3, t41, t42, tHats, c, cHats }
  const challenge = challengeOf(election, permutation, commitments)
  const respond = (w: bigint, secret: bigint): bigint => modOrder(w + challenge * secret)
  const total = (values: readonly bigint[], factors: readonly bigint[]): bigint =>
    values.reduce((sum, value, i) => modOrder(sum + value * factors[i]!), 0n)
  return {
    ...commitments,
    s1: respond(
      w1,
      r.reduce((sum, value) => sum + value, 0n),
    ),
    // The exponent of g in c^_N is the sum over i of r^_i times the product of all u'_j with j > i.
    s2: respond(w2, ofG),
    s3: respond(w3, total(r, u)),
    s4: respond(w4, total(fresh, u)),
    sHats: wHats.map((w, i) => respond(w, chain[i]!)),
    sPrimes: wPrimes.map((w, i) => respond(w, primes[i]!)),
  }
}

/**
 * Draws a uniformly random permutation of 0 to count - 1 (Fisher-Yates shuffle). Each step uses 16 random
 * bytes, so the bias is below 2^-100.
 */
function randomOrder(count: number, random: Random): readonly number[] {
  const order = Array.from({ length: count }, (_, i) => i)
  for (let last = count - 1; last > 0; last--) {
    const other = Number(bigEndian(random(16)) % BigInt(last + 1))
    const moved = order[last]!
    order[last] = order[other]!
    order[other] = moved
  }
  return order
}

function encodedList(points: readonly Point[]): readonly Uint8Array[] {
  const encoded = encodePoints(points)
  return points.map((_, i) => encoded.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES))
}

function encodedPairs(
  pairs: readonly { readonly alpha: Point; readonly beta: Point }[],
): readonly EncodedCiphertext[] {
  const encoded = encodedList(pairs.flatMap(({ alpha, beta }) => [alpha, beta]))
  return pairs.map((_, i) => ({ alpha: encoded[2 * i]!, beta: encoded[2 * i + 1]! }))
}
