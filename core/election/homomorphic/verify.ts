/**
 * Verifies the answers to homomorphic questions (specification 4.11.1). `proofs.ts` defines the statements
 * that their proofs make.
 */
import type { CiphertextCommitments, CiphertextGroup, GroupArithmetic } from '../../crypto/arithmetic.ts'
import { POINT_BYTES, type Point } from '../../crypto/group.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { pointCode, refuseBallot } from '../ballots/rejection.ts'
import { formatCiphertext } from '../formats/ciphertext-text.ts'
import { formatPoints, verifyChallengeSum } from '../proofs/disjunction.ts'
import type { BallotRefusal, EncryptedAnswer, Question } from '../types.ts'
import { buildProofPrefixes, firstCounted, listAnswerProofs, listAnswerStatements } from './proofs.ts'

/**
 * An answer that passed the shape check. `at` is its question's index, and `s0` is the text S0 that its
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
export function verifyChoices(
  y: Point,
  answers: readonly StatedAnswer[],
  by: GroupArithmetic,
): readonly (readonly BallotRefusal[])[] {
  const groups = answers.map(({ question, answer }) => buildCiphertextGroup(question, answer))
  const commitments = by.ciphertextCommitments(y, groups)
  return answers.map((stated, i) => findAnswerFaults(stated, commitments[i]!))
}

/**
 * Builds the input for `ciphertextCommitments`, which checks the points and recomputes A and B of each
 * branch: an answer's ciphertexts, their sum, and the equations of its proofs in order.
 */
export function buildCiphertextGroup(question: Question, answer: EncryptedAnswer): CiphertextGroup {
  const { choices } = answer
  const proofs = listAnswerProofs(answer)
  // The sum comes after the choices, so its index is `choices.length`.
  const equations = listAnswerStatements(question).flatMap(({ branches }, index) =>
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

function findAnswerFaults(
  { question, s0, answer, at }: StatedAnswer,
  { verdicts, sums, commitments }: CiphertextCommitments,
): readonly BallotRefusal[] {
  const pointFaults = verdicts.flatMap((validity, index) => {
    if (validity === GOOD_POINT) return []
    const place = { question: at, choice: Math.floor(index / 2) }
    return [
      refuseBallot(pointCode(validity), `${index % 2 === 0 ? 'alpha' : 'beta'} is no valid point`, place)
        .error,
    ]
  })
  // If a ciphertext is invalid, no proof of the answer can be checked.
  if (pointFaults.length > 0) return pointFaults

  const ciphertexts = answer.choices.map(formatCiphertext)
  const prefixes = buildProofPrefixes(question, s0, ciphertexts, () => formatPoints(sums))
  const proofs = listAnswerProofs(answer)

  let from = 0
  return listAnswerStatements(question).flatMap(({ branches, ...statement }, index) => {
    const branchCommitments = commitments.subarray(from, from + 2 * POINT_BYTES * branches.length)
    from += branchCommitments.length
    return verifyChallengeSum(prefixes[index]!, branchCommitments, proofs[index]!)
      ? []
      : [
          refuseBallot(`${statement.proof}-proof`, UNPROVED[statement.proof], { question: at, ...statement })
            .error,
        ]
  })
}
