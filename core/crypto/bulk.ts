/**
 * Chooses the operations on lists of PUBLIC points, and implements them for short lists and without a kernel.
 */
import { assert } from '../base/assert.ts'
import { concat, concatAll } from '../base/bytes.ts'
import type { BulkArithmetic, GroupArithmetic, PairSums, WeightedPoints } from './arithmetic.ts'
import { encodeCoordinates } from './coordinates.ts'
import { encodePoint, encodePoints, IDENTITY, POINT_BYTES, type Point } from './group.ts'
import { MIN_BULK_LENGTH } from './limits.ts'
import { GOOD_POINT, MALFORMED_POINT } from './point-validity.ts'
import { arithmetic } from './points.ts'

/** Returns the fastest implementation for lists of this length. All implementations give the same results. */
export function bulkFor(length: number): BulkArithmetic {
  const by = arithmetic()
  return length >= MIN_BULK_LENGTH && by.bulk !== undefined ? by.bulk : createPlainBulk(by)
}

/** Computes [k1]P1 + [k2]P2 + ... Returns undefined unless all points are `within` that set. */
export function sumOfPoints(
  points: Uint8Array,
  scalars: readonly bigint[],
  within: 'curve' | 'subgroup',
): Point | undefined {
  if (scalars.length % 2 === 1)
    return sumOfPoints(concat(points, encodePoint(IDENTITY)), [...scalars, 0n], within)
  const sums = bulkFor(scalars.length / 2).sumsOfPairs(points, [scalars], within)?.[0]
  return sums?.[0].add(sums[1])
}

/** Implements the bulk operations with the ordinary ones, which check each point by itself. */
export function createPlainBulk(by: GroupArithmetic): BulkArithmetic {
  const addUpRows = (rows: readonly WeightedPoints[]): readonly Point[] => {
    const sums = by.addWeighted(Array(rows[0]!.points.length / POINT_BYTES).fill(IDENTITY), rows)
    assert(sums !== undefined, 'the points of rows are on the curve')
    return sums
  }

  return {
    sumsOfPairs: (pairs, lists, within) => {
      if (within === 'subgroup' && by.check(pairs).some((validity) => validity !== GOOD_POINT))
        return undefined

      const length = pairs.length / (2 * POINT_BYTES)
      const pointAt = (i: number): Uint8Array => pairs.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES)
      const sums = lists.map((list): PairSums | undefined => {
        const [first, second] = [0, 1].map((half) =>
          by.sumOfMultiples(
            concatAll(Array.from({ length }, (_, i) => pointAt(2 * i + half))),
            list.length === length ? list : list.filter((_, i) => i % 2 === half),
          ),
        )
        return first && second && [first, second]
      })
      return sums.every((sum) => sum !== undefined) ? sums : undefined
    },
    areOnCurve: (points) => by.check(points).map((validity) => validity !== MALFORMED_POINT),
    addRows: (rows) => encodePoints(addUpRows(rows)),
    quarters: (points) =>
      [0n, 64n, 128n, 192n].map((bits) => encodeCoordinates(addUpRows([{ points, weight: 1n << bits }]))),
  }
}
