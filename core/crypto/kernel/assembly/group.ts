/**
 * Recomputes, in one call, the commitments of all proofs about a group of ciphertexts and their sums. See
 * `CiphertextGroup` in core/crypto/arithmetic.ts.
 *
 * An equation takes 72 bytes: the challenge, the response, the index of its ciphertext, and the value that
 * the ciphertext is claimed to encrypt. The index and the value have 32 bits each. Indexes past the last
 * ciphertext refer to the sums. A sum is described by two 32-bit numbers: the index of its first ciphertext,
 * and the index after its last one.
 */
import { addGiven, addToSecond, multiplyFirstApart, multiplyFixed, RUN_SCALARS } from './combination'
import { addPoint, copyPoint, POINT } from './point'
import { addProduct, clearScalar, clearWide, copyScalar, negate, reduce, SCALAR } from './scalar'

export const EQUATION: usize = 72
const RESPONSE: usize = 32
const OF: usize = 64
const VALUE: usize = 68

/** Up to 32 challenges that multiply the same ciphertext, and the address to which each product is added. */
const CHALLENGES = memory.data(32 * 32)
const OUTS = memory.data(4 * 32)
const SHIFTS = memory.data(64)
const SHIFT = memory.data(320)
const WIDE_SHIFT = memory.data(64)

/**
 * Computes the sums of a group's ciphertexts and appends them to `pairs`. Writes the sums to `results`,
 * followed by the commitments of all equations. Writes one byte per ciphertext to `inside`, in which bits 0
 * and 1 say whether alpha and beta are in the subgroup. `key` is the precomputed table for g and the
 * election's key (see `prepareFixed`).
 */
export function commitGroup(
  key: usize, pairs: usize, ciphertexts: i32, sums: usize, sumCount: i32, equations: usize, count: i32,
  results: usize, inside: usize,
): void {
  for (let i = 0; i < sumCount; i++) {
    const sum = pairs + (ciphertexts + i) * POINT
    copyPoint(sum, pairs + load<u32>(sums + 8 * i) * POINT)
    for (let k = load<u32>(sums + 8 * i) + 1; k < load<u32>(sums + 8 * i, 4); k++) addPoint(sum, sum, pairs + k * POINT)
    copyPoint(results + i * POINT, sum)
  }
  const commitments = results + sumCount * POINT
  for (let i = 0; i < count; i++) multiplyFixed(commitments + i * POINT, key, equations + i * EQUATION + RESPONSE)
  for (let place = 0; place < ciphertexts + sumCount; place++) {
    let isInside = 3
    let isChecked = place < ciphertexts
    let some = 0
    for (let i = 0; i < count; i++) {
      const equation = equations + i * EQUATION
      if (pairOf(load<u32>(equation, OF), ciphertexts, sums) != place) continue
      if (some == RUN_SCALARS) {
        isInside &= addGiven(OUTS, pairs + place * POINT, CHALLENGES, some, isChecked)
        isChecked = false
        some = 0
      }
      copyScalar(CHALLENGES + some * SCALAR, equation)
      store<u32>(OUTS + 4 * some, (commitments + i * POINT) as u32)
      some++
    }
    if (some > 0 || isChecked) isInside &= addGiven(OUTS, pairs + place * POINT, CHALLENGES, some, isChecked)
    if (place < ciphertexts) store<u8>(inside + place, isInside as u8)
  }
  shiftAll(key, equations, count, commitments)
}

/**
 * Returns the index of the pair that an equation refers to. If the equation refers to a sum of just one
 * ciphertext, returns the index of that ciphertext. `addGiven` can then handle the equations for both in one
 * run (see combination.ts).
 */
function pairOf(number: i32, ciphertexts: i32, sums: usize): i32 {
  if (number < ciphertexts) return number
  const first = load<i32>(sums + 8 * (number - ciphertexts))
  return load<i32>(sums + 8 * (number - ciphertexts), 4) == first + 1 ? first : number
}

/**
 * Adds [-value * challenge]g to commitment B of each equation whose value is not 0. Handles two equations at
 * a time.
 */
function shiftAll(key: usize, equations: usize, count: i32, commitments: usize): void {
  let waiting: usize = 0
  for (let i = 0; i < count; i++) {
    const equation = equations + i * EQUATION
    if (load<u32>(equation, VALUE) == 0) continue
    const scalar = waiting == 0 ? SHIFTS : SHIFTS + SCALAR
    clearWide(WIDE_SHIFT)
    addProduct(WIDE_SHIFT, equation + VALUE, 1, equation, 8)
    reduce(scalar, WIDE_SHIFT)
    negate(scalar)
    const commitment = commitments + i * POINT
    if (waiting == 0) {
      waiting = commitment
      continue
    }
    multiplyFirstApart(SHIFT, key, SHIFTS, SHIFTS + SCALAR)
    addToSecond(waiting, SHIFT, false)
    addToSecond(commitment, SHIFT, true)
    waiting = 0
  }
  if (waiting == 0) return
  clearScalar(SHIFTS + SCALAR)
  multiplyFirstApart(SHIFT, key, SHIFTS, SHIFTS + SCALAR)
  addToSecond(waiting, SHIFT, false)
}
