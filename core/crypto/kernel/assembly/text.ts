/**
 * Reads and writes values in the form that Belenios hashes: points in hexadecimal, scalars in decimal, hashes
 * in base64 without padding.
 */

/** The length of a point's text and of a hash's text. */
export const POINT_TEXT: i32 = 64
export const HASH_TEXT: i32 = 43

const BASE64 = memory.data<u8>([
  65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90,
  97, 98, 99, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114, 115, 116, 117, 118, 119, 120, 121, 122,
  48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 43, 47,
])
/** The hexadecimal digits, and a mask for the low four bits of each byte. */
const HEX = memory.data<u8>([
  48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 97, 98, 99, 100, 101, 102,
  15, 15, 15, 15, 15, 15, 15, 15, 15, 15, 15, 15, 15, 15, 15, 15,
], 16)
/** Holds a number's decimal digits in groups of eight, with the lowest group first. */
const GROUPS = memory.data(40)
const MAX_GROUPS: i32 = 10
const GROUP: u64 = 100_000_000
/**
 * The powers 2^0, 2^32, ... 2^224 in groups of eight decimal digits: first the lowest group of every power,
 * then the next group, and so on. To convert a number to such groups, multiply its 32-bit limb i by the power
 * 2^(32 i) from this table, and add up the products.
 */
const POWERS = memory.data(320)
const ZEROS: u64 = 0x3030303030303030
const MAX_DIGITS: usize = 78

export function initialise(): void {
  store<u32>(POWERS, 1)
  for (let limb = 1; limb < 8; limb++) {
    let carry: u64 = 0
    for (let group = 0; group < MAX_GROUPS; group++) {
      const power = POWERS + 32 * group + 4 * limb
      carry += (load<u32>(power - 4) as u64) << 32
      store<u32>(power, (carry % GROUP) as u32)
      carry /= GROUP
    }
  }
}

/** Writes 32 bytes as 64 lower-case hexadecimal digits. */
export function writeHex(out: usize, bytes: usize): void {
  if (ASC_FEATURE_SIMD) {
    writeSixteen(out, bytes)
    writeSixteen(out + 32, bytes + 16)
    return
  }
  for (let i: usize = 0; i < 32; i += 4) {
    // Spread the hexadecimal digits so that each has its own byte. The three steps split the 32 bits into
    // parts of 16, 8 and 4 bits.
    let x = bswap<u32>(load<u32>(bytes + i)) as u64
    x = ((x << 16) | x) & 0x0000ffff0000ffff
    x = ((x << 8) | x) & 0x00ff00ff00ff00ff
    x = ((x << 4) | x) & 0x0f0f0f0f0f0f0f0f
    // A byte of `letters` is 1 if its digit is 10 or more. In ASCII, "a" is 39 positions after "0" + 10.
    const letters = ((x + 0x0606060606060606) >> 4) & 0x0101010101010101
    store<u64>(out + 2 * i, bswap<u64>(x + 0x3030303030303030 + letters * 39))
  }
}

// @ts-ignore: decorator
@inline function writeSixteen(out: usize, bytes: usize): void {
  const digits = v128.load(HEX), low = v128.load(HEX, 16)
  const x = v128.load(bytes)
  const first = i8x16.swizzle(digits, v128.and(i16x8.shr_u(x, 4), low))
  const second = i8x16.swizzle(digits, v128.and(x, low))
  v128.store(out, v128.shuffle<u8>(first, second, 0, 16, 1, 17, 2, 18, 3, 19, 4, 20, 5, 21, 6, 22, 7, 23))
  v128.store(out, v128.shuffle<u8>(first, second, 8, 24, 9, 25, 10, 26, 11, 27, 12, 28, 13, 29, 14, 30, 15, 31), 16)
}

/** Reads 32 bytes from 64 lower-case hexadecimal digits. For other characters the result is meaningless. */
export function readHex(out: usize, text: usize): void {
  for (let i: usize = 0; i < 32; i += 4) {
    const x = load<u64>(text + 2 * i)
    const digits = (x & 0x0f0f0f0f0f0f0f0f) + ((x >> 6) & 0x0101010101010101) * 9
    // Combines two digits in each byte, then moves these bytes together.
    let bytes = ((digits << 4) | (digits >> 8)) & 0x00ff00ff00ff00ff
    bytes = (bytes | (bytes >> 8)) & 0x0000ffff0000ffff
    store<u32>(out + i, (bytes | (bytes >> 16)) as u32)
  }
}

