/**
 * Recomputes the commitments of proofs, for both halves of a ciphertext at once. A commitment is the sum of
 * [response]F and [challenge]P, where F is a fixed point and P is a point given in the input.
 *
 * A *fixed* pair is either g and an election's key, or g in both lanes. It has a precomputed table of its
 * multiples [d 2^(W i)], for each digit position i and each absolute digit value d, where W is FIXED_WIDTH.
 * So multiplying a fixed pair takes only additions.
 *
 * A *given* pair is either alpha and beta of a ciphertext, or two public credentials. It is multiplied by
 * Yao's method. One *run* of doublings computes P, [2]P, [4]P and so on. If a scalar has a non-zero digit at
 * position i, [2^i]P goes into that scalar's bucket for the digit's absolute value. The scalars are written
 * in the non-adjacent form of width 5: each non-zero digit is odd and at most 15 in absolute value, and on
 * average one digit in six is non-zero.
 *
 * All scalars that multiply the same pair share one run, which costs as much as one ordinary multiplication.
 * These scalars are the group order q and the challenges of the 0/1 proof, the overall proof and the blank
 * proof. Multiplying by q is the subgroup check: P is in the subgroup if [q]P is the neutral element.
 */
import { normalise } from './encoding'
import { LANE } from './field'
import {
  addAddend, addAffine, addPoint, AFFINE_ADDEND, blendAddend, blendAffine, blendPoint, copyPoint, double, doubleRepeatedly,
  fromAddend, fromAffine, isNeutralLane, joinAffine, NEUTRAL, NEUTRAL_ADDEND, POINT, setNeutral, splitPoint, spreadPoint, toAddend, toAffineAddend,
} from './point'
import { NAF_DIGITS, recode, recodeOdd } from './digits'
import { ORDER } from './scalar'

/**
 * Bits per digit when multiplying a fixed pair. A multiplication takes 37 additions, and the table has 37 *
 * 64 pairs (568 kB).
 */
const FIXED_WIDTH: i32 = 7
const FIXED_DIGITS: i32 = 37
const FIXED_HALF: i32 = 64
export const FIXED: usize = AFFINE_ADDEND * 37 * 64
/**
 * Maximum number of scalars that share one run of doublings. Their buckets (84 kB) fit into the processor's
 * cache.
 */
export const RUN_SCALARS: i32 = 32
/** Number of buckets per scalar, one for each absolute digit value 1, 3, ... 15. */
const ODD_BUCKETS: i32 = 8
/**
 * Bits per digit when the two lanes have separate scalars. An addition can then be skipped only if the digits
 * of both lanes are zero.
 */
const APART_WIDTH: i32 = 4
const APART_DIGITS: i32 = 64
const APART_BUCKETS: i32 = 8

const P = memory.data(320)
const Q = memory.data(320)
const RUNNING = memory.data(320)
const SUM = memory.data(320)
const GATHERED = memory.data(320)
const APART = memory.data(320 * 9)
const BUCKETS = memory.data(320 * 8 * 33)
/** One byte per scalar, with one bit for each of its buckets that is filled. */
const FILLED = memory.data(33)
/** The digits of the group order q, followed by the digits of each scalar. */
const DIGITS = memory.data(264 * 33)
/** One byte per digit position: whether any scalar has a non-zero digit there. */
const IS_WANTED = memory.data(264)
const FIRST = memory.data(64)
const SECOND = memory.data(64)

export function initialise(): void { recodeOdd(DIGITS, ORDER) }

// ---- fixed pairs ------------------------------------------------------------------------------------------
/**
 * Computes the table of a fixed pair. `scratch` needs room for one point and one field element per table
 * entry.
 */
export function prepareFixed(fixed: usize, pair: usize, scratch: usize): void {
  const entries = FIXED_DIGITS * FIXED_HALF
  copyPoint(P, pair)
  for (let i = 0; i < FIXED_DIGITS; i++) {
    toAddend(Q, P)
    let last = P
    for (let k = 0; k < FIXED_HALF; k++) {
      const entry = scratch + (i * FIXED_HALF + k) * POINT
      if (k == 0) copyPoint(entry, P)
      else addAddend(entry, last, Q, false)
      last = entry
    }
    doubleRepeatedly(P, P, FIXED_WIDTH)
  }
  normalise(scratch, entries, scratch + entries * POINT)
  for (let i = 0; i < entries; i++) toAffineAddend(fixed + i * AFFINE_ADDEND, scratch + i * POINT)
}

