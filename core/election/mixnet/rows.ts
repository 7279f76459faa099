/** Handles *flat rows*: the ciphertexts of one question as bytes, alpha and beta of one after the other. */
import { concatAll } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { bulkFor } from '../../crypto/bulk.ts'
import { encodePoints } from '../../crypto/group.ts'
import { type AnyQuestion, isNumbers } from '../question-types.ts'
import type { EncodedCiphertext, EncryptedTally } from '../types.ts'
import { compareCredentials } from '../voters/credential-order.ts'
import { CIPHERTEXT_BYTES, chunkIn, chunksOf, type StoredBytes, sliceOf, WORD_BYTES } from './record-list.ts'

/** A tally with a flat row for each question. Its points must be valid. */
export type FlatTally = readonly StoredBytes[]

export function flatRow(row: readonly EncodedCiphertext[]): Uint8Array {
  return concatAll(row.flatMap(({ alpha, beta }) => [alpha, beta]))
}

/** Reverses {@link flatRow}. The ciphertexts share the memory of `row`. */
export function splitRow(row: Uint8Array): readonly EncodedCiphertext[] {
  return splitBytes(row, CIPHERTEXT_BYTES).map((pair) => ({
    alpha: pair.subarray(0, WORD_BYTES),
    beta: pair.subarray(WORD_BYTES),
  }))
}

export function countOf(row: StoredBytes): number {
  return row.length / CIPHERTEXT_BYTES
}

/** Whether all points of a row are canonical, on the curve and in the subgroup. */
export function hasValidPoints(row: StoredBytes): boolean {
  const bulk = bulkFor(countOf(row))
  return chunksOf(countOf(row)).every(
    (chunk) => bulk.sumsOfPairs(chunkIn(row, chunk, 2), [], 'subgroup') !== undefined,
  )
}

/**
 * Returns a copy of a row, sorted by alpha as a tally requires. Ties are broken by beta. A tie occurs if two
 * voters use the same randomness.
 */
export function sortRow(row: Uint8Array): Uint8Array {
  const starts = Uint32Array.from({ length: countOf(row) }, (_, i) => i * CIPHERTEXT_BYTES).sort(
    (a, b) =>
      compareCredentials(row, row, a, b) || compareCredentials(row, row, a + WORD_BYTES, b + WORD_BYTES),
  )
  const sorted = new Uint8Array(row.length)
  for (const [i, start] of starts.entries())
    sorted.set(row.subarray(start, start + CIPHERTEXT_BYTES), i * CIPHERTEXT_BYTES)
  return sorted
}

/** Combines the sums with `rows`, which has a row for each ranking or grading question. */
export function flatTally(
  questions: readonly AnyQuestion[],
  sums: EncryptedTally,
  rows: readonly StoredBytes[],
): FlatTally {
  let next = 0
  return questions.map((question, i) =>
    isNumbers(question)
      ? rows[next++]!
      : encodePoints(sums.ciphertexts[i]!.flatMap(({ alpha, beta }) => [alpha, beta])),
  )
}

/** Splits a list with `words` words for each ciphertext of a tally into one list for each row. */
export function inRowsOf(tally: FlatTally, list: StoredBytes, words: number): readonly StoredBytes[] {
  let end = 0
  return tally.map((row) => {
    const length = countOf(row) * words * WORD_BYTES
    end += length
    return sliceOf(list, end - length, length)
  })
}
