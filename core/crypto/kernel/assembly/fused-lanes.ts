/**
 * Converts single lanes to and from bytes, for the build with fused multiply-add. field-fused.ts describes
 * how an element is represented.
 */

const M51: u64 = 0x7ffffffffffff
const TWO_60: f64 = 1152921504606846976
/** 1 + 2^-30, 1 + 2^-29, and space for the result. */
const FUSED_TEST = memory.data<f64>([1.000000000931322574615478515625, 1.00000000186264514923095703125, 0, 0])

/**
 * Whether this is the test build that simulates an engine without fused multiply-add. Its multiply-add rounds
 * twice.
 */
const IS_ROUNDING_TWICE: bool = isDefined(ROUND_TWICE)

/** Computes x y + z. The calculations of field-fused.ts are exact only if the result is rounded once. */
// @ts-ignore: decorator
@inline export function multiplyAdd(x: v128, y: v128, z: v128): v128 {
  return IS_ROUNDING_TWICE ? f64x2.add(f64x2.mul(x, y), z) : f64x2.relaxed_madd(x, y, z)
}

/**
 * Whether the engine rounds a multiply-add only once. If so, (1 + 2^-30)^2 - (1 + 2^-29) gives 2^-60; with
 * two roundings it gives 0.
 */
export function isFused(): bool {
  const x = v128.load64_splat(FUSED_TEST)
  v128.store(FUSED_TEST + 16, multiplyAdd(x, x, f64x2.neg(v128.load64_splat(FUSED_TEST, 8))))
  return load<f64>(FUSED_TEST, 16) * TWO_60 == 1 && load<f64>(FUSED_TEST, 24) * TWO_60 == 1
}

/**
 * Returns the smallest k for which both lanes are k-fold (see field.ts), or infinity if a limb is not a whole
 * number.
 */
export function foldsOf(pair: usize): f64 {
  let most: f64 = 1
  for (let i: usize = 0; i < 80; i += 8) {
    const x = load<f64>(pair + i)
    if (x != floor<f64>(x)) return Infinity
    most = max(most, ceil(abs<f64>(x) / (1125899906842624 + 8192)))
  }
  return most
}

export function setSmall(d: usize, value: i32): void {
  for (let i: usize = 0; i < 80; i += 8) store<f64>(d + i, 0)
  store<f64>(d, value as f64)
  store<f64>(d, value as f64, 8)
}

export function laneFromWords(lane: usize, w0: u64, w1: u64, w2: u64, w3: u64): void {
  storeLimb(lane, w0)
  storeLimb(lane + 16, (w0 >> 51) | (w1 << 13))
  storeLimb(lane + 32, (w1 >> 38) | (w2 << 26))
  storeLimb(lane + 48, (w2 >> 25) | (w3 << 39))
  storeLimb(lane + 64, w3 >> 12)
}
// @ts-ignore: decorator
@inline function storeLimb(limb: usize, bits: u64): void { store<f64>(limb, ((bits & M51) as i64) as f64) }

export function laneToBytes(out: usize, lane: usize): void {
  let x0 = load<f64>(lane) as i64, x1 = load<f64>(lane, 16) as i64, x2 = load<f64>(lane, 32) as i64
  let x3 = load<f64>(lane, 48) as i64, x4 = load<f64>(lane, 64) as i64
  // Computes q = floor(x / p) as the carry out of the top limb of x + c. Here c is 19 x / 2^255, estimated
  // from the top limb and rounded. The result is exact for |x| < p.
  let q = (19 * x4 + (1 << 50)) >> 51
  q = (x0 + q) >> 51
  q = (x1 + q) >> 51
  q = (x2 + q) >> 51
  q = (x3 + q) >> 51
  q = (x4 + q) >> 51
  x0 += 19 * q
  x1 += x0 >> 51
  x2 += x1 >> 51
  x3 += x2 >> 51
  x4 += x3 >> 51
  const y0 = (x0 as u64) & M51, y1 = (x1 as u64) & M51, y2 = (x2 as u64) & M51
  const y3 = (x3 as u64) & M51, y4 = (x4 as u64) & M51
  store<u64>(out, y0 | (y1 << 51))
  store<u64>(out, (y1 >> 13) | (y2 << 38), 8)
  store<u64>(out, (y2 >> 26) | (y3 << 25), 16)
  store<u64>(out, (y3 >> 39) | (y4 << 12), 24)
}
