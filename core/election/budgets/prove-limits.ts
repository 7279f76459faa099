/**
 * Proves that a ballot keeps its limits (docs/specification/limit-proofs.md, whose letters this file uses).
 *
 * The prover writes each weighted sum, less its minimum, in digits, and commits to all digits at once. The proof that
 * each is 0 or 1 is from Bootle, Cerulli, Chaidos, Ghadafi, Groth and Petit 2015, figure 4. The same responses show
 * that the weighted product of the ballot's ciphertexts encrypts the sum of these digits. The proof's length and its
 * operations on points do not depend on the choices (T35).
 */
import { assert } from '../../base/assert.ts'
import { concatAll, toBigEndian } from '../../base/bytes.ts'
import { sumBigInts } from '../../base/collections.ts'
import { tabulate } from '../../base/lists.ts'
import { encodePoints, GENERATOR, modOrder, SCALAR_BYTES } from '../../crypto/group.ts'
import type { SecretSum } from '../../crypto/plain-secrets.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { extractChoiceRandomness, type Opening } from '../ballots/opening.ts'
import { ballotId } from '../ballots/tracker.ts'
import type { AnyBallot, AnyElection } from '../question-types.ts'
import { computeChallenge, getDigitGenerators, type ProvedLimit } from './limit-statement.ts'

/** A signed ballot, with the answers and the randomness that it encrypts. */
export interface OpenedBallot extends Opening {
  readonly ballot: AnyBallot
}

/** Returns the limit proof of a ballot. Its answers must keep the limits. */
export function proveLimits(
  election: AnyElection,
  limits: readonly ProvedLimit[],
  opened: OpenedBallot,
  random: Random,
): Uint8Array {
  const bits = limits.map(({ question, weights, min, digits }) => {
    let left = weigh(weights, opened.answers[question]!.map(BigInt)) - min
    const taken = digits.map(() => 0n)
    for (let j = digits.length - 1; j >= 0; j--) {
      taken[j] = BigInt(left >= digits[j]!)
      left -= taken[j]! * digits[j]!
    }
    assert(left === 0n, 'the answers keep the limits')
    return taken
  })
  return proveDigits(election, limits, opened, bits, random)
}

/** Proves that these bits, one list for each limit, select the digits of the sums. Tests pass false ones. */
export function proveDigits(
  { questions, publicKey, fingerprint }: AnyElection,
  limits: readonly ProvedLimit[],
  { ballot, randomness }: OpenedBallot,
  bits: readonly (readonly bigint[])[],
  random: Random,
): Uint8Array {
  const draw = (count: number): readonly bigint[] => tabulate(count, () => randomScalar(random))
  const [rA, rB, rC, rD] = draw(4) as [bigint, bigint, bigint, bigint]
  const t = draw(limits.length)
  const masks = bits.map(({ length }) => draw(length))
  const [a, b] = [masks.flat(), bits.flat()]

  const h = getDigitGenerators(b.length)
  const commit = (r: bigint, valueAt: (j: number) => bigint): SecretSum => [
    [GENERATOR, r],
    ...h.map((point, j) => [point, modOrder(valueAt(j))] as const),
  ]
  const encrypt = (r: bigint, m: bigint): readonly SecretSum[] => [
    [[GENERATOR, r]],
    [
      [publicKey, r],
      [GENERATOR, modOrder(m)],
    ],
  ]
  const points = encodePoints(
    multiplySecrets([
      commit(rA, (j) => a[j]!),
      commit(rB, (j) => b[j]!),
      commit(rC, (j) => a[j]! * (1n - 2n * b[j]!)),
      commit(rD, (j) => -a[j]! * a[j]!),
      ...limits.flatMap(({ digits }, k) => encrypt(t[k]!, weigh(digits, masks[k]!))),
    ]),
  )

  const x = computeChallenge(
    fingerprint,
    limits,
    { id: ballotId(ballot), credential: ballot.credential },
    points,
  )
  const r = extractChoiceRandomness(questions, randomness)
  const responses = [
    x * rB + rA,
    x * rC + rD,
    ...limits.map(({ question, weights }, k) => x * weigh(weights, r[question]!) + t[k]!),
    ...b.map((bit, j) => x * bit + a[j]!),
  ]
  return concatAll([points, ...responses.map((response) => toBigEndian(modOrder(response), SCALAR_BYTES))])
}

function weigh(weights: readonly bigint[], values: readonly bigint[]): bigint {
  return sumBigInts(weights.map((weight, i) => weight * values[i]!))
}
