/**
 * Verifies the answers to `Lists` questions (specification 4.11.3). `proofs.ts` defines the statements that
 * their proofs make.
 */

import type { GroupArithmetic } from '../../crypto/arithmetic.ts'
import { GENERATOR, POINT_BYTES, type Point, pointsToHex } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { decodePoint, linearCombination } from '../../crypto/points.ts'
import { describeAnswerFault, describePointFault } from '../ballots/rejection.ts'
import { formatCiphertext } from '../formats/ciphertext-text.ts'
import { formatPoints, verifyChallengeSum } from '../proofs/disjunction.ts'
import type { ListsAnswer } from '../question-types.ts'
import type { BallotRefusal } from '../types.ts'
import {
  buildListsGroup,
  buildListsPrefixes,
  buildNonzeroPrefix,
  layOutLists,
  listListsProofs,
} from './proofs.ts'

/**
 * An answer that passed the shape check. `at` is its question's index, and `s0` is the text S0 that its
 * proofs hash.
 */
interface StatedAnswer {
  readonly at: number
  readonly s0: string
  readonly answer: ListsAnswer
}

const UNPROVED = {
  individual: ['individual-proof', 'a choice is not proved to be 0 or 1'],
  overall: ['overall-proof', 'does not prove that one list is chosen'],
  list: ['list-proof', 'does not prove that no candidate of another list is chosen'],
} as const

/** Verifies an answer to a `Lists` question and returns its faults. */
export function verifyLists(
  y: Point,
  { at, s0, answer }: StatedAnswer,
  by: GroupArithmetic,
): readonly BallotRefusal[] {
  const layout = layOutLists(answer.choices.map((row) => row.length))
  const [recomputed] = by.ciphertextCommitments(y, [buildListsGroup(answer, layout)])
  if (recomputed?.verdicts.every((validity) => validity === GOOD_POINT) !== true)
    return [describePointFault(at)]

  const sumAt = (index: number): Uint8Array =>
    recomputed.sums.subarray(2 * POINT_BYTES * index, 2 * POINT_BYTES * (index + 1))
  const ciphertexts = answer.choices.map((row) => row.map(formatCiphertext))
  const prefixes = buildListsPrefixes(layout, s0, ciphertexts, formatPoints(sumAt(layout.chosenLists)))
  const proofs = listListsProofs(answer)

  let from = 0
  const faults = layout.statements.flatMap(({ proof, branches }, index) => {
    const commitments = recomputed.commitments.subarray(from, from + 2 * POINT_BYTES * branches.length)
    from += commitments.length
    const [code, detail] = UNPROVED[proof]
    return verifyChallengeSum(prefixes[index]!, commitments, proofs[index]!)
      ? []
      : [describeAnswerFault(at, code, detail)]
  })

  const isChosen = verifyNonzero(
    y,
    buildNonzeroPrefix(s0, ciphertexts),
    sumAt(layout.chosenCandidates),
    answer,
  )
  return isChosen
    ? faults
    : [...faults, describeAnswerFault(at, 'nonzero-proof', 'does not prove that a candidate is chosen')]
}

/** Verifies the proof that an encoded ciphertext does not encrypt 0 (4.15). */
function verifyNonzero(
  y: Point,
  prefix: string,
  encoded: Uint8Array,
  {
    nonzeroProof: {
      commitment,
      challenge: c,
      response: [t1, t2],
    },
  }: ListsAnswer,
): boolean {
  const points = [encoded.subarray(0, POINT_BYTES), encoded.subarray(POINT_BYTES), commitment].map(
    decodePoint,
  )
  const [alpha, beta, A0] = points.map((point) => (point.ok ? point.value : undefined))
  if (alpha === undefined || beta === undefined || A0 === undefined || A0.is0()) return false

  const A1 = linearCombination([
    [alpha, t1],
    [GENERATOR, t2],
  ])
  const A2 = linearCombination([
    [beta, t1],
    [y, t2],
    [A0, c],
  ])
  return hashToScalar(prefix + pointsToHex([A0, A1, A2]).join(',')) === c
}
