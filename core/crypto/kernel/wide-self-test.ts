/**
 * Runs a self-test of the wide kernel's `combine` function. `core/crypto/self-test.ts` tests the other
 * functions. The results are hashed and compared with a fixed hash; a unit test checks that BigInt arithmetic
 * gives that hash too.
 */
import { bigEndian, sha256Hex } from '../../base/index.ts'
import { GENERATOR, modOrder, POINT_BYTES, writeCoordinates } from '../group.ts'
import { sha256 } from '../hash.ts'
import type { KernelMemory } from './memory.ts'
import { combine } from './wide-commitments.ts'

/** The expected SHA-256 of the encoded results. */
export const RIGHT_COMBINATIONS = '784e762bbc7c9963535fe28d023b757bf219806c2e5be0e0d29d5855a6719a6d'
/**
 * The number of combinations in each of the test's two calls. The first call has just enough to fill all
 * lanes. The second call has enough to reach the code that builds a shared table of P's multiples
 * (`wide/combination.h`).
 */
export const COMBINATIONS: readonly [number, number] = [4, 16]
export const SCALARS: readonly bigint[] = [0, 1, 2, 3, 4].map((i) =>
  modOrder(bigEndian(sha256(`psephos wide self-test ${i}`))),
)
const SCALAR_BYTES = 32

/**
 * Whether `combine` computes [a]P + [b]Q correctly. P is always (g, g). In the first call, Q is (g, g) too.
 * In the second call, Q is the first result of the first call.
 */
export function combinesRightly(memory: KernelMemory): boolean {
  const { functions, sizes } = memory
  memory.release()
  const count = COMBINATIONS[0] + COMBINATIONS[1]
  const [generators, results] = [memory.reserve(sizes.point), memory.reserve(count * sizes.point)]
  const scalars = memory.reserve(SCALARS.length * SCALAR_BYTES)
  for (const [i, scalar] of SCALARS.entries()) memory.writeScalar(scalars + i * SCALAR_BYTES, scalar)
  functions.readExtended(generators, memory.put(writeCoordinates([GENERATOR, GENERATOR])), 2)
  const scalar = (number: number): number => scalars + (number % SCALARS.length) * SCALAR_BYTES
  const listOf = (from: number, to: number, q: number): readonly number[] =>
    Array.from({ length: to - from }, (_, i) => from + i).flatMap((i) => {
      return [
        results + i * sizes.point,
        generators,
        scalar(i),
        scalar(i + 1),
        q,
        scalar(i + 2),
        scalar(i + 3),
      ]
    })
  const encoded = memory.reserve(2 * count * POINT_BYTES)
  try {
    combine(memory, listOf(0, COMBINATIONS[0], generators))
    combine(memory, listOf(COMBINATIONS[0], count, results))
    functions.normalise(results, count, memory.reserve(count * sizes.field))
    functions.encode(encoded, results, 2 * count)
  } catch {
    return false
  }
  return sha256Hex(memory.view(encoded, 2 * count * POINT_BYTES)) === RIGHT_COMBINATIONS
}
