/**
 * Implements arithmetic on pairs of edwards25519 points, with one point in each lane. The points are in
 * extended coordinates (Hisil, Wong, Carter, Dawson 2008, sections 3.1 and 3.3, a = -1). The addition law is
 * complete on this curve, so no input is a special case.
 *
 * A pair of points has 320 bytes: X, Y, Z, T, each a pair of field elements. An *addend* is a point prepared
 * as the second operand of an addition: Y + X, Y - X, 2dT, 2Z (320 bytes). An *affine addend* has Z = 1, so
 * it does not store 2Z (240 bytes). A variant of it stores T in place of 2Z.
 *
 * Bounds (field.ts defines the terms):
 * - The coordinates of a point are reduced, except that `fromAddend` produces 2-fold coordinates. Both
 *   operands of each multiplication are at most 4-fold.
 * - In the fused build, all coordinates are reduced. `addTight` and `subtractTight` ensure that each
 *   multiplication has one reduced operand and one that is at most 3-fold. For the products E F, G H, F G and
 *   E H, it is enough to compute E and G with these two functions.
 */
import {
  add, addTight, blend, copy, FIELD, invert, isZeroLane, joinFirsts, LANE, multiply, negateWhere, powerForRoot, setSmall, split, spread, square,
  squareDoubled, subtract, subtractTight, tighten,
} from './field'

export const POINT: usize = 4 * FIELD
export const ADDEND: usize = 4 * FIELD
export const AFFINE_ADDEND: usize = 3 * FIELD
export const AFFINE_ADDEND_WITH_T: usize = 4 * FIELD

const X: usize = 0
const Y: usize = FIELD
const Z: usize = 2 * FIELD
const T: usize = 3 * FIELD
const PLUS: usize = 0
const MINUS: usize = FIELD
const T2D: usize = 2 * FIELD
const Z2: usize = 3 * FIELD

/** d, 2d, 1/d and a square root of -1, in both lanes. */
export const D = memory.data(80)
export const TWO_D = memory.data(80)
const INVERSE_D = memory.data(80)
export const ROOT = memory.data(80)
export const ONE = memory.data(80)
/** The neutral element, as a point and as an addend. */
export const NEUTRAL = memory.data(320)
export const NEUTRAL_ADDEND = memory.data(320)

const A = memory.data(80)
const B = memory.data(80)
const C = memory.data(80)
const E = memory.data(80)
const F = memory.data(80)
const G = memory.data(80)
const H = memory.data(80)

/**
 * Computes the constants: d = -121665/121666 (RFC 8032, section 5.1), and 2^((p - 1)/4), which is a square
 * root of -1 because 2 is not a square.
 */
export function initialise(): void {
  setSmall(ONE, 1)
  setSmall(A, -121665)
  setSmall(B, 121666)
  invert(B, B)
  multiply(D, A, B)
  add(C, D, D)
  multiply(TWO_D, C, ONE)
  invert(INVERSE_D, D)
  // (p - 1)/4 = 2^253 - 5 = 2 (2^252 - 3) + 1
  setSmall(A, 2)
  powerForRoot(B, A)
  square(B, B)
  multiply(ROOT, B, A)
  setNeutral(NEUTRAL)
  toAddend(NEUTRAL_ADDEND, NEUTRAL)
}

export function setNeutral(p: usize): void {
  setSmall(p + X, 0)
  setSmall(p + Y, 1)
  setSmall(p + Z, 1)
  setSmall(p + T, 0)
}

export function copyPoint(d: usize, p: usize): void {
  for (let i: usize = 0; i < POINT; i += FIELD) copy(d + i, p + i)
}

/**
 * Computes [2]P. If `hasT` is false, T is not computed, and this takes 7 multiplications instead of 8. No
 * multiplication needs the result of the one just before it, so the processor can overlap them.
 */
export function double(d: usize, p: usize, hasT: bool): void {
  addTight(E, p + X, p + Y)
  square(A, p + X)
  square(E, E)
  square(B, p + Y)
  squareDoubled(C, p + Z)
  // E, F, G and H are all negated compared with the paper's formulas, which does not change their products.
  subtractTight(G, A, B)
  add(H, A, B)
  subtractTight(E, H, E)
  multiply(d + Y, G, H)
  add(F, C, G)
  multiply(d + X, E, F)
  multiply(d + Z, F, G)
  if (hasT) multiply(d + T, E, H)
}

/** Computes [2^times]P. */
export function doubleRepeatedly(d: usize, p: usize, times: i32): void {
  double(d, p, times == 1)
  for (let i = 1; i < times; i++) double(d, d, i == times - 1)
}

/** Computes P + Q, or P - Q if `isNegative`, for an addend Q: 8 multiplications. */
export function addAddend(d: usize, p: usize, q: usize, isNegative: bool): void {
  multiply(C, p + Z, q + Z2)
  addCommon(d, p, q, isNegative)
}

/** Like `addAddend`, for an affine addend: 7 multiplications. */
export function addAffine(d: usize, p: usize, q: usize, isNegative: bool): void {
  add(C, p + Z, p + Z)
  addCommon(d, p, q, isNegative)
}

