/**
 * Finds the first ciphertext or proof in which a ballot differs from the ballot recomputed from its opening
 * (`opening.ts`).
 */
import { equalBytes, toHex } from '../../base/index.ts'
import { decodePoint, encodePoint, GENERATOR, type Point } from '../../crypto/index.ts'
import { decodeNumbers, encodeNumbers } from '../numbers/points.ts'
import {
  type AnyAnswer,
  type AnyBallot,
  ciphertextsOf,
  isListsAnswer,
  isNumbersAnswer,
  type NumbersAnswer,
} from '../question-types.ts'
import type { EncodedCiphertext, Proof } from '../types.ts'

type Answers = Pick<AnyBallot, 'answers'>

/**
 * Describes the first difference between two ballots that are known to differ. `again` is the ballot
 * recomputed from the claimed `answers`.
 */
export function ballotDifference(
  ballot: Answers,
  again: Answers,
  answers: readonly (readonly number[])[],
): string {
  if (ballot.answers.length !== again.answers.length)
    return `the ballot has ${ballot.answers.length} answers, its opening ${again.answers.length}`
  for (const [index, answer] of ballot.answers.entries()) {
    const difference = answerDifference(answer, again.answers[index]!, answers[index]!)
    if (difference !== undefined) return `question ${index + 1}: ${difference}`
  }
  return 'the ballot has another form than the randomness gives'
}

function answerDifference(answer: AnyAnswer, again: AnyAnswer, plain: readonly number[]): string | undefined {
  if (isNumbersAnswer(answer) && isNumbersAnswer(again)) {
    const difference = numbersDifference(answer, again, plain)
    if (difference !== undefined) return difference
  }
  const [given, right] = [ciphertextsOf(answer), ciphertextsOf(again)]
  if (given.length !== right.length) return `${given.length} ciphertexts instead of ${right.length}`
  for (const [index, ciphertext] of given.entries()) {
    const difference = ciphertextDifference(ciphertext, right[index]!)
    if (difference !== undefined) return `choice ${index + 1}: ${difference}`
  }
  const [proofs, expected] = [proofsIn(answer), proofsIn(again)]
  if (proofs.length !== expected.length) return `${proofs.length} proofs instead of ${expected.length}`
  const wrong = expected.find(([, text], index) => text !== proofs[index]![1])
  return wrong && `${wrong[0]} is another one than the randomness gives`
}

const OTHER_RANDOMNESS = 'the ciphertext was made with other randomness'

function ciphertextDifference(given: EncodedCiphertext, right: EncodedCiphertext): string | undefined {
  if (!equalBytes(given.alpha, right.alpha)) return OTHER_RANDOMNESS
  if (equalBytes(given.beta, right.beta)) return undefined
  const shift = shiftOf(given, right)
  if (shift?.equals(GENERATOR)) return 'the ciphertext encrypts 1, the answer is 0'
  if (shift?.negate().equals(GENERATOR)) return 'the ciphertext encrypts 0, the answer is 1'
  return 'the ciphertext encrypts something else than the answer'
}

function numbersDifference(
  { choices: given }: NumbersAnswer,
  { choices: right }: NumbersAnswer,
  plain: readonly number[],
): string | undefined {
  if (!equalBytes(given.alpha, right.alpha)) return OTHER_RANDOMNESS
  if (equalBytes(given.beta, right.beta)) return undefined
  const shift = shiftOf(given, right)
  const held = shift && decodeNumbers(encodePoint(shift.add(encodeNumbers(plain))), plain.length)
  if (held === undefined) return 'the ciphertext encrypts no numbers'
  return String(held) === String(plain)
    ? 'the ciphertext encrypts the right numbers with a mark, by which others can recognise the ballot'
    : `the ciphertext encrypts the numbers ${held.join(', ')}, the answer is ${plain.join(', ')}`
}

/**
 * Returns the difference between the plaintexts of two ciphertexts, as a point. Both ciphertexts must use the
 * same randomness. Returns undefined if a point is invalid.
 */
function shiftOf(given: EncodedCiphertext, right: EncodedCiphertext): Point | undefined {
  const [shown, expected] = [decodePoint(given.beta), decodePoint(right.beta)]
  return shown.ok && expected.ok ? shown.value.subtract(expected.value) : undefined
}

/** Lists the proofs of an answer in order, each with its name. */
function proofsIn(answer: AnyAnswer): readonly (readonly [name: string, text: string])[] {
  const text = (proofs: readonly Proof[]): string =>
    proofs.map(({ challenge, response }) => `${challenge},${response}`).join()
  if (isNumbersAnswer(answer)) return [['the proof that the voter knows the numbers', text([answer.proof])]]
  const ofChoices = (proofs: readonly (readonly Proof[])[]): readonly (readonly [string, string])[] =>
    proofs.map((proof, i) => [`the proof of choice ${i + 1}`, text(proof)])
  if (!isListsAnswer(answer)) {
    const { individualProofs, overallProof, blankProof } = answer
    return [
      ...ofChoices(individualProofs),
      ['the proof of how many were chosen', text(overallProof)],
      ...(blankProof ? [['the proof of the blank vote', text(blankProof)] as const] : []),
    ]
  }
  const { individualProofs, overallProof, listProofs, nonzeroProof } = answer
  const { commitment, challenge, response } = nonzeroProof
  return [
    ...ofChoices(individualProofs.flat()),
    ['the proof that one list is chosen', text([overallProof])],
    ...listProofs.map((proof, i) => [`the proof of list ${i + 1}`, text(proof)] as const),
    ['the proof that a candidate is chosen', `${toHex(commitment)},${challenge},${response}`],
  ]
}
