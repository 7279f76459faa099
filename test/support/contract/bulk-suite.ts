/**
 * The contract of `BulkArithmetic`. The points are known multiples of g, so noble gives each sum with one
 * product.
 */
import { strict as assert } from 'node:assert'
import type { BulkArithmetic } from '../../../core/crypto/arithmetic.ts'
import { encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import { encodePoints, GENERATOR, modOrder, multiply, ORDER, type Point } from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { MIN_SUBSET_PAIRS } from '../../../core/crypto/kernel/limits.ts'
import { memoize } from '../basics/memoize.ts'
import { TORSION_POINTS } from '../election/builders.ts'
import { aFlatRow, MALFORMED_POINTS, multiplesOfG, withAdded, withWord } from '../election/flat-rows.ts'

/** Each implementation gets the same rows, and none may change them. */
const rowOf = memoize(String, (count: number) => aFlatRow(count))

const EDGES = [ORDER - 1n, 0n, 2n ** 252n, 2n ** 252n - 1n, 1n, 1n, 2n ** 127n]
export const someScalars = (length: number): readonly bigint[] =>
  Array.from({ length }, (_, i) => EDGES[i] ?? hashToScalar(`${i}`))
export const timesG = (scalar: bigint): Point => multiply(GENERATOR, modOrder(scalar))

/** Tests an implementation with lists of up to `longest` pairs. */
export function bulkSuite(
  title: string,
  bulk: () => BulkArithmetic,
  longest: number = MIN_SUBSET_PAIRS,
): void {
  describe(`bulk operations: ${title}`, () => {
    it('add up multiples, with a scalar for each pair or for each point', () => {
      for (const count of [0, 1, longest]) checkSums(bulk(), count)
    })

    it('T06 refuse points outside the subgroup, also if their components of small order cancel', () => {
      for (const count of [3, longest]) {
        const [pairs, zeros] = [rowOf(count), [Array(count).fill(0n)]]
        for (const [first, second, torsion] of [
          [0, 2, 4],
          [2 * count - 1, 1, 2],
          [2, 3, 1],
        ] as const) {
          const one = withAdded(pairs, first, TORSION_POINTS[torsion]!)
          for (const wrong of [one, withAdded(one, second, TORSION_POINTS[8 - torsion]!)])
            assert.equal(bulk().sumsOfPairs(wrong, zeros, 'subgroup'), undefined)
        }
      }
    })

    it('find malformed points', () => {
      for (const point of MALFORMED_POINTS) {
        const pair = withWord(withAdded(aFlatRow(1), 0, TORSION_POINTS[1]!), 1, point)
        assert.deepEqual(bulk().areOnCurve(pair), [true, false])
        assert.equal(bulk().sumsOfPairs(pair, [[0n]], 'curve'), undefined)
      }
    })

    it('add weighted rows, and compute quarters', () => {
      const points = multiplesOfG(3)
      const times = (factor: bigint): readonly Point[] => [1n, 2n, 3n].map((k) => timesG(k * factor))
      const rows = [1n, -3n, 0n, ORDER / 3n].map((weight) => ({ points, weight }))
      assert.deepEqual(bulk().addRows(rows), encodePoints(times(ORDER / 3n - 2n)))
      assert.deepEqual(
        bulk().quarters(points),
        [0n, 64n, 128n, 192n].map((bits) => encodeCoordinates(times(1n << bits))),
      )
    })
  })
}

export function checkSums(bulk: BulkArithmetic, count: number): void {
  const [together, apart] = [someScalars(count), someScalars(2 * count)]
  const expected = [together.flatMap((k) => [k, k]), apart].flatMap((list) =>
    [0, 1].map((half) =>
      timesG(list.reduce((sum, k, i) => (i % 2 === half ? sum + k * BigInt(i + 1) : sum), 0n)),
    ),
  )
  const sums = bulk.sumsOfPairs(rowOf(count), [together, apart], 'subgroup')
  assert.deepEqual(encodePoints(sums?.flat() ?? []), encodePoints(expected))
}
