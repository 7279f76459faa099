/** What every `ProofBatch` does, told by noble's points and BigInt's numbers. An adapter runs this. */

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { invert } from '@noble/curves/abstract/modular.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import * as fc from 'fast-check'
import { AssertionFailure } from '../../../core/base/assert.ts'
import { concat, concatAll, utf8 } from '../../../core/base/bytes.ts'
import type {
  BatchGroup,
  BatchPlan,
  BatchRecord,
  ProofBatch,
  WithProofBatch,
} from '../../../core/crypto/batch.ts'
import { COORDINATES_BYTES, encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import {
  encodePoint,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  ORDER,
  type Point,
  pointToHex,
} from '../../../core/crypto/group.ts'
import { MAX_BATCH_POINTS } from '../../../core/crypto/limits.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { drawWeights } from '../../../core/crypto/weights.ts'
import { runsByDepth } from '../basics/depth.ts'
import { memoize } from '../basics/memoize.ts'
import { seeded, TORSION_POINTS } from '../election/builders.ts'

/** Multiplies the generator. Each adapter gets the same records, so the points are kept. */
const times = memoize(String, (logarithm: bigint): Point => multiply(GENERATOR, modOrder(logarithm)))

const P = ed25519.Point.CURVE().p
const KEY_LOGARITHM = 424_242n
const KEY = times(KEY_LOGARITHM)
const EIGHTH = invert(8n, ORDER)
const RANDOM = seeded('proof batches')

/**
 * A record has the points P and alpha, the challenges c and d, the responses r and s and a number; beside it
 * come P, C = [r]g + [c]P, the ciphertexts (alpha, beta) and (gamma, delta), and the commitments with s of
 * their sum, for d, and of the second one, for c.
 */
function planOf(value: number): BatchPlan {
  return {
    recordBytes: 7 * 32,
    points: 10,
    sums: [[2, 6]],
    written: [
      { place: 0, at: 0 },
      { place: 2, at: 32 },
    ],
    messages: [
      { parts: [{ bytes: utf8('a number of texts|') }, { scalar: 160 }], challenges: [] },
      {
        parts: [{ hash: 0 }, { bytes: utf8('|') }, { point: 10 }, { bytes: utf8(',') }, { point: 1 }],
        challenges: [64, 96],
      },
    ],
    signature: { challenge: 64, response: 128 },
    equations: [
      { commitment: 6, of: [2, 6], challenge: 96, response: 192, value },
      { commitment: 8, of: [4, 6], challenge: 64, response: 192, value: 0 },
    ],
  }
}
/** Of each record. Their weights come behind those of signatures, of which two neighbours share one. */
const EQUATIONS = 2
const COMMITMENTS = [6, 7, 8, 9]

interface Numbers {
  readonly a: bigint
  readonly b: bigint
  readonly w: bigint
  readonly d: bigint
  /** Of 256 bits. */
  readonly number: bigint
}

/**
 * The record of these numbers; its points have known logarithms. What is added to the response of its
 * equations is wrong.
 */
function recordOf(
  { a, b, w, d, number }: Numbers,
  value: number,
  shift = 0n,
  key: bigint = KEY_LOGARITHM,
): BatchRecord {
  const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest()
  const first = sha256(`a number of texts|${number}`).toString('base64').replace(/=+$/, '')
  const hash = sha256(`${first}|${pointToHex(times(b + d))},${pointToHex(times(w))}`)
  const c = modOrder(BigInt(`0x${hash.toString('hex')}`) - d)
  const s = modOrder(a * w + b)
  const [alpha, beta, gamma, delta] = [b, a, d, 99n]
  const places = [
    a,
    w,
    alpha,
    beta,
    gamma,
    delta,
    s + d * (alpha + gamma),
    s * key + d * (beta + delta - BigInt(value)),
    s + c * gamma,
    s * key + c * delta,
  ]
  const scalars = [c, d, modOrder(w - c * a), number, modOrder(s + shift)].map(littleEndian)
  return {
    bytes: concatAll([encodePoint(times(a)), encodePoint(times(b)), ...scalars]),
    eighths: encodeCoordinates(places.map((logarithm) => times(logarithm * EIGHTH))),
  }
}

function littleEndian(value: bigint): Uint8Array {
  return Uint8Array.from(Buffer.from(value.toString(16).padStart(64, '0'), 'hex')).reverse()
}

function littleEndianAt(bytes: Uint8Array, at: number): bigint {
  return BigInt(`0x${Buffer.from(bytes.slice(at, at + 32).reverse()).toString('hex')}`)
}

const weightAt = (weights: Uint8Array, index: number): bigint => littleEndianAt(weights, 32 * index)

const coordinates = (x: bigint, y: bigint): Uint8Array => concat(littleEndian(x), littleEndian(y))

/** The record with other bytes from an offset on. */
function changed({ bytes, eighths }: BatchRecord, at: number, by: Uint8Array): BatchRecord {
  const copy = Uint8Array.from(bytes)
  copy.set(by, at)
  return { bytes: copy, eighths }
}

/** The record with other bytes beside it. */
function withBeside({ bytes, eighths }: BatchRecord, place: number, by: Uint8Array): BatchRecord {
  const copy = Uint8Array.from(eighths)
  copy.set(by, place * COORDINATES_BYTES)
  return { bytes, eighths: copy }
}

const someNumbers = (index: number): Numbers => {
  const number = (kind: bigint): bigint => modOrder((BigInt(index) * 7n + kind) ** 31n)
  return { a: number(2n), b: number(3n), w: number(4n), d: number(5n), number: number(6n) }
}
const good = [1, 2, 3, 4].map((index) => recordOf(someNumbers(index), 2))

const scalar = fc.oneof(
  fc.bigInt({ min: 0n, max: ORDER - 1n }),
  fc.constantFrom(0n, 1n, 2n ** 32n, 2n ** 128n - 1n, 2n ** 252n, ORDER - 1n),
)
const power = fc.nat(77).chain((digits) => fc.constantFrom(10n ** BigInt(digits), 10n ** BigInt(digits) - 1n))
const anyNumber = fc
  .oneof(fc.bigInt({ min: 0n, max: 2n ** 256n - 1n }), power, fc.constantFrom(2n ** 256n - 1n, 2n ** 255n))
  .map((number) => BigInt.asUintN(256, number))
const numbers: fc.Arbitrary<Numbers> = fc.record({
  a: scalar,
  b: scalar,
  w: scalar,
  d: scalar,
  number: anyNumber,
})

/** Declares the suite for one adapter, whose property has so many runs in a deep run. */
export function proofBatchSuite(name: string, withBatch: WithProofBatch, runs = 25): void {
  describe(`the ProofBatch contract: ${name}`, () => {
    const about = <T>(
      records: readonly BatchRecord[],
      work: (batch: ProofBatch) => T,
      random: Random = RANDOM,
      value = 2,
    ): T => withBatch([{ plan: planOf(value), key: KEY, records }], random, work)
    taking(about, runs)
    refusing(about)
    summing(about)
    joining(withBatch)
    limiting(withBatch)
  })
}

type About = <T>(
  records: readonly BatchRecord[],
  work: (batch: ProofBatch) => T,
  random?: Random,
  value?: number,
) => T

function taking(about: About, runs: number): void {
  it('takes records whose points, texts and equations are in order, whatever their numbers', async () => {
    await fc.assert(
      fc.property(fc.array(numbers, { minLength: 1, maxLength: 3 }), fc.nat(600), (all, value) => {
        const records = all.map((one) => recordOf(one, value))
        const found = about(
          records,
          (batch) => [...batch.isFaithful, batch.vanishes(all.map((_, index) => index))],
          RANDOM,
          value,
        )
        assert.deepEqual(found, Array(all.length + 1).fill(true))
      }),
      { numRuns: runsByDepth(runs) },
    )
  })

  it('takes no records at all, and asks nothing of the generator for them', () => {
    const unasked = (): never => assert.fail('no weight is needed')
    assert.deepEqual(
      about([], (batch) => [batch.isFaithful, batch.vanishes([])], unasked),
      [[], true],
    )
  })

  it('T06 octuples away each of the eight components of small order, in every point beside a record', () => {
    const [record] = good as [BatchRecord]
    for (const torsion of TORSION_POINTS) {
      const mixed = Array.from({ length: 10 }, (_, place) => {
        const own = record.eighths.subarray(COORDINATES_BYTES * place, COORDINATES_BYTES * (place + 1))
        const x = BigInt(`0x${Buffer.from(own.slice(0, 32).reverse()).toString('hex')}`)
        const y = BigInt(`0x${Buffer.from(own.slice(32).reverse()).toString('hex')}`)
        const point = ed25519.Point.fromAffine({ x, y }).add(torsion)
        return withBeside(record, place, encodeCoordinates([point]))
      })
      about(mixed, (batch) => {
        assert.deepEqual(batch.isFaithful, Array(10).fill(true))
        assert.ok(batch.vanishes(mixed.map((_, index) => index)))
      })
    }
  })
}

function refusing(about: About): void {
  const { x, y } = multiply(GENERATOR, 777n).toAffine()
  const [, record] = good as [BatchRecord, BatchRecord]
  const beside = {
    'off the curve': coordinates(x, (y + 1n) % P),
    'with x and y exchanged': coordinates(y, x),
    'with x + p': coordinates(x + P, y),
    'with y = p + 1': coordinates(0n, P + 1n),
    'with x = p': coordinates(P, 1n),
    'of all ones': new Uint8Array(COORDINATES_BYTES).fill(255),
    'of all zeros': new Uint8Array(COORDINATES_BYTES),
    'with the highest bit set': coordinates(x, y + 2n ** 255n),
  }
  for (const [what, bytes] of Object.entries(beside))
    it(`finds coordinates ${what}, at any place, and what stands beside them stays right`, () => {
      for (const place of [0, 3, 8, 9])
        about([good[0]!, withBeside(record, place, bytes), good[2]!], (batch) => {
          assert.deepEqual(batch.isFaithful, [true, false, true])
          assert.ok(batch.vanishes([0, 2]))
          assert.throws(() => batch.vanishes([0, 1]), AssertionFailure)
        })
    })

  it('finds a point, a number, a challenge or a sum of challenges that does not fit', () => {
    const one = encodeCoordinates([times(5n)])
    const damaged = [
      changed(record, 0, encodePoint(times(5n))),
      changed(record, 32, encodePoint(times(5n))),
      changed(record, 64, littleEndian(5n)),
      changed(record, 96, littleEndian(5n)),
      changed(record, 160, littleEndian(5n)),
      ...[0, 1, 2, 4].map((place) => withBeside(record, place, one)),
    ]
    about([...damaged, record], (batch) => {
      assert.deepEqual(batch.isFaithful, [...damaged.map(() => false), true])
      assert.ok(batch.vanishes([damaged.length]))
    })
  })

  it('finds every changed bit of points and numbers', () => {
    for (const at of [0, 31, 32, 63, 64, 95, 96, 127, 160, 170, 191]) {
      const flipped = [1, 128].map((bit) => changed(record, at, Uint8Array.of(record.bytes[at]! ^ bit)))
      assert.deepEqual(
        about(flipped, (batch) => batch.isFaithful),
        [false, false],
        `${at}`,
      )
    }
  })

  it('wants challenges and responses reduced, although they are the same modulo q', () => {
    for (const at of [64, 96, 128, 192]) {
      const value = littleEndianAt(record.bytes, at)
      for (const more of [value + ORDER, ORDER, 2n ** 256n - 1n])
        assert.deepEqual(
          about([changed(record, at, littleEndian(more))], (batch) => batch.isFaithful),
          [false],
        )
    }
  })
}

function summing(about: About): void {
  it('finds each equation that does not hold, alone and among others, and none where all hold', () => {
    const badSignature = changed(good[1]!, 128, littleEndian(5n))
    const wrong = [
      recordOf(someNumbers(9), 2, 1n),
      // Of records at an even place, and at an odd one.
      badSignature,
      badSignature,
      ...COMMITMENTS.map((place) => withBeside(good[1]!, place, encodeCoordinates([times(5n)]))),
    ]
    about([...good, ...wrong], (batch) => {
      assert.ok(batch.isFaithful.every((isOne) => isOne))
      assert.ok(batch.vanishes([0, 1, 2, 3]))
      for (const index of wrong.keys()) {
        assert.ok(!batch.vanishes([4 + index]))
        assert.ok(!batch.vanishes([0, 1, 4 + index, 3]))
      }
      assert.ok(batch.vanishes([3, 1]))
      assert.ok(batch.vanishes([]))
    })
  })

  it('finds one that does not hold among hundreds', () => {
    const many = Array.from({ length: 200 }, (_, index) => good[index % 4]!)
    many[137] = recordOf(someNumbers(9), 2, -1n)
    about(many, (batch) => {
      const all = many.map((_, index) => index)
      assert.ok(!batch.vanishes(all))
      assert.ok(batch.vanishes(all.filter((index) => index !== 137)))
    })
  })

  it('takes the neutral element like any other point', () => {
    const zero = { a: 0n, b: 0n, w: 0n, d: 0n, number: 0n }
    assert.ok(times(0n).equals(IDENTITY))
    about([recordOf(zero, 0)], (batch) => assert.ok(batch.vanishes([0])), RANDOM, 0)
  })

  it('multiplies equations by weights in their order, drawn when it is first asked', () => {
    const weights = drawWeights(seeded('foreseen'), 1 + 2 * EQUATIONS)
    let drawn = 0
    const source = seeded('foreseen')
    const foreseen = (length: number): Uint8Array => {
      drawn += length
      return source(length)
    }
    const weight = (index: number): bigint => weightAt(weights, index)
    // A response that is wrong by e is wrong by [e (v + w)]g in one sum and [e (v + w)]y in the other, for
    // the weights v and w of two equations.
    const error = (record: number): bigint => weight(1 + EQUATIONS * record) + weight(2 + EQUATIONS * record)
    const shift = modOrder(-5n * error(0) * invert(error(1), ORDER))
    const records = [recordOf(someNumbers(1), 2, 5n), recordOf(someNumbers(2), 2, shift)]
    about(
      records,
      (batch) => {
        assert.deepEqual(batch.isFaithful, [true, true])
        assert.equal(drawn, 0)
        assert.ok(batch.vanishes([0, 1]))
        const once = drawn
        assert.ok(once > 0)
        assert.ok(!batch.vanishes([0]))
        assert.equal(drawn, once)
      },
      foreseen,
    )
    about(records, (batch) => assert.ok(!batch.vanishes([0, 1])))
  })

  it('gives each signature of a sum a weight of its own, and never adds up two that share one', () => {
    const weights = drawWeights(seeded('foreseen'), 2 + 3 * EQUATIONS)
    const wrongBy = (index: number, error: bigint): BatchRecord => {
      const { a, w } = someNumbers(index)
      const { bytes } = good[index - 1]!
      const c = littleEndianAt(bytes, 64)
      return changed(good[index - 1]!, 128, littleEndian(modOrder(w - c * a + error)))
    }
    const ratio = modOrder(weightAt(weights, 0) * invert(weightAt(weights, 1), ORDER))
    const records = [wrongBy(1, 5n), wrongBy(2, -5n), wrongBy(3, -5n * ratio)]
    about(
      records,
      (batch) => {
        assert.deepEqual(batch.isFaithful, [true, true, true])
        assert.ok(!batch.vanishes([0, 1]))
        assert.ok(!batch.vanishes([1, 2]))
        assert.ok(batch.vanishes([0, 2]))
      },
      seeded('foreseen'),
    )
  })
}

function joining(withBatch: WithProofBatch): void {
  const other = 31_337n
  const otherKey = times(other)
  const groups = (...records: readonly (readonly BatchRecord[])[]): readonly BatchGroup[] => [
    { plan: planOf(2), key: KEY, records: records[0] ?? [] },
    { plan: planOf(7), key: otherKey, records: records[1] ?? [] },
    { plan: planOf(2), key: otherKey, records: records[2] ?? [] },
  ]
  const [first, second] = [1, 2].map((index) => recordOf(someNumbers(index), 7, 0n, other)) as [
    BatchRecord,
    BatchRecord,
  ]
  const third = recordOf(someNumbers(3), 2, 0n, other)

  it('adds up the equations of records with different plans and keys', () => {
    withBatch(groups(good, [first, second, first], [third]), RANDOM, (batch) => {
      assert.deepEqual(batch.isFaithful, Array(8).fill(true))
      for (const some of [[0, 1, 2, 3, 4, 5, 6, 7], [0], [4], [7], [3, 5, 7], [1, 6], []])
        assert.ok(batch.vanishes(some), `${some}`)
    })
  })

  it('finds a record that does not fit the key or the plan of its own group', () => {
    withBatch(groups([good[0]!, third], [good[1]!, first], [third, first]), RANDOM, (batch) => {
      assert.deepEqual(batch.isFaithful, Array(6).fill(true))
      assert.ok(batch.vanishes([0, 3, 4]))
      for (const wrong of [1, 2, 5]) {
        assert.ok(!batch.vanishes([wrong]))
        assert.ok(!batch.vanishes([0, 3, 4, wrong]))
      }
    })
  })

  it('draws other weights for each group, so that their errors do not cancel', () => {
    const errors = [5n, -5n].map((error) => recordOf(someNumbers(1), 2, error, other))
    const wrong = groups([], [], [errors[0]!])
    withBatch([...wrong, ...groups([], [], [errors[1]!])], RANDOM, (batch) => {
      assert.deepEqual(batch.isFaithful, [true, true])
      assert.ok(!batch.vanishes([0, 1]))
    })
  })

  it('adds up ciphertexts of one plan only', () => {
    withBatch(groups(good, [first]), RANDOM, (batch) => {
      assert.throws(() => batch.sums([1n, 1n, 1n, 1n, 1n]), AssertionFailure)
    })
  })
}

function limiting(withBatch: WithProofBatch): void {
  it('keeps as many points as it says, and no more', () => {
    const plan = planOf(2)
    const most = Math.floor((MAX_BATCH_POINTS - 2) / 12)
    const records = Array<BatchRecord>(most).fill(withBeside(good[0]!, 0, new Uint8Array(64)))
    assert.equal(
      withBatch([{ plan, key: KEY, records }], RANDOM, (batch) => batch.isFaithful.length),
      most,
    )
    assert.throws(
      () =>
        withBatch([{ plan, key: KEY, records: [...records, good[0]!] }], RANDOM, () =>
          assert.fail('too many'),
        ),
      AssertionFailure,
    )
  })

  it('wants records and what is beside them as long as the plan says', () => {
    const [{ bytes, eighths }] = good as [BatchRecord]
    for (const wrong of [
      { bytes: bytes.subarray(1), eighths },
      { bytes, eighths: eighths.subarray(64) },
      { bytes: concat(bytes, bytes), eighths },
      { bytes, eighths: concat(eighths, eighths) },
    ])
      assert.throws(
        () =>
          withBatch([{ plan: planOf(2), key: KEY, records: [wrong] }], RANDOM, () =>
            assert.fail('of another length'),
          ),
        AssertionFailure,
      )
  })
}
