/**
 * Implements arithmetic in the field of integers modulo p = 2^255 - 19. Elements are stored in pairs, and the
 * arithmetic works on both elements of a pair at once. The two positions in a pair are its *lanes*, a and b.
 * Use this code for public data only, because its branches and memory addresses depend on the data.
 *
 * In builds without fused multiply-add, an element has ten signed 32-bit limbs x_i in radix 2^25.5
 * (Bernstein, "Curve25519", PKC 2006). Its value is the sum of x_i 2^ceil(25.5 i). In the *fused* build, an
 * element has five signed limbs of 51 bits, each a whole number stored in a double. In all builds, a pair
 * takes 80 bytes, and the limbs of its lanes alternate: a_0, b_0, a_1, b_1, ... If a pair is at address `p`,
 * its lane b begins at `p + LANE`.
 *
 * Bounds. An element is *reduced* if |x_i| <= 1.01 * 2^25 for even i and |x_i| <= 1.01 * 2^24 for odd i. In
 * the fused build, the limit is |x_i| <= 2^50 + 2^13 instead. An element is *k-fold* if its limbs are within
 * k times these limits. `multiply` and `square` return reduced elements. `add` and `subtract` do not
 * propagate carries, so the sum of k reduced elements is k-fold.
 *
 * In builds without fused multiply-add:
 * - `multiply` accepts a k-fold and an m-fold element if k m <= 25. Each *column* (the sum of the limb
 *   products for one limb of the result) is then at most (5 * 19 + 5 * 19 * 2 / 4) 2^50 * 1.01^2 k m < 2^57.2
 *   k m. That is below 2^62, the limit of `reduce`.
 * - A 32-bit limb has room for 60-fold elements.
 * - `square` and `squareDoubled` accept up to 3-fold elements, because 19 times a limb must stay below 2^31.
 * - After `reduce`, column 1 is at most 2^24 + 2^16 and column 5 is at most 2^24 + 2^12, because these two
 *   receive the last carries. Every other column is at most half of its modulus. So the result is reduced.
 * - `tighten`, `addTight` and `subtractTight` do not propagate carries.
 *
 * In the fused build:
 * - `multiply` needs k m <= 3, and squaring needs a reduced element. field-fused.ts explains why.
 * - `tighten`, `addTight` and `subtractTight` propagate carries. They return a reduced element if the value
 *   was at most 7-fold before carrying.
 */
import * as fused from './field-fused'
import * as scalar from './field-scalar'
import * as simd from './field-simd'
import * as fusedLanes from './fused-lanes'
import * as integerLanes from './integer-lanes'

/** Size in bytes of a pair of field elements. */
export const FIELD: usize = 80
/** Offset in bytes from lane a to lane b of a pair. */
export const LANE: usize = ASC_FEATURE_RELAXED_SIMD ? 8 : 4

/**
 * The benchmarks use a build that counts operations, and the tests use a build that checks all limb bounds.
 * Other builds contain no code for counting or checking.
 */
const IS_COUNTING: bool = isDefined(COUNT_OPERATIONS)
const IS_CHECKING: bool = isDefined(CHECK_BOUNDS)
export let multiplicationsDone: i64 = 0
export let squaringsDone: i64 = 0

