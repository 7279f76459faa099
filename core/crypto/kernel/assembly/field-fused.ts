/**
 * Implements field arithmetic with fused multiply-add, on two elements at once in 128-bit vectors of doubles.
 * It needs WebAssembly's relaxed vector instructions, and a processor that can fuse a multiply-add. field.ts
 * defines the terms *reduced* and *k-fold*.
 *
 * An element has five signed limbs x_i of 51 bits, each a whole number stored in a double. The element's
 * value is the sum of x_i 2^(51 i). Vector i of a pair is [a_i, b_i].
 *
 * A product of two limbs has 102 bits, but a double holds only 53. So the product is split into a high and a
 * low half, by the method of Emmart, Zheng and Weems ("Faster Modular Exponentiation Using Double Precision
 * Floating Point Arithmetic on the GPU", ARITH 2018). Let |x y| <= 2^102, h = round(x y / 2^51) and l = x y -
 * 2^51 h, so that |l| <= 2^50.
 * - `high` = x y + 3 * 2^102 lies in 2^103..2^104. The doubles in that range are the multiples of 2^51, so
 *   `high` is rounded to 3 * 2^102 + 2^51 h. Read as an integer, its bit pattern is the pattern of 3 * 2^102,
 *   plus h.
 * - `low` = x y + (3 * 2^102 + 3 * 2^51 - high). The term in brackets equals 2^51 (3 - h), and is exact
 *   because |h| <= 2^51. So `low` is 3 * 2^51 + l, which lies in 2^52..2^53. The doubles in that range are
 *   the whole numbers, so nothing is rounded. Its bit pattern is the pattern of 3 * 2^51, plus l.
 *
 * A k-fold element can be multiplied by an m-fold element if k m <= 3, because 3 (2^50 + 2^13)^2 < 2^102.
 * Squaring doubles some products of two limbs, so it needs k = 1.
 *
 * The halves are added up in integer *columns*. Column n is the sum of l for all limb products x_i y_j with i
 * + j = n, plus the sum of h for those with i + j = n - 1. Columns 5 to 9 are multiplied by 19 and added to
 * columns 0 to 4, because 2^255 = 19 modulo p. The code adds whole bit patterns, so the patterns of the two
 * constants also pile up in each column. Their total is subtracted modulo 2^64. With k m = 3, |h| is at most
 * 1.5 * 2^50, so no column exceeds 2^50 (1 + 19 (4 + 5 * 1.5)) < 2^58. The same bound holds for a square's
 * columns, even after they are doubled.
 *
 * `multiply` and `squareColumns` process one limb at a time, each behind a branch that is always taken.
 * Without the branches, the compiler could compute all products at once, and two thirds of the values would
 * not fit into the registers. The branches prevent this, because the compiler cannot move a calculation past
 * a branch whose outcome changes the columns.
 *
 * `reduce` propagates the carries of all columns at the same time. Each column keeps at most 2^50, and
 * receives a carry of at most 2^7 from its neighbour (19 * 2^7 for column 0). So the result is reduced.
 */
import { multiplyAdd } from './fused-lanes'

const TWO_51: f64 = 2251799813685248
/** The constants 3 * 2^102 and 3 * 2^51 as doubles, and their bit patterns. */
const HIGH: f64 = 1.5 * TWO_51 * TWO_51 * 2
const LOW: f64 = 3 * TWO_51
const HIGH_BITS: i64 = 0x4668000000000000
const LOW_BITS: i64 = 0x4338000000000000
/**
 * Adding TOP makes a column positive, and increases its carry by 2^9. Adding HALF (half of 2^51) makes the
 * carry round to the nearest integer.
 */
const TOP: i64 = 1 << 60
const HALF: i64 = 1 << 50
const M51: i64 = 0x7ffffffffffff
/**
 * 2^52 as a double, and its bit pattern. Adding an integer n < 2^52 to the pattern gives the double 2^52 + n.
 */
const WHOLE: f64 = 2 * TWO_51
const WHOLE_BITS: i64 = 0x4330000000000000
const ADDED: i64 = TOP + HALF
const HALF_AND_REST: f64 = 1125899906842624 + 512
const HALF_AND_REST_19: f64 = 1125899906842624 + 19 * 512

