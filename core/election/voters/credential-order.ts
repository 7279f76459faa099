/** Defines the order of credentials on a roll (`roll.ts`). */

import { POINT_BYTES } from '../../crypto/group.ts'

/**
 * Compares two encoded points as little-endian numbers, which is how a roll is sorted. The points begin at
 * offset `at` in `a` and at offset `bAt` in `b`.
 */
export function compareCredentials(a: Uint8Array, b: Uint8Array, at = 0, bAt = 0): number {
  for (let i = POINT_BYTES - 1; i >= 0; i--) {
    const difference = a[at + i]! - b[bAt + i]!
    if (difference !== 0) return difference
  }
  return 0
}
