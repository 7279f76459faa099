/**
 * Implements arithmetic modulo the subgroup's order q = 2^252 + 27742317777372353535851937790883648493.
 * Numbers are stored as little-endian limbs of 32 bits, so that a * b + c + d fits into 64 bits for any four
 * limbs.
 *
 * Products are added up in *wide* numbers of sixteen limbs, and only the final sum is reduced. The weights in
 * batch verification are below 2^247, so a weight times a scalar is below 2^499. A wide number therefore has
 * room for 2^13 such products.
 */

/** Size of a reduced number, and of a wide one. */
export const SCALAR: usize = 32
export const WIDE: usize = 64

/** The order q. Its lowest four limbs hold q - 2^252, which has 125 bits. */
export const ORDER = memory.data<u8>([
  0xed, 0xd3, 0xf5, 0x5c, 0x1a, 0x63, 0x12, 0x58, 0xd6, 0x9c, 0xf7, 0xa2, 0xde, 0xf9, 0xde, 0x14,
  0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x10,
])
const LOW_ORDER_LIMBS: i32 = 4

const HIGH = memory.data(64)
const PRODUCT = memory.data(64)
const PLUS = memory.data(64)
const MINUS = memory.data(64)

export function clearWide(wide: usize): void {
  for (let i: usize = 0; i < WIDE; i += 8) store<u64>(wide + i, 0)
}

export function addWeighted(wide: usize, weight: usize, scalar: usize): void {
  const b0 = load<u32>(scalar) as u64, b1 = load<u32>(scalar, 4) as u64, b2 = load<u32>(scalar, 8) as u64
  const b3 = load<u32>(scalar, 12) as u64, b4 = load<u32>(scalar, 16) as u64, b5 = load<u32>(scalar, 20) as u64
  const b6 = load<u32>(scalar, 24) as u64, b7 = load<u32>(scalar, 28) as u64
  for (let i: usize = 0; i < SCALAR; i += 4) {
    const factor = load<u32>(weight + i) as u64
    let at = wide + i
    let carry = addLimb(at, factor * b0)
    carry = addLimb(at + 4, factor * b1 + carry)
    carry = addLimb(at + 8, factor * b2 + carry)
    carry = addLimb(at + 12, factor * b3 + carry)
    carry = addLimb(at + 16, factor * b4 + carry)
    carry = addLimb(at + 20, factor * b5 + carry)
    carry = addLimb(at + 24, factor * b6 + carry)
    carry = addLimb(at + 28, factor * b7 + carry)
    for (at += 32; carry != 0; at += 4) carry = addLimb(at, carry)
  }
}

/** Adds a number of at most 2^64 - 2^32 to a limb. Returns the carry. */
// @ts-ignore: decorator
@inline function addLimb(at: usize, number: u64): u64 {
  const sum = number + (load<u32>(at) as u64)
  store<u32>(at, sum as u32)
  return sum >> 32
}

/** Adds a times b to a wide number, which must have room for the result. */
export function addProduct(wide: usize, a: usize, aLimbs: i32, b: usize, bLimbs: i32): void {
  for (let i = 0; i < aLimbs; i++) {
    const factor = load<u32>(a + 4 * i) as u64
    let carry: u64 = 0
    let at = wide + 4 * i
    for (let j = 0; j < bLimbs; j++) {
      const sum = (load<u32>(at) as u64) + factor * (load<u32>(b + 4 * j) as u64) + carry
      store<u32>(at, sum as u32)
      carry = sum >> 32
      at += 4
    }
    while (carry != 0) {
      carry += load<u32>(at) as u64
      store<u32>(at, carry as u32)
      carry >>= 32
      at += 4
    }
  }
}

export function addScalar(wide: usize, scalar: usize): void {
  let carry: u64 = 0
  for (let i: usize = 0; i < SCALAR; i += 4) {
    carry += (load<u32>(wide + i) as u64) + (load<u32>(scalar + i) as u64)
    store<u32>(wide + i, carry as u32)
    carry >>= 32
  }
  for (let at = wide + SCALAR; carry != 0; at += 4) {
    carry += load<u32>(at) as u64
    store<u32>(at, carry as u32)
    carry >>= 32
  }
}

export function addWide(wide: usize, other: usize): void {
  let carry: u64 = 0
  for (let i: usize = 0; i < WIDE; i += 4) {
    carry += (load<u32>(wide + i) as u64) + (load<u32>(other + i) as u64)
    store<u32>(wide + i, carry as u32)
    carry >>= 32
  }
}

/**
 * Reduces a wide number modulo q. Split the number into a high and a low part, as h 2^252 + l. With d = q -
 * 2^252, it is congruent to l - d h. This step is applied three times, because h has 260 bits at first, then
 * 133, then 6. Each step flips the sign, so the low parts are added to PLUS and MINUS in turn. Both sums stay
 * below 2^254.
 */
