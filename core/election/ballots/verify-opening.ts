/** Repeats the encryption of a ballot that its voter has opened (`opening.ts`), and compares the results. */

import { equalBytes, toHex } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { anyBallotCommitment } from '../formats/ballot-json.ts'
import { type AnyBallot, type AnyElection, ciphertextsOf, type UnsignedAnyBallot } from '../question-types.ts'
import { encryptAnyBallot } from './create-ballot.ts'
import { DRAW_BYTES, encryptionBytes, type Opening, replayRandom } from './opening.ts'
import { describeDifference } from './opening-difference.ts'

export type OpeningRefusalCode = 'wrong-election' | 'answers-invalid' | 'randomness' | 'other-ballot'

/**
 * Verifies that encrypting these answers with these random bytes produces exactly this ballot. If not, the
 * refusal names the first difference.
 */
export function verifyOpening(
  election: AnyElection,
  ballot: UnsignedAnyBallot,
  { answers, randomness }: Opening,
): Result<void, CodedError<OpeningRefusalCode>> {
  if (ballot.uuid !== election.uuid || !equalBytes(ballot.electionHash, election.hash))
    return refuse('wrong-election', 'the ballot was made for another election')

  const expected = encryptionBytes(election.questions)
  if (randomness.length !== expected)
    return refuse('randomness', `${randomness.length} bytes were drawn, encrypting takes ${expected}`)
  if (collectDraws(randomness).size * DRAW_BYTES !== randomness.length)
    return refuse('randomness', 'the device drew the same number twice, so others may guess what it draws')

  const recomputed = encryptAnyBallot(election, ballot.credential, answers, replayRandom(randomness))
  if (!recomputed.ok) return recomputed
  return equalBytes(anyBallotCommitment(ballot), anyBallotCommitment(recomputed.value))
    ? ok(undefined)
    : refuse('other-ballot', describeDifference(ballot, recomputed.value, answers))
}

function collectDraws(randomness: Uint8Array): ReadonlySet<string> {
  return new Set(splitBytes(randomness, DRAW_BYTES).map(toHex))
}

type AnyAnswers = Pick<AnyBallot, 'answers'>

/**
 * Whether two ballots use the same randomness in any ciphertext. If so, opening one ballot lets anyone
 * decrypt that ciphertext in the other ballot.
 */
export function shareRandomness(some: AnyAnswers, others: AnyAnswers): boolean {
  const listAlphas = ({ answers }: AnyAnswers): readonly string[] =>
    answers.flatMap((answer) => ciphertextsOf(answer).map(({ alpha }) => toHex(alpha)))
  const known = new Set(listAlphas(some))
  return listAlphas(others).some((alpha) => known.has(alpha))
}
