/**
 * Verifies the proof of a shuffle (`shuffle.ts`). For N ciphertexts, this means checking N + 5 equations
 * between points.
 *
 * The proof includes all its commitments, so the equations can be checked together. Each equation is
 * multiplied by a random weight, and the weighted sum must be the neutral element (Bellare, Garay, Rabin
 * 1998). The weights come from a hash of the whole shuffle, so every verifier gets the same result. Each
 * weight has as many bits as the group order, so an attacker cannot find by brute force a shuffle whose
 * faults cancel out.
 */
import { concatAll } from '../../base/index.ts'
import {
  arithmetic,
  encodePoints,
  GENERATOR,
  GOOD_POINT,
  hashToScalar,
  modOrder,
  sha256Hex,
} from '../../crypto/index.ts'
import type { EncodedCiphertext } from '../types.ts'
import { challengeOf, challengesOf, permutationText, type ShuffledElection } from './challenges.ts'
import { generators } from './generators.ts'
import type { ShuffleProof } from './shuffle.ts'

/**
 * Verifies the shuffle of one question's ciphertexts. Returns a description of the fault, or undefined if the
 * shuffle is valid. The points in `before` must be valid.
 */
export function shuffleProblem(
  election: ShuffledElection,
  before: readonly EncodedCiphertext[],
  after: readonly EncodedCiphertext[],
  proof: ShuffleProof,
): string | undefined {
  const { t1, t2, t3, t41, t42, tHats, sHats, sPrimes, c, cHats } = proof
  const count = before.length
  if (after.length !== count) return `${after.length} ciphertexts for ${count}`
  if ([tHats, sHats, sPrimes, c, cHats].some(({ length }) => length !== count))
    return `the proof is not one for ${count} ciphertexts`
  const alphas = concatAll(after.map(({ alpha }) => alpha))
  const betas = concatAll(after.map(({ beta }) => beta))
  const ofProof = concatAll([t1, t2, t3, t41, t42, ...tHats, ...c, ...cHats])
  const verdicts = arithmetic().check(concatAll([alphas, betas, ofProof]))
  if (verdicts.some((verdict) => verdict !== GOOD_POINT)) return 'it has an invalid point'
  const factors = factorsOf(election, before, after, proof)
  const points = concatAll([
    encodePoints([GENERATOR, election.publicKey]),
    generators(count).encoded,
    ...before.map(({ alpha }) => alpha),
    ...before.map(({ beta }) => beta),
    alphas,
    betas,
    ofProof,
  ])
  const sum = arithmetic().sumOfMultiples(points, factors)
  return sum?.is0() === true ? undefined : 'its proof does not verify'
}

/** Computes the scalar by which each point is multiplied in the weighted sum of all equations. */
function factorsOf(
  election: ShuffledElection,
  before: readonly EncodedCiphertext[],
  after: readonly EncodedCiphertext[],
  proof: ShuffleProof,
): readonly bigint[] {
  const { s1, s2, s3, s4, sHats, sPrimes } = proof
  const count = before.length
  const permutation = permutationText(before, after, proof.c)
  const u = challengesOf(election, permutation, count)
  const challenge = challengeOf(election, permutation, proof)
  const [w1, w2, w3, w41, w42, ...weights] = weightsOf(challenge, proof) as [
    bigint,
    bigint,
    bigint,
    bigint,
    bigint,
    ...bigint[],
  ]
  const product = u.reduce((all, factor) => modOrder(all * factor), 1n)
  // t2 = (c^_N / h^(u_1 ... u_N))^-C g^s2. Without ciphertexts, c^_N is h.
  let ofH = w2 * challenge * ((count === 0 ? 1n : 0n) - product)
  // t^_i = c^_i^-C g^s^_i c^_(i-1)^s'_i, where c^_0 is h.
  const ofCHats = weights.map((weight) => weight * challenge)
  for (const [i, weight] of weights.entries())
    if (i === 0) ofH -= weight * sPrimes[i]!
    else ofCHats[i - 1]! -= weight * sPrimes[i]!
  if (count > 0) ofCHats[count - 1]! += w2 * challenge
  const ofG = weights.reduce(
    (sum, weight, i) => sum - weight * sHats[i]!,
    w42 * s4 - w1 * s1 - w2 * s2 - w3 * s3,
  )
  return [
    ofG,
    w41 * s4,
    ofH,
    // t1 = (c_1 ... c_N / h_1 ... h_N)^-C g^s1, and t3 = (c_1^u_1 ... c_N^u_N)^-C g^s3 h_1^s'_1 ... h_N^s'_N.
    ...sPrimes.map((response) => -w1 * challenge - w3 * response),
    // The equations for t42 and t41 have the same form as the equation for t3. t42 uses the ciphertexts'
    // alphas and g, and t41 uses their betas and the key.
    ...u.map((factor) => w42 * modOrder(challenge * factor)),
    ...u.map((factor) => w41 * modOrder(challenge * factor)),
    ...sPrimes.map((response) => -w42 * response),
    ...sPrimes.map((response) => -w41 * response),
    w1,
    w2,
    w3,
    w41,
    w42,
    ...weights,
    ...u.map((factor) => challenge * (w1 + w3 * factor)),
    ...ofCHats,
  ].map(modOrder)
}

/**
 * Derives a weight for each equation by hashing the responses and the challenge. The challenge is itself a
 * hash of all other values of the shuffle.
 */
export function weightsOf(
  challenge: bigint,
  { s1, s2, s3, s4, sHats, sPrimes }: ShuffleProof,
): readonly bigint[] {
  const all = [challenge, s1, s2, s3, s4, ...sHats, ...sPrimes]
  const seed = sha256Hex(`psephos weights of a shuffle|${all.join()}`)
  return Array.from({ length: sHats.length + 5 }, (_, i) => hashToScalar(`${seed}|${i}`))
}
