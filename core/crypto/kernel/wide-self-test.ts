/**
 * Runs a self-test of the wide kernel's `combine` function. `core/crypto/self-test.ts` tests the other
 * functions. The results are hashed and compared with a fixed hash; a unit test checks that BigInt arithmetic
 * gives that hash too.
 */
import { bigEndian } from '../../base/bytes.ts'
import { sha256Hex } from '../../base/sha256.ts'
import { GENERATOR, modOrder, POINT_BYTES, SCALAR_BYTES, writeCoordinates } from '../group.ts'
import { sha256 } from '../hash.ts'
import type { KernelMemory } from './memory.ts'
import type { FixedBaseTables } from './tables.ts'
import { combine } from './wide-commitments.ts'

/** The expected SHA-256 of the encoded results. */
export const RIGHT_COMBINATIONS = '6570ef4d114e768c14b7d0e04fda63a9ddf91222d9fafb7ae5e2c66cc87282fe'
/**
 * The number of combinations in each of the test's two calls. The first call has groups of one, and the
 * second has groups of two. Both have enough groups to fill all lanes.
 */
export const COMBINATIONS: readonly [number, number] = [4, 8]
export const SCALARS: readonly bigint[] = [0, 1, 2, 3, 4].map((i) =>
  modOrder(bigEndian(sha256(`psephos wide self-test ${i}`))),
)

/**
 * Whether `combine` computes its combinations correctly. The fixed pair is always (g, g). In the first call,
 * Q is (g, g) too, and there is no shift. In the second call, each result of the first call is the Q of one
 * group.
 */
export function combinesRightly(memory: KernelMemory, tables: FixedBaseTables): boolean {
  const { functions, sizes } = memory
  memory.release()
  const [first, second] = COMBINATIONS
  const count = first + second
  const generators = memory.reserve(sizes.point)
  const results = memory.reserve(count * sizes.point)
  const scalars = memory.reserve(SCALARS.length * SCALAR_BYTES)
  const zero = memory.put(new Uint8Array(SCALAR_BYTES))
  for (const [i, scalar] of SCALARS.entries()) memory.writeScalar(scalars + i * SCALAR_BYTES, scalar)
  functions.readExtended(generators, memory.put(writeCoordinates([GENERATOR, GENERATOR])), 2)

  const scalar = (number: number): number => scalars + (number % SCALARS.length) * SCALAR_BYTES
  const list = Array.from({ length: count }, (_, i) => {
    const q = i < first ? generators : results + ((i - first) >> 1) * sizes.point
    const shift = i < first ? zero : scalar(i + 4)
    return [results + i * sizes.point, scalar(i), scalar(i + 1), q, scalar(i + 2), scalar(i + 3), shift]
  })

  const encoded = memory.reserve(2 * count * POINT_BYTES)
  try {
    combine(memory, tables.generator(), list.slice(0, first).flat(), 1)
    combine(memory, tables.generator(), list.slice(first).flat(), 2)
    functions.normalise(results, count, memory.reserve(count * sizes.field))
    functions.encode(encoded, results, 2 * count)
  } catch {
    return false
  }
  return sha256Hex(memory.view(encoded, 2 * count * POINT_BYTES)) === RIGHT_COMBINATIONS
}
