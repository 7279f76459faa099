/**
 * Decodes and encodes points. There are two formats:
 * - The 32 big-endian bytes that Belenios uses. They are the encoding of RFC 8032 (section 5.1.2) in reverse
 *   order.
 * - Affine coordinates, each 32 little-endian bytes.
 *
 * Points are processed in bulk and stored in pairs. Pair i holds point 2i in lane a and point 2i + 1 in lane
 * b. If the number of points is odd, lane b of the last pair holds the neutral element.
 */
import {
  add, addTight, blend, copy, FIELD, invert, isZeroLane, LANE, laneFromWords, laneToBytes, multiply, negateWhere,
  powerForRoot, square, subtract, subtractTight, tighten,
} from './field'
import { D, ONE, POINT, ROOT } from './point'

/** Length of an encoded point, and of one affine coordinate. */
export const BYTES: usize = 32

const U = memory.data(80)
const V = memory.data(80)
const V3 = memory.data(80)
const X = memory.data(80)
const CHECK = memory.data(80)
const OTHER = memory.data(80)
const NUMBER = memory.data(32)

/** Whether a number of 255 bits is below p. */
function isCanonical(w0: u64, w1: u64, w2: u64, w3: u64): bool {
  return !(w3 == 0x7fffffffffffffff && (w2 & w1) == u64.MAX_VALUE && w0 >= 0xffffffffffffffed)
}

/** Reads the y of an encoded point into a lane. Returns the sign bit, or -1 if the number is not below p. */
function readY(lane: usize, source: usize): i32 {
  const w0 = bswap<u64>(load<u64>(source, 24))
  const w1 = bswap<u64>(load<u64>(source, 16))
  const w2 = bswap<u64>(load<u64>(source, 8))
  const top = bswap<u64>(load<u64>(source))
  const w3 = top & 0x7fffffffffffffff
  laneFromWords(lane, w0, w1, w2, w3)
  return isCanonical(w0, w1, w2, w3) ? ((top >> 63) as i32) : -1
}

/**
 * Decodes `count` points to pairs with Z = 1. Writes one byte per point to `flags`: 0 if the point is
 * canonical and on the curve, and 1 otherwise.
 *
 * An invalid point is replaced by the neutral element, because callers compute with all lanes, valid or not.
 * A point off the curve could lead to a Z that `normalise` cannot invert (T43).
 */
export function decode(pairs: usize, flags: usize, source: usize, count: i32): void {
  for (let i = 0; i < count; i += 2) {
    const hasSecond = i + 1 < count
    const p = pairs + (i >> 1) * POINT
    const at = source + i * BYTES
    const signA = readY(p + FIELD, at)
    const signB = hasSecond ? readY(p + FIELD + LANE, at + BYTES) : 0
    if (!hasSecond) laneFromWords(p + FIELD + LANE, 1, 0, 0, 0)
    const good = rootOfY(p)
    store<u8>(flags + i, signA >= 0 && (good & 1) && setSign(p, 0, signA) ? 0 : 1)
    if (hasSecond) store<u8>(flags + i + 1, signB >= 0 && (good & 2) && setSign(p, LANE, signB) ? 0 : 1)
    if (load<u8>(flags + i)) setNeutralLane(p)
    if (hasSecond && load<u8>(flags + i + 1)) setNeutralLane(p + LANE)
    copy(p + 2 * FIELD, ONE)
    multiply(p + 3 * FIELD, p, p + FIELD)
  }
}

/**
 * Computes X from Y in both lanes (RFC 8032, section 5.1.3). The resulting X may have either sign. Bit 0 of
 * the return value says whether such an X exists in lane a, and bit 1 says the same for lane b.
 */
function rootOfY(p: usize): i32 {
  const y = p + FIELD
  multiply(y, y, ONE)
  square(CHECK, y)
  subtract(U, CHECK, ONE)
  multiply(V, CHECK, D)
  addTight(V, V, ONE)
  square(V3, V)
  multiply(V3, V3, V)
  // x = u v^3 (u v^7)^((p - 5) / 8)
  square(X, V3)
  multiply(X, X, V)
  multiply(X, X, U)
  powerForRoot(X, X)
  multiply(X, X, V3)
  multiply(X, X, U)
  square(CHECK, X)
  multiply(CHECK, CHECK, V)
  // If v x^2 = u, the root is x. If v x^2 = -u, the root is x * sqrt(-1). Otherwise there is no root.
  multiply(OTHER, X, ROOT)
  subtract(V3, CHECK, U)
  multiply(V3, V3, ONE)
  add(CHECK, CHECK, U)
  multiply(CHECK, CHECK, ONE)
  const isRootA = isZeroLane(V3)
  const isRootB = isZeroLane(V3 + LANE)
  const isOtherA = isZeroLane(CHECK)
  const isOtherB = isZeroLane(CHECK + LANE)
  blend(p, isRootA ? X : OTHER, isRootB ? X : OTHER)
  return (isRootA || isOtherA ? 1 : 0) | (isRootB || isOtherB ? 2 : 0)
}

/** Gives X in one lane the requested sign. Returns false if X is zero and `sign` is 1. */
function setSign(p: usize, lane: usize, sign: i32): bool {
  laneToBytes(NUMBER, p + lane)
  const isOdd = (load<u8>(NUMBER) & 1) as i32
  if (isOdd == sign) return true
  if ((load<u64>(NUMBER) | load<u64>(NUMBER, 8) | load<u64>(NUMBER, 16) | load<u64>(NUMBER, 24)) == 0) return false
  negateWhere(p, p, lane == 0, lane != 0)
  return true
}

