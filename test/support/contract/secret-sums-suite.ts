/** What the adapters of `SecretSums` promise, compared with double and add on noble's points. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import {
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  ORDER,
  type Point,
  precompute,
} from '../../../core/crypto/group.ts'
import type { SecretSum, SecretSums } from '../../../core/crypto/plain-secrets.ts'
import { runsByDepth } from '../basics/depth.ts'

/** Scalars whose digits are all 0, the largest, the smallest, or carry to the end. */
const EXTREMES: readonly bigint[] = [
  0n,
  1n,
  2n,
  7n,
  8n,
  15n,
  16n,
  17n,
  31n,
  32n,
  2n ** 128n,
  2n ** 252n - 1n,
  2n ** 252n,
  ORDER - 1n,
  ORDER - 2n,
  ORDER - 16n,
  ORDER / 2n,
  ORDER / 2n + 1n,
  // Every digit of 4 or 5 bits is half of its base, one less, or full.
  ...['8', '7', 'f'].map((digit) => BigInt(`0x0${digit.repeat(63)}`)),
  ...['10000', '01111', '11111'].map((digit) => BigInt(`0b${digit.repeat(50)}`)),
]

const scalar = fc.oneof(fc.constantFrom(...EXTREMES), fc.bigInt({ min: 0n, max: ORDER - 1n }))
/** A point and its logarithm: the generator, a key with tables, any other point, or the neutral element. */
const base = fc.oneof(
  fc.constant([GENERATOR, 1n] as const),
  fc.constantFrom(3n, 5n, ORDER - 1n).map((k) => [KEYS.get(k)!, k] as const),
  fc.bigInt({ min: 1n, max: ORDER - 1n }).map((k) => [multiply(GENERATOR, k), k] as const),
  fc.constant([IDENTITY, 0n] as const),
)
const KEYS: ReadonlyMap<bigint, Point> = new Map(
  [3n, 5n, ORDER - 1n].map((k) => [k, precompute(multiply(GENERATOR, k))]),
)

export function secretSumsSuite(name: string, create: () => SecretSums): void {
  describe(`sums of secret multiples ${name}`, () => {
    const sumsOf: SecretSums = (sums) => create()(sums)

    it('are those of public scalars, for any scalars, points and number of terms', async () => {
      await fc.assert(
        fc.property(
          fc.array(fc.array(fc.tuple(base, scalar), { maxLength: 6 }), { maxLength: 5 }),
          (cases) => {
            const sums = cases.map((terms): SecretSum => terms.map(([[point], k]) => [point, k]))
            const expected = cases.map((terms) =>
              multiply(GENERATOR, modOrder(terms.reduce((sum, [[, log], k]) => sum + log * k, 0n))),
            )
            const found = sumsOf(sums)
            assert.equal(found.length, expected.length)
            for (const [i, point] of found.entries()) assert.ok(point.equals(expected[i]!))
          },
        ),
        { numRuns: runsByDepth(60) },
      )
    })

    it('are right for every extreme scalar, of a fixed and of any other point', () => {
      const other = multiply(GENERATOR, 11n)
      const points = sumsOf(EXTREMES.flatMap((k): SecretSum[] => [[[GENERATOR, k]], [[other, k]]]))
      for (const [i, k] of EXTREMES.entries()) {
        assert.ok(points[2 * i]!.equals(multiply(GENERATOR, k)), `[${k}]`)
        assert.ok(points[2 * i + 1]!.equals(multiply(other, k)), `[${k}]`)
      }
    })

    it('refuse scalars that are not reduced, and work again afterwards', () => {
      for (const wrong of [ORDER, -1n]) assert.throws(() => sumsOf([[[GENERATOR, wrong]]]), /reduced/)
      assert.ok(sumsOf([[[GENERATOR, 1n]]])[0]!.equals(GENERATOR))
    })
  })
}
