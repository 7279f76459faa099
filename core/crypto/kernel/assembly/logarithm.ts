/**
 * Computes the steps of the baby-step giant-step search for discrete logarithms, and keeps them in a hash
 * table. The steps are the y coordinates of C + [k]D for k = -r..r, where C is called the centre.
 *
 * The steps are computed from affine coordinates, for two values of k at once. For the points (x1, y1) and
 * (x2, y2):
 *   u = d x1 x2 y1 y2
 *   y of their sum = (y1 y2 + x1 x2) / (1 - u)
 *   y of their difference = (y1 y2 - x1 x2) / (1 + u)
 * Both divisions need only the inverse of 1 - u^2, and a single inversion gives that inverse for every k
 * (Montgomery's trick). Four steps take 11 multiplications. The addition law is complete on this curve, so no
 * denominator is zero.
 *
 * A *key* is the low 64 bits of a y coordinate. Each slot of the table has 8 bytes: the low half of the key,
 * followed by the step number plus one. An empty slot is 0. The high half of the key selects the slot. If
 * that slot is taken, the next free slot is used.
 */
import { add, copy, FIELD, invert, LANE, laneToBytes, multiply, square, subtract } from './field'
import { normalise } from './encoding'
import { addPoint, blendPoint, copyPoint, D, doubleRepeatedly, ONE, POINT } from './point'

/** Size of a pair of strides. A stride is a multiple [k]D, stored as x, y and the product x y. */
export const STRIDE: usize = 3 * FIELD
/**
 * Size of the scratch space for a pair of strides. `prepareStrides` needs a point and a field element;
 * `stepKeys` needs less.
 */
export const STEP_SCRATCH: usize = POINT + FIELD
/**
 * Size of a step's scratch values: u, 1 - u^2, and the product of 1 - u^2 over all previous steps. The head
 * of this file defines u.
 */
const STEP: usize = 3 * FIELD

const U: usize = 0
const REST: usize = FIELD
const BEFORE: usize = 2 * FIELD

const TWICE = memory.data(320)
const LAST = memory.data(320)
const FACTOR = memory.data(80)
const PRODUCT = memory.data(80)
const INVERSE = memory.data(80)
const XX = memory.data(80)
const YY = memory.data(80)
const A = memory.data(80)
const B = memory.data(80)
const NUMBER = memory.data(32)

/**
 * Computes the strides [1]D, [2]D, ... [2 count]D and stores them as `count` pairs. `pair` must hold D in
 * both lanes.
 */
export function prepareStrides(strides: usize, pair: usize, count: i32, scratch: usize): void {
  doubleRepeatedly(TWICE, pair, 1)
  blendPoint(LAST, pair, TWICE)
  for (let i = 0; i < count; i++) {
    const p = scratch + i * POINT
    copyPoint(p, LAST)
    if (i + 1 < count) addPoint(LAST, LAST, TWICE)
  }
  normalise(scratch, count, scratch + count * POINT)
  for (let i = 0; i < count; i++) {
    const stride = strides + i * STRIDE
    memory.copy(stride, scratch + i * POINT, 2 * FIELD)
    multiply(stride + 2 * FIELD, stride, stride + FIELD)
  }
}

/**
 * Writes the keys of C + [k]D for k = -2 count..2 count. `centre` holds C in both lanes, with Z = 1.
 * `scratch` has STEP_SCRATCH bytes for each pair of strides.
 */
export function stepKeys(keys: usize, centre: usize, strides: usize, count: i32, scratch: usize): void {
  const x = centre
  const y = centre + FIELD
  multiply(FACTOR, x, y)
  multiply(FACTOR, FACTOR, D)
  copy(PRODUCT, ONE)
  for (let i = 0; i < count; i++) {
    const at = scratch + i * STEP
    multiply(at + U, FACTOR, strides + i * STRIDE + 2 * FIELD)
    square(A, at + U)
    subtract(at + REST, ONE, A)
    copy(at + BEFORE, PRODUCT)
    multiply(PRODUCT, PRODUCT, at + REST)
  }
  invert(PRODUCT, PRODUCT)
  const middle = keys + 8 * (2 * count)
  storeKey(middle, y)
  for (let i = count - 1; i >= 0; i--) {
    const at = scratch + i * STEP
    const stride = strides + i * STRIDE
    multiply(INVERSE, PRODUCT, at + BEFORE)
    multiply(PRODUCT, PRODUCT, at + REST)
    multiply(XX, x, stride)
    multiply(YY, y, stride + FIELD)
    add(A, ONE, at + U)
    multiply(A, INVERSE, A)
    add(B, YY, XX)
    multiply(A, A, B)
    const step = 8 * (2 * i + 1)
    storeKey(middle + step, A)
    storeKey(middle + step + 8, A + LANE)
    subtract(A, ONE, at + U)
    multiply(A, INVERSE, A)
    subtract(B, YY, XX)
    multiply(A, A, B)
    storeKey(middle - step, A)
    storeKey(middle - step - 8, A + LANE)
  }
}

// @ts-ignore: decorator
@inline function storeKey(key: usize, lane: usize): void {
  laneToBytes(NUMBER, lane)
  store<u64>(key, load<u64>(NUMBER))
}

/**
 * Inserts the keys of the steps first, first + 1, ... into a table of mask + 1 slots. The table must have
 * enough free slots.
 */
export function insertSteps(table: usize, mask: u32, keys: usize, count: i32, first: u32): void {
  for (let i = 0; i < count; i++) {
    const key = load<u64>(keys + 8 * i)
    let slot = (key >> 32) as u32 & mask
    while (load<u64>(table + ((slot as usize) << 3)) != 0) slot = (slot + 1) & mask
    store<u64>(table + ((slot as usize) << 3), (((first + i + 1) as u64) << 32) | (key & 0xffffffff))
  }
}

/**
 * Finds the next of the `count` keys that is in the table, and returns whether there is one. The cursor has
 * three 32-bit words: the key's index, the number of slots already probed for that key, and the step that was
 * found. Zero the cursor before the first call; each later call continues after the last match.
 */
export function nextMatch(table: usize, mask: u32, keys: usize, count: i32, cursor: usize): bool {
  let seen = load<u32>(cursor, 4)
  for (let i = load<i32>(cursor); i < count; i++, seen = 0) {
    const key = load<u64>(keys + 8 * i)
    const from = (key >> 32) as u32
    for (; ; seen++) {
      const slot = load<u64>(table + (((from + seen) & mask) as usize << 3))
      if (slot == 0) break
      if ((slot as u32) != (key as u32)) continue
      store<i32>(cursor, i)
      store<u32>(cursor, seen + 1, 4)
      store<u32>(cursor, ((slot >> 32) as u32) - 1, 8)
      return true
    }
  }
  return false
}
