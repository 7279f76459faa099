/** Splits secret scalars into signed digits, and looks up the table entry for a digit. */
import { FIELD } from '../field'
import { ADDEND, NEUTRAL_ADDEND } from '../point'

/** Size of a scalar, which has 32 little-endian bytes. */
export const SCALAR: usize = 32
/** Two scalars in which every digit is half of the base: 16 for 5-bit digits, and 8 for 4-bit digits. */
export const HALVES_5 = memory.data<u64>([
  0x0842108421084210, 0x1084210842108421, 0x2108421084210842, 0x4210842108421084,
])
export const HALVES_4 = memory.data<u64>([
  0x8888888888888888, 0x8888888888888888, 0x8888888888888888, 0x8888888888888888,
])

/**
 * Adds half of the base to each digit of a scalar below 2^253. Each signed digit then equals the stored digit
 * minus half of the base.
 */
export function recode(scalar: usize, halves: usize): void {
  let carry: u64 = 0
  for (let i: usize = 0; i < SCALAR; i += 4) {
    carry += (load<u32>(scalar + i) as u64) + (load<u32>(halves + i) as u64)
    store<u32>(scalar + i, carry as u32)
    carry >>= 32
  }
}

/**
 * Returns signed 5-bit digit i, in -16..15. May read up to three bytes past the scalar's end, but ignores
 * those bytes.
 */
// @ts-ignore: decorator
@inline export function digit5(scalar: usize, i: i32): i32 {
  return (((load<u32>(scalar + ((5 * i) >> 3)) >>> ((5 * i) & 7)) & 31) as i32) - 16
}
/** Returns a digit of 4 bits, in -8..7. */
// @ts-ignore: decorator
@inline export function digit4(scalar: usize, i: i32): i32 {
  return (((load<u8>(scalar + (i >> 1)) as u32 >>> (4 * (i & 1))) & 15) as i32) - 8
}

/** Puts one number in each lane. */
// @ts-ignore: decorator
@inline function inLanes(a: i32, b: i32): v128 {
  return i64x2.splat((a as u32 as i64) | ((b as i64) << 32))
}

// ---- tables of single points ------------------------------------------------------------------------------
/** Size of a table entry. It holds one lane of an affine addend (30 limbs) and 8 bytes of padding. */
export const ENTRY: usize = 128
export const ENTRIES: i32 = 16
const NEUTRAL_ENTRY = memory.data<i32>([1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0], 16)
const OF_A = memory.data(128, 16)
const OF_B = memory.data(128, 16)

/** Copies a lane of an affine addend to an entry. */
export function storeEntry(entry: usize, lane: usize): void {
  for (let i: usize = 0; i < 30; i++) store<u32>(entry + 4 * i, load<u32>(lane + 8 * i))
}

/**
 * Looks up digit `a` in table row `rowA` and digit `b` in `rowB`, and writes the results as the two lanes of
 * an affine addend. Digits are in -16..15. `out` needs 16 spare bytes at its end.
 */
export function chooseEntries(out: usize, rowA: usize, a: i32, rowB: usize, b: i32): void {
  const sign = i32x4.shr_s(inLanes(a, b), 31)
  const sizes = i32x4.sub(v128.xor(inLanes(a, b), sign), sign)
  chooseEntry(OF_A, rowA, i8x16.shuffle(sizes, sizes, 0, 1, 2, 3, 0, 1, 2, 3, 0, 1, 2, 3, 0, 1, 2, 3))
  chooseEntry(OF_B, rowB, i8x16.shuffle(sizes, sizes, 4, 5, 6, 7, 4, 5, 6, 7, 4, 5, 6, 7, 4, 5, 6, 7))
  for (let i: usize = 0; i < ENTRY; i += 16) {
    const x = v128.load(OF_A + i)
    const y = v128.load(OF_B + i)
    v128.store(out + 2 * i, i8x16.shuffle(x, y, 0, 1, 2, 3, 16, 17, 18, 19, 4, 5, 6, 7, 20, 21, 22, 23))
    v128.store(out + 2 * i, i8x16.shuffle(x, y, 8, 9, 10, 11, 24, 25, 26, 27, 12, 13, 14, 15, 28, 29, 30, 31), 16)
  }
  negateBy(out, sign)
}

/**
 * Copies entry number `size` (1 to 16) of a row to `out`, or the neutral element if `size` is 0. Always reads
 * every entry, so that the memory accesses do not depend on the secret.
 */
