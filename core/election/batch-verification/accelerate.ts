/** Computes the accelerator of a ballot that came without one. `accelerator.ts` defines the layout. */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import type { CiphertextGroup, GroupArithmetic } from '../../crypto/arithmetic.ts'
import { eighthOf } from '../../crypto/eighths.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { arithmetic } from '../../crypto/points.ts'
import { checkShape } from '../ballots/check-shape.ts'
import { pointCode, refuseBallot } from '../ballots/rejection.ts'
import { buildCiphertextGroup } from '../homomorphic/verify.ts'
import type { Ballot, BallotRefusal, Election, EncryptedAnswer, Proof, Question } from '../types.ts'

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
