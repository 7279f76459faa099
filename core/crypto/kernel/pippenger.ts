/**
 * Computes one sum of many multiples of encoded points on the kernel, by Pippenger's bucket method. Two
 * neighbouring points form a pair, but each point has its own scalar.
 */
import { assert } from '../../base/assert.ts'
import { IDENTITY, ORDER, POINT_BYTES, type Point, pointFromCoordinates, SCALAR_BYTES } from '../group.ts'
import { MAX_BATCH_POINTS } from '../limits.ts'
import { digitBits } from '../weights.ts'
import type { KernelMemory } from './memory.ts'

/** Bytes of scratch space that the kernel's `sumOfMultiples` needs for each pair. */
const LISTED_BYTES = 4

/**
 * Computes [k1]P1 + [k2]P2 + ..., in chunks that fit into the kernel's memory. Returns undefined if a point
 * is not on the curve.
 */
export function sumOfMultiples(
  memory: KernelMemory,
  encoded: Uint8Array,
  scalars: readonly bigint[],
): Point | undefined {
  assert(encoded.length === scalars.length * POINT_BYTES, 'every point has 32 bytes and a scalar')
  let sum = IDENTITY
  for (let from = 0; from < scalars.length; from += MAX_BATCH_POINTS) {
    const to = Math.min(from + MAX_BATCH_POINTS, scalars.length)
    const part = sumChunk(
      memory,
      encoded.subarray(from * POINT_BYTES, to * POINT_BYTES),
      scalars.slice(from, to),
    )
    if (part === undefined) return undefined
    sum = sum.add(part)
  }
  return sum
}

function sumChunk(memory: KernelMemory, encoded: Uint8Array, factors: readonly bigint[]): Point | undefined {
  const { functions, sizes } = memory
  const count = Math.ceil(factors.length / 2)
  memory.release()
  const sum = memory.reserve(sizes.point)
  const second = memory.reserve(sizes.point)
  const pairs = memory.reserve(count * sizes.point)
  const flags = memory.reserve(2 * count)
  functions.decode(pairs, flags, memory.put(encoded), factors.length)
  if (memory.view(flags, factors.length).some((flag) => flag !== 0)) return undefined

  const addends = memory.reserve(count * sizes.affineAddend)
  functions.arrangePoints(addends, pairs, count)
  const scalars = memory.reserve(2 * count * SCALAR_BYTES)
  for (let i = 0; i < 2 * count; i++) {
    const factor = factors[i] ?? 0n
    assert(factor >= 0n && factor < ORDER, 'a scalar is reduced modulo the order')
    memory.writeScalar(scalars + i * SCALAR_BYTES, factor)
  }

  const list = memory.reserve(count * LISTED_BYTES)
  functions.sumOfMultiples(sum, addends, scalars, count, count, digitBits(count), list)
  functions.spreadPoint(second, sum, 1)
  functions.addPoint(sum, sum, second)
  return pointFromCoordinates(memory.readCoordinates(sum, 1))
}