function chooseEntry(out: usize, row: usize, size: v128): void {
  const isNone = i32x4.eq(size, i32x4.splat(0))
  let x0 = v128.and(v128.load(NEUTRAL_ENTRY), isNone), x1 = i32x4.splat(0)
  let x2 = v128.and(v128.load(NEUTRAL_ENTRY, 32), isNone), x3 = i32x4.splat(0)
  let x4 = i32x4.splat(0), x5 = i32x4.splat(0), x6 = i32x4.splat(0), x7 = i32x4.splat(0)
  for (let k = 1; k <= ENTRIES; k++) {
    const isThis = i32x4.eq(size, i32x4.splat(k))
    x0 = v128.or(x0, v128.and(v128.load(row), isThis))
    x1 = v128.or(x1, v128.and(v128.load(row, 16), isThis))
    x2 = v128.or(x2, v128.and(v128.load(row, 32), isThis))
    x3 = v128.or(x3, v128.and(v128.load(row, 48), isThis))
    x4 = v128.or(x4, v128.and(v128.load(row, 64), isThis))
    x5 = v128.or(x5, v128.and(v128.load(row, 80), isThis))
    x6 = v128.or(x6, v128.and(v128.load(row, 96), isThis))
    x7 = v128.or(x7, v128.and(v128.load(row, 112), isThis))
    row += ENTRY
  }
  v128.store(out, x0)
  v128.store(out, x1, 16)
  v128.store(out, x2, 32)
  v128.store(out, x3, 48)
  v128.store(out, x4, 64)
  v128.store(out, x5, 80)
  v128.store(out, x6, 96)
  v128.store(out, x7, 112)
}

// ---- tables of pairs --------------------------------------------------------------------------------------
/**
 * Looks up digit `a` for the first lane and digit `b` for the second, both in -8..7. `table` holds [1]P to
 * [8]P as addends, where P is a pair of points.
 */
export function chooseAddend(out: usize, table: usize, a: i32, b: i32): void {
  const sign = i32x4.shr_s(inLanes(a, b), 31)
  const sizes = i32x4.sub(v128.xor(inLanes(a, b), sign), sign)
  const is0 = i32x4.eq(sizes, i32x4.splat(0)), is1 = i32x4.eq(sizes, i32x4.splat(1)), is2 = i32x4.eq(sizes, i32x4.splat(2))
  const is3 = i32x4.eq(sizes, i32x4.splat(3)), is4 = i32x4.eq(sizes, i32x4.splat(4)), is5 = i32x4.eq(sizes, i32x4.splat(5))
  const is6 = i32x4.eq(sizes, i32x4.splat(6)), is7 = i32x4.eq(sizes, i32x4.splat(7)), is8 = i32x4.eq(sizes, i32x4.splat(8))
  for (let i: usize = 0; i < ADDEND; i += 16) {
    const at = table + i
    let x = v128.and(v128.load(NEUTRAL_ADDEND + i), is0)
    x = v128.or(x, v128.and(v128.load(at), is1))
    x = v128.or(x, v128.and(v128.load(at, ADDEND), is2))
    x = v128.or(x, v128.and(v128.load(at, 2 * ADDEND), is3))
    x = v128.or(x, v128.and(v128.load(at, 3 * ADDEND), is4))
    x = v128.or(x, v128.and(v128.load(at, 4 * ADDEND), is5))
    x = v128.or(x, v128.and(v128.load(at, 5 * ADDEND), is6))
    x = v128.or(x, v128.and(v128.load(at, 6 * ADDEND), is7))
    x = v128.or(x, v128.and(v128.load(at, 7 * ADDEND), is8))
    v128.store(out + i, x)
  }
  negateBy(out, sign)
}

/** Negates an addend in each lane where `mask` is set, by swapping Y + X with Y - X and negating 2dT. */
function negateBy(addend: usize, mask: v128): void {
  for (let i: usize = 0; i < FIELD; i += 16) {
    const at = addend + i
    const plus = v128.load(at)
    const minus = v128.load(at, FIELD)
    const exchanged = v128.and(v128.xor(plus, minus), mask)
    v128.store(at, v128.xor(plus, exchanged))
    v128.store(at, v128.xor(minus, exchanged), FIELD)
    v128.store(at, i32x4.sub(v128.xor(v128.load(at, 2 * FIELD), mask), mask), 2 * FIELD)
  }
}
