/**
 * Uses the kernel to check that received points are well formed and in the subgroup. `assembly/subgroup.ts`
 * explains the subgroup test.
 */
import { assert } from '../../base/assert.ts'
import { COORDINATES_BYTES } from '../coordinates.ts'
import { POINT_BYTES } from '../group.ts'
import { GOOD_POINT, MALFORMED_POINT, OUTSIDE_SUBGROUP, type PointValidity } from '../point-validity.ts'
import { POINTS_AT_ONCE } from './limits.ts'
import type { KernelMemory } from './memory.ts'

export function checkPoints(memory: KernelMemory, encoded: Uint8Array): readonly PointValidity[] {
  assert(encoded.length % POINT_BYTES === 0, 'every point has 32 bytes')
  const verdicts: PointValidity[] = []
  for (let at = 0; at < encoded.length; at += POINTS_AT_ONCE * POINT_BYTES) {
    memory.release()
    for (const validity of decodeChecked(memory, encoded.subarray(at, at + POINTS_AT_ONCE * POINT_BYTES))
      .verdicts)
      verdicts.push(validity)
  }
  return verdicts
}

export function computeCoordinates(memory: KernelMemory, encoded: Uint8Array): Uint8Array | undefined {
  const { functions, sizes } = memory
  assert(encoded.length % POINT_BYTES === 0, 'every point has 32 bytes')
  const count = encoded.length / POINT_BYTES

  memory.release()
  const pairs = memory.reserve(Math.ceil(count / 2) * sizes.point)
  const flags = memory.reserve(count)
  functions.decode(pairs, flags, memory.put(encoded), count)
  if (memory.read(flags, count).some((flag) => flag !== 0)) return undefined

  const coordinates = memory.reserve(count * COORDINATES_BYTES)
  functions.writeAffine(coordinates, pairs, count)
  return memory.read(coordinates, count * COORDINATES_BYTES)
}

/**
 * Decodes points to pairs with Z = 1 in the kernel's memory, and returns the pairs' address and each point's
 * check result.
 */
export function decodeChecked(
  memory: KernelMemory,
  encoded: Uint8Array,
): { readonly pairs: number; readonly verdicts: readonly PointValidity[] } {
  const { functions, sizes } = memory
  const count = encoded.length / POINT_BYTES
  const pairCount = Math.ceil(count / 2)
  const pairs = memory.reserve(pairCount * sizes.point)
  const flags = memory.reserve(count)
  const results = memory.reserve(pairCount)

  functions.decode(pairs, flags, memory.put(encoded), count)
  functions.checkSubgroup(results, pairs, pairCount)
  const malformed = memory.read(flags, count)
  const inside = memory.read(results, pairCount)
  const verdicts = Array.from({ length: count }, (_, i) => validityOf(malformed[i]!, inside[i >> 1]!, i & 1))
  return { pairs, verdicts }
}

/**
 * Converts the kernel's flags for a decoded point to a `PointValidity`. `flag` is non-zero if the point is
 * malformed. `inside` has one bit per lane, set if that lane's point is in the subgroup.
 */
export function validityOf(flag: number, inside: number, lane: number): PointValidity {
  if (flag !== 0) return MALFORMED_POINT
  return (inside & (1 << lane)) !== 0 ? GOOD_POINT : OUTSIDE_SUBGROUP
}