// @ts-ignore: decorator
@inline export function multiply(d: usize, a: usize, b: usize): void {
  if (IS_COUNTING) multiplicationsDone++
  if (IS_CHECKING && foldsOf(a) * foldsOf(b) > (ASC_FEATURE_RELAXED_SIMD ? 3 : 25)) unreachable()
  if (ASC_FEATURE_RELAXED_SIMD) fused.multiply(d, a, b)
  else if (ASC_FEATURE_SIMD) simd.multiply(d, a, b)
  else scalar.multiply(d, a, b)
  if (IS_CHECKING && foldsOf(d) > 1) unreachable()
}
// @ts-ignore: decorator
@inline export function square(d: usize, a: usize): void {
  if (IS_COUNTING) squaringsDone++
  if (IS_CHECKING && foldsOf(a) > (ASC_FEATURE_RELAXED_SIMD ? 1 : 3)) unreachable()
  if (ASC_FEATURE_RELAXED_SIMD) fused.square(d, a)
  else if (ASC_FEATURE_SIMD) simd.square(d, a)
  else scalar.square(d, a)
  if (IS_CHECKING && foldsOf(d) > 1) unreachable()
}
/** Computes 2 a^2, reduced. */
// @ts-ignore: decorator
@inline export function squareDoubled(d: usize, a: usize): void {
  if (IS_COUNTING) squaringsDone++
  if (IS_CHECKING && foldsOf(a) > (ASC_FEATURE_RELAXED_SIMD ? 1 : 3)) unreachable()
  if (ASC_FEATURE_RELAXED_SIMD) fused.squareDoubled(d, a)
  else if (ASC_FEATURE_SIMD) simd.squareDoubled(d, a)
  else scalar.squareDoubled(d, a)
  if (IS_CHECKING && foldsOf(d) > 1) unreachable()
}
// @ts-ignore: decorator
@inline export function add(d: usize, a: usize, b: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.add(d, a, b)
  else if (ASC_FEATURE_SIMD) simd.add(d, a, b)
  else scalar.add(d, a, b)
}
// @ts-ignore: decorator
@inline export function subtract(d: usize, a: usize, b: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.subtract(d, a, b)
  else if (ASC_FEATURE_SIMD) simd.subtract(d, a, b)
  else scalar.subtract(d, a, b)
}
// @ts-ignore: decorator
@inline export function addTight(d: usize, a: usize, b: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.addTight(d, a, b)
  else add(d, a, b)
}
// @ts-ignore: decorator
@inline export function subtractTight(d: usize, a: usize, b: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.subtractTight(d, a, b)
  else subtract(d, a, b)
}
// @ts-ignore: decorator
@inline export function tighten(d: usize, a: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.tighten(d, a)
  else copy(d, a)
}
// @ts-ignore: decorator
@inline export function copy(d: usize, a: usize): void {
  // `memory.copy` would call into the engine's runtime, which takes as long as half a multiplication.
  if (ASC_FEATURE_SIMD) simd.copy(d, a)
  else scalar.copy(d, a)
}

/**
 * Whether this engine rounds a multiply-add only once, as the fused build needs. Always true in other builds.
 */
export function isFused(): bool { return ASC_FEATURE_RELAXED_SIMD ? fusedLanes.isFused() : true }

// @ts-ignore: decorator
@inline function foldsOf(pair: usize): f64 {
  return ASC_FEATURE_RELAXED_SIMD ? fusedLanes.foldsOf(pair) : integerLanes.foldsOf(pair)
}

/** Sets both lanes to a small number. */
// @ts-ignore: decorator
@inline export function setSmall(d: usize, value: i32): void {
  if (ASC_FEATURE_RELAXED_SIMD) fusedLanes.setSmall(d, value)
  else integerLanes.setSmall(d, value)
}
/**
 * Sets a lane to a number of 255 bits, given as four little-endian words. The result is 2-fold (see "Bounds"
 * at the head of this file).
 */
// @ts-ignore: decorator
@inline export function laneFromWords(lane: usize, w0: u64, w1: u64, w2: u64, w3: u64): void {
  if (ASC_FEATURE_RELAXED_SIMD) fusedLanes.laneFromWords(lane, w0, w1, w2, w3)
  else integerLanes.laneFromWords(lane, w0, w1, w2, w3)
}
/** Writes the canonical value of a reduced lane as 32 little-endian bytes. */
// @ts-ignore: decorator
@inline export function laneToBytes(out: usize, lane: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fusedLanes.laneToBytes(out, lane)
  else integerLanes.laneToBytes(out, lane)
}

