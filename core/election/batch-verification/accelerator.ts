/**
 * Defines and computes accelerators. An accelerator is extra data that is sent along with a ballot but is not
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
import { assert, concatAll, ok, type Result } from '../../base/index.ts'
import {
  arithmetic,
  type CiphertextGroup,
  COORDINATES_BYTES,
  eighthOf,
  GOOD_POINT,
  type GroupArithmetic,
} from '../../crypto/index.ts'
import { checkShape } from '../ballots/check-shape.ts'
import { pointCode, refuseBallot } from '../ballots/rejection.ts'
import { type AnswerStatement, listAnswerStatements } from '../homomorphic/proofs.ts'
import { buildCiphertextGroup } from '../homomorphic/verify.ts'
import { choiceCount } from '../setup/questions.ts'
import type { Ballot, BallotRefusal, Election, EncryptedAnswer, Proof, Question } from '../types.ts'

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

/**
 * Computes the accelerator for a ballot that came without one. Checks the ballot's shape and points, but not
 * its proofs. The accelerator is correct only if the ballot is valid.
 */
export function accelerateBallot(
  election: Election,
  ballot: Ballot,
  by: GroupArithmetic = arithmetic(),
): Result<Uint8Array, BallotRefusal> {
  const shape = checkShape(election, ballot)
  if (!shape.ok) return shape

  const signature = by.schnorrCommitments(
    [ITSELF, ballot.signature].map((proof) => ({ point: ballot.credential, ...eighthOfProof(proof) })),
  )
  const answers = by.ciphertextCommitments(
    election.publicKey,
    ballot.answers.map((answer, index) => buildEighthEquations(election.questions[index]!, answer)),
  )

  const verdicts = [
    ...signature.map(({ verdict: validity }) => validity),
    ...answers.flatMap((answer) => answer.verdicts),
  ]
  const fault = verdicts.find((validity) => validity !== GOOD_POINT)
  if (fault !== undefined) return refuseBallot(pointCode(fault), 'it has an invalid point')

  const commitments = [
    ...signature.map(({ commitment }) => commitment),
    ...answers.map((answer) => answer.commitments),
  ]
  const coordinates = by.coordinates(concatAll(commitments))
  assert(coordinates !== undefined, 'computed commitments are on the curve')
  return ok(coordinates)
}

/** With challenge 1 and response 0, the recomputed commitment g^0 P^1 is the point P itself. */
const ITSELF: Proof = { challenge: 1n, response: 0n }

function eighthOfProof({ challenge, response }: Proof): Proof {
  return { challenge: eighthOf(challenge), response: eighthOf(response) }
}

/**
 * Builds equations that yield the eighths of an answer's ciphertexts, and then the eighths of its proofs'
 * commitments.
 */
function buildEighthEquations(question: Question, answer: EncryptedAnswer): CiphertextGroup {
  const group = buildCiphertextGroup(question, answer)
  const themselves = answer.choices.map((_, of) => ({ of, value: 0, ...ITSELF }))
  const equations = [...themselves, ...group.equations].map((equation) => ({
    ...equation,
    ...eighthOfProof(equation),
  }))
  return { ...group, equations }
}