/**
 * The constants are loaded from memory, because building a vector constant in code takes about four
 * instructions per call.
 */
const DOUBLES = memory.data<f64>([HIGH, HIGH + LOW, WHOLE + HALF_AND_REST, WHOLE + HALF_AND_REST_19], 16)
const INTEGERS = memory.data<i64>([M51, WHOLE_BITS, 0x0013001300130013], 16)
/**
 * Correction terms for the columns of a product, a square and a doubled square. They cancel the bit patterns
 * of LOW and HIGH that each partial product adds to a column.
 */
const PRODUCT = memory.data<i64>([
  ADDED - (1 + 19 * 4) * LOW_BITS - 19 * 5 * HIGH_BITS,
  ADDED - (2 + 19 * 3) * LOW_BITS - (1 + 19 * 4) * HIGH_BITS,
  ADDED - (3 + 19 * 2) * LOW_BITS - (2 + 19 * 3) * HIGH_BITS,
  ADDED - (4 + 19) * LOW_BITS - (3 + 19 * 2) * HIGH_BITS,
  ADDED - 5 * LOW_BITS - (4 + 19) * HIGH_BITS,
], 16)
const SQUARE = memory.data<i64>([
  ADDED - (1 + 19 * 2) * LOW_BITS - 19 * 3 * HIGH_BITS,
  ADDED - (1 + 19 * 2) * LOW_BITS - (1 + 19 * 2) * HIGH_BITS,
  ADDED - (2 + 19) * LOW_BITS - (1 + 19 * 2) * HIGH_BITS,
  ADDED - (2 + 19) * LOW_BITS - (2 + 19) * HIGH_BITS,
  ADDED - 3 * LOW_BITS - (2 + 19) * HIGH_BITS,
], 16)
const SQUARE_DOUBLED = memory.data<i64>([
  ADDED - 2 * ((1 + 19 * 2) * LOW_BITS + 19 * 3 * HIGH_BITS),
  ADDED - 2 * ((1 + 19 * 2) * LOW_BITS + (1 + 19 * 2) * HIGH_BITS),
  ADDED - 2 * ((2 + 19) * LOW_BITS + (1 + 19 * 2) * HIGH_BITS),
  ADDED - 2 * ((2 + 19) * LOW_BITS + (2 + 19) * HIGH_BITS),
  ADDED - 2 * (3 * LOW_BITS + (2 + 19) * HIGH_BITS),
], 16)
/** Computes the low half of the product x y, given its high half `h`. `l` is HIGH + LOW. */
// @ts-ignore: decorator
@inline function low(x: v128, y: v128, l: v128, h: v128): v128 { return multiplyAdd(x, y, f64x2.sub(l, h)) }
/**
 * Returns true, but the compiler cannot know that. Each call needs its own `place`, or the compiler would
 * merge the conditions.
 */
// @ts-ignore: decorator
@inline function always(address: usize, place: usize): bool { return address + 16 * place + 1 != 0 }
// @ts-ignore: decorator
@inline function plus(x: v128, y: v128): v128 { return i64x2.add(x, y) }
// @ts-ignore: decorator
@inline function twice(x: v128): v128 { return i64x2.shl(x, 1) }
// @ts-ignore: decorator
@inline function times19(x: v128): v128 { return plus(plus(i64x2.shl(x, 4), i64x2.shl(x, 1)), x) }

/**
 * Propagates the carries between the columns and stores the reduced element. Not counting the added TOP, each
 * column is at most 2^58 in absolute value.
 */
