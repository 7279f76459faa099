/** Chooses the proposer of a round [R2], and re-exports the thresholds [R1] that governance also uses. */
import { assert } from '../core/base/index.ts'

export { maxFaulty, quorum } from '../core/base/index.ts'

/** Returns the index of a round's proposer: (height + round) modulo n. */
export function proposerOf(height: number, round: number, n: number): number {
  assert(n >= 1, 'a validator set has at least one member')
  // Each term is reduced first, because the sum of a height near 2^53 - 1 and a round is not exact.
  return ((height % n) + (round % n)) % n
}