export function multiplyFixed(out: usize, fixed: usize, scalar: usize): void {
  recode(FIRST, scalar, FIXED_WIDTH, FIXED_DIGITS)
  let isEmpty = true
  for (let i = 0; i < FIXED_DIGITS; i++) {
    const digit = load<i8>(FIRST + i) as i32
    if (digit == 0) continue
    const entry = fixed + (i * FIXED_HALF + abs(digit) - 1) * AFFINE_ADDEND
    if (isEmpty) fromAffine(out, entry, digit < 0)
    else addAffine(out, out, entry, digit < 0)
    isEmpty = false
  }
  if (isEmpty) setNeutral(out)
}

export function multiplyFixedApart(out: usize, fixed: usize, a: usize, b: usize): void { multiplyApart(out, fixed, a, b, false) }

/**
 * Multiplies the first point of a fixed pair by two scalars, one per lane. This lets the caller compute
 * multiples of g from the table for (g, key), which is already in the processor's cache.
 */
export function multiplyFirstApart(out: usize, fixed: usize, a: usize, b: usize): void { multiplyApart(out, fixed, a, b, true) }

// @ts-ignore: decorator
@inline function multiplyApart(out: usize, fixed: usize, a: usize, b: usize, isOfFirst: bool): void {
  recode(FIRST, a, FIXED_WIDTH, FIXED_DIGITS)
  recode(SECOND, b, FIXED_WIDTH, FIXED_DIGITS)
  setNeutral(out)
  for (let i = 0; i < FIXED_DIGITS; i++) {
    const x = load<i8>(FIRST + i) as i32
    const y = load<i8>(SECOND + i) as i32
    if (x == 0 && y == 0) continue
    if (isOfFirst) joinAffine(GATHERED, fixedEntry(fixed, i, x), x < 0, fixedEntry(fixed, i, y), y < 0)
    else blendAffine(GATHERED, fixedEntry(fixed, i, x), x < 0, fixedEntry(fixed, i, y), y < 0)
    addAffine(out, out, GATHERED, false)
  }
}

// @ts-ignore: decorator
@inline function fixedEntry(fixed: usize, i: i32, digit: i32): usize {
  return digit == 0 ? NEUTRAL_ADDEND : fixed + (i * FIXED_HALF + abs(digit) - 1) * AFFINE_ADDEND
}

// ---- given pairs ------------------------------------------------------------------------------------------
/**
 * Multiplies a given pair by each of up to RUN_SCALARS scalars, and adds each product to its own output
 * point. `outs` holds the 32-bit addresses of the output points. If `isChecked`, bits 0 and 1 of the result
 * say whether the pair's two points are in the prime-order subgroup.
 */
export function addGiven(outs: usize, pair: usize, scalars: usize, count: i32, isChecked: bool): i32 {
  for (let k = 1; k <= count; k++) recodeOdd(DIGITS + k * NAF_DIGITS, scalars + (k - 1) * 32)
  return run(outs, pair, count, isChecked)
}

function run(outs: usize, pair: usize, count: i32, isChecked: bool): i32 {
  const from = isChecked ? 0 : 1
  for (let k = from; k <= count; k++) store<u8>(FILLED + k, 0)
  const last = findWanted(from, count)
  copyPoint(P, pair)
  for (let i = 0; i <= last; i++) {
    const isWanted = load<u8>(IS_WANTED + i) != 0
    if (i > 0) double(P, P, isWanted)
    if (!isWanted) continue
    toAddend(Q, P)
    for (let k = from; k <= count; k++) {
      const digit = load<i8>(DIGITS + k * NAF_DIGITS + i) as i32
      if (digit != 0) toBucket(k, digit)
    }
  }
  for (let k = 1; k <= count; k++) addOddBuckets(load<u32>(outs + (k - 1) * 4), k)
  if (!isChecked) return 3
  setNeutral(P)
  addOddBuckets(P, 0)
  return (isNeutralLane(P, 0) ? 1 : 0) | (isNeutralLane(P, LANE) ? 2 : 0)
}

/** Records the positions at which any scalar has a non-zero digit. Returns the highest such position. */
function findWanted(from: i32, count: i32): i32 {
  let last = -1
  for (let i = 0; i < (NAF_DIGITS as i32); i++) {
    let all = 0
    for (let k = from; k <= count; k++) all |= load<i8>(DIGITS + k * NAF_DIGITS + i) as i32
    store<u8>(IS_WANTED + i, all != 0 ? 1 : 0)
    if (all != 0) last = i
  }
  return last
}

/** Adds Q to the bucket for a digit of scalar k, or subtracts it if the digit is negative. */
function toBucket(k: i32, digit: i32): void {
  const place = abs(digit) >> 1
  const bucket = BUCKETS + (k * ODD_BUCKETS + place) * POINT
  const filled = load<u8>(FILLED + k) as i32
  if (filled & (1 << place)) addAddend(bucket, bucket, Q, digit < 0)
  else fromAddend(bucket, Q, digit < 0)
  store<u8>(FILLED + k, (filled | (1 << place)) as u8)
}