// @ts-ignore: decorator
@inline function reduce(d: usize, x0: v128, x1: v128, x2: v128, x3: v128, x4: v128): void {
  const q0 = i64x2.shr_u(x0, 51), q1 = i64x2.shr_u(x1, 51), q2 = i64x2.shr_u(x2, 51)
  const q3 = i64x2.shr_u(x3, 51), q4 = i64x2.shr_u(x4, 51)
  // A carry, including the shifted TOP, is below 2^10. So 19 times the carry fits into 16 bits.
  const n4 = i16x8.mul(q4, v128.load64_splat(INTEGERS, 16))
  const REST = v128.load64_splat(DOUBLES, 16)
  v128.store(d, f64x2.sub(whole(x0, n4), v128.load64_splat(DOUBLES, 24)))
  v128.store(d, f64x2.sub(whole(x1, q0), REST), 16)
  v128.store(d, f64x2.sub(whole(x2, q1), REST), 32)
  v128.store(d, f64x2.sub(whole(x3, q2), REST), 48)
  v128.store(d, f64x2.sub(whole(x4, q3), REST), 64)
}
/** Adds the correction terms in `table` to the columns, then calls `reduce`. */
// @ts-ignore: decorator
@inline function reduceWith(d: usize, table: usize, c0: v128, c1: v128, c2: v128, c3: v128, c4: v128): void {
  reduce(
    d,
    plus(c0, v128.load64_splat(table)),
    plus(c1, v128.load64_splat(table, 8)),
    plus(c2, v128.load64_splat(table, 16)),
    plus(c3, v128.load64_splat(table, 24)),
    plus(c4, v128.load64_splat(table, 32)),
  )
}
/** Returns 2^52 + the low 51 bits of a column + the neighbouring column's carry, as a double. */
// @ts-ignore: decorator
@inline function whole(column: v128, carry: v128): v128 {
  return plus(plus(v128.and(column, v128.load64_splat(INTEGERS)), carry), v128.load64_splat(INTEGERS, 8))
}

/** Holds columns 0 to 3 of a product while the higher columns are computed. */
const LOWER = memory.data(80, 16)

export function multiply(d: usize, a: usize, b: usize): void {
  const H = v128.load64_splat(DOUBLES), L = v128.load64_splat(DOUBLES, 8)
  const b0 = v128.load(b), b1 = v128.load(b, 16), b2 = v128.load(b, 32), b3 = v128.load(b, 48), b4 = v128.load(b, 64)
  let c0 = v128.load64_splat(PRODUCT), c1 = v128.load64_splat(PRODUCT, 8), c2 = v128.load64_splat(PRODUCT, 16)
  let c3 = v128.load64_splat(PRODUCT, 24), c4 = v128.load64_splat(PRODUCT, 32)
  let c5 = c4, c6 = c4, c7 = c4, c8 = c4, c9 = c4
  let x = v128.load(a), h = c4
  h = multiplyAdd(x, b0, H)
  c0 = plus(c0, low(x, b0, L, h)), c1 = plus(c1, h)
  h = multiplyAdd(x, b1, H)
  c1 = plus(c1, low(x, b1, L, h)), c2 = plus(c2, h)
  h = multiplyAdd(x, b2, H)
  c2 = plus(c2, low(x, b2, L, h)), c3 = plus(c3, h)
  h = multiplyAdd(x, b3, H)
  c3 = plus(c3, low(x, b3, L, h)), c4 = plus(c4, h)
  h = multiplyAdd(x, b4, H)
  c4 = plus(c4, low(x, b4, L, h)), c5 = h
  v128.store(LOWER, c0)
  if (always(a, 1)) {
    x = v128.load(a, 16)
    h = multiplyAdd(x, b0, H)
    c1 = plus(c1, low(x, b0, L, h)), c2 = plus(c2, h)
    h = multiplyAdd(x, b1, H)
    c2 = plus(c2, low(x, b1, L, h)), c3 = plus(c3, h)
    h = multiplyAdd(x, b2, H)
    c3 = plus(c3, low(x, b2, L, h)), c4 = plus(c4, h)
    h = multiplyAdd(x, b3, H)
    c4 = plus(c4, low(x, b3, L, h)), c5 = plus(c5, h)
    h = multiplyAdd(x, b4, H)
    c5 = plus(c5, low(x, b4, L, h)), c6 = h
    v128.store(LOWER, c1, 16)
  }
  if (always(a, 2)) {
    x = v128.load(a, 32)
    h = multiplyAdd(x, b0, H)
    c2 = plus(c2, low(x, b0, L, h)), c3 = plus(c3, h)
    h = multiplyAdd(x, b1, H)
    c3 = plus(c3, low(x, b1, L, h)), c4 = plus(c4, h)
    h = multiplyAdd(x, b2, H)
    c4 = plus(c4, low(x, b2, L, h)), c5 = plus(c5, h)
    h = multiplyAdd(x, b3, H)
    c5 = plus(c5, low(x, b3, L, h)), c6 = plus(c6, h)
    h = multiplyAdd(x, b4, H)
    c6 = plus(c6, low(x, b4, L, h)), c7 = h
    v128.store(LOWER, c2, 32)
  }
  if (always(a, 3)) {
    x = v128.load(a, 48)
    h = multiplyAdd(x, b0, H)
    c3 = plus(c3, low(x, b0, L, h)), c4 = plus(c4, h)
    h = multiplyAdd(x, b1, H)
    c4 = plus(c4, low(x, b1, L, h)), c5 = plus(c5, h)
    h = multiplyAdd(x, b2, H)
    c5 = plus(c5, low(x, b2, L, h)), c6 = plus(c6, h)
    h = multiplyAdd(x, b3, H)
    c6 = plus(c6, low(x, b3, L, h)), c7 = plus(c7, h)
    h = multiplyAdd(x, b4, H)
    c7 = plus(c7, low(x, b4, L, h)), c8 = h
    v128.store(LOWER, c3, 48)
  }
  if (always(a, 4)) {
    x = v128.load(a, 64)
    h = multiplyAdd(x, b0, H)
    c4 = plus(c4, low(x, b0, L, h)), c5 = plus(c5, h)
    h = multiplyAdd(x, b1, H)
    c5 = plus(c5, low(x, b1, L, h)), c6 = plus(c6, h)
    h = multiplyAdd(x, b2, H)
    c6 = plus(c6, low(x, b2, L, h)), c7 = plus(c7, h)
    h = multiplyAdd(x, b3, H)
    c7 = plus(c7, low(x, b3, L, h)), c8 = plus(c8, h)
    h = multiplyAdd(x, b4, H)
    c8 = plus(c8, low(x, b4, L, h)), c9 = h
  }
  reduce(
    d,
    plus(v128.load(LOWER), times19(c5)),
    plus(v128.load(LOWER, 16), times19(c6)),
    plus(v128.load(LOWER, 32), times19(c7)),
    plus(v128.load(LOWER, 48), times19(c8)),
    plus(c4, times19(c9)),
  )
}

