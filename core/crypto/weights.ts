/**
 * Draws the random weights by which batch verification multiplies its equations. Most of a weight's digits
 * are zero, so multiplying a point by a weight needs few additions (the sparse exponents of Cheon and Lee,
 * "Use of Sparse and/or Complex Exponents in Batch Verification of Exponentiations", 2006).
 *
 * A weight has 31 signed digits in base 256. Of these, 13 are in 1..127 or -127..-1, and the others are 0.
 * The highest non-zero digit is positive. Each weight has only one such representation, so there are C(31,
 * 13) 254^13 / 2 > 2^130.4 weights. All weights are positive and below 2^247, so no two are equal modulo q.
 *
 * The probability of drawing any particular weight is below 2^-130. This bound allows for a small bias: when
 * 24 random bits choose one of m positions or digits, an outcome has a probability of up to (1 + m / 2^24) /
 * m.
 */
import type { Random } from './random.ts'

/** Length in bytes of a weight, a little-endian number. */
export const WEIGHT_BYTES = 32
const PLACES = 31
const DIGITS = 13
const LARGEST_DIGIT = 127
/** Number of random bytes that determine the position and the value of one digit. */
const DIGIT_BYTES = 3
/**
 * Maximum number of weights drawn in one call of the random generator. Each call has an overhead that costs
 * as much as generating 8 KB, so fewer calls are faster. The limit exists because a very large output would
 * need new memory pages.
 */
const DRAWN_AT_ONCE: number = Math.floor(16_384 / (DIGITS * DIGIT_BYTES))
/**
 * Minimum number of points (or pairs of points) for which a sum uses 8-bit digits instead of 4-bit digits.
 * With fewer points, adding up the 128 buckets (one per absolute digit value) costs more additions than the
 * larger digits save.
 */
const WIDE_FROM = 320

/**
 * Returns the fastest digit size, in bits, for a sum of this many points. Weights work with both sizes,
 * because each 8-bit digit splits into two 4-bit digits.
 */
export function digitBits(points: number): 4 | 8 {
  return points < WIDE_FROM ? 4 : 8
}

/**
 * Draws `count` weights and returns them concatenated. The equations must be fixed before their weights are
 * drawn.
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

    // Floyd's sampling (Bentley and Floyd 1987). `taken` has one bit per digit position. If the drawn
    // position is taken, position `last` is used, which is always free.
    let taken = 0
    for (let last = PLACES - DIGITS; last < PLACES; last++) {
      // Read 24 random bits as a fraction, and multiply it by the number of candidate positions. The integer
      // part of the product gives the position, and the fractional part gives the digit.
      const product = (bytes[next]! | (bytes[next + 1]! << 8) | (bytes[next + 2]! << 16)) * (last + 1)
      next += DIGIT_BYTES
      const drawn = product >> 24
      const place = drawn + (last - drawn) * ((taken >> drawn) & 1)
      taken |= 1 << place
      const digit = (Math.imul(product & 0xffffff, 2 * LARGEST_DIGIT) >>> 24) - LARGEST_DIGIT
      // Add 1 to each non-negative digit, so that no digit is 0.
      weights[from + place] = digit + 1 + (digit >> 31)
    }

    const top = from + 31 - Math.clz32(taken)
    weights[top] = Math.abs(weights[top]!)
    // Converts signed digits to the bytes of a number: each negative digit borrows from the next higher
    // digit.
    for (let at = from, borrowed = 0; at <= top; at++) {
      const digit = weights[at]! - borrowed
      weights[at] = digit
      borrowed = digit >>> 31
    }
  }
  return new Uint8Array(weights.buffer)
}
