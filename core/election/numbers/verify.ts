/**
 * Verifies answers with rankings or grades (specification 4.11.2). The proof shows that the voter knows the
 * randomness r in alpha = g^r. This stops a voter from copying another voter's encrypted answer.
 *
 * The specification says that the proof hashes the text `S`, which includes the ciphertexts. The official
 * Belenios tool hashes `S0` instead, which does not include them (found by running the tool). This code
 * follows the tool.
 */
import { concatAll, toHex } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import type { GroupArithmetic } from '../../crypto/arithmetic.ts'
import { type Point, pointToHex } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { describeAnswerFault, describePointFault } from '../ballots/rejection.ts'
import { formatCiphertext } from '../formats/ciphertext-text.ts'
import type { NumbersAnswer } from '../question-types.ts'
import type { BallotRefusal, EncodedCiphertext } from '../types.ts'

/** Encoding a point takes a field inversion, which would be a fifth of a ballot's verification. */
const formatKey = /* @__PURE__ */ memoize(pointToHex)

/** Returns the prefix of the text of H_raweg. The commitment A = g^response alpha^challenge follows it. */
export function buildNumbersPrefix(y: Point, s0: string, ciphertext: EncodedCiphertext): string {
  return `raweg|${s0}|${formatKey(y)},${formatCiphertext(ciphertext)}|`
}

/**
 * An answer that passed the shape check. `at` is its question's index, and `s0` is the text S0 that its
 * proofs hash.
 */
interface StatedAnswer {
  readonly at: number
  readonly s0: string
  readonly answer: NumbersAnswer
}

/**
 * Verifies several answers together, which is faster than verifying them one by one. Returns the faults of
 * each answer.
 */
export function verifyNumbers(
  y: Point,
  answers: readonly StatedAnswer[],
  by: GroupArithmetic,
): readonly (readonly BallotRefusal[])[] {
  if (answers.length === 0) return []

  const betas = by.check(concatAll(answers.map(({ answer }) => answer.choices.beta)))
  const commitments = by.schnorrCommitments(
    answers.map(({ answer }) => ({ point: answer.choices.alpha, ...answer.proof })),
  )

  return answers.map(({ at, s0, answer }, i) => {
    const { verdict, commitment } = commitments[i]!
    if (verdict !== GOOD_POINT || betas[i] !== GOOD_POINT) return [describePointFault(at)]
    const challenge = hashToScalar(buildNumbersPrefix(y, s0, answer.choices) + toHex(commitment))
    return challenge === answer.proof.challenge
      ? []
      : [describeAnswerFault(at, 'numbers-proof', 'does not prove that the voter encrypted the numbers')]
  })
}
