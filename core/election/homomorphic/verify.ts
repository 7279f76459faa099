/**
 * Verifies the answers to homomorphic questions (specification 4.11.1). `proofs.ts` defines the statements
 * that their proofs make.
 */
import { toHex } from '../../base/index.ts'
import {
  type CiphertextCommitments,
  type CiphertextGroup,
  GOOD_POINT,
  type GroupArithmetic,
  POINT_BYTES,
  type Point,
} from '../../crypto/index.ts'
import { pointCode, refuseBallot } from '../ballots/rejection.ts'
import { isChallenge, pointsText } from '../proofs/disjunction.ts'
import type { BallotRefusal, EncryptedAnswer, Question } from '../types.ts'
import { answerStatements, firstCounted, proofsOfAnswer, statementTexts } from './proofs.ts'

/**
 * An answer that passed the shape check. `at` is its question's index, and `s0` is the `ballotText` that its
 * proofs hash.
 */
interface StatedAnswer {
  readonly question: Question
  readonly at: number
  readonly s0: string
  readonly answer: EncryptedAnswer
}

/**
 * Verifies several answers together, which is faster than verifying them one by one. Returns the faults of
 * each answer.
 */
export function choicesRejections(
  key: Point,
  answers: readonly StatedAnswer[],
  by: GroupArithmetic,
): readonly (readonly BallotRefusal[])[] {
  const groups = answers.map(({ question, answer }) => ciphertextGroup(question, answer))
  const commitments = by.ciphertextCommitments(key, groups)
  return answers.map((stated, i) => answerRejections(stated, commitments[i]!))
}

/**
 * Builds the input for `ciphertextCommitments`: an answer's ciphertexts, their sum, and the equations of its
 * proofs in order.
 */
export function ciphertextGroup(question: Question, answer: EncryptedAnswer): CiphertextGroup {
  const { choices } = answer
  const proofs = proofsOfAnswer(answer)
  const equations = answerStatements(question).flatMap(({ branches }, index) =>
    branches.map(({ of, value }, branch) => {
      return { of: of === 'sum' ? choices.length : of, value, ...proofs[index]![branch]! }
    }),
  )
  return { ciphertexts: choices, sums: [[firstCounted(question), choices.length]], equations }
}

const UNPROVED = {
  individual: 'does not prove that the choice is 0 or 1',
  overall: 'does not prove that the number of choices is allowed',
  blank: 'does not prove that a blank vote has no other choice',
} as const

function answerRejections(
  { question, s0, answer, at }: StatedAnswer,
  { verdicts, sums, commitments }: CiphertextCommitments,
): readonly BallotRefusal[] {
  const points = verdicts.flatMap((validity, index) => {
    if (validity === GOOD_POINT) return []
    const where = { question: at, choice: Math.floor(index / 2) }
    return [
      refuseBallot(pointCode(validity), `${index % 2 === 0 ? 'alpha' : 'beta'} is no valid point`, where)
        .error,
    ]
  })
  // If a ciphertext is invalid, no proof of the answer can be checked.
  if (points.length > 0) return points
  const ciphertexts = answer.choices.map(({ alpha, beta }) => `${toHex(alpha)},${toHex(beta)}`)
  const texts = statementTexts(question, s0, ciphertexts, () => pointsText(sums))
  const proofs = proofsOfAnswer(answer)
  let from = 0
  return answerStatements(question).flatMap(({ branches, ...of }, index) => {
    const part = commitments.subarray(from, from + 2 * POINT_BYTES * branches.length)
    from += part.length
    return isChallenge(texts[index]!, part, proofs[index]!)
      ? []
      : [refuseBallot(`${of.proof}-proof`, UNPROVED[of.proof], { question: at, ...of }).error]
  })
}
