/**
 * Locates the ciphertexts in the records of a batch plan, and uses the kernel to compute their weighted sums.
 */

import type { BatchPlan } from '../batch.ts'
import { SCALAR_BYTES } from '../group.ts'
import type { KernelMemory } from './memory.ts'

/**
 * Where a ciphertext (alpha, beta) is in a record. `place` is alpha's number among the record's points, and
 * `halves` holds the byte offsets of alpha and beta.
 */
export interface CiphertextLocation {
  readonly place: number
  readonly halves: readonly [number, number]
}

/** Lists the ciphertexts that the records of a plan contain, sorted by place. */
export function locateCiphertexts({ written }: BatchPlan): readonly CiphertextLocation[] {
  const offsets = new Map(written.map(({ place, at }) => [place, at]))
  return [...offsets]
    .filter(([place]) => place % 2 === 0 && offsets.has(place + 1))
    .sort(([a], [b]) => a - b)
    .map(([place, at]) => ({ place, halves: [at, offsets.get(place + 1)!] as const }))
}

/**
 * Computes one sum for each of the `ciphertexts`: that ciphertext of every record, multiplied by the record's
 * weight. Returns the coordinates of the sums. `pairsOf` gives the address of a record's pairs.
 */
export function sumCiphertexts(
  memory: KernelMemory,
  ciphertexts: readonly CiphertextLocation[],
  weights: readonly bigint[],
  pairsOf: (index: number) => number,
): Uint8Array {
  const { functions, sizes } = memory
  const mark = memory.mark()
  const count = ciphertexts.length
  const totals = memory.reserve(count * sizes.point)
  const scalar = memory.reserve(SCALAR_BYTES)
  for (let i = 0; i < count; i++) functions.setNeutral(totals + i * sizes.point)

  for (const [index, weight] of weights.entries()) {
    if (weight === 0n) continue
    memory.writeScalar(scalar, weight)
    for (const [i, { place }] of ciphertexts.entries())
      functions.addMultiples(
        totals + i * sizes.point,
        pairsOf(index) + (place / 2) * sizes.point,
        1,
        scalar,
        0,
      )
  }

  const sums = memory.readCoordinates(totals, 2 * count)
  memory.releaseTo(mark)
  return sums
}
