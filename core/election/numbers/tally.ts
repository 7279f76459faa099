/**
 * Builds the tally rows for `NonHomomorphic` questions (specification 4.18). A row holds each ballot's
 * encrypted ranks or grades, and is shuffled later.
 *
 * The official Belenios tool requires every ballot to have weight 1. It also requires each row to be sorted
 * the way a roll is, comparing alpha first and then beta. We found this order by running the tool; the
 * specification says "in the order of the ballots".
 */

import { encodePoints } from '../../crypto/group.ts'
import { decodePoints } from '../../crypto/points.ts'
import { flatRow, splitRow } from '../mixnet/rows.ts'
import { type AnyQuestion, isNumbers } from '../question-types.ts'
import type { Ciphertext, EncodedCiphertext, EncryptedTally } from '../types.ts'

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
  const points = decodePoints(flatRow(row))
  return points && row.map((_, i) => ({ alpha: points[2 * i]!, beta: points[2 * i + 1]! }))
}

export function encodeRow(row: readonly Ciphertext[]): readonly EncodedCiphertext[] {
  return splitRow(encodePoints(row.flatMap(({ alpha, beta }) => [alpha, beta])))
}