export function reduce(out: usize, wide: usize): void {
  if ((load<u64>(wide, 32) | load<u64>(wide, 40) | load<u64>(wide, 48) | load<u64>(wide, 56)) == 0) {
    reduceShort(out, wide)
    return
  }
  clearWide(PLUS)
  clearWide(MINUS)
  let rest = wide
  for (let fold = 0; ; fold++) {
    const limbs = splitAt252(HIGH, rest, fold & 1 ? MINUS : PLUS)
    if (limbs == 0) break
    clearWide(PRODUCT)
    addProduct(PRODUCT, ORDER, LOW_ORDER_LIMBS, HIGH, limbs)
    rest = PRODUCT
  }
  // MINUS is below 2q, so adding 2q first keeps the difference positive.
  addScalar(PLUS, ORDER)
  addScalar(PLUS, ORDER)
  subtractLimbs(PLUS, MINUS)
  while (!isReduced(PLUS)) subtractLimbs(PLUS, ORDER)
  copyScalar(out, PLUS)
}

/** Like `reduce`, for a number of 256 bits. Here h is below 16, so l - d h + q is positive and below 2q. */
function reduceShort(out: usize, number: usize): void {
  const high = load<u32>(number, 28) >>> 28
  let carry: i64 = 0
  for (let i: usize = 0; i < SCALAR; i += 4) {
    const limb = load<u32>(number + i) & (i == 28 ? 0x0fffffff : 0xffffffff)
    const order = load<u32>(ORDER + i) as i64
    carry += (limb as i64) + order - (i < 16 ? (high as i64) * order : 0)
    store<u32>(out + i, carry as u32)
    carry >>= 32
  }
  if (!isReduced(out)) subtractLimbs(out, ORDER)
}

/**
 * Adds the lower 252 bits of a wide number to `low`, and writes the upper bits to `high`. Returns the number
 * of significant limbs in `high`, at most nine.
 */
function splitAt252(high: usize, wide: usize, low: usize): i32 {
  let limbs = 0
  for (let k = 0; k < 9; k++) {
    const at = wide + 4 * k
    const limb = (load<u32>(at, 28) >>> 28) | (k < 8 ? load<u32>(at, 32) << 4 : 0)
    store<u32>(high + 4 * k, limb)
    if (limb != 0) limbs = k + 1
  }
  let carry: u64 = 0
  for (let i: usize = 0; i < SCALAR; i += 4) {
    const limb = load<u32>(wide + i) & (i == 28 ? 0x0fffffff : 0xffffffff)
    carry += (load<u32>(low + i) as u64) + (limb as u64)
    store<u32>(low + i, carry as u32)
    carry >>= 32
  }
  return limbs
}

/** Subtracts `number` from `from` in place. Both have eight limbs, and `from` must be at least `number`. */
function subtractLimbs(from: usize, number: usize): void {
  let borrow: i64 = 0
  for (let i: usize = 0; i < SCALAR; i += 4) {
    const difference = (load<u32>(from + i) as i64) - (load<u32>(number + i) as i64) + borrow
    store<u32>(from + i, difference as u32)
    borrow = difference >> 32
  }
}

/** Whether a number of eight limbs is below q. */
export function isReduced(scalar: usize): bool {
  for (let i: usize = 32; i > 0; i -= 8) {
    const word = load<u64>(scalar + i - 8)
    const limit = load<u64>(ORDER + i - 8)
    if (word != limit) return word < limit
  }
  return false
}

/** Replaces a reduced k by -k modulo q. */
export function negate(scalar: usize): void {
  if ((load<u64>(scalar) | load<u64>(scalar, 8) | load<u64>(scalar, 16) | load<u64>(scalar, 24)) == 0) return
  copyScalar(HIGH, ORDER)
  subtractLimbs(HIGH, scalar)
  copyScalar(scalar, HIGH)
}

export function copyScalar(out: usize, scalar: usize): void {
  for (let i: usize = 0; i < SCALAR; i += 8) store<u64>(out + i, load<u64>(scalar + i))
}

export function clearScalar(out: usize): void {
  for (let i: usize = 0; i < SCALAR; i += 8) store<u64>(out + i, 0)
}

export function equalScalars(a: usize, b: usize): bool {
  return (
    ((load<u64>(a) ^ load<u64>(b)) | (load<u64>(a, 8) ^ load<u64>(b, 8)) |
      (load<u64>(a, 16) ^ load<u64>(b, 16)) | (load<u64>(a, 24) ^ load<u64>(b, 24))) == 0
  )
}
