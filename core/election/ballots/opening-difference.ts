/**
 * Finds the first ciphertext or proof in which a ballot differs from the ballot recomputed from its opening
 * (`opening.ts`).
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { encodePoint, GENERATOR, type Point } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import { encodeNumbers } from '../numbers/encode-points.ts'
import { decodeNumbers } from '../numbers/points.ts'
import {
  type AnyAnswer,
  type AnyBallot,
  ciphertextsOf,
  isListsAnswer,
  isNumbersAnswer,
} from '../question-types.ts'
import type { EncodedCiphertext, Proof } from '../types.ts'

type Answers = Pick<AnyBallot, 'answers'>

/**
 * Describes the first difference between two ballots that are known to differ. `recomputed` is the ballot
 * recomputed from the claimed `answers`.
 */
export function describeDifference(
  ballot: Answers,
  recomputed: Answers,
  answers: readonly (readonly number[])[],
): string {
  if (ballot.answers.length !== recomputed.answers.length)
    return `the ballot has ${ballot.answers.length} answers, its opening ${recomputed.answers.length}`

  for (const [index, answer] of ballot.answers.entries()) {
    const difference = compareAnswers(answer, recomputed.answers[index]!, answers[index]!)
    if (difference !== undefined) return `question ${index + 1}: ${difference}`
  }
  return 'the ballot has another form than the randomness gives'
}

function compareAnswers(
  answer: AnyAnswer,
  recomputed: AnyAnswer,
  plain: readonly number[],
): string | undefined {
  if (isNumbersAnswer(answer) && isNumbersAnswer(recomputed)) {
    const difference = compareCiphertexts(answer.choices, recomputed.choices, plain)
    if (difference !== undefined) return difference
  }

  const ciphertexts = ciphertextsOf(answer)
  const expected = ciphertextsOf(recomputed)
  if (ciphertexts.length !== expected.length)
    return `${ciphertexts.length} ciphertexts instead of ${expected.length}`
  for (const [index, ciphertext] of ciphertexts.entries()) {
    const difference = compareCiphertexts(ciphertext, expected[index]!)
    if (difference !== undefined) return `choice ${index + 1}: ${difference}`
  }

  const proofs = listProofTexts(answer)
  const expectedProofs = listProofTexts(recomputed)
  if (proofs.length !== expectedProofs.length)
    return `${proofs.length} proofs instead of ${expectedProofs.length}`
  const wrong = expectedProofs.find(([, text], index) => text !== proofs[index]![1])
  return wrong && `${wrong[0]} is another one than the randomness gives`
}

/** Compares the ciphertexts of a choice, or of a ranking or grading with the given `numbers`. */
function compareCiphertexts(
  actual: EncodedCiphertext,
  expected: EncodedCiphertext,
  numbers?: readonly number[],
): string | undefined {
  if (!equalBytes(actual.alpha, expected.alpha)) return 'the ciphertext was made with other randomness'
  if (equalBytes(actual.beta, expected.beta)) return undefined

  const shift = subtractPlaintexts(actual, expected)
  if (numbers !== undefined) return describeNumbers(shift, numbers)
  if (shift?.equals(GENERATOR)) return 'the ciphertext encrypts 1, the answer is 0'
  if (shift?.negate().equals(GENERATOR)) return 'the ciphertext encrypts 0, the answer is 1'
  return 'the ciphertext encrypts something else than the answer'
}

function describeNumbers(shift: Point | undefined, plain: readonly number[]): string {
  const encrypted = shift && decodeNumbers(encodePoint(shift.add(encodeNumbers(plain))), plain.length)
  if (encrypted === undefined) return 'the ciphertext encrypts no numbers'
  return String(encrypted) === String(plain)
    ? 'the ciphertext encrypts the right numbers with a mark, by which others can recognise the ballot'
    : `the ciphertext encrypts the numbers ${encrypted.join(', ')}, the answer is ${plain.join(', ')}`
}

/**
 * Returns the difference between the plaintexts of two ciphertexts, as a point. Both ciphertexts must use the
 * same randomness. Returns undefined if a point is invalid.
 */
function subtractPlaintexts(actual: EncodedCiphertext, expected: EncodedCiphertext): Point | undefined {
  const beta = decodePoint(actual.beta)
  const expectedBeta = decodePoint(expected.beta)
  return beta.ok && expectedBeta.ok ? beta.value.subtract(expectedBeta.value) : undefined
}

/** Lists the proofs of an answer in order, each with its name. */
function listProofTexts(answer: AnyAnswer): readonly (readonly [name: string, text: string])[] {
  const formatProof = (proofs: readonly Proof[]): string =>
    proofs.map(({ challenge, response }) => `${challenge},${response}`).join()

  if (isNumbersAnswer(answer))
    return [['the proof that the voter knows the numbers', formatProof([answer.proof])]]
  const nameChoiceProofs = (proofs: readonly (readonly Proof[])[]): readonly (readonly [string, string])[] =>
    proofs.map((proof, i) => [`the proof of choice ${i + 1}`, formatProof(proof)])
  if (!isListsAnswer(answer)) {
    const { individualProofs, overallProof, blankProof } = answer
    return [
      ...nameChoiceProofs(individualProofs),
      ['the proof of how many were chosen', formatProof(overallProof)],
      ...(blankProof ? [['the proof of the blank vote', formatProof(blankProof)] as const] : []),
    ]
  }

  const { individualProofs, overallProof, listProofs, nonzeroProof } = answer
  const { commitment, challenge, response } = nonzeroProof
  return [
    ...nameChoiceProofs(individualProofs.flat()),
    ['the proof that one list is chosen', formatProof([overallProof])],
    ...listProofs.map((proof, i) => [`the proof of list ${i + 1}`, formatProof(proof)] as const),
    ['the proof that a candidate is chosen', `${toHex(commitment)},${challenge},${response}`],
  ]
}
