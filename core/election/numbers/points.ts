/**
 * Numbers as points (specification 4.11.3): one ciphertext holds a number from 0 to 255 for each answer of a
 * question.
 *
 * The numbers are the digits of a large number in base 256, with the first answer's number as the highest
 * digit. The lowest 14 bits are padding (the *filling*): the smallest value that makes the 32 bytes encode a
 * point of the subgroup. A voter can encrypt any other point, too. The official tool then still reads the
 * numbers from the same bits (found by running it). This code does the same. The counting method says what
 * the numbers mean.
 */
import { assert, bigEndian, concatAll, toBigEndian } from '../../base/index.ts'
import {
  arithmetic,
  decodePoint,
  encodePoints,
  GOOD_POINT,
  POINT_BYTES,
  type Point,
} from '../../crypto/index.ts'
import { MAX_NUMBERS } from '../limits.ts'
import type { NumbersQuestion } from '../question-types.ts'

const FILLING_BITS = 14n
/**
 * Number of padding values tried in one call of the arithmetic. One value in 16 gives a point of the
 * subgroup, so the first call nearly always succeeds, and the search takes the same steps for every vote.
 */
const TRIED_AT_ONCE = 128

/** Encodes numbers from 0 to 255 as a point. The time depends slightly on the numbers. */
export function encodeNumbers(numbers: readonly number[]): Point {
  assert(numbers.length <= MAX_NUMBERS, 'the numbers fit into a point')
  assert(
    numbers.every((number) => Number.isInteger(number) && number >= 0 && number <= 255),
    'a number is one of 0 to 255',
  )
  const first = bigEndian(Uint8Array.from(numbers)) << FILLING_BITS
  for (let filling = 0; filling < 1 << Number(FILLING_BITS); filling += TRIED_AT_ONCE) {
    const tried = Array.from({ length: TRIED_AT_ONCE }, (_, i) =>
      toBigEndian(first + BigInt(filling + i), POINT_BYTES),
    )
    const found = arithmetic().check(concatAll(tried)).indexOf(GOOD_POINT)
    const point = found < 0 ? undefined : decodePoint(tried[found]!)
    if (point?.ok) return point.value
  }
  assert(false, 'one of 16,384 numbers is a point of the subgroup')
}

/** Reads `count` numbers from any encoded point. */
export function decodeNumbers(encoded: Uint8Array, count: number): readonly number[] {
  const numbers = toBigEndian(bigEndian(encoded) >> FILLING_BITS, POINT_BYTES)
  return [...numbers.subarray(POINT_BYTES - count)]
}

/**
 * Number of padding values checked in one call of the arithmetic. Most searches end after about 16 values.
 */
const CHECKED_AT_ONCE = 32

/**
 * Whether {@link encodeNumbers} could have produced this subgroup point from `count` numbers. The point must
 * have the smallest possible padding, and no bits set above the numbers.
 */
export function isEncodedNumbers(encoded: Uint8Array, count: number): boolean {
  const point = bigEndian(encoded)
  const numbers = point >> FILLING_BITS
  if (numbers >> BigInt(8 * count) !== 0n) return false
  for (let from = numbers << FILLING_BITS; from < point; from += BigInt(CHECKED_AT_ONCE)) {
    const length = Math.min(CHECKED_AT_ONCE, Number(point - from))
    const earlier = Array.from({ length }, (_, i) => toBigEndian(from + BigInt(i), POINT_BYTES))
    if (arithmetic().check(concatAll(earlier)).includes(GOOD_POINT)) return false
  }
  return true
}

/** Reads the numbers that each voter gave from the decrypted points of a question. */
export function numbersIn(
  { answers }: NumbersQuestion,
  points: readonly Point[],
): readonly (readonly number[])[] {
  const encoded = encodePoints(points)
  return points.map((_, i) =>
    decodeNumbers(encoded.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES), answers.length),
  )
}
