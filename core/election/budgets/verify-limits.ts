/**
 * Verifies limit proofs (docs/specification/limit-proofs.md, whose letters this file uses). Validators and auditors
 * share this one verifier.
 *
 * The equations of all given proofs are added up with weights of 128 bits, which a hash of all proofs chooses. If the
 * sum fails, each proof is checked alone. So a proof's verdict does not depend on its neighbours.
 */

import { bigEndian, concatAll, fromHex, fromUtf8, toHex } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { ok, type Result } from '../../base/result.ts'
import { bulkFor } from '../../crypto/bulk.ts'
import { COORDINATES_BYTES } from '../../crypto/coordinates.ts'
import {
  encodePoints,
  GENERATOR,
  modOrder,
  ORDER,
  POINT_BYTES,
  type Point,
  SCALAR_BYTES,
} from '../../crypto/group.ts'
import { deriveShortWeights, sha256, sha256Hex } from '../../crypto/hash.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { arithmetic } from '../../crypto/points.ts'
import { refuseBallot } from '../ballots/rejection.ts'
import { layOutAccelerator } from '../batch-verification/accelerator.ts'
import { type AnyBallot, type AnyElection, ciphertextsOf, isHomomorphic } from '../question-types.ts'
import type { BallotRefusal } from '../types.ts'
import {
  computeChallenge,
  countDigits,
  getDigitGenerators,
  type LimitedBallot,
  limitPointsBytes,
  limitProofBytes,
  type ProvedLimit,
} from './limit-statement.ts'

/** A ballot's claim that it keeps the limits. */
export interface LimitClaim extends LimitedBallot {
  /** Returns alpha and beta of each ciphertext of a question, concatenated. */
  readonly ciphertextsAt: (question: number) => Uint8Array
  readonly proof: Uint8Array
  /** The ballot's accelerator. A right one saves the decoding of the ciphertexts, and a wrong one is ignored. */
  readonly accelerator?: Uint8Array | undefined
}

interface ReadProof {
  readonly x: bigint
  /** The proof's points, and then the weighted product of the ciphertexts for each limit. */
  readonly points: Uint8Array
  readonly responses: readonly bigint[]
}

/** Builds the claim of a decoded ballot with this id. */
export function toLimitClaim(
  { credential, answers }: AnyBallot,
  id: Uint8Array,
  proof: Uint8Array,
): LimitClaim {
  const ciphertextsAt = (question: number): Uint8Array => {
    const answer = answers[question]
    return concatAll(answer ? ciphertextsOf(answer).flatMap(({ alpha, beta }) => [alpha, beta]) : [])
  }
  return { id, credential, ciphertextsAt, proof }
}

/** Builds the claim of a ballot's JSON. That must be canonical, because it is only searched, to save time. */
export function toArchivedClaim(json: Uint8Array, proof: Uint8Array): LimitClaim {
  const [head = '', ...answers] = (fromUtf8(json) ?? '').split('{"choices":')
  const readPoints = (text: string, pattern: RegExp): Uint8Array =>
    concatAll([...text.matchAll(pattern)].map((match) => fromHex(match[1]!)!))
  return {
    id: sha256(json),
    credential: readPoints(head, /"credential":"([0-9a-f]{64})"/g),
    ciphertextsAt: (question) => readPoints(answers[question] ?? '', /"(?:alpha|beta)":"([0-9a-f]{64})"/g),
    proof,
  }
}

/** Verifies each claim. A ballot keeps the limits if its own proofs are valid, too. Never throws. */
export function verifyLimitProofs(
  election: AnyElection,
  limits: readonly ProvedLimit[],
  claims: readonly LimitClaim[],
): readonly Result<void, BallotRefusal>[] {
  const proofs = claims.map((claim) => readProof(election, limits, claim))
  const readable = proofs.filter((proof) => proof !== undefined)
  const areAllValid = readable.length > 1 && checkEquations(election, limits, readable)
  return proofs.map((proof) =>
    proof !== undefined && (areAllValid || checkEquations(election, limits, [proof]))
      ? ok(undefined)
      : refuseBallot('limit-proof', "does not prove that it keeps the budget's limits"),
  )
}

