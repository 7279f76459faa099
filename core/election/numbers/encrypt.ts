/**
 * Encrypts rankings and grades (specification 4.11.2).
 *
 * Remaining risks (docs/security/risks.md):
 * - The bits of a ballot that no counting method reads are published too, so a coercer can demand a mark in
 *   them.
 */
import { encodePoint, GENERATOR, type Point } from '../../crypto/group.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { isIntegerIn } from '../formats/json.ts'
import { proveKnowledge } from '../proofs/schnorr.ts'
import type { NumbersAnswer, NumbersQuestion } from '../question-types.ts'
import { buildNumbersPrefix } from './verify.ts'

/**
 * Says why these ranks or grades cannot be encrypted; undefined if they can be. An answer that passes this
 * check may still be invalid under the counting method.
 */
export function findNumbersError(
  { answers }: NumbersQuestion,
  answer: readonly number[],
): string | undefined {
  if (answer.length !== answers.length) return `${answer.length} numbers for ${answers.length} answers`
  return answer.every((number) => isIntegerIn(number, 0, 255))
    ? undefined
    : 'every answer has a whole number from 0 to 255'
}

/** Encrypts the point xi as alpha = g^r and beta = y^r xi, and proves that the voter knows r. */
export function encryptNumbers(y: Point, s0: string, xi: Point, random: Random): NumbersAnswer {
  const r = randomScalar(random)
  const [alpha, mask] = multiplySecrets([[[GENERATOR, r]], [[y, r]]]) as [Point, Point]
  const choices = { alpha: encodePoint(alpha), beta: encodePoint(mask.add(xi)) }

  const prefix = buildNumbersPrefix(y, s0, choices)
  return { choices, proof: proveKnowledge(r, prefix, random) }
}