// @ts-ignore: decorator
@inline function squareColumns(d: usize, a: usize, isDoubled: bool): void {
  const H = v128.load64_splat(DOUBLES), L = v128.load64_splat(DOUBLES, 8)
  const a0 = v128.load(a), a1 = v128.load(a, 16), a2 = v128.load(a, 32), a3 = v128.load(a, 48), a4 = v128.load(a, 64)
  let c0 = a0, c1 = a0, c2 = a0, c3 = a0, c4 = a0, c5 = a0, c6 = a0, c7 = a0, c8 = a0, c9 = a0
  let x = f64x2.add(a0, a0), h = a0
  h = multiplyAdd(a0, a0, H)
  c0 = low(a0, a0, L, h), c1 = h
  h = multiplyAdd(x, a1, H)
  c1 = plus(c1, low(x, a1, L, h)), c2 = h
  h = multiplyAdd(x, a2, H)
  c2 = plus(c2, low(x, a2, L, h)), c3 = h
  h = multiplyAdd(x, a3, H)
  c3 = plus(c3, low(x, a3, L, h)), c4 = h
  h = multiplyAdd(x, a4, H)
  c4 = plus(c4, low(x, a4, L, h)), c5 = h
  if (always(a, 1)) {
    x = f64x2.add(a1, a1)
    h = multiplyAdd(a1, a1, H)
    c2 = plus(c2, low(a1, a1, L, h)), c3 = plus(c3, h)
    h = multiplyAdd(x, a2, H)
    c3 = plus(c3, low(x, a2, L, h)), c4 = plus(c4, h)
    h = multiplyAdd(x, a3, H)
    c4 = plus(c4, low(x, a3, L, h)), c5 = plus(c5, h)
    h = multiplyAdd(x, a4, H)
    c5 = plus(c5, low(x, a4, L, h)), c6 = h
  }
  if (always(a, 2)) {
    x = f64x2.add(a2, a2)
    h = multiplyAdd(a2, a2, H)
    c4 = plus(c4, low(a2, a2, L, h)), c5 = plus(c5, h)
    h = multiplyAdd(x, a3, H)
    c5 = plus(c5, low(x, a3, L, h)), c6 = plus(c6, h)
    h = multiplyAdd(x, a4, H)
    c6 = plus(c6, low(x, a4, L, h)), c7 = h
    x = f64x2.add(a3, a3)
    h = multiplyAdd(a3, a3, H)
    c6 = plus(c6, low(a3, a3, L, h)), c7 = plus(c7, h)
    h = multiplyAdd(x, a4, H)
    c7 = plus(c7, low(x, a4, L, h)), c8 = h
    h = multiplyAdd(a4, a4, H)
    c8 = plus(c8, low(a4, a4, L, h)), c9 = h
  }
  c0 = plus(c0, times19(c5)), c1 = plus(c1, times19(c6)), c2 = plus(c2, times19(c7)), c3 = plus(c3, times19(c8)), c4 = plus(c4, times19(c9))
  if (isDoubled) reduceWith(d, SQUARE_DOUBLED, twice(c0), twice(c1), twice(c2), twice(c3), twice(c4))
  else reduceWith(d, SQUARE, c0, c1, c2, c3, c4)
}
export function square(d: usize, a: usize): void { squareColumns(d, a, false) }
export function squareDoubled(d: usize, a: usize): void { squareColumns(d, a, true) }

