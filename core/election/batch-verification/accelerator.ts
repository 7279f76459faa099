/**
 * Defines accelerators. An accelerator is extra data that is sent along with a ballot but is not
 * part of it. Accelerators allow many ballots to be verified at once (`verify-accelerated.ts`).
 * docs/specification/accelerators.md explains why they are sound and why they reveal nothing.
 *
 * An accelerator covers every point that the exact (unaccelerated) verification decodes or recomputes. It
 * holds the affine coordinates of each point's *eighth*, which is the point divided by 8
 * (`core/crypto/eighths.ts`).
 *
 * The public credential and the signature's commitment come first. Then, for each question, come alpha and
 * beta of every ciphertext, followed by the commitments A and B of every proof branch
 * (`core/election/homomorphic/proofs.ts`). So an accelerator's length depends only on the questions.
 */
import { COORDINATES_BYTES } from '../../crypto/coordinates.ts'
import { type AnswerStatement, listAnswerStatements } from '../homomorphic/proofs.ts'
import { choiceCount } from '../setup/questions.ts'
import type { Question } from '../types.ts'

export interface AcceleratorLayout {
  readonly answers: readonly AnswerLayout[]
  readonly points: number
}

/**
 * The indexes of an answer's points in the accelerator. Points come in pairs, and each field gives
 * the index of a pair's first point.
 */
export interface AnswerLayout {
  readonly question: Question
  /** The index of the alpha of the answer's first ciphertext. */
  readonly choices: number
  readonly statements: readonly (AnswerStatement & {
    /** Index of the first branch's commitment A. */
    readonly commitments: number
  })[]
  /**
   * Whether the sum of the answer's ciphertexts is hashed and needs an index of its own. With only one
   * ciphertext, the sum is that ciphertext.
   */
  readonly isSumHashed: boolean
}

export const CREDENTIAL_INDEX = 0
export const SIGNATURE_INDEX = 1

export function layOutAccelerator(questions: readonly Question[]): AcceleratorLayout {
  let end = SIGNATURE_INDEX + 1
  const answers = questions.map((question): AnswerLayout => {
    const choices = end
    end += 2 * choiceCount(question)
    const statements = listAnswerStatements(question).map((statement) => {
      const commitments = end
      end += 2 * statement.branches.length
      return { ...statement, commitments }
    })
    return { question, choices, statements, isSumHashed: !question.blank && choiceCount(question) > 1 }
  })
  return { answers, points: end }
}

export function acceleratorBytes(questions: readonly Question[]): number {
  return layOutAccelerator(questions).points * COORDINATES_BYTES
}