// @ts-ignore: decorator
@inline function addCommon(d: usize, p: usize, q: usize, isNegative: bool): void {
  subtract(A, p + Y, p + X)
  multiply(A, A, q + (isNegative ? PLUS : MINUS))
  add(B, p + Y, p + X)
  multiply(B, B, q + (isNegative ? MINUS : PLUS))
  multiply(E, p + T, q + T2D)
  if (isNegative) {
    add(F, C, E)
    subtractTight(G, C, E)
  } else {
    subtract(F, C, E)
    addTight(G, C, E)
  }
  subtractTight(E, B, A)
  add(H, B, A)
  multiply(d + X, E, F)
  multiply(d + Y, G, H)
  multiply(d + Z, F, G)
  multiply(d + T, E, H)
}

/** Converts a point to an addend. `d` and `p` must not overlap. */
export function toAddend(d: usize, p: usize): void {
  multiply(d + T2D, p + T, TWO_D)
  addTight(d + PLUS, p + Y, p + X)
  subtractTight(d + MINUS, p + Y, p + X)
  add(d + Z2, p + Z, p + Z)
}

/** Converts a point with Z = 1 to an affine addend. `d` and `p` must not overlap. */
export function toAffineAddend(d: usize, p: usize): void {
  multiply(d + T2D, p + T, TWO_D)
  addTight(d + PLUS, p + Y, p + X)
  subtractTight(d + MINUS, p + Y, p + X)
}

export function toAffineAddendWithT(d: usize, p: usize): void {
  toAffineAddend(d, p)
  copy(d + AFFINE_ADDEND, p + T)
}

/**
 * Converts an addend to the point Q, or -Q, with 1 multiplication. All coordinates are doubled, which gives
 * the same point.
 */
export function fromAddend(d: usize, q: usize, isNegative: bool): void {
  tighten(d + Z, q + Z2)
  multiply(d + T, q + T2D, INVERSE_D)
  fromCommon(d, q, isNegative)
}
export function fromAffine(d: usize, q: usize, isNegative: bool): void {
  setSmall(d + Z, 2)
  multiply(d + T, q + T2D, INVERSE_D)
  fromCommon(d, q, isNegative)
}
/** Converts an affine addend that also stores T to a point. This needs no multiplication. */
export function fromAffineWithT(d: usize, q: usize, isNegative: bool): void {
  setSmall(d + Z, 2)
  addTight(d + T, q + AFFINE_ADDEND, q + AFFINE_ADDEND)
  fromCommon(d, q, isNegative)
}
// @ts-ignore: decorator
@inline function fromCommon(d: usize, q: usize, isNegative: bool): void {
  addTight(d + Y, q + PLUS, q + MINUS)
  if (isNegative) {
    subtractTight(d + X, q + MINUS, q + PLUS)
    negateWhere(d + T, d + T, true, true)
  } else subtractTight(d + X, q + PLUS, q + MINUS)
}

/** Computes P + Q for two points: 9 multiplications. */
export function addPoint(d: usize, p: usize, q: usize): void {
  toAddend(SUM_ADDEND, q)
  addAddend(d, p, SUM_ADDEND, false)
}
const SUM_ADDEND = memory.data(320)

/**
 * Combines the first lane of one affine addend with the second lane of another. A lane is negated if its flag
 * (`isA`, `isB`) is set.
 */
export function blendAffine(d: usize, a: usize, isA: bool, b: usize, isB: bool): void {
  blend(d + PLUS, a + (isA ? MINUS : PLUS), b + (isB ? MINUS : PLUS))
  blend(d + MINUS, a + (isA ? PLUS : MINUS), b + (isB ? PLUS : MINUS))
  blend(d + T2D, a + T2D, b + T2D)
  if (isA || isB) negateWhere(d + T2D, d + T2D, isA, isB)
}
/** Combines the first lanes of two affine addends. A lane is negated if its flag (`isA`, `isB`) is set. */
export function joinAffine(d: usize, a: usize, isA: bool, b: usize, isB: bool): void {
  joinFirsts(d + PLUS, a + (isA ? MINUS : PLUS), b + (isB ? MINUS : PLUS))
  joinFirsts(d + MINUS, a + (isA ? PLUS : MINUS), b + (isB ? PLUS : MINUS))
  joinFirsts(d + T2D, a + T2D, b + T2D)
  if (isA || isB) negateWhere(d + T2D, d + T2D, isA, isB)
}
export function blendAddend(d: usize, a: usize, isA: bool, b: usize, isB: bool): void {
  blendAffine(d, a, isA, b, isB)
  blend(d + Z2, a + Z2, b + Z2)
}
/** Combines the first lane of one point with the second lane of another. */
export function blendPoint(d: usize, a: usize, b: usize): void {
  for (let i: usize = 0; i < POINT; i += FIELD) blend(d + i, a + i, b + i)
}
/** Copies the first lane of a point to `a`, and the second lane to `b`. */
export function splitPoint(a: usize, b: usize, p: usize): void {
  for (let i: usize = 0; i < POINT; i += FIELD) split(a + i, b + i, p + i)
}
/** Copies one lane of a point to both lanes. */
export function spreadPoint(d: usize, p: usize, isSecond: bool): void {
  for (let i: usize = 0; i < POINT; i += FIELD) spread(d + i, p + i, isSecond)
}

/** Whether a lane of a point is the neutral element: X = 0 and Y = Z. `lane` is 0 or LANE. */
export function isNeutralLane(p: usize, lane: usize): bool {
  multiply(A, p + X, ONE)
  subtract(B, p + Y, p + Z)
  multiply(B, B, ONE)
  return isZeroLane(A + lane) && isZeroLane(B + lane)
}
