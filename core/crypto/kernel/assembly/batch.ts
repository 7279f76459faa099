/**
 * Computes multi-scalar multiplications, [k1]P1 + [k2]P2 + ..., with Pippenger's bucket method (Bernstein,
 * Doumen, Lange, Oosterwijk 2012, section 4).
 *
 * Points come in pairs, and each of a pair's two lanes (see field.ts) goes into a separate sum. In most pairs
 * both points have the same scalar, so a single addition puts both into the same bucket. The remaining pairs
 * have a separate scalar for each lane.
 */
import {
  addAddend, addAffine, addPoint, AFFINE_ADDEND_WITH_T, blendAffine, blendPoint, copyPoint, doubleRepeatedly, fromAffineWithT, isNeutralLane,
  NEUTRAL, POINT, setNeutral, splitPoint, toAddend, toAffineAddendWithT,
} from './point'
import { LANE } from './field'
import { SCALAR } from './scalar'

/** Size in bytes of one entry of the scratch list, which holds a pair's index and its digit. */
const LISTED: usize = 4

const TOTAL = memory.data(320)
const RUNNING = memory.data(320)
const SUM = memory.data(320)
const P = memory.data(320)
const ADDEND = memory.data(320)
/** One bucket for each absolute digit value from 1 to 128. Bucket 0 is never read. */
const BUCKETS = memory.data(320 * 129)
const FILLED = memory.data(129)

/** Converts `count` pairs with Z = 1 to the addends that `sumOfMultiples` takes. */
export function arrangePoints(addends: usize, pairs: usize, count: i32): void {
  for (let i = 0; i < count; i++) toAffineAddendWithT(addends + i * AFFINE_ADDEND_WITH_T, pairs + i * POINT)
}

/**
 * Multiplies each of `count` pairs by its scalar, and writes the sum of the products to `out`.
 * - `addends` holds the pairs as affine addends with T (see point.ts).
 * - Each of the first `apart` pairs has two scalars, one per lane. Every other pair has one scalar for both
 *   lanes.
 * - Each scalar has 32 little-endian bytes and is below 2^253. The scalars are overwritten with their digits.
 * - `width` is the number of bits per digit, either 4 or 8.
 * - `list` is scratch space with LISTED bytes for each pair.
 */
export function sumOfMultiples(
  out: usize, addends: usize, scalars: usize, apart: i32, count: i32, width: i32, list: usize,
): void {
  for (let i = 0; i < apart + count; i++) toDigits(scalars + i * SCALAR, width)
  const together = scalars + 2 * apart * SCALAR
  const most = 1 << (width - 1)
  setNeutral(TOTAL)
  for (let from = 256 - width; from >= 0; from -= width) {
    doubleRepeatedly(TOTAL, TOTAL, width)
    for (let size = 0; size <= most; size++) store<u8>(FILLED + size, 0)
    // Handle the pairs with one scalar first. They can be copied into an empty bucket, which is cheaper than
    // an addition. Half of their digits are 0, and the processor's branch predictor cannot tell which ones.
    // So this loop first collects the non-zero digits in a list, without branching.
    let scalar = together
    let end = list
    for (let i = apart; i < count; i++) {
      const digit = digitAt(scalar, from, width)
      store<i32>(end, (i << 8) | (digit & 0xff))
      end += digit == 0 ? 0 : LISTED
      scalar += SCALAR
    }
    for (let entry = list; entry < end; entry += LISTED)
      toBucket(addends + (load<i32>(entry) >> 8) * AFFINE_ADDEND_WITH_T, load<i8>(entry))
    scalar = scalars
    for (let i = 0; i < apart; i++) {
      toBucketsApart(addends + i * AFFINE_ADDEND_WITH_T, digitAt(scalar, from, width), digitAt(scalar + SCALAR, from, width))
      scalar += 2 * SCALAR
    }
    addBuckets(most)
  }
  copyPoint(out, TOTAL)
}

/**
 * Converts a scalar in place to signed digits, each in two's complement. It adds half of the base to each
 * digit, with carries, and then flips each digit's highest bit.
 */
function toDigits(scalar: usize, width: i32): void {
  const halves: u64 = width == 8 ? 0x8080808080808080 : 0x8888888888888888
  let carry: u64 = 0
  for (let i: usize = 0; i < SCALAR; i += 8) {
    const word = load<u64>(scalar + i)
    const sum = word + halves + carry
    carry = sum < word ? 1 : 0
    store<u64>(scalar + i, sum ^ halves)
  }
}

/** Returns the digit whose lowest bit is bit `from`. */
// @ts-ignore: decorator
@inline function digitAt(digits: usize, from: i32, width: i32): i32 {
  return (load<i8>(digits + (from >> 3)) as i32) << (32 - width - (from & 7)) >> (32 - width)
}

// @ts-ignore: decorator
@inline function toBucket(addend: usize, digit: i32): void {
  const size = abs(digit)
  const bucket = BUCKETS + size * POINT
  if (load<u8>(FILLED + size)) addAffine(bucket, bucket, addend, digit < 0)
  else {
    fromAffineWithT(bucket, addend, digit < 0)
    store<u8>(FILLED + size, 1)
  }
}

/** Adds lane a of the pair to the bucket for digit `x`, and lane b to the bucket for digit `y`. */
function toBucketsApart(addend: usize, x: i32, y: i32): void {
  if (x == y) {
    if (x != 0) toBucket(addend, x)
    return
  }
  const first = fill(abs(x))
  const second = fill(abs(y))
  blendAffine(ADDEND, addend, x < 0, addend, y < 0)
  blendPoint(P, first, second)
  addAffine(P, P, ADDEND, false)
  splitPoint(first, second, P)
}

/** Returns the bucket for an absolute digit value. An empty bucket is first set to the neutral element. */
function fill(size: i32): usize {
  const bucket = BUCKETS + size * POINT
  if (!load<u8>(FILLED + size)) copyPoint(bucket, NEUTRAL)
  store<u8>(FILLED + size, 1)
  return bucket
}

/**
 * Adds 1 * bucket 1 + 2 * bucket 2 + ... to the total, using a running sum that starts at the highest bucket.
 */
function addBuckets(most: i32): void {
  while (most > 0 && !load<u8>(FILLED + most)) most--
  if (most == 0) return
  copyPoint(RUNNING, BUCKETS + most * POINT)
  copyPoint(SUM, RUNNING)
  toAddend(ADDEND, RUNNING)
  for (let size = most - 1; size >= 1; size--) {
    // The running sum is the operand of both additions, so it is converted to an addend only once.
    if (load<u8>(FILLED + size)) {
      addAddend(RUNNING, BUCKETS + size * POINT, ADDEND, false)
      toAddend(ADDEND, RUNNING)
    }
    addAddend(SUM, SUM, ADDEND, false)
  }
  addPoint(TOTAL, TOTAL, SUM)
}

export function isNeutral(point: usize): bool { return isNeutralLane(point, 0) && isNeutralLane(point, LANE) }