function readProof(
  election: AnyElection,
  limits: readonly ProvedLimit[],
  claim: LimitClaim,
): ReadProof | undefined {
  const { proof } = claim
  if (
    limits.length === 0 ||
    proof.length !== limitProofBytes(limits) ||
    limits.some(({ min, max }) => max < min)
  )
    return undefined

  const points = proof.subarray(0, limitPointsBytes(limits))
  const responses = splitBytes(proof.subarray(points.length), SCALAR_BYTES).map((bytes) => bigEndian(bytes))
  if (responses.some((response) => response >= ORDER)) return undefined
  if (
    arithmetic()
      .check(points)
      .some((validity) => validity !== GOOD_POINT)
  )
    return undefined

  const products: Point[] = []
  for (const [question, lists] of groupWeights(limits)) {
    const pairs = claim.ciphertextsAt(question)
    if (pairs.length !== 2 * POINT_BYTES * lists[0]!.length) return undefined
    const eighths = claim.accelerator
      ?.subarray(locateEighths(election)[question])
      .subarray(0, 2 * pairs.length)
    const sums = bulkFor(Number.POSITIVE_INFINITY).sumsOfPairs(pairs, lists, 'curve', eighths)
    if (sums === undefined) return undefined
    products.push(...sums.flat())
  }

  const x = computeChallenge(election.fingerprint, limits, claim, points)
  return { x, points: concatAll([points, encodePoints(products)]), responses }
}

/** Lists where the entries of each question's ciphertexts begin in an accelerator. */
const locateEighths = /* @__PURE__ */ memoize((election: AnyElection) =>
  isHomomorphic(election)
    ? layOutAccelerator(election.questions).answers.map(({ choices }) => choices * COORDINATES_BYTES)
    : [],
)

/** Groups the limits' weights by question, so that its ciphertexts are decoded once. The order stays. */
const groupWeights = /* @__PURE__ */ memoize((limits: readonly ProvedLimit[]) =>
  [...new Set(limits.map(({ question }) => question))].map(
    (at) => [at, limits.filter(({ question }) => question === at).map(({ weights }) => weights)] as const,
  ),
)

const encodeGenerators = /* @__PURE__ */ memoize((limits: readonly ProvedLimit[]) =>
  encodePoints([GENERATOR, ...getDigitGenerators(countDigits(limits))]),
)

/**
 * Checks these equations of all proofs, where (alpha, beta) is a limit's weighted product of ciphertexts:
 *
 *     A B^x = g^zA prod h_j^f_j                  E alpha^x = g^z
 *     D C^x = g^zC prod h_j^(f_j (x - f_j))      F beta^x = y^z g^(x min + sum digit_j f_j)
 */
function checkEquations(
  { publicKey }: AnyElection,
  limits: readonly ProvedLimit[],
  proofs: readonly ReadProof[],
): boolean {
  const seed = sha256Hex(
    proofs.map(({ x, points, responses }) => `${x},${toHex(points)},${responses}`).join('|'),
  )
  const equations = 2 + 2 * limits.length
  let ofG = 0n
  let ofY = 0n
  const ofH = Array<bigint>(countDigits(limits)).fill(0n)

  const ofPoints = proofs.flatMap(({ x, responses }, index) => {
    const [u, v, ...w] = deriveShortWeights(seed, index * equations, equations) as [
      bigint,
      bigint,
      ...bigint[],
    ]
    const [zA, zC, ...z] = responses as [bigint, bigint, ...bigint[]]
    ofG -= u * zA + v * zC

    let j = 0
    for (const [k, { min, digits }] of limits.entries()) {
      let sum = x * min
      for (const digit of digits) {
        const f = z[limits.length + j]!
        ofH[j++]! -= f * (u + v * (x - f))
        sum += digit * f
      }
      ofG -= w[2 * k]! * z[k]! + w[2 * k + 1]! * sum
      ofY -= w[2 * k + 1]! * z[k]!
    }
    return [u, u * x, v * x, v, ...w, ...w.map((weight) => weight * x)]
  })

  const all = concatAll([
    encodePoints([publicKey]),
    encodeGenerators(limits),
    ...proofs.map(({ points }) => points),
  ])
  return (
    arithmetic()
      .sumOfMultiples(all, [ofY, ofG, ...ofH, ...ofPoints].map(modOrder))
      ?.is0() === true
  )
}