// @ts-ignore: decorator
@inline export function add(d: usize, a: usize, b: usize): void {
  v128.store(d, f64x2.add(v128.load(a), v128.load(b)))
  v128.store(d, f64x2.add(v128.load(a, 16), v128.load(b, 16)), 16)
  v128.store(d, f64x2.add(v128.load(a, 32), v128.load(b, 32)), 32)
  v128.store(d, f64x2.add(v128.load(a, 48), v128.load(b, 48)), 48)
  v128.store(d, f64x2.add(v128.load(a, 64), v128.load(b, 64)), 64)
}
// @ts-ignore: decorator
@inline export function subtract(d: usize, a: usize, b: usize): void {
  v128.store(d, f64x2.sub(v128.load(a), v128.load(b)))
  v128.store(d, f64x2.sub(v128.load(a, 16), v128.load(b, 16)), 16)
  v128.store(d, f64x2.sub(v128.load(a, 32), v128.load(b, 32)), 32)
  v128.store(d, f64x2.sub(v128.load(a, 48), v128.load(b, 48)), 48)
  v128.store(d, f64x2.sub(v128.load(a, 64), v128.load(b, 64)), 64)
}

/** 2^-51, and nineteen times that. */
const FACTORS = memory.data<f64>([1 / TWO_51, 19 / TWO_51], 16)

/** Rounds a limb to a multiple of 2^51. */
// @ts-ignore: decorator
@inline function rounded(x: v128): v128 { return f64x2.sub(f64x2.add(x, v128.load64_splat(DOUBLES)), v128.load64_splat(DOUBLES)) }
/**
 * Subtracts a limb's own carry and adds the neighbouring limb's carry. The result is exact even without a
 * fused multiply-add.
 */