/**
 * Adds 1 * bucket 0 + 3 * bucket 1 + 5 * bucket 2 + ... to `out`. This equals the sum of all buckets, plus
 * twice the sum of i * bucket i. The second sum is computed with a running sum that starts at the highest
 * bucket.
 */
function addOddBuckets(out: usize, k: i32): void {
  const filled = load<u8>(FILLED + k) as i32
  if (filled == 0) return
  const buckets = BUCKETS + k * ODD_BUCKETS * POINT
  let place = ODD_BUCKETS - 1
  while (!(filled & (1 << place))) place--
  let running = buckets + place * POINT
  let hasSum = false
  for (; place > 0; place--) {
    // The running sum is the operand of both additions, so it is converted to an addend only once.
    toAddend(Q, running)
    if (hasSum) addAddend(SUM, SUM, Q, false)
    else copyPoint(SUM, running)
    hasSum = true
    if (filled & (1 << (place - 1))) {
      addAddend(RUNNING, buckets + (place - 1) * POINT, Q, false)
      running = RUNNING
    }
  }
  addPoint(out, out, running)
  if (!hasSum) return
  // Add SUM twice instead of doubling it; the cost is the same. SUM may be a single point copied from a
  // bucket. Its coordinates are then 2-fold (see "Bounds" in field.ts), and doubling it would exceed the limb
  // bounds.
  toAddend(Q, SUM)
  addAddend(out, out, Q, false)
  addAddend(out, out, Q, false)
}

/**
 * Multiplies a given pair's first lane by `a` and its second lane by `b`, and adds the result to `out`. If
 * `isChecked`, returns the same subgroup bits as `addGiven`.
 */
export function addGivenApart(out: usize, pair: usize, a: usize, b: usize, isChecked: bool): i32 {
  recode(FIRST, a, APART_WIDTH, APART_DIGITS)
  recode(SECOND, b, APART_WIDTH, APART_DIGITS)
  store<u8>(FILLED, 0)
  findWanted(isChecked ? 0 : 1, 0)
  for (let size = 0; size <= APART_BUCKETS; size++) copyPoint(APART + size * POINT, NEUTRAL)
  copyPoint(P, pair)
  for (let i = 0; i < APART_WIDTH * APART_DIGITS; i++) {
    const isApart = i % APART_WIDTH == 0
    const isOrder = load<u8>(IS_WANTED + i) != 0
    if (i > 0) double(P, P, isApart || isOrder)
    if (!isApart && !isOrder) continue
    toAddend(Q, P)
    if (isOrder) toBucket(0, load<i8>(DIGITS + i))
    if (isApart) toApart(load<i8>(FIRST + i / APART_WIDTH), load<i8>(SECOND + i / APART_WIDTH))
  }
  addApartBuckets(out)
  if (!isChecked) return 3
  setNeutral(P)
  addOddBuckets(P, 0)
  return (isNeutralLane(P, 0) ? 1 : 0) | (isNeutralLane(P, LANE) ? 2 : 0)
}

/**
 * Adds lane a of Q to the bucket for digit `x`, and lane b to the bucket for digit `y`. Bucket 0 is never
 * read.
 */
function toApart(x: i32, y: i32): void {
  if (x == 0 && y == 0) return
  blendAddend(GATHERED, x == 0 ? NEUTRAL_ADDEND : Q, x < 0, y == 0 ? NEUTRAL_ADDEND : Q, y < 0)
  const first = APART + abs(x) * POINT
  const second = APART + abs(y) * POINT
  if (first == second) {
    addAddend(first, first, GATHERED, false)
    return
  }
  blendPoint(SUM, first, second)
  addAddend(SUM, SUM, GATHERED, false)
  splitPoint(first, second, SUM)
}

/** Adds 1 * bucket 1 + 2 * bucket 2 + ... to `out`, using a running sum that starts at the highest bucket. */
function addApartBuckets(out: usize): void {
  copyPoint(RUNNING, APART + APART_BUCKETS * POINT)
  addPoint(out, out, RUNNING)
  for (let size = APART_BUCKETS - 1; size >= 1; size--) {
    addPoint(RUNNING, RUNNING, APART + size * POINT)
    addPoint(out, out, RUNNING)
  }
}

export function addToSecond(out: usize, point: usize, isSecond: bool): void {
  spreadPoint(P, point, isSecond)
  toAddend(Q, P)
  blendAddend(GATHERED, NEUTRAL_ADDEND, false, Q, false)
  addAddend(out, out, GATHERED, false)
}
