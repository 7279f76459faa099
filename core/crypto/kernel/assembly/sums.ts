/** Keeps running sums of weighted points for the tally. */
import { bits } from './digits'
import { FIELD } from './field'
import {
  addAddend, addAffine, copyPoint, doubleRepeatedly, POINT, toAddend, toAffineAddend,
} from './point'

const P = memory.data(320)
const ADDEND = memory.data(320)

/**
 * Multiplies each of `count` pairs by the scalar and adds the product to the matching entry of `sums`. If
 * `isNegative`, the product is subtracted instead. The pairs must have Z = 1, and the scalar must be below
 * 2^253. A scalar of 1 costs only one addition per pair.
 */
export function addMultiples(sums: usize, pairs: usize, count: i32, scalar: usize, isNegative: bool): void {
  const top = highestBit(scalar)
  if (top < 0) return
  for (let i = 0; i < count; i++) {
    const pair = pairs + i * POINT
    const sum = sums + i * POINT
    toAffineAddend(ADDEND, pair)
    if (top == 0) {
      addAffine(sum, sum, ADDEND, isNegative)
      continue
    }
    copyPoint(P, pair)
    for (let bit = top - 1; bit >= 0; bit--) {
      doubleRepeatedly(P, P, 1)
      if (bits(scalar, bit, 1)) addAffine(P, P, ADDEND, false)
    }
    toAddend(ADDEND, P)
    addAddend(sum, sum, ADDEND, isNegative)
  }
}

/** Returns the position of the highest bit that is set in 32 bytes; -1 for zero. */
function highestBit(scalar: usize): i32 {
  for (let word = 3; word >= 0; word--) {
    const value = load<u64>(scalar + 8 * word)
    if (value != 0) return 64 * word + 63 - (clz<u64>(value) as i32)
  }
  return -1
}
