/** Implements the `BulkArithmetic` operations on the kernel. */

import { assert } from '../../base/assert.ts'
import { sha256Hex, writeSha256 } from '../../base/sha256.ts'
import type { BulkArithmetic, PairSums, WeightedPoints } from '../arithmetic.ts'
import { COORDINATES_BYTES } from '../coordinates.ts'
import { ORDER, POINT_BYTES, pointFromCoordinates, SCALAR_BYTES } from '../group.ts'
import { MAX_BULK_PAIRS } from '../limits.ts'
import { MIN_SUBSET_PAIRS } from './limits.ts'
import type { KernelMemory } from './memory.ts'
import { computeFromEighths } from './sums.ts'

const HASH_BYTES = 32
const SUBSETS = 128
/** The result of `checkSubgroup` for a pair with both points in the subgroup. */
const BOTH_INSIDE = 3

export function createKernelBulk(memory: KernelMemory): BulkArithmetic {
  const { functions, sizes } = memory
  return {
    sumsOfPairs: (encoded, lists, within, eighths) => {
      memory.release()
      const { pairs, count, flags } = guessPairs(memory, encoded, eighths) ?? decodePairs(memory, encoded)
      if (flags.some((flag) => flag !== 0)) return undefined

      const addends = memory.reserve(count * sizes.affineAddend)
      functions.arrangePoints(addends, pairs, count)
      if (within === 'subgroup') {
        const isInside =
          count < MIN_SUBSET_PAIRS || memory.kind === 'wide'
            ? areInSubgroup(memory, pairs, count)
            : areInSubgroup(memory, sumSubsets(memory, encoded, addends, count), SUBSETS)
        if (!isInside) return undefined
      }

      return lists.map((list) => sumPairs(memory, addends, count, list))
    },
    areOnCurve: (points) => {
      memory.release()
      return Array.from(decodePairs(memory, points).flags, (flag) => flag === 0)
    },
    addRows: (rows) => addRows(memory, rows),
    quarters: (points) => {
      memory.release()
      const { pairs, count, flags } = decodePairs(memory, points)
      assert(
        flags.every((flag) => flag === 0),
        'points to multiply are on the curve',
      )
      return [0, 1, 2, 3].map((quarter) => {
        if (quarter > 0)
          for (let at = pairs; at < pairs + count * sizes.point; at += sizes.point)
            functions.doubleRepeatedly(at, at, 64)
        return memory.readCoordinates(pairs, flags.length)
      })
    },
  }
}

/** Decodes points to `count` pairs. A point's flag is 0 if the point is canonical and on the curve. */
function decodePairs(
  memory: KernelMemory,
  encoded: Uint8Array,
): { readonly pairs: number; readonly count: number; readonly flags: Uint8Array } {
  const points = encoded.length / POINT_BYTES
  assert(Number.isInteger(points) && points <= 2 * MAX_BULK_PAIRS, 'a list of points fits into the kernel')
  const count = Math.ceil(points / 2)
  const pairs = memory.reserve(count * memory.sizes.point)
  const flags = memory.reserve(2 * count)
  memory.functions.decode(pairs, flags, memory.put(encoded), points)
  return { pairs, count, flags: memory.read(flags, points) }
}

/** Like {@link decodePairs}, but faster. Undefined unless `eighths` belong to exactly these points. */
function guessPairs(
  memory: KernelMemory,
  points: Uint8Array,
  eighths: Uint8Array | undefined,
): ReturnType<typeof decodePairs> | undefined {
  const count = points.length / (2 * POINT_BYTES)
  if (!Number.isInteger(count) || eighths?.length !== 2 * count * COORDINATES_BYTES) return undefined
  const { pairs, encodings } = computeFromEighths(memory, 2 * count, [{ points, weight: 1n, eighths }])
  const isSame = memory.functions.isSameText(memory.put(points), encodings, points.length) !== 0
  return isSame ? { pairs, count, flags: new Uint8Array() } : undefined
}

function areInSubgroup(memory: KernelMemory, pairs: number, count: number): boolean {
  const results = memory.reserve(count)
  memory.functions.checkSubgroup(results, pairs, count)
  return memory.view(results, count).every((result) => result === BOTH_INSIDE)
}