/** Combines lane a of `a` with lane b of `b`. */
// @ts-ignore: decorator
@inline export function blend(d: usize, a: usize, b: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.blend(d, a, b)
  else if (ASC_FEATURE_SIMD) simd.blend(d, a, b)
  else scalar.blend(d, a, b)
}
/** Builds a pair whose first lane is lane a of `a`, and whose second lane is lane a of `b`. */
// @ts-ignore: decorator
@inline export function joinFirsts(d: usize, a: usize, b: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.joinFirsts(d, a, b)
  else if (ASC_FEATURE_SIMD) simd.joinFirsts(d, a, b)
  else scalar.joinFirsts(d, a, b)
}
/** Copies lane a of `p` to `a`, and lane b to `b`. */
// @ts-ignore: decorator
@inline export function split(a: usize, b: usize, p: usize): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.split(a, b, p)
  else integerLanes.split(a, b, p)
}
/** Copies one lane of `a` to both lanes. */
// @ts-ignore: decorator
@inline export function spread(d: usize, a: usize, isSecond: bool): void {
  if (ASC_FEATURE_RELAXED_SIMD) {
    if (isSecond) fused.spreadSecond(d, a)
    else fused.spreadFirst(d, a)
  } else if (ASC_FEATURE_SIMD) {
    if (isSecond) simd.spreadSecond(d, a)
    else simd.spreadFirst(d, a)
  } else if (isSecond) scalar.spreadSecond(d, a)
  else scalar.spreadFirst(d, a)
}
/** Negates each lane whose flag is set. */
// @ts-ignore: decorator
@inline export function negateWhere(d: usize, a: usize, isA: bool, isB: bool): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.negateWhere(d, a, isA, isB)
  else if (ASC_FEATURE_SIMD) simd.negateWhere(d, a, isA, isB)
  else scalar.negateWhere(d, a, isA, isB)
}

/** Computes a^(2^times). */
export function squareRepeatedly(d: usize, a: usize, times: i32): void {
  square(d, a)
  for (let i = 1; i < times; i++) square(d, d)
}

// ---- exponentiation ---------------------------------------------------------------------------------------
const T0 = memory.data(80)
const T1 = memory.data(80)
const T2 = memory.data(80)
const T3 = memory.data(80)
const BASE = memory.data(80)

/**
 * Computes T2 = a^(2^250 - 1) and T0 = a^11. Uses the addition chain from Bernstein's implementation, which
 * takes 249 squarings and 10 multiplications.
 */
function powerChain(a: usize): void {
  square(T0, a)
  squareRepeatedly(T1, T0, 2)
  multiply(T1, a, T1)
  multiply(T0, T0, T1) // a^11
  square(T2, T0)
  multiply(T1, T1, T2) // 2^5 - 1
  squareRepeatedly(T2, T1, 5)
  multiply(T1, T2, T1) // 2^10 - 1
  squareRepeatedly(T2, T1, 10)
  multiply(T2, T2, T1) // 2^20 - 1
  squareRepeatedly(T3, T2, 20)
  multiply(T2, T3, T2) // 2^40 - 1
  squareRepeatedly(T2, T2, 10)
  multiply(T1, T2, T1) // 2^50 - 1
  squareRepeatedly(T2, T1, 50)
  multiply(T2, T2, T1) // 2^100 - 1
  squareRepeatedly(T3, T2, 100)
  multiply(T2, T3, T2) // 2^200 - 1
  squareRepeatedly(T2, T2, 50)
  multiply(T2, T2, T1) // 2^250 - 1
}

/**
 * Computes 1/a = a^(p - 2), or 0 if a is 0. `a` must be at most 3-fold (see "Bounds" at the head of this
 * file).
 */
export function invert(d: usize, a: usize): void {
  tighten(BASE, a)
  powerChain(BASE)
  squareRepeatedly(T2, T2, 5)
  multiply(d, T2, T0) // 2^255 - 21
}

/** Computes a^((p - 5) / 8), a step in the square root of a fraction (RFC 8032, section 5.1.3). */
export function powerForRoot(d: usize, a: usize): void {
  tighten(BASE, a)
  powerChain(BASE)
  squareRepeatedly(T2, T2, 2)
  multiply(d, T2, BASE) // 2^252 - 3
}

const ZERO_TEST = memory.data(32)

/** Whether a reduced lane is 0 modulo p. */
export function isZeroLane(lane: usize): bool {
  laneToBytes(ZERO_TEST, lane)
  return (
    (load<u64>(ZERO_TEST) | load<u64>(ZERO_TEST, 8) | load<u64>(ZERO_TEST, 16) | load<u64>(ZERO_TEST, 24)) == 0
  )
}
