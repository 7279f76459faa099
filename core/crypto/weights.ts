/**
 * Random weights for equations. Most of their digits are zero, so that a multiplication by a weight needs few
 * additions (the sparse exponents of Cheon and Lee, "Use of Sparse and/or Complex Exponents in Batch
 * Verification of Exponentiations", 2006).
 *
 * A weight has 31 signed digits in base 256. Of these, 13 are in 1..127 or -127..-1, and the others are 0.
 * The highest digit that is not 0 is positive. Such digits are unique, so there are C(31, 13) 254^13 / 2 >
 * 2^130.4 weights. All of them are positive and below 2^247, and so different modulo q. Each is drawn with a
 * probability below 2^-130. That includes a small bias: if 24 random bits choose one of m places or digits,
 * some of these are up to 1 + m / 2^24 times as likely as 1 / m.
 */
import type { Random } from './random.ts'

/** Length of a weight, which is little-endian. */
export const WEIGHT_BYTES = 32
const PLACES = 31
const DIGITS = 13
const LARGEST_DIGIT = 127
/** Random bytes that choose the place and the value of one digit. */
const DIGIT_BYTES = 3
/**
 * Maximum weights drawn in one call of the random generator. A call costs as much as 8 KB of its output, but
 * a large output needs new pages of memory.
 */
const DRAWN_AT_ONCE: number = Math.floor(16_384 / (DIGITS * DIGIT_BYTES))
/**
 * Minimum points, or pairs of points, for which 8-bit digits save more additions than their 128 buckets cost.
 */
const WIDE_FROM = 320

/**
 * Returns the digit size in bits with which this many points are multiplied fastest: a whole digit of a
 * weight, or half of one.
 */
export function digitBits(points: number): 4 | 8 {
  return points < WIDE_FROM ? 4 : 8
}

/**
 * Draws `count` weights and returns them one after the other. The equations that they weigh must already be
 * fixed.
 */
export function drawWeights(random: Random, count: number): Uint8Array {
  const weights = new Int8Array(count * WEIGHT_BYTES)
  let bytes: Uint8Array = new Uint8Array()
  let next = 0
  for (let from = 0; from < weights.length; from += WEIGHT_BYTES) {
    if (next === bytes.length) {
      const wanted = Math.min(DRAWN_AT_ONCE, (weights.length - from) / WEIGHT_BYTES)
      bytes = random(wanted * DIGITS * DIGIT_BYTES)
      next = 0
    }
    // Floyd's sampling (Bentley and Floyd 1987). `taken` has a bit for each place. If the drawn place is
    // taken, the last candidate is free.
    let taken = 0
    for (let last = PLACES - DIGITS; last < PLACES; last++) {
      // Read 24 random bits as a fraction, and multiply it by the number of candidates. The whole part is the
      // place, and the remaining fraction gives the digit.
      const product = (bytes[next]! | (bytes[next + 1]! << 8) | (bytes[next + 2]! << 16)) * (last + 1)
      next += DIGIT_BYTES
      const any = product >> 24
      const place = any + (last - any) * ((taken >> any) & 1)
      taken |= 1 << place
      const digit = (Math.imul(product & 0xffffff, 2 * LARGEST_DIGIT) >>> 24) - LARGEST_DIGIT
      // Digits from 0 on are raised by one, so that none is 0.
      weights[from + place] = digit + 1 + (digit >> 31)
    }
    const top = from + 31 - Math.clz32(taken)
    weights[top] = Math.abs(weights[top]!)
    // Converts signed digits to the bytes of a number: each negative digit borrows from the next.
    for (let at = from, borrowed = 0; at <= top; at++) {
      const digit = weights[at]! - borrowed
      weights[at] = digit
      borrowed = digit >>> 31
    }
  }
  return new Uint8Array(weights.buffer)
}