// @ts-ignore: decorator
@inline function carried(x: v128, own: v128, from: v128, factor: v128): v128 {
  return multiplyAdd(from, factor, f64x2.sub(x, own))
}
// @ts-ignore: decorator
@inline function storeTight(d: usize, x0: v128, x1: v128, x2: v128, x3: v128, x4: v128): void {
  const ONE = v128.load64_splat(FACTORS), NINETEEN = v128.load64_splat(FACTORS, 8)
  const h0 = rounded(x0), h1 = rounded(x1), h2 = rounded(x2), h3 = rounded(x3), h4 = rounded(x4)
  v128.store(d, carried(x0, h0, h4, NINETEEN))
  v128.store(d, carried(x1, h1, h0, ONE), 16)
  v128.store(d, carried(x2, h2, h1, ONE), 32)
  v128.store(d, carried(x3, h3, h2, ONE), 48)
  v128.store(d, carried(x4, h4, h3, ONE), 64)
}
export function addTight(d: usize, a: usize, b: usize): void {
  storeTight(
    d,
    f64x2.add(v128.load(a), v128.load(b)),
    f64x2.add(v128.load(a, 16), v128.load(b, 16)),
    f64x2.add(v128.load(a, 32), v128.load(b, 32)),
    f64x2.add(v128.load(a, 48), v128.load(b, 48)),
    f64x2.add(v128.load(a, 64), v128.load(b, 64)),
  )
}
export function subtractTight(d: usize, a: usize, b: usize): void {
  storeTight(
    d,
    f64x2.sub(v128.load(a), v128.load(b)),
    f64x2.sub(v128.load(a, 16), v128.load(b, 16)),
    f64x2.sub(v128.load(a, 32), v128.load(b, 32)),
    f64x2.sub(v128.load(a, 48), v128.load(b, 48)),
    f64x2.sub(v128.load(a, 64), v128.load(b, 64)),
  )
}
export function tighten(d: usize, a: usize): void {
  storeTight(d, v128.load(a), v128.load(a, 16), v128.load(a, 32), v128.load(a, 48), v128.load(a, 64))
}

// The following functions are written out limb by limb, because engines do not unroll loops, and a loop's
// overhead would exceed the work on one limb.
// @ts-ignore: decorator
@inline function blendLimb(d: usize, a: usize, b: usize): void {
  v128.store(d, v128.shuffle<f64>(v128.load(a), v128.load(b), 0, 3))
}
export function blend(d: usize, a: usize, b: usize): void {
  blendLimb(d, a, b)
  blendLimb(d + 16, a + 16, b + 16)
  blendLimb(d + 32, a + 32, b + 32)
  blendLimb(d + 48, a + 48, b + 48)
  blendLimb(d + 64, a + 64, b + 64)
}
// @ts-ignore: decorator
@inline function joinLimb(d: usize, a: usize, b: usize): void {
  v128.store(d, v128.shuffle<f64>(v128.load(a), v128.load(b), 0, 2))
}
export function joinFirsts(d: usize, a: usize, b: usize): void {
  joinLimb(d, a, b)
  joinLimb(d + 16, a + 16, b + 16)
  joinLimb(d + 32, a + 32, b + 32)
  joinLimb(d + 48, a + 48, b + 48)
  joinLimb(d + 64, a + 64, b + 64)
}
// @ts-ignore: decorator
@inline function splitLimb(a: usize, b: usize, p: usize): void {
  const x = v128.load(p)
  v128.store64_lane(a, x, 0)
  v128.store64_lane(b, x, 1, 8)
}
export function split(a: usize, b: usize, p: usize): void {
  splitLimb(a, b, p)
  splitLimb(a + 16, b + 16, p + 16)
  splitLimb(a + 32, b + 32, p + 32)
  splitLimb(a + 48, b + 48, p + 48)
  splitLimb(a + 64, b + 64, p + 64)
}
export function spreadFirst(d: usize, a: usize): void {
  for (let i: usize = 0; i < 80; i += 16) v128.store(d + i, v128.load64_splat(a + i))
}
export function spreadSecond(d: usize, a: usize): void {
  for (let i: usize = 0; i < 80; i += 16) v128.store(d + i, v128.load64_splat(a + i, 8))
}
// @ts-ignore: decorator
@inline function flip(d: usize, a: usize, signs: v128): void { v128.store(d, v128.xor(v128.load(a), signs)) }
/** Negates each lane whose flag is set. A limb may become -0, which is added and multiplied like 0. */
export function negateWhere(d: usize, a: usize, isA: bool, isB: bool): void {
  const signs = i64x2.replace_lane(i64x2.splat((isA as i64) << 63), 1, (isB as i64) << 63)
  flip(d, a, signs)
  flip(d + 16, a + 16, signs)
  flip(d + 32, a + 32, signs)
  flip(d + 48, a + 48, signs)
  flip(d + 64, a + 64, signs)
}
