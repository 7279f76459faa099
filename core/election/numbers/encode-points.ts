/** Finds the point for a voter's numbers, as `points.ts` defines it. */
import { assert } from '../../base/assert.ts'
import { bigEndian, concatAll, toBigEndian } from '../../base/bytes.ts'
import { POINT_BYTES, type Point } from '../../crypto/group.ts'
import { GOOD_POINT } from '../../crypto/point-validity.ts'
import { arithmetic, decodePoint } from '../../crypto/points.ts'
import { isIntegerIn } from '../formats/json.ts'
import { MAX_NUMBERS } from '../limits.ts'

const PADDING_BITS = 14n
/**
 * Number of padding values that the encoder tries in one call to `arithmetic()`. About one value in 16 gives
 * a point of the subgroup, so the first call nearly always succeeds. The search then takes the same steps,
 * whatever the voter chose.
 */
const TRIED_AT_ONCE = 128

/** Encodes numbers from 0 to 255 as a point. The running time depends slightly on the numbers. */
export function encodeNumbers(numbers: readonly number[]): Point {
  assert(numbers.length <= MAX_NUMBERS, 'the numbers fit into a point')
  assert(
    numbers.every((number) => isIntegerIn(number, 0, 255)),
    'a number is one of 0 to 255',
  )

  const first = bigEndian(Uint8Array.from(numbers)) << PADDING_BITS
  for (let padding = 0; padding < 1 << Number(PADDING_BITS); padding += TRIED_AT_ONCE) {
    const tried = Array.from({ length: TRIED_AT_ONCE }, (_, i) =>
      toBigEndian(first + BigInt(padding + i), POINT_BYTES),
    )
    const index = arithmetic().check(concatAll(tried)).indexOf(GOOD_POINT)
    const point = index < 0 ? undefined : decodePoint(tried[index]!)
    if (point?.ok) return point.value
  }
  assert(false, 'one of 16,384 numbers is a point of the subgroup')
}

/**
 * Number of padding values that `isEncodedNumbers` checks in one call to `arithmetic()`. The smallest valid
 * padding is typically found after about 16 values.
 */
const CHECKED_AT_ONCE = 32

/**
 * Whether {@link encodeNumbers} could have produced this subgroup point from `count` numbers. The point must
 * have the smallest possible padding, and no bits set above the numbers.
 */
export function isEncodedNumbers(encoded: Uint8Array, count: number): boolean {
  const point = bigEndian(encoded)
  const numbers = point >> PADDING_BITS
  if (numbers >> BigInt(8 * count) !== 0n) return false

  for (let from = numbers << PADDING_BITS; from < point; from += BigInt(CHECKED_AT_ONCE)) {
    const length = Math.min(CHECKED_AT_ONCE, Number(point - from))
    const earlier = Array.from({ length }, (_, i) => toBigEndian(from + BigInt(i), POINT_BYTES))
    if (arithmetic().check(concatAll(earlier)).includes(GOOD_POINT)) return false
  }
  return true
}
