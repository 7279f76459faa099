/**
 * Encodes ranks or grades as a curve point: `of_ints` and `to_ints` (specification 4.11.2, 5.2.1). A single
 * ciphertext can then hold one number from 0 to 255 for each answer of a question. The counting method
 * defines what the numbers mean.
 *
 * The numbers form the digits of a large base-256 integer, with the first answer's number as the highest
 * digit. After these digits come 14 bits of padding. The padding is the smallest value for which the
 * resulting 32 bytes encode a point of the subgroup.
 *
 * A voter could also encrypt a point that does not follow this rule. The official Belenios tool still reads
 * the numbers from the same bit positions (found by running the tool), and so does this code.
 */
import { splitBytes } from '../../base/collections.ts'
import { encodePoints, POINT_BYTES, type Point } from '../../crypto/group.ts'
import type { NumbersQuestion } from '../question-types.ts'

/** Reads `count` numbers from any encoded point. */
export function decodeNumbers(encoded: Uint8Array, count: number): readonly number[] {
  return [...numberBytes(encoded, count)]
}

/** Reads `count` numbers from each of many encoded points, one byte for each number. */
export function numberBytes(points: Uint8Array, count: number): Uint8Array {
  return new Uint8Array((points.length / POINT_BYTES) * count).map((_, i) => {
    // The padding takes the last byte and six bits of the byte before it.
    const at = (Math.floor(i / count) + 1) * POINT_BYTES - 1 - count + (i % count)
    return (points[at - 1]! << 2) | (points[at]! >> 6)
  })
}

/** Reads the numbers that each voter gave from the decrypted points of a question. */
export function extractNumbers(
  { answers }: NumbersQuestion,
  points: readonly Point[],
): readonly (readonly number[])[] {
  return splitBytes(encodePoints(points), POINT_BYTES).map((point) => decodeNumbers(point, answers.length))
}
