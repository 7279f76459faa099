/** Splits scalars into signed digits. */

/** Number of digits that `recodeOdd` writes: bit positions 0 to 256, padded to a multiple of 8. */
export const NAF_DIGITS: usize = 264
const NAF_WIDTH: i32 = 5

/**
 * Writes `count` signed digits of a scalar in base 2^width, lowest first. Each digit is in the range
 * -2^(width-1)+1..2^(width-1). The scalar has 32 little-endian bytes.
 *
 * `width` must be at most 7, so that a digit fits into a byte. The scalar must be below 2^(width * count -
 * 1), so that no carry is left over.
 */
export function recode(digits: usize, scalar: usize, width: i32, count: i32): void {
  const full = 1 << width
  const half = full >> 1
  let carry = 0
  for (let i = 0; i < count; i++) {
    let digit = bits(scalar, i * width, width) + carry
    carry = digit > half ? 1 : 0
    digit -= carry * full
    store<i8>(digits + i, digit as i8)
  }
}

/**
 * Writes a scalar in the non-adjacent form of width 5, one digit per bit. Each non-zero digit is odd, lies in
 * -15..15, and is followed by four zeros.
 */
export function recodeOdd(digits: usize, scalar: usize): void {
  for (let i: usize = 0; i < NAF_DIGITS; i += 8) store<u64>(digits + i, 0)
  let carry = 0
  let i = 0
  while (i <= 256) {
    // Skip a run of 0 bits. With a pending carry, skip a run of 1 bits instead, because the carry passes
    // through them.
    const next = bits(scalar, i, 24) ^ (carry == 0 ? 0 : 0xffffff)
    if (next == 0) {
      i += 24
      continue
    }
    i += ctz(next)
    if (i > 256) break
    let digit = bits(scalar, i, NAF_WIDTH) + carry
    carry = digit > 16 ? 1 : 0
    digit -= carry * 32
    store<i8>(digits + i, digit as i8)
    i += NAF_WIDTH
  }
}

/** Returns `width` bits of a 32-byte scalar, starting at bit `from`. Bits beyond the end are zero. */
export function bits(scalar: usize, from: i32, width: i32): i32 {
  if (from >= 256) return 0
  // A single four-byte load is enough for up to 25 consecutive bits, wherever they start.
  const at = min(from >> 3, 28)
  return ((load<u32>(scalar + at) >>> (from - 8 * at)) & ((1 << width) - 1)) as i32
}
