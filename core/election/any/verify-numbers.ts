/**
 * Verifies answers of numbers (specification 4.11.3): the voter knows the randomness r of alpha = g^r. So no
 * voter can copy another voter's answer.
 *
 * The specification binds the proof to `S`, which has the ciphertexts. The official tool binds it to `S0`,
 * which has none (tried).
 */
import { concatAll, toHex } from '../../base/index.ts'
import { arithmetic, GOOD_POINT, hashToScalar, type Point, pointToHex } from '../../crypto/index.ts'
import type { EncodedCiphertext } from '../types.ts'
import { type BallotProblem, NO_POINT } from './ballot-problem.ts'
import type { NumbersAnswer } from './types.ts'

/** Returns the text before the commitment in the proof. */
export function numbersText(key: Point, s0: string, { alpha, beta }: EncodedCiphertext): string {
  return `raweg|${s0}|${pointToHex(key)},${toHex(alpha)},${toHex(beta)}|`
}

/**
 * Verifies answers of numbers together, which is faster than one by one. Returns each one's fault, or
 * undefined.
 */
export function numbersProblems(
  key: Point,
  answers: readonly { readonly s0: string; readonly answer: NumbersAnswer }[],
): readonly (BallotProblem | undefined)[] {
  const betas = arithmetic().check(concatAll(answers.map(({ answer }) => answer.choices.beta)))
  const commitments = arithmetic().schnorrCommitments(
    answers.map(({ answer }) => ({ point: answer.choices.alpha, ...answer.proof })),
  )
  return answers.map(({ s0, answer }, i) => {
    const { verdict, commitment } = commitments[i]!
    if (verdict !== GOOD_POINT || betas[i] !== GOOD_POINT) return NO_POINT
    const challenge = hashToScalar(numbersText(key, s0, answer.choices) + toHex(commitment))
    return challenge === answer.proof.challenge
      ? undefined
      : { code: 'numbers-proof', detail: 'does not prove that the voter encrypted the numbers' }
  })
}
