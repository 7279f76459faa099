/**
 * Chooses the proposer of a round [R2]. Also re-exports the quorum formulas [R1], which consensus shares with
 * governance.
 */
import { assert } from '../core/base/assert.ts'

export { maxFaulty, quorum } from '../core/base/quorum.ts'

/** Returns the index of a round's proposer: (height + round) modulo n. */
export function proposerOf(height: number, round: number, n: number): number {
  assert(n >= 1, 'a validator set has at least one member')
  // Reduce each term first, because `height + round` loses precision if the height is near 2^53 - 1.
  return ((height % n) + (round % n)) % n
}
