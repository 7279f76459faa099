/**
 * Converts numbers to and from ten 32-bit limbs, for the builds without fused multiply-add. field.ts
 * describes the representation and the bounds.
 */

export function foldsOf(pair: usize): f64 {
  let most: f64 = 1
  for (let i: usize = 0; i < 80; i += 4) {
    const bound: f64 = (i / 8) & 1 ? 1.01 * 16777216 : 1.01 * 33554432
    most = max(most, ceil(abs<f64>(load<i32>(pair + i) as f64) / bound))
  }
  return most
}

export function setSmall(d: usize, value: i32): void {
  for (let i: usize = 0; i < 80; i += 8) store<u64>(d + i, 0)
  store<i32>(d, value)
  store<i32>(d, value, 4)
}

const M26: u64 = 0x3ffffff
const M25: u64 = 0x1ffffff

export function laneFromWords(lane: usize, w0: u64, w1: u64, w2: u64, w3: u64): void {
  store<i32>(lane, (w0 & M26) as i32)
  store<i32>(lane, ((w0 >> 26) & M25) as i32, 8)
  store<i32>(lane, (((w0 >> 51) | (w1 << 13)) & M26) as i32, 16)
  store<i32>(lane, ((w1 >> 13) & M25) as i32, 24)
  store<i32>(lane, ((w1 >> 38) & M26) as i32, 32)
  store<i32>(lane, (w2 & M25) as i32, 40)
  store<i32>(lane, ((w2 >> 25) & M26) as i32, 48)
  store<i32>(lane, (((w2 >> 51) | (w3 << 13)) & M25) as i32, 56)
  store<i32>(lane, ((w3 >> 12) & M26) as i32, 64)
  store<i32>(lane, ((w3 >> 38) & M25) as i32, 72)
}

export function laneToBytes(out: usize, lane: usize): void {
  let x0 = load<i32>(lane) as i64, x1 = load<i32>(lane, 8) as i64, x2 = load<i32>(lane, 16) as i64
  let x3 = load<i32>(lane, 24) as i64, x4 = load<i32>(lane, 32) as i64, x5 = load<i32>(lane, 40) as i64
  let x6 = load<i32>(lane, 48) as i64, x7 = load<i32>(lane, 56) as i64, x8 = load<i32>(lane, 64) as i64
  let x9 = load<i32>(lane, 72) as i64
  // Computes q = floor(x / p) as the carry out of the top limb of x + c. Here c is 19 x / 2^255, estimated
  // from the top limb and rounded. The result is exact for |x| < 2^255 + 2^254.
  let q = (19 * x9 + (1 << 24)) >> 25
  q = (x0 + q) >> 26
  q = (x1 + q) >> 25
  q = (x2 + q) >> 26
  q = (x3 + q) >> 25
  q = (x4 + q) >> 26
  q = (x5 + q) >> 25
  q = (x6 + q) >> 26
  q = (x7 + q) >> 25
  q = (x8 + q) >> 26
  q = (x9 + q) >> 25
  x0 += 19 * q
  x1 += x0 >> 26
  x2 += x1 >> 25
  x3 += x2 >> 26
  x4 += x3 >> 25
  x5 += x4 >> 26
  x6 += x5 >> 25
  x7 += x6 >> 26
  x8 += x7 >> 25
  x9 += x8 >> 26
  const y0 = (x0 as u64) & M26, y1 = (x1 as u64) & M25, y2 = (x2 as u64) & M26, y3 = (x3 as u64) & M25
  const y4 = (x4 as u64) & M26, y5 = (x5 as u64) & M25, y6 = (x6 as u64) & M26, y7 = (x7 as u64) & M25
  const y8 = (x8 as u64) & M26, y9 = (x9 as u64) & M25
  store<u64>(out, y0 | (y1 << 26) | (y2 << 51))
  store<u64>(out, (y2 >> 13) | (y3 << 13) | (y4 << 38), 8)
  store<u64>(out, y5 | (y6 << 25) | (y7 << 51), 16)
  store<u64>(out, (y7 >> 13) | (y8 << 12) | (y9 << 38), 24)
}

export function split(a: usize, b: usize, p: usize): void {
  for (let i: usize = 0; i < 80; i += 8) {
    store<u32>(a + i, load<u32>(p + i))
    store<u32>(b + i, load<u32>(p + i, 4), 4)
  }
}
