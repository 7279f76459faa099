/**
 * Builds the tally rows for `NonHomomorphic` questions (specification 4.18). A row holds each ballot's
 * encrypted ranks or grades, and is shuffled later.
 *
 * The official Belenios tool requires every ballot to have weight 1. It also requires each row to be sorted
 * the way a roll is, comparing alpha first and then beta. We found this order by running the tool; the
 * specification says "in the order of the ballots".
 */
import { concatAll } from '../../base/index.ts'
import { decodePoints, encodePoints, POINT_BYTES } from '../../crypto/index.ts'
import { type AnyBallot, type AnyQuestion, isNumbers, isNumbersAnswer } from '../question-types.ts'
import type { Ciphertext, EncodedCiphertext, EncryptedTally } from '../types.ts'
import { compareCredentials } from '../voters/roll.ts'

/**
 * Collects the ballots' ciphertexts into one sorted row for each question with rankings or grades. Other
 * questions get an empty row.
 */
export function collectNumbersRows(
  questions: readonly AnyQuestion[],
  ballots: readonly AnyBallot[],
): readonly (readonly EncodedCiphertext[])[] {
  return questions.map((question, index) => {
    if (!isNumbers(question)) return []
    const row = ballots.flatMap(({ answers }) => {
      const answer = answers[index]!
      return isNumbersAnswer(answer) ? [answer.choices] : []
    })
    return sortedRow(row)
  })
}

/**
 * Sorts ciphertexts by alpha, as a tally requires. Ties are broken by beta. A tie occurs if two voters use
 * the same randomness.
 */
export function sortedRow(row: readonly EncodedCiphertext[]): readonly EncodedCiphertext[] {
  return [...row].sort((a, b) => compareCredentials(a.alpha, b.alpha) || compareCredentials(a.beta, b.beta))
}

/**
 * Replaces a tally's rows for the questions with rankings or grades; undefined if a new row has an invalid
 * point.
 */
export function replaceNumbersRows(
  { ciphertexts }: EncryptedTally,
  questions: readonly AnyQuestion[],
  rows: readonly (readonly EncodedCiphertext[])[],
): EncryptedTally | undefined {
  const decoded = ciphertexts.map((row, i) => (isNumbers(questions[i]!) ? decodeRow(rows[i]!) : row))
  return decoded.every((row) => row !== undefined) ? { ciphertexts: decoded } : undefined
}

/** Decodes a row of ciphertexts; undefined if a point is invalid. */
export function decodeRow(row: readonly EncodedCiphertext[]): readonly Ciphertext[] | undefined {
  const points = decodePoints(concatAll(row.flatMap(({ alpha, beta }) => [alpha, beta])))
  return points && row.map((_, i) => ({ alpha: points[2 * i]!, beta: points[2 * i + 1]! }))
}

export function encodeRow(row: readonly Ciphertext[]): readonly EncodedCiphertext[] {
  const points = encodePoints(row.flatMap(({ alpha, beta }) => [alpha, beta]))
  const at = (index: number): Uint8Array => points.subarray(index * POINT_BYTES, (index + 1) * POINT_BYTES)
  return row.map((_, i) => ({ alpha: at(2 * i), beta: at(2 * i + 1) }))
}
