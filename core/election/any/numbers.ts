/**
 * Numbers as points (specification 4.11.3): one ciphertext holds a number from 0 to 255 for each answer of a
 * question.
 *
 * The numbers are the digits of a number in base 256, the first one highest. Fourteen more bits below them
 * are the first ones with which the 32 bytes are the encoding of a point in the subgroup. A voter can encrypt
 * any other point, too. Then the official tool still reads numbers from the same bits (tried), and so does
 * this code. The counting method says what they mean.
 */
import { assert, bigEndian, concatAll, toBigEndian } from '../../base/index.ts'
import { arithmetic, decodePoint, GOOD_POINT, POINT_BYTES, type Point } from '../../crypto/index.ts'
import { MAX_NUMBERS } from '../limits.ts'

const FILLING_BITS = 14n
/**
 * One in 16 numbers is a point of the subgroup. So the first one is nearly always among these, and the search
 * takes the same steps.
 */
const TRIED_AT_ONCE = 128

/** The point for some numbers from 0 to 255. The time depends a little on them. */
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

/** The numbers in an encoded point, which may be any. */
export function decodeNumbers(encoded: Uint8Array, count: number): readonly number[] {
  const numbers = toBigEndian(bigEndian(encoded) >> FILLING_BITS, POINT_BYTES)
  return [...numbers.subarray(POINT_BYTES - count)]
}

/** Fillings that are checked together, when most searches end after about 16. */
const CHECKED_AT_ONCE = 32

/**
 * Whether {@link encodeNumbers} gives this point of the subgroup for `count` numbers: with the first filling,
 * and no other bits.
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
