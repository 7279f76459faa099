/** Makes a *barrier*: a last-signed record that forbids signing anything up to a given height. */
import { MAX_ROUND } from '../../consensus/limits.ts'
import { assert } from '../../core/base/assert.ts'
import type { SignedSlot } from '../../storage/last-signed.ts'

/** The step of a commit, which is the last statement of a round. */
export const COMMIT_STEP = 3

/**
 * Returns a last-signed record that forbids all signatures up to and including a height. The record names the
 * last possible round and step of that height, and has an empty hash.
 */
export function createSigningBarrier(height: number): SignedSlot {
  assert(Number.isSafeInteger(height) && height >= 0, 'a barrier is at a height')
  return { slot: { height, round: MAX_ROUND, step: COMMIT_STEP }, hash: new Uint8Array(32) }
}
