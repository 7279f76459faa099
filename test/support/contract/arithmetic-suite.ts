/** What every Arithmetic does, told by noble's points. An adapter runs this. */
import { strict as assert } from 'node:assert'
import { ed25519 } from '@noble/curves/ed25519.js'
import * as fc from 'fast-check'
import { concatAll, toBigEndian, toHex } from '../../../core/base/bytes.ts'
import type { CiphertextGroup, GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import { encodePoint, GENERATOR, IDENTITY, modOrder, ORDER, type Point } from '../../../core/crypto/group.ts'
import { MAX_SHARED_LOGARITHM } from '../../../core/crypto/kernel/limits.ts'
import { MAX_LOGARITHM } from '../../../core/crypto/limits.ts'
import {
  GOOD_POINT,
  MALFORMED_POINT,
  OUTSIDE_SUBGROUP,
  type PointValidity,
} from '../../../core/crypto/point-validity.ts'
import { byDepth } from '../basics/depth.ts'
import { memoize } from '../basics/memoize.ts'
import { TORSION_POINTS } from '../election/builders.ts'
import { aSpoiler } from '../election/spoiler.ts'

const P = 2n ** 255n - 19n

// ---- noble's answers, one thing after the other --------------------------------------------------------------------------
// Each adapter gets the same cases, so the answers are kept.
/** [2^i]G. Tests multiply the generator most often. */
const doublings: Point[] = [GENERATOR]
while (doublings.length < 256) doublings.push(doublings.at(-1)!.double())

/** [k]P by double and add, also for points outside the subgroup. */
export const times: (point: Point, scalar: bigint) => Point = memoize(
  ({ X, Y, Z }, scalar) => [X, Y, Z, scalar].map((number) => number.toString(16)).join(),
  doubleAndAdd,
)
function doubleAndAdd(point: Point, scalar: bigint): Point {
  let sum: Point = ed25519.Point.ZERO
  let power = point
  for (const [i, bit] of [...scalar.toString(2)].reverse().entries()) {
    if (i > 0) power = point === GENERATOR ? doublings[i]! : power.double()
    if (bit === '1') sum = sum.add(power)
  }
  return sum
}
const verdictOf = memoize(toHex, (encoded: Uint8Array): PointValidity => {
  try {
    const point = ed25519.Point.fromBytes(Uint8Array.from(encoded).reverse(), false)
    return point.isTorsionFree() ? GOOD_POINT : OUTSIDE_SUBGROUP
  } catch {
    return MALFORMED_POINT
  }
})
function pointOf(encoded: Uint8Array): Point {
  return ed25519.Point.fromBytes(Uint8Array.from(encoded).reverse(), false)
}

// ---- what the arithmetics are asked about --------------------------------------------------------------------------------
const EDGE_SCALARS = [
  0n,
  1n,
  2n,
  7n,
  8n,
  9n,
  63n,
  64n,
  65n,
  127n,
  128n,
  2n ** 251n,
  2n ** 252n,
  ORDER - 1n,
  ORDER - 64n,
]
const scalar = fc.oneof(fc.constantFrom(...EDGE_SCALARS), fc.bigInt({ min: 0n, max: ORDER - 1n }))
const good = scalar.map((k) => times(GENERATOR, k))
const anyPoint = fc.oneof(
  good,
  fc.tuple(good, fc.constantFrom(...TORSION_POINTS)).map(([point, torsion]) => point.add(torsion)),
)
const edgeNumber = fc
  .oneof(
    fc.bigInt({ min: 0n, max: 40n }),
    fc.bigInt({ min: P - 40n, max: P + 18n }),
    fc.constantFrom(2n ** 254n, 2n ** 255n - 1n, (P - 1n) / 2n),
  )
  .chain((y) => fc.boolean().map((hasSign) => toBigEndian(y + (hasSign ? 2n ** 255n : 0n), 32)))
const anyEncoding = fc.oneof(
  anyPoint.map(encodePoint),
  edgeNumber,
  fc.uint8Array({ minLength: 32, maxLength: 32 }),
)

/**
 * Declares the suite for one adapter; `create` is called when its tests run. In a deep run, a property has
 * so many runs, times `share`.
 */
export function arithmeticSuite(name: string, create: () => GroupArithmetic, share = 1): void {
  const runs = (count: number) => ({ numRuns: Math.max(3, Math.ceil(count * share * byDepth(1 / 3, 1))) })
  describe(`the arithmetic ${name}`, () => {
    let arithmetic: GroupArithmetic
    before(() => {
      arithmetic = create()
    })

    it('finds of sent points what noble finds: canonical, on the curve, in the subgroup', async () => {
      await fc.assert(
        fc.property(fc.array(anyEncoding, { maxLength: 5 }), (encodings) => {
          assert.deepEqual(arithmetic.check(concatAll(encodings)), encodings.map(verdictOf))
        }),
        runs(60),
      )
    })

    it('decodes a point to the same point, or says why not', async () => {
      await fc.assert(
        fc.property(anyEncoding, (encoded) => {
          const point = arithmetic.decode(encoded)
          const verdict = verdictOf(encoded)
          if (verdict === GOOD_POINT) assert.ok(typeof point !== 'string' && point.equals(pointOf(encoded)))
          else assert.equal(point, verdict === MALFORMED_POINT ? 'malformed' : 'outside')
        }),
        runs(60),
      )
    })

    it('has the coordinates of encoded points of the curve, and none where one is not one of them', async () => {
      await fc.assert(
        fc.property(fc.array(anyEncoding, { maxLength: 5 }), (some) => {
          const isBad = some.some((encoded) => verdictOf(encoded) === MALFORMED_POINT)
          const expected = isBad ? undefined : encodeCoordinates(some.map(pointOf))
          assert.deepEqual(arithmetic.coordinates(concatAll(some)), expected)
        }),
        runs(60),
      )
    })

    it('T06 finds each of the seven components of small order, on any point', () => {
      const point = times(GENERATOR, 123_456_789n)
      for (const base of [point, IDENTITY]) {
        const encoded = concatAll(TORSION_POINTS.map((torsion) => encodePoint(base.add(torsion))))
        assert.deepEqual(arithmetic.check(encoded), [0, 2, 2, 2, 2, 2, 2, 2])
      }
    })

    it('sums multiples, of the generator and of others, equal and opposite ones too', async () => {
      await fc.assert(
        fc.property(fc.array(fc.tuple(anyPoint, scalar), { maxLength: 5 }), scalar, (others, k) => {
          const terms = [...others, [GENERATOR, k] as const]
          for (const more of [
            terms,
            [...terms, ...terms.map(([point, s]) => [point.negate(), s] as const)],
          ]) {
            const expected = more.map(([point, s]) => times(point, s)).reduce((a, b) => a.add(b), IDENTITY)
            assert.ok(arithmetic.combination(more).equals(expected))
          }
        }),
        runs(20),
      )
      assert.ok(arithmetic.combination([]).is0())
    })

    it('sums multiples of encoded points, and does not where one is not on the curve', async () => {
      await fc.assert(
        fc.property(fc.array(fc.tuple(anyPoint, scalar), { maxLength: 7 }), (terms) => {
          const encoded = concatAll(terms.map(([point]) => encodePoint(point)))
          const expected = terms.map(([point, k]) => times(point, k)).reduce((a, b) => a.add(b), IDENTITY)
          const scalars = terms.map(([, k]) => k)
          assert.ok(arithmetic.sumOfMultiples(encoded, scalars)?.equals(expected))
          const bad = concatAll([encoded, new Uint8Array(32).fill(255)])
          assert.equal(arithmetic.sumOfMultiples(bad, [...scalars, 0n]), undefined)
        }),
        runs(20),
      )
      assert.throws(() => arithmetic.sumOfMultiples(new Uint8Array(32), []), /a scalar/)
    })

    it('recomputes the commitments of proofs about powers', async () => {
      const statement = fc.record({
        base: anyEncoding,
        power: anyEncoding,
        challenge: scalar,
        response: scalar,
      })
      await fc.assert(
        fc.property(good, fc.array(statement, { maxLength: 5 }), (key, statements) => {
          const expected = statements.map(({ base, power, challenge, response }) => {
            if (verdictOf(base) !== GOOD_POINT || verdictOf(power) !== GOOD_POINT) return ''
            const first = times(GENERATOR, response).add(times(key, challenge))
            const second = times(pointOf(base), response).add(times(pointOf(power), challenge))
            return toHex(concatAll([first, second].map(encodePoint)))
          })
          assert.deepEqual(arithmetic.powerCommitments(key, statements).map(toHex), expected)
        }),
        runs(30),
      )
    })

    it('recomputes the commitments of proofs of knowledge', async () => {
      const statement = fc.record({ point: anyEncoding, challenge: scalar, response: scalar })
      await fc.assert(
        fc.property(fc.array(statement, { maxLength: 5 }), (statements) => {
          const answers = arithmetic.schnorrCommitments(statements)
          for (const [i, { point, challenge, response }] of statements.entries()) {
            const { verdict, commitment } = answers[i]!
            assert.equal(verdict, verdictOf(point))
            if (verdict !== GOOD_POINT) {
              assert.equal(commitment.length, 0)
              continue
            }
            const expected = times(GENERATOR, response).add(times(pointOf(point), challenge))
            assert.equal(toHex(commitment), toHex(encodePoint(expected)))
          }
          assert.equal(answers.length, statements.length)
        }),
        runs(30),
      )
    })

    it('T06 agrees with noble on the subgroup for random points of all components', async () => {
      await fc.assert(
        fc.property(good, (point) => {
          const encoded = concatAll(TORSION_POINTS.map((torsion) => encodePoint(point.add(torsion))))
          assert.deepEqual(arithmetic.check(encoded), [0, 2, 2, 2, 2, 2, 2, 2])
        }),
        runs(100),
      )
    })

    const weight = fc
      .tuple(fc.oneof(scalar, fc.bigInt({ min: 0n, max: 2n ** 64n })), fc.boolean())
      .map(([size, isNegative]) => (isNegative ? -size : size))
    const rowsOf = (count: number): fc.Arbitrary<readonly { points: Point[]; weight: bigint }[]> =>
      fc.array(fc.record({ points: fc.array(anyPoint, { minLength: count, maxLength: count }), weight }), {
        maxLength: 4,
      })
    const encodedRow = ({ points, weight }: { points: readonly Point[]; weight: bigint }) => ({
      points: concatAll(points.map(encodePoint)),
      weight,
    })

    it('adds weighted points to sums, and takes them out, as noble does', async () => {
      const sumsAndRows = fc.nat(5).chain((count) =>
        fc.record({
          sums: fc.array(fc.oneof(anyPoint, fc.constant(IDENTITY)), { minLength: count, maxLength: count }),
          rows: rowsOf(count),
        }),
      )
      await fc.assert(
        fc.property(sumsAndRows, ({ sums, rows }) => {
          const answer = arithmetic.addWeighted(sums, rows.map(encodedRow))
          assert.ok(answer !== undefined && answer.length === sums.length)
          for (const [i, sum] of sums.entries()) {
            const expected = rows.reduce((total, { points, weight }) => {
              const multiple = times(points[i]!, weight < 0n ? -weight : weight)
              return weight < 0n ? total.subtract(multiple) : total.add(multiple)
            }, sum)
            assert.equal(toHex(encodePoint(answer[i]!)), toHex(encodePoint(expected)))
          }
          const opposite = rows.map(({ points, weight }) => encodedRow({ points, weight: -weight }))
          const back = arithmetic.addWeighted(answer, opposite)
          assert.ok(back?.every((point, i) => point.equals(sums[i]!)))
        }),
        runs(25),
      )
    })

    it('adds the same with right eighths of the points, with wrong ones, and with any bytes for them', () => {
      const eighths = [3n, 5n, 7n, 11n].map((scalar) => times(GENERATOR, scalar))
      const points = eighths.map((eighth) => times(eighth, 8n))
      const sums = points.map(() => GENERATOR)
      const right = encodeCoordinates(eighths)
      const offered = [
        right,
        encodeCoordinates(eighths.map((eighth, i) => eighth.add(TORSION_POINTS[i]!))),
        encodeCoordinates(eighths.toReversed()),
        encodeCoordinates(eighths.with(3, eighths[3]!.negate())),
        encodeCoordinates(points),
        right.with(200, right[200]! ^ 1),
        right.subarray(1),
        new Uint8Array(right.length),
        new Uint8Array(right.length).fill(255),
        undefined,
      ]
      // More rows than an adapter handles at once.
      const rows = Array.from({ length: 27 }, (_, i) =>
        offered.map((eighths) => ({ ...encodedRow({ points, weight: i % 3 === 0 ? -1n : 2n }), eighths })),
      ).flat()
      const total = rows.reduce((sum, { weight }) => sum + weight, 0n)
      const expected = points.map((point) => times(point, total).add(GENERATOR))
      assert.deepEqual(arithmetic.addWeighted(sums, rows)?.map(encodePoint), expected.map(encodePoint))
      const bad = { points: new Uint8Array(32 * points.length).fill(255), weight: 1n, eighths: right }
      assert.equal(arithmetic.addWeighted(sums, [bad]), undefined)
    })

    it('doubles what it adds to itself, and comes to the neutral element from the opposite', () => {
      const point = times(GENERATOR, 987_654_321n)
      const row = (weight: bigint) => [{ points: encodePoint(point), weight }]
      for (const weight of [1n, 2n, 3n, ORDER - 1n]) {
        const sum = times(point, weight)
        assert.ok(arithmetic.addWeighted([sum], row(weight))![0]!.equals(times(point, 2n * weight)))
        assert.ok(arithmetic.addWeighted([sum], row(-weight))![0]!.is0())
      }
      assert.ok(arithmetic.addWeighted([point], row(0n))![0]!.equals(point))
      const neutral = [{ points: encodePoint(IDENTITY), weight: 5n }]
      assert.ok(arithmetic.addWeighted([point], neutral)![0]!.equals(point))
      assert.ok(arithmetic.addWeighted([IDENTITY], neutral)![0]!.is0())
    })

    it('adds nothing where a point is not on the curve, and refuses rows and weights of other sizes', () => {
      const [point, bad] = [encodePoint(times(GENERATOR, 5n)), new Uint8Array(32).fill(255)]
      const sums = [GENERATOR, GENERATOR]
      const row = (first: Uint8Array, second: Uint8Array) => ({
        points: concatAll([first, second]),
        weight: 1n,
      })
      for (const wrong of [row(bad, point), row(point, bad)])
        assert.equal(arithmetic.addWeighted(sums, [row(point, point), wrong]), undefined)
      assert.throws(() => arithmetic.addWeighted(sums, [{ points: point, weight: 1n }]), /for each sum/)
      for (const weight of [ORDER, -ORDER])
        assert.throws(() => arithmetic.addWeighted([GENERATOR], [{ points: point, weight }]), /order/)
    })

    it('finds logarithms up to its bound, several by one table, and none beyond', () => {
      for (const [bound, count] of [
        [0n, 1],
        [1n, 1],
        [25n, 2],
        [10_000n, 1],
        [MAX_SHARED_LOGARITHM, 1],
        [MAX_SHARED_LOGARITHM + 1n, 1],
        // A small bound still holds after a larger one has used the shared table.
        [3n, 1],
        [123_456n, 7],
      ] as const) {
        const logarithms = arithmetic.logarithms(bound, count)
        for (const m of [0n, 1n, bound / 3n, bound - 1n, bound, bound + 1n, ORDER - 1n]) {
          const expected = m >= 0n && m <= bound ? m : undefined
          assert.equal(logarithms.find(times(GENERATOR, modOrder(m))), expected, `${m} of ${bound}`)
        }
        assert.equal(logarithms.find(times(GENERATOR, ORDER / 3n)), undefined)
      }
      for (const bound of [-1n, MAX_LOGARITHM + 1n])
        assert.throws(() => arithmetic.logarithms(bound, 1), /within its limit/)
    })

    const pair = fc.record({ alpha: good.map(encodePoint), beta: good.map(encodePoint) })
    const group = fc.array(pair, { minLength: 1, maxLength: 4 }).chain((ciphertexts) => {
      const from = fc.nat(ciphertexts.length - 1)
      const sums = fc.array(
        from.chain((start) =>
          fc.integer({ min: start + 1, max: ciphertexts.length }).map((end) => [start, end] as const),
        ),
        { maxLength: 2 },
      )
      return sums.chain((ranges) => {
        const equation = fc.record({
          of: fc.nat(ciphertexts.length + ranges.length - 1),
          value: fc.nat(5),
          challenge: scalar,
          response: scalar,
        })
        return fc
          .array(equation, { maxLength: 4 })
          .map((equations): CiphertextGroup => ({ ciphertexts, sums: ranges, equations }))
      })
    })

    it('recomputes sums and commitments of ciphertexts', async () => {
      await fc.assert(
        fc.property(good, fc.array(group, { maxLength: 3 }), (key, groups) => {
          const answers = arithmetic.ciphertextCommitments(key, groups)
          assert.equal(answers.length, groups.length)
          for (const [index, { ciphertexts, sums, equations }] of groups.entries()) {
            const points = ciphertexts.map(({ alpha, beta }) => [pointOf(alpha), pointOf(beta)] as const)
            const added = sums.map(([from, to]) =>
              points
                .slice(from, to)
                .reduce(([a, b], [c, d]) => [a.add(c), b.add(d)] as const, [IDENTITY, IDENTITY] as const),
            )
            const all = [...points, ...added]
            const commitments = equations.flatMap(({ of, value, challenge, response }) => {
              const [alpha, beta] = all[of]!
              const shifted = beta.subtract(times(GENERATOR, BigInt(value)))
              return [
                times(GENERATOR, response).add(times(alpha, challenge)),
                times(key, response).add(times(shifted, challenge)),
              ]
            })
            const answer = answers[index]!
            assert.deepEqual(
              answer.verdicts,
              ciphertexts.flatMap(() => [GOOD_POINT, GOOD_POINT]),
            )
            assert.equal(toHex(answer.sums), toHex(concatAll(added.flat().map(encodePoint))))
            assert.equal(toHex(answer.commitments), toHex(concatAll(commitments.map(encodePoint))))
          }
        }),
        runs(15),
      )
    })

    it('T43 computes the same commitments beside bytes that would spoil a shared inversion', () => {
      const spoiler = aSpoiler()
      const { point: bad, challenge, response } = spoiler
      const point = encodePoint(times(GENERATOR, 5n))
      const signed = { point, challenge, response }
      assert.deepEqual(
        arithmetic.schnorrCommitments([spoiler, spoiler, signed, signed]).slice(2),
        arithmetic.schnorrCommitments([signed, signed]),
      )
      const equations = [{ of: 0, value: 0, challenge, response }]
      const groups = [bad, point].map((half) => {
        return { ciphertexts: [{ alpha: half, beta: half }], sums: [], equations }
      })
      assert.deepEqual(
        arithmetic.ciphertextCommitments(GENERATOR, groups).slice(1),
        arithmetic.ciphertextCommitments(GENERATOR, groups.slice(1)),
      )
      const powers = [bad, point].map((power) => ({
        base: encodePoint(GENERATOR),
        power,
        challenge,
        response,
      }))
      assert.deepEqual(
        arithmetic.powerCommitments(GENERATOR, powers).slice(1),
        arithmetic.powerCommitments(GENERATOR, powers.slice(1)),
      )
    })

    it('says nothing of a group with a bad point, and all of the others', () => {
      const [a, b] = [encodePoint(times(GENERATOR, 5n)), encodePoint(times(GENERATOR, 6n))]
      const bad = encodePoint(times(GENERATOR, 5n).add(TORSION_POINTS[3]!))
      const equations = [{ of: 0, value: 1, challenge: 7n, response: 8n }]
      const groups = [
        { ciphertexts: [{ alpha: a, beta: b }], sums: [[0, 1]] as const, equations },
        { ciphertexts: [{ alpha: a, beta: bad }], sums: [[0, 1]] as const, equations },
        { ciphertexts: [{ alpha: new Uint8Array(32).fill(255), beta: b }], sums: [], equations },
      ]
      const [first, second, third] = arithmetic.ciphertextCommitments(GENERATOR, groups)
      assert.equal(first!.commitments.length, 64)
      assert.deepEqual(second!.verdicts, [0, 2])
      assert.deepEqual(third!.verdicts, [1, 0])
      for (const answer of [second!, third!]) {
        assert.equal(answer.commitments.length, 0)
        assert.equal(answer.sums.length, 0)
      }
    })
  })
}
