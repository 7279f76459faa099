/**
 * Verifies the answers to `Lists` questions (specification 4.11.2). `proofs.ts` defines the statements that
 * their proofs make.
 */
import { toHex } from '../../base/index.ts'
import {
  decodePoint,
  GENERATOR,
  GOOD_POINT,
  type GroupArithmetic,
  hashToScalar,
  linearCombination,
  POINT_BYTES,
  type Point,
  pointsToHex,
} from '../../crypto/index.ts'
import { answerRejection, pointRejection } from '../ballots/rejection.ts'
import { isChallenge, pointsText } from '../proofs/disjunction.ts'
import type { ListsAnswer } from '../question-types.ts'
import type { BallotRefusal } from '../types.ts'
import { listsGroup, listsLayout, listsTexts, nonzeroText, proofsOfLists } from './proofs.ts'

/**
 * An answer that passed the shape check. `at` is its question's index, and `s0` is the `ballotText` that its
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
export function listsRejections(
  key: Point,
  { at, s0, answer }: StatedAnswer,
  by: GroupArithmetic,
): readonly BallotRefusal[] {
  const layout = listsLayout(answer.choices.map((row) => row.length))
  const [found] = by.ciphertextCommitments(key, [listsGroup(answer, layout)])
  if (found?.verdicts.every((validity) => validity === GOOD_POINT) !== true) return [pointRejection(at)]
  const sumAt = (index: number): Uint8Array =>
    found.sums.subarray(2 * POINT_BYTES * index, 2 * POINT_BYTES * (index + 1))
  const ciphertexts = answer.choices.map((row) =>
    row.map(({ alpha, beta }) => `${toHex(alpha)},${toHex(beta)}`),
  )
  const texts = listsTexts(layout, s0, ciphertexts, pointsText(sumAt(layout.chosenLists)))
  const proofs = proofsOfLists(answer)
  let from = 0
  const faults = layout.statements.flatMap(({ proof, branches }, index) => {
    const commitments = found.commitments.subarray(from, from + 2 * POINT_BYTES * branches.length)
    from += commitments.length
    const [code, detail] = UNPROVED[proof]
    return isChallenge(texts[index]!, commitments, proofs[index]!) ? [] : [answerRejection(at, code, detail)]
  })
  const isChosen = isNonzero(key, nonzeroText(s0, ciphertexts), sumAt(layout.chosenCandidates), answer)
  return isChosen
    ? faults
    : [...faults, answerRejection(at, 'nonzero-proof', 'does not prove that a candidate is chosen')]
}

/**
 * Verifies the proof that a ciphertext does not encrypt 0. Recomputes the commitments A1 = alpha^t1 g^t2 and
 * A2 = beta^t1 y^t2 A0^challenge, where t1 and t2 are the responses. The given commitment A0 must not be
 * neutral.
 */
function isNonzero(
  key: Point,
  text: string,
  encoded: Uint8Array,
  { nonzeroProof: { commitment, challenge, response } }: ListsAnswer,
): boolean {
  const points = [encoded.subarray(0, POINT_BYTES), encoded.subarray(POINT_BYTES), commitment].map(
    decodePoint,
  )
  const [alpha, beta, first] = points.map((point) => (point.ok ? point.value : undefined))
  if (alpha === undefined || beta === undefined || first === undefined || first.is0()) return false
  const second = linearCombination([
    [alpha, response[0]],
    [GENERATOR, response[1]],
  ])
  const third = linearCombination([
    [beta, response[0]],
    [key, response[1]],
    [first, challenge],
  ])
  return hashToScalar(text + pointsToHex([first, second, third]).join(',')) === challenge
}
