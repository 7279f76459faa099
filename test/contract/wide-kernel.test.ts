/**
 * What is the wide kernel's alone. `arithmetic.test.ts` and `proof-batch.test.ts` run the suites of the ports
 * on it.
 */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { bigEndian, concatAll, sha256Hex, toBigEndian } from '../../core/base/index.ts'
import { writeCoordinates } from '../../core/crypto/group.ts'
import { encodePoint, GENERATOR, modOrder, ORDER } from '../../core/crypto/index.ts'
import { createKernel } from '../../core/crypto/kernel/fastest.ts'
import type { WideFunctions } from '../../core/crypto/kernel/kinds.ts'
import { createKernelMemory } from '../../core/crypto/kernel/memory.ts'
import { combine } from '../../core/crypto/kernel/wide-commitments.ts'
import { loadWideKernel } from '../../core/crypto/kernel/wide-kernel.ts'
import { COMBINATIONS, RIGHT_COMBINATIONS, SCALARS } from '../../core/crypto/kernel/wide-self-test.ts'
import { isSound } from '../../core/crypto/self-test.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { seeded } from '../support/election/builders.ts'
import { titleOf, wideKernels } from '../support/election/kernels.ts'
import { times } from './arithmetic-suite.ts'

const POINT = 320
const BYTES = 4096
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
  ['combine', [BYTES - 28, 1], [0]],
]

for (const [name, kernel] of await wideKernels())
  describe(`the ${titleOf(name)}`, () => {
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
            assert.throws(() => wide[run](new Uint8Array(BYTES), ...operands.with(index, address)), /inside/)
      }
      assert.throws(() => wide.normalise(new Uint8Array(BYTES), BYTES - POINT + 1, 1), /inside/)
      for (let index = 0; index < 7; index++) {
        const list = new Uint32Array(BYTES / 4).fill(BYTES - 31, index, index + 1)
        assert.throws(() => wide.combine(new Uint8Array(list.buffer), 0, 1), /inside/)
      }
    })

    it('refuses counts that overflow, other widths, and missing operands', () => {
      const memory = new Uint8Array(BYTES)
      assert.throws(() => wide.readEighths(memory, 0, 0, 0, 2 ** 16, 2 ** 16, 2 ** 16), /inside/)
      assert.throws(() => wide.readEighths(memory, 0, 0, 0, 1, 2, 1), /inside/)
      assert.throws(() => wide.sumOfMultiples(memory, 0, 0, 0, 0, 1, 16), /inside/)
      assert.throws(() => wide.sumOfMultiples(memory, 0, 0, 0, 2, 1, 4), /inside/)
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

    it('fails the self-test if one of the functions that it replaces does nothing @long', () => {
      assert.ok(isSound(own))
      for (const run of [...FITTING.map(([name]) => name), 'normalise', 'sha256']) {
        const broken = createKernel({ ...kernel, functions: { ...wide, [run]: () => undefined } })
        assert.ok(broken === undefined || !isSound(broken), run)
      }
    })

    it('combines with the largest and smallest digits, whether or not the multiples of P are shared @long', () => {
      const repeated = (byte: number): bigint => bigEndian(new Uint8Array(31).fill(byte))
      const scalars = [0n, 1n, ORDER - 1n, repeated(0x7f), repeated(0x80), repeated(0xff), repeated(0x88)]
      for (const count of [15, 16, 19]) {
        const memory = createKernelMemory(wide)!
        const points = memory.reserve((2 + count) * POINT)
        const given = [2n, 3n, 5n, 7n].map((k) => times(GENERATOR, k))
        memory.functions.readExtended(points, memory.put(writeCoordinates(given)), 4)
        const places = scalars.map((scalar) => memory.put(toBigEndian(scalar, 32).reverse()))
        const results = points + 2 * POINT
        const expected = Array.from({ length: count }, (_, i) => {
          const [a = 0, b = 0, c = 0, d = 0] = [i, i + 1, 2 * i, 3 * i + 2].map((k) => k % scalars.length)
          const numbers = [
            results + i * POINT,
            points,
            places[a]!,
            places[b]!,
            points + POINT,
            places[c]!,
            places[d]!,
          ]
          return {
            numbers,
            logarithms: [2n * scalars[a]! + 5n * scalars[c]!, 3n * scalars[b]! + 7n * scalars[d]!],
          }
        })
        combine(
          memory,
          expected.flatMap(({ numbers }) => numbers),
        )
        const encoded = memory.reserve(64 * count)
        memory.functions.normalise(results, count, memory.reserve(count * POINT))
        memory.functions.encode(encoded, results, 2 * count)
        assert.deepEqual(
          memory.read(encoded, 64 * count),
          encodings(expected.flatMap(({ logarithms }) => logarithms)),
        )
      }
    })
  })

describe('the self-test of the wide kernel', () => {
  it('expects what BigInt arithmetic gives', () => {
    const scalar = (number: number): bigint => SCALARS[number % SCALARS.length]!
    const logarithms = Array.from({ length: COMBINATIONS[0] + COMBINATIONS[1] }, (_, i) =>
      [0, 1].map((side) => {
        const q = i < COMBINATIONS[0] ? 1n : scalar(side) + scalar(side + 2)
        return scalar(i + side) + scalar(i + side + 2) * q
      }),
    )
    assert.equal(sha256Hex(encodings(logarithms.flat())), RIGHT_COMBINATIONS)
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