/**
 * Adds up 128 random subsets of the pairs, and returns the address of the sums. If a point is outside the
 * subgroup, a sum with it and the same sum without it cannot both be inside. So all sums are inside with
 * probability at most 2^-128, whatever the other points are (the random subset test of Bellare, Garay and
 * Rabin 1998). A hash of all points chooses the subsets.
 */
function sumSubsets(memory: KernelMemory, encoded: Uint8Array, addends: number, count: number): number {
  const { functions, sizes } = memory
  const sums = memory.reserve(SUBSETS * sizes.point)
  const buckets = memory.reserve(256 * sizes.point)
  const labels = memory.put(deriveSubsetLabels(encoded))
  for (let round = 0; round < SUBSETS / 8; round++)
    functions.sumsOfSubsets(sums + 8 * round * sizes.point, addends, labels + round * count, count, buckets)
  functions.normalise(sums, SUBSETS, memory.reserve(SUBSETS * sizes.field))
  return sums
}

/** Derives one bit for each subset and each of these encoded pairs. */
export function deriveSubsetLabels(pairs: Uint8Array): Uint8Array {
  const seed = sha256Hex(pairs)
  const hashes = Math.ceil(((pairs.length / (2 * POINT_BYTES)) * SUBSETS) / (8 * HASH_BYTES))
  const labels = new Uint8Array(hashes * HASH_BYTES)
  for (let i = 0; i < hashes; i++) writeSha256(labels, i * HASH_BYTES, `psephos subsets|${seed}|${i}`)
  return labels
}

function sumPairs(memory: KernelMemory, addends: number, count: number, list: readonly bigint[]): PairSums {
  const { functions, sizes } = memory
  const isApart = list.length !== count
  assert(!isApart || list.length === 2 * count, 'each pair or each point has a scalar')
  const sum = memory.reserve(sizes.point)
  const scalars = memory.reserve(list.length * SCALAR_BYTES)
  for (const [i, scalar] of list.entries()) {
    assert(scalar >= 0n && scalar < ORDER, 'a scalar is reduced modulo the order')
    memory.writeScalar(scalars + i * SCALAR_BYTES, scalar)
  }

  if (memory.kind === 'wide')
    functions.sumOfMultiples(sum, addends, scalars, isApart ? count : 0, count, 8, memory.reserve(4 * count))
  else {
    // The fewest additions are needed with about 16 pairs in a bucket.
    const width = Math.max(4, Math.round(Math.log2(count)) - 3)
    const buckets = memory.reserve((2 ** (width - 1) + 1) * sizes.point)
    functions.sumOfMany(sum, addends, scalars, isApart ? 1 : 0, count, width, buckets)
  }

  const coordinates = memory.readCoordinates(sum, 2)
  return [pointFromCoordinates(coordinates), pointFromCoordinates(coordinates.subarray(COORDINATES_BYTES))]
}

function addRows(memory: KernelMemory, rows: readonly WeightedPoints[]): Uint8Array {
  const { functions, sizes } = memory
  memory.release()
  const { length } = rows[0]!.points
  const count = Math.ceil(length / POINT_BYTES / 2)
  const sums = memory.reserve(count * sizes.point)
  const scalar = memory.reserve(SCALAR_BYTES)
  for (let i = 0; i < count; i++) functions.setNeutral(sums + i * sizes.point)

  const mark = memory.mark()
  for (const { points, weight } of rows) {
    assert(points.length === length, 'a row has a point for each sum')
    assert(-ORDER < weight && weight < ORDER, 'a weight is less than the order')
    const { pairs, flags } = decodePairs(memory, points)
    assert(
      flags.every((flag) => flag === 0),
      'the points of rows are on the curve',
    )
    memory.writeScalar(scalar, weight < 0n ? -weight : weight)
    functions.addMultiples(sums, pairs, count, scalar, weight < 0n ? 1 : 0)
    memory.releaseTo(mark)
  }

  return memory.readEncodings(sums, length / POINT_BYTES)
}
