/**
 * What is the wide kernel's alone. `arithmetic.test.ts` and `proof-batch.test.ts` run the suites of the ports
 * on it.
 */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { bigEndian, concatAll, fromHex, toBigEndian } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import {
  decodeCurvePoint,
  encodePoint,
  GENERATOR,
  IDENTITY,
  modOrder,
  ORDER,
  type Point,
  writeCoordinates,
} from '../../../core/crypto/group.ts'
import type { WideFunctions } from '../../../core/crypto/kernel/kinds.ts'
import { createKernelMemory } from '../../../core/crypto/kernel/memory.ts'
import { createKernel } from '../../../core/crypto/kernel/select-build.ts'
import { createTables } from '../../../core/crypto/kernel/tables.ts'
import { combine } from '../../../core/crypto/kernel/wide-commitments.ts'
import { loadWideKernel } from '../../../core/crypto/kernel/wide-kernel.ts'
import { COMBINATIONS, RIGHT_COMBINATIONS, SCALARS } from '../../../core/crypto/kernel/wide-self-test.ts'
import { passesSelfTest } from '../../../core/crypto/self-test.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { times } from '../../support/contract/arithmetic-suite.ts'
import { seeded } from '../../support/election/builders.ts'
import { wideKernels } from '../../support/election/kernels.ts'

const POINT = 320
const TABLE = 37 * 64 * 240
const OUTSIDE_MEMORY = /inside/
const BYTES = 2 ** 20
const P = 2n ** 255n - 19n

const encodings = (logarithms: readonly bigint[]): Uint8Array =>
  concatAll(logarithms.map((k) => encodePoint(times(GENERATOR, modOrder(k)))))

/** Encodings whose limbs of 51 bits are all empty, full or half full. About half of them are points. */
const EXTREME: readonly Uint8Array[] = Array.from({ length: 3 ** 5 }, (_, number) => {
  let y = 0n
  for (let limb = 0; limb < 5; limb++)
    y = (y << 51n) | [0n, 2n ** 50n, 2n ** 51n - 1n][Math.floor(number / 3 ** limb) % 3]!
  return Uint8Array.from(Buffer.from(y.toString(16).padStart(64, '0'), 'hex'))
})

/** Returns the scalar below 2^252 that has this digit of `width` bits at every position. */
const repeatedDigit = (digit: number, width: number): bigint =>
  BigInt(
    `0b${digit
      .toString(2)
      .padStart(width, '0')
      .repeat(Math.floor(252 / width))}`,
  )

/** Scalars with no digits, and with the largest digits of both signs for both widths of `combine`. */
const EXTREME_SCALARS: readonly bigint[] = [
  0n,
  ORDER - 1n,
  1n,
  2n ** 252n - 1n,
  ...[16, 17, 1].map((digit) => repeatedDigit(digit, 5)),
  ...[64, 65].map((digit) => repeatedDigit(digit, 7)),
  ...SCALARS.slice(0, 2),
]

const OF_ORDER_8 = unwrap(
  decodeCurvePoint(fromHex('05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826')!),
)
/** Points inside and outside the subgroup, of small order, and the neutral element. */
const GIVEN: readonly Point[] = [
  times(GENERATOR, 5n),
  times(GENERATOR, 7n).add(OF_ORDER_8),
  OF_ORDER_8,
  times(GENERATOR, 11n),
  IDENTITY,
  times(OF_ORDER_8, 4n),
  times(OF_ORDER_8, 2n),
]

/** Reads the points of all pairs. A pair has four coordinates of five limbs, and each limb has two lanes. */
function pointsIn(limbs: Float64Array): readonly Record<'x' | 'y' | 'z' | 't', bigint>[] {
  const valueAt = (at: number): bigint =>
    [4, 3, 2, 1, 0].reduce((value, limb) => (value << 51n) + BigInt(limbs[at + 2 * limb]!), 0n)
  return Array.from({ length: limbs.length / 20 }, (_, point) => {
    const at = 40 * (point >> 1) + (point & 1)
    return { x: valueAt(at), y: valueAt(at + 10), z: valueAt(at + 20), t: valueAt(at + 30) }
  })
}

/**
 * For each function, operands that end exactly at the end of the memory, and the indexes of those that are
 * addresses.
 */
const FITTING: readonly (readonly [keyof WideFunctions, readonly number[], readonly number[]])[] = [
  ['decode', [BYTES - 2 * POINT, BYTES - 3, BYTES - 96, 3], [0, 1, 2]],
  ['readEighths', [BYTES - 6 * POINT, BYTES - 2, BYTES - 512, 2, 2, 3], [0, 1, 2]],
  ['checkSubgroup', [BYTES - 2, BYTES - 2 * POINT, 2], [0, 1]],
  ['sumOfMultiples', [BYTES - POINT, BYTES - 2 * POINT, BYTES - 96, 1, 2, 4], [0, 1, 2]],
  ['combine', [BYTES - TABLE, BYTES - 6 * 28, 3, 2], [0, 1]],
]

