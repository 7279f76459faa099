/**
 * Computes the size of a quorum, and how many faulty members a validator set tolerates. No other file
 * computes these numbers. The rule is [R1] in consensus/README.md.
 *
 * Of n members, up to f = floor((n - 1) / 3) may be faulty. A quorum is floor((n + f) / 2) + 1 members. This
 * is the smallest size at which any two quorums share more than f members, and thus at least one honest
 * member. The n - f honest members are enough to form a quorum.
 */
import { assert } from './assert.ts'

export function maxFaulty(n: number): number {
  assert(Number.isSafeInteger(n) && n >= 1, 'a validator set has at least one member')
  return Math.floor((n - 1) / 3)
}

export function quorum(n: number): number {
  return Math.floor((n + maxFaulty(n)) / 2) + 1
}