/**
 * Reads `count` pairs from affine coordinates, x then y, and doubles them without computing T. Returns false
 * if a point is not canonical or not on the curve -x^2 + y^2 = 1 + d x^2 y^2.
 *
 * The doubling uses the formula of `double` with Z = 1. It is done here because it can reuse x^2, y^2 and x y
 * from the curve check.
 */
export function readDoubled(pairs: usize, source: usize, count: i32): bool {
  for (let i = 0; i < count; i++) {
    const p = pairs + i * POINT
    const at = source + i * 4 * BYTES
    for (let lane = 0; lane < 2; lane++)
      for (let half = 0; half < 2; half++)
        if (!readCoordinate(p + half * FIELD + lane * LANE, at + (2 * lane + half) * BYTES)) return false
    tighten(p, p)
    tighten(p + FIELD, p + FIELD)
    multiply(OTHER, p, p + FIELD)
    square(U, p)
    square(V, p + FIELD)
    subtractTight(X, V, U)
    square(V3, OTHER)
    multiply(V3, V3, D)
    subtractTight(CHECK, X, ONE)
    subtractTight(V3, CHECK, V3)
    if (!ASC_FEATURE_RELAXED_SIMD) multiply(V3, V3, ONE)
    if (!isZeroLane(V3) || !isZeroLane(V3 + LANE)) return false
    // E = 2 x y, G = y^2 - x^2, F = G - 2; Y = (x^2 - y^2) (x^2 + y^2)
    subtractTight(CHECK, CHECK, ONE)
    add(OTHER, OTHER, OTHER)
    multiply(p, OTHER, CHECK)
    multiply(p + 2 * FIELD, CHECK, X)
    subtractTight(X, U, V)
    add(U, U, V)
    multiply(p + FIELD, X, U)
  }
  return true
}

/** Reads `count` points from their extended coordinates X, Y, Z and T, 32 bytes each. Does not check them. */
export function readExtended(pairs: usize, source: usize, count: i32): void {
  for (let i = 0; i < count; i++) {
    const lane = pairs + (i >> 1) * POINT + (i & 1) * LANE
    for (let k = 0; k < 4; k++) {
      const at = source + (4 * i + k) * BYTES
      laneFromWords(lane + k * FIELD, load<u64>(at), load<u64>(at, 8), load<u64>(at, 16), load<u64>(at, 24))
    }
  }
  const pairCount = (count + 1) >> 1
  if (count & 1) setNeutralLane(pairs + (pairCount - 1) * POINT + LANE)
  for (let i: usize = 0; i < <usize>(4 * pairCount); i++) multiply(pairs + i * FIELD, pairs + i * FIELD, ONE)
}

function setNeutralLane(lane: usize): void {
  for (let k = 0; k < 4; k++) laneFromWords(lane + k * FIELD, k == 1 || k == 2 ? 1 : 0, 0, 0, 0)
}

function readCoordinate(lane: usize, source: usize): bool {
  const w0 = load<u64>(source)
  const w1 = load<u64>(source, 8)
  const w2 = load<u64>(source, 16)
  const w3 = load<u64>(source, 24)
  laneFromWords(lane, w0, w1, w2, w3)
  return w3 >> 63 == 0 && isCanonical(w0, w1, w2, w3)
}

/**
 * Normalises pairs to Z = 1 with a single inversion (Montgomery's trick) and 6 multiplications per pair.
 * `scratch` has FIELD bytes for each pair.
 */
export function normalise(pairs: usize, count: i32, scratch: usize): void {
  if (count == 0) return
  copy(X, ONE)
  for (let i = 0; i < count; i++) {
    copy(scratch + i * FIELD, X)
    multiply(X, X, pairs + i * POINT + 2 * FIELD)
  }
  invert(X, X)
  for (let i = count - 1; i >= 0; i--) {
    const p = pairs + i * POINT
    multiply(U, X, scratch + i * FIELD)
    multiply(X, X, p + 2 * FIELD)
    multiply(p, p, U)
    multiply(p + FIELD, p + FIELD, U)
    copy(p + 2 * FIELD, ONE)
    multiply(p + 3 * FIELD, p, p + FIELD)
  }
}

/**
 * Like `normalise`, but traps if any Z is 0. The pairs share one inversion, so a single zero would turn that
 * lane of every pair into (0, 0). A sum of points on the curve never has Z = 0.
 */
export function normaliseChecked(pairs: usize, count: i32, scratch: usize): void {
  normalise(pairs, count, scratch)
  if (count > 0 && (isZeroLane(X) || isZeroLane(X + LANE))) unreachable()
}

export function encode(target: usize, pairs: usize, count: i32): void {
  for (let i = 0; i < count; i++) {
    const lane = pairs + (i >> 1) * POINT + (i & 1) * LANE
    const out = target + i * BYTES
    laneToBytes(NUMBER, lane)
    const sign = (load<u8>(NUMBER) & 1) as u64
    laneToBytes(NUMBER, lane + FIELD)
    store<u64>(out, bswap<u64>(load<u64>(NUMBER, 24) | (sign << 63)))
    store<u64>(out, bswap<u64>(load<u64>(NUMBER, 16)), 8)
    store<u64>(out, bswap<u64>(load<u64>(NUMBER, 8)), 16)
    store<u64>(out, bswap<u64>(load<u64>(NUMBER)), 24)
  }
}

export function writeAffine(target: usize, pairs: usize, count: i32): void {
  for (let i = 0; i < count; i++) {
    const lane = pairs + (i >> 1) * POINT + (i & 1) * LANE
    laneToBytes(target + i * 2 * BYTES, lane)
    laneToBytes(target + i * 2 * BYTES + BYTES, lane + FIELD)
  }
}