for (const [name, kernel] of await wideKernels())
  describe(`the ${name} kernel`, () => {
    const wide = kernel.functions
    const [own, fused] = [createKernel(kernel)!, createKernel('fused')!]

    it('decodes like the fused kernel, with extreme limbs and however many lanes are left over', () => {
      const all = concatAll([...EXTREME, seeded('points')(32 * 64)])
      assert.deepEqual(own.check(all), fused.check(all))
      const points = EXTREME.filter((encoded) => fused.coordinates(encoded) !== undefined)
      assert.ok(points.length > 100)
      for (const count of [0, 1, 2, 3, 7, 8, 9, 15, 16, 17, points.length]) {
        const some = concatAll(points.slice(0, count))
        assert.deepEqual(own.coordinates(some), fused.coordinates(some))
      }
    })

    it('normalises like BigInt arithmetic, with the largest stored limbs of both signs', () => {
      const count = 201
      const sizes = [0, 1, 2 ** 25, 2 ** 50 - 1, 2 ** 50, 2 ** 51 - 1, 2 ** 51, 7 * 2 ** 50]
      const limbs = Float64Array.from(
        seeded('limbs')((count * POINT) / 8),
        (byte) => sizes[byte % sizes.length]! * (byte < 128 ? 1 : -1),
      )
      const before = pointsIn(limbs)
      wide.normalise(new Uint8Array(limbs.buffer), 0, count)
      assert.ok(limbs.every((limb) => Math.abs(limb) <= 2 ** 50 + 19))
      for (const [i, { x, y, z, t }] of pointsIn(limbs).entries()) {
        const old = before[i]!
        const errors = [x * old.z - old.x, y * old.z - old.y, z - 1n, t - x * y]
        assert.ok(errors.every((error) => error % P === 0n))
      }
    })

    it('sums so many multiples that digits have eight bits, with the largest digits, equal ones and none', () => {
      const random = seeded('scalars')
      const repeated = (byte: number): bigint => bigEndian(new Uint8Array(31).fill(byte))
      const kinds: readonly (() => bigint)[] = [
        () => modOrder(bigEndian(random(40))),
        () => [0n, 1n, ORDER - 1n, repeated(0x7f), repeated(0x80), repeated(0xff)][random(1)[0]! % 6]!,
        () => repeated(0x80),
        () => 0n,
      ]
      const logarithms = Array.from({ length: 701 }, (_, i) => BigInt(i % 23))
      const encoded = concatAll(logarithms.map((k) => encodePoint(times(GENERATOR, k))))
      for (const draw of kinds) {
        const scalars = logarithms.map(draw)
        const expected = modOrder(scalars.reduce((sum, scalar, i) => sum + scalar * logarithms[i]!, 0n))
        assert.ok(own.sumOfMultiples(encoded, scalars)?.equals(times(GENERATOR, expected)))
      }
    })

    it('takes operands that end with its memory, and refuses each that is one byte further', () => {
      for (const [run, operands, addresses] of FITTING) {
        wide[run](new Uint8Array(BYTES), ...operands)
        for (const index of addresses)
          for (const address of [operands[index]! + 1, 2 ** 32 - 1])
            assert.throws(
              () => wide[run](new Uint8Array(BYTES), ...operands.with(index, address)),
              OUTSIDE_MEMORY,
            )
      }
      assert.throws(() => wide.normalise(new Uint8Array(BYTES), BYTES - POINT + 1, 1), OUTSIDE_MEMORY)
      for (const [index, bytes] of [POINT, 32, 32, POINT, 32, 32, 32].entries()) {
        const combineAt = (address: number): void => {
          const list = new Uint32Array(BYTES / 4).fill(address, 7 + index, 8 + index)
          wide.combine(new Uint8Array(list.buffer), 0, 0, 1, 2)
        }
        combineAt(BYTES - bytes)
        assert.throws(() => combineAt(BYTES - bytes + 1), OUTSIDE_MEMORY)
      }
    })

    it('refuses counts that overflow, other widths, and missing operands', () => {
      const memory = new Uint8Array(BYTES)
      assert.throws(() => wide.readEighths(memory, 0, 0, 0, 2 ** 16, 2 ** 16, 2 ** 16), OUTSIDE_MEMORY)
      assert.throws(() => wide.readEighths(memory, 0, 0, 0, 1, 2, 1), OUTSIDE_MEMORY)
      assert.throws(() => wide.sumOfMultiples(memory, 0, 0, 0, 0, 1, 16), OUTSIDE_MEMORY)
      assert.throws(() => wide.sumOfMultiples(memory, 0, 0, 0, 2, 1, 4), OUTSIDE_MEMORY)
      assert.throws(() => wide.combine(memory, 0, 0, 2 ** 16, 2 ** 16), OUTSIDE_MEMORY)
      assert.throws(() => wide.decode(memory, 0, 0), /takes its memory and numbers/)
      assert.throws(() => wide.decode([] as never, 0, 0, 0, 0), /takes its memory and numbers/)
    })

    it('T43 refuses to normalise a point with Z = 0, as the fused kernel does', () => {
      for (const build of [wide, 'fused'] as const) {
        const memory = createKernelMemory(build)!
        const pairs = memory.put(new Uint8Array(POINT))
        assert.throws(() => memory.functions.normalise(pairs, 1, memory.reserve(POINT)), /curve|unreachable/)
      }
    })

    it('fails the self-test if one of the functions that it replaces does nothing', () => {
      assert.ok(passesSelfTest(own))
      for (const run of [...FITTING.map(([name]) => name), 'normalise', 'sha256']) {
        const broken = createKernel({ ...kernel, functions: { ...wide, [run]: () => undefined } })
        assert.ok(broken === undefined || !passesSelfTest(broken), run)
      }
    })

    for (const [groups, each] of [
      [0, 1],
      [1, 1],
      [3, 2],
      [5, 3],
      [11, 1],
    ] as const)
      it(`combines ${groups} groups of ${each} like BigInt arithmetic, with extreme digits and small orders`, () => {
        const memory = createKernelMemory(wide)!
        const key = times(GENERATOR, 3n)
        const table = createTables(memory).key(key)
        const count = groups * each
        const [given, results] = [memory.reserve(groups * POINT), memory.reserve(count * POINT)]
        const points = Array.from({ length: 2 * groups }, (_, i) => GIVEN[i % GIVEN.length]!)
        memory.functions.readExtended(given, memory.put(writeCoordinates(points)), points.length)
        const put = (scalar: bigint): number => memory.put(toBigEndian(scalar, 32).reverse())
        const list: number[] = []
        const expected: Point[] = []
        for (let i = 0; i < count; i++) {
          const group = Math.floor(i / each)
          const pick = (index: number): bigint => EXTREME_SCALARS[index % EXTREME_SCALARS.length]!
          const [a, b, shift] = [[pick(i + 3), pick(2 * i)], [pick(i), pick(3 * i + 2)], pick(i)] as const
          list.push(results + i * POINT, ...a.map(put), given + group * POINT, ...b.map(put), put(shift))
          expected.push(
            times(GENERATOR, a[0]).add(times(points[2 * group]!, b[0])),
            times(key, a[1])
              .add(times(points[2 * group + 1]!, b[1]))
              .subtract(times(GENERATOR, shift)),
          )
        }
        combine(memory, table, list, each)
        const encoded = memory.reserve(64 * count)
        memory.functions.normalise(results, count, memory.reserve(count * POINT))
        memory.functions.encode(encoded, results, 2 * count)
        assert.deepEqual(memory.read(encoded, 64 * count), concatAll(expected.map(encodePoint)))
      })

    it('combines scalars that are not reduced without leaving its tables', () => {
      const memory = createKernelMemory(wide)!
      const table = createTables(memory).generator()
      const [pair, scalar] = [memory.reserve(POINT), memory.put(new Uint8Array(32).fill(255))]
      memory.functions.setNeutral(pair)
      combine(memory, table, [pair, scalar, scalar, pair, scalar, scalar, scalar], 1)
      memory.functions.normalise(pair, 1, memory.reserve(POINT))
    })
  })

describe('the self-test of the wide kernel', () => {
  it('expects what BigInt arithmetic gives', () => {
    const scalar = (number: number): bigint => SCALARS[number % SCALARS.length]!
    const [first, second] = COMBINATIONS
    const logarithm = (i: number, side: number): bigint => {
      const q = i < first ? 1n : logarithm((i - first) >> 1, side)
      const shift = i < first || side === 0 ? 0n : scalar(i + 4)
      return scalar(i + side) + scalar(i + side + 2) * q - shift
    }
    const logarithms = Array.from({ length: 2 * (first + second) }, (_, i) => logarithm(i >> 1, i & 1))
    assert.equal(sha256Hex(encodings(logarithms)), RIGHT_COMBINATIONS)
  })
})

describe('loading the wide kernel', () => {
  it('gives nothing if the file is missing or is no program for this system', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'wide-kernel.node')
      assert.equal(loadWideKernel(file), undefined)
      await writeFile(file, 'not a library')
      assert.equal(loadWideKernel(file), undefined)
    }))
})
