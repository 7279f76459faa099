/**
 * Verifies ballots with questions of any type (specification 4.11 to 4.17), except for the checks that need
 * the roll.
 *
 * The checks run in this order, with the cheap ones first (T10):
 * - The election that the ballot names, and the ballot's shape.
 * - The credential and the signature. Only the credential's owner can make a valid signature.
 * - The ciphertexts and their proofs.
 *
 * No result that depends on a point is used until that point is known to be canonical, on the curve and in
 * the subgroup (T05, T06). Many ballots are verified together, so that they can share computations. Each
 * ballot gets the same result as if it were verified alone.
 */

import { toHex } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import type { GroupArithmetic } from '../../crypto/arithmetic.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { arithmetic } from '../../crypto/points.ts'
import { buildSignaturePrefix } from '../formats/ballot-json.ts'
import { buildS0 } from '../homomorphic/proofs.ts'
import { verifyChoices } from '../homomorphic/verify.ts'
import { verifyLists } from '../lists/verify.ts'
import { verifyNumbers } from '../numbers/verify.ts'
import { type AnyBallot, type AnyElection, isListsAnswer, isNumbersAnswer } from '../question-types.ts'
import type { Ballot, BallotRefusal, Election, Place, Question } from '../types.ts'
import { checkShape } from './check-shape.ts'
import { pointCode, refuseBallot } from './rejection.ts'

type ValidationResult = Result<void, BallotRefusal>
const GOOD: ValidationResult = ok(undefined)

/** One list of faults for each ballot, or for each answer. */
type Faults = readonly (readonly BallotRefusal[])[]

/**
 * Verifies a ballot's election, shape, points, proofs and signature. Does not check that its credential is on
 * the roll.
 */
export function verifyBallot(election: Election, ballot: Ballot): ValidationResult {
  return verifyBallots(election, [ballot])[0]!
}

/**
 * Verifies many ballots and returns one result per ballot, in order. `by` defaults to the fastest
 * `GroupArithmetic` implementation; tests and benchmarks can pass another one.
 */
export function verifyBallots(
  election: Election,
  ballots: readonly Ballot[],
  by: GroupArithmetic = arithmetic(),
): readonly ValidationResult[] {
  return verifyEach(election, ballots, by)
}

/** Verifies ballots with questions of any type, and returns one result per ballot, in order. */
export function verifyAnyBallots(
  election: AnyElection,
  ballots: readonly AnyBallot[],
): readonly Result<void, BallotRefusal>[] {
  return verifyEach(election, ballots, arithmetic())
}

/**
 * Lists every fault of each ballot. If a ballot names the wrong election or has the wrong shape, only that
 * fault is reported.
 */
export function listBallotFaults(election: AnyElection, ballots: readonly AnyBallot[]): Faults {
  return findFaults(election, ballots, true, arithmetic())
}

function verifyEach(
  election: AnyElection,
  ballots: readonly AnyBallot[],
  by: GroupArithmetic,
): readonly ValidationResult[] {
  return findFaults(election, ballots, false, by).map(([first]) =>
    first === undefined ? GOOD : { ok: false, error: first },
  )
}

/**
 * Finds each ballot's faults in this order: shape, signature, homomorphic answers, answers to list questions,
 * answers with numbers. The first fault is reported as the reason for refusing the ballot. If a ballot's
 * signature is bad, its costly proofs are skipped unless `isEveryFault` is set.
 */
function findFaults(
  election: AnyElection,
  ballots: readonly AnyBallot[],
  isEveryFault: boolean,
  by: GroupArithmetic,
): Faults {
  const { publicKey, questions, fingerprint } = election
  const faults: BallotRefusal[][] = ballots.map((ballot) => {
    const shape = checkShape(election, ballot)
    return shape.ok ? [] : [shape.error]
  })
  const addFaults = (checked: readonly { readonly index: number }[], more: Faults): void => {
    for (const [i, { index }] of checked.entries()) faults[index]!.push(...more[i]!)
  }

  const wellFormed = ballots.flatMap((ballot, index) =>
    faults[index]!.length === 0 ? [{ ballot, index }] : [],
  )
  addFaults(wellFormed, checkSignatures(wellFormed, by))
  const remaining = isEveryFault ? wellFormed : wellFormed.filter(({ index }) => faults[index]!.length === 0)

  const choices = []
  const lists = []
  const numbers = []
  for (const { ballot, index } of remaining) {
    const s0 = buildS0(fingerprint, toHex(ballot.credential))
    // `checkShape` has ensured that each answer has the type of its question.
    for (const [at, answer] of ballot.answers.entries())
      if (isListsAnswer(answer)) lists.push({ index, at, s0, answer })
      else if (isNumbersAnswer(answer)) numbers.push({ index, at, s0, answer })
      else choices.push({ index, at, s0, answer, question: questions[at] as Question })
  }

  addFaults(choices, verifyChoices(publicKey, choices, by))
  addFaults(
    lists,
    lists.map((stated) => verifyLists(publicKey, stated, by)),
  )
  addFaults(numbers, verifyNumbers(publicKey, numbers, by))
  return faults
}

/** Checks the signatures (4.16): A = g^response credential^challenge, and challenge = H("sig|hash|A"). */
function checkSignatures(ballots: readonly { readonly ballot: AnyBallot }[], by: GroupArithmetic): Faults {
  const place: Place = { proof: 'signature' }
  const commitments = by.schnorrCommitments(
    ballots.map(({ ballot }) => ({ point: ballot.credential, ...ballot.signature })),
  )

  return ballots.map(({ ballot }, index) => {
    const { verdict, commitment } = commitments[index]!
    if (verdict !== GOOD_POINT)
      return [refuseBallot(pointCode(verdict), 'the credential is no valid point', place).error]
    return hashToScalar(buildSignaturePrefix(ballot) + toHex(commitment)) === ballot.signature.challenge
      ? []
      : [refuseBallot('bad-signature', 'the signature does not verify', place).error]
  })
}