/**
 * Parses a decimal number of at most 78 digits into 32 little-endian bytes, modulo 2^256. Returns the address
 * after the last digit.
 */
export function readDecimal(out: usize, text: usize): usize {
  for (let i: usize = 0; i < 32; i += 8) store<u64>(out + i, 0)
  const limit = text + MAX_DIGITS
  let power = GROUP
  while (power == GROUP) {
    let carry: u64 = 0
    for (power = 1; power < GROUP && text < limit; power *= 10) {
      const digit = (load<u8>(text) as u32) - 48
      if (digit > 9) break
      carry = 10 * carry + digit
      text++
    }
    for (let i: usize = 0; i < 32; i += 4) {
      carry += power * (load<u32>(out + i) as u64)
      store<u32>(out + i, carry as u32)
      carry >>= 32
    }
  }
  return text
}

/**
 * Writes 32 little-endian bytes as a decimal number of at most 78 digits. Returns the address after the last
 * digit. May overwrite the seven bytes that follow.
 */
export function writeDecimal(out: usize, scalar: usize): usize {
  const x0 = load<u32>(scalar) as u64, x1 = load<u32>(scalar, 4) as u64, x2 = load<u32>(scalar, 8) as u64
  const x3 = load<u32>(scalar, 12) as u64, x4 = load<u32>(scalar, 16) as u64, x5 = load<u32>(scalar, 20) as u64
  const x6 = load<u32>(scalar, 24) as u64, x7 = load<u32>(scalar, 28) as u64
  let groups = 0
  let carry: u64 = 0
  for (let group = 0; group < MAX_GROUPS; group++) {
    const power = POWERS + 32 * group
    // The sum is below 2^62, because it consists of the carry and eight products, each below 2^32 * 10^8.
    const sum = carry +
      x0 * (load<u32>(power) as u64) + x1 * (load<u32>(power, 4) as u64) + x2 * (load<u32>(power, 8) as u64) +
      x3 * (load<u32>(power, 12) as u64) + x4 * (load<u32>(power, 16) as u64) + x5 * (load<u32>(power, 20) as u64) +
      x6 * (load<u32>(power, 24) as u64) + x7 * (load<u32>(power, 28) as u64)
    carry = sum / GROUP
    const rest = sum - carry * GROUP
    store<u32>(GROUPS + 4 * group, rest as u32)
    if (rest != 0) groups = group + 1
  }
  if (groups == 0) {
    store<u8>(out, 48)
    return out + 1
  }
  // Leading zeros are in the lowest bytes.
  const first = digitsOf(load<u32>(GROUPS + 4 * (groups - 1)))
  const zeros = ctz(first) >> 3
  store<u64>(out, (first + ZEROS) >> (8 * zeros))
  out += 8 - (zeros as usize)
  for (let group = groups - 2; group >= 0; group--) {
    store<u64>(out, digitsOf(load<u32>(GROUPS + 4 * group)) + ZEROS)
    out += 8
  }
  return out
}

/**
 * Returns the eight digits of a number below 10^8, one in each byte, with the first digit in the lowest byte.
 * Splits the number into parts of four digits, then two, then one; each step handles all parts at once.
 */
function digitsOf(number: u64): u64 {
  const high = number / 10000
  let parts = high | ((number - high * 10000) << 32)
  // Multiplications replace the divisions n / 100 for n < 10^4, and n / 10 for n < 100.
  const hundreds = ((parts * 5243) >> 19) & 0x0000007f0000007f
  parts = hundreds | ((parts - hundreds * 100) << 16)
  const tens = ((parts * 103) >> 10) & 0x000f000f000f000f
  return tens | ((parts - tens * 10) << 8)
}

/** Writes 32 bytes in base64 without padding. */
export function writeBase64(out: usize, bytes: usize): void {
  for (let digit = 0; digit < HASH_TEXT; digit++) {
    const bit = 6 * digit
    const at = bytes + (bit >> 3)
    const pair = ((load<u8>(at) as u32) << 8) | (bit < 248 ? (load<u8>(at, 1) as u32) : 0)
    store<u8>(out + digit, load<u8>(BASE64 + ((pair >> (10 - (bit & 7))) & 63)))
  }
}
