/**
 * The size of a quorum, and the number of faulty members that a set tolerates. No other file computes these
 * numbers; consensus/README.md has the rule [R1].
 *
 * Of n members, up to f = floor((n - 1) / 3) may be faulty. A quorum is floor((n + f) / 2) + 1, the smallest
 * size at which any two quorums share more than f members, so that at least one honest member is in both. The
 * n - f honest members are a quorum.
 */
import { assert } from './assert.ts'

export function maxFaulty(n: number): number {
  assert(Number.isSafeInteger(n) && n >= 1, 'a validator set has at least one member')
  return Math.floor((n - 1) / 3)
}

export function quorum(n: number): number {
  return Math.floor((n + maxFaulty(n)) / 2) + 1
}
