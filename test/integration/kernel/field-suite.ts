/**
 * The field arithmetic of each build of the kernel against BigInt, at the edges of what its limbs may hold
 * (`core/crypto/kernel/assembly/field.ts`): the source is compiled with that file as its entry, so that limbs
 * can be written as they are, and with all bounds checked.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { createKernelArithmetic } from '../../../core/crypto/kernel/kernel-arithmetic.ts'
import { KERNEL_KINDS, type KernelKind } from '../../../core/crypto/kernel/kinds.ts'
import { createKernelMemory, KernelMemory } from '../../../core/crypto/kernel/memory.ts'
import { passesSelfTest } from '../../../core/crypto/self-test.ts'
import { compileKernel, HARDLY_OPTIMISED } from '../../../scripts/build-kernel.ts'
import { runsByDepth } from '../../support/basics/depth.ts'

const P = 2n ** 255n - 19n
const modP = (value: bigint): bigint => ((value % P) + P) % P

/** What field.ts exports, where elements are the addresses of pairs. */
interface FieldFunctions {
  readonly memory: WebAssembly.Memory
  readonly multiply: (d: number, a: number, b: number) => void
  readonly square: (d: number, a: number) => void
  readonly squareDoubled: (d: number, a: number) => void
  readonly add: (d: number, a: number, b: number) => void
  readonly subtract: (d: number, a: number, b: number) => void
  readonly addTight: (d: number, a: number, b: number) => void
  readonly subtractTight: (d: number, a: number, b: number) => void
  readonly tighten: (d: number, a: number) => void
  readonly invert: (d: number, a: number) => void
  readonly blend: (d: number, a: number, b: number) => void
  readonly spread: (d: number, a: number, isSecond: number) => void
  readonly negateWhere: (d: number, a: number, isA: number, isB: number) => void
  readonly laneFromWords: (lane: number, w0: bigint, w1: bigint, w2: bigint, w3: bigint) => void
  readonly laneToBytes: (out: number, lane: number) => void
}

/** Where the limbs of a build lie, what they count, and the bounds that field.ts states. */
interface Form {
  readonly limbs: readonly { readonly weight: bigint; readonly most: number }[]
  readonly laneBytes: number
  readonly read: (view: DataView, at: number) => number
  readonly write: (view: DataView, at: number, limb: number) => void
  /** The folds of two factors, and of what is squared. */
  readonly factors: readonly (readonly [number, number])[]
  readonly squares: number
}
const FUSED: Form = {
  limbs: Array.from({ length: 5 }, (_, i) => ({ weight: 2n ** BigInt(51 * i), most: 2 ** 50 + 2 ** 13 })),
  laneBytes: 8,
  read: (view, at) => view.getFloat64(at, true),
  write: (view, at, limb) => view.setFloat64(at, limb, true),
  factors: [
    [1, 1],
    [1, 3],
    [3, 1],
    [1, 2],
  ],
  squares: 1,
}
const INTEGER: Form = {
  limbs: Array.from({ length: 10 }, (_, i) => ({
    weight: 2n ** BigInt(Math.ceil(25.5 * i)),
    most: Math.floor(1.01 * 2 ** (25 - (i % 2))),
  })),
  laneBytes: 4,
  read: (view, at) => view.getInt32(at, true),
  write: (view, at, limb) => view.setInt32(at, limb, true),
  factors: [
    [1, 1],
    [5, 5],
    [25, 1],
    [1, 25],
    [4, 4],
  ],
  squares: 3,
}
const FORMS: Readonly<Record<KernelKind, Form>> = { fused: FUSED, simd: INTEGER, scalar: INTEGER }

const [A, B, D, BYTES] = [4096, 4096 + 80, 4096 + 160, 4096 + 240] as const

/** A limb as a part of the largest that it may be: its edges, what is next to them, and anything between. */
const part = fc.oneof(fc.constantFrom(-1, 1, 0), fc.double({ min: -1, max: 1, noNaN: true }))
const lane = (form: Form): fc.Arbitrary<readonly number[]> =>
  fc.array(part, { minLength: form.limbs.length, maxLength: form.limbs.length })

for (const kind of KERNEL_KINDS)
  describe(`the field of the ${kind} kernel`, () => {
    const form = FORMS[kind]
    let field: FieldFunctions
    let view: DataView
    before(async () => {
      const binary = await compileKernel(
        kind,
        ['--use', 'CHECK_BOUNDS=ASC_TARGET', HARDLY_OPTIMISED],
        'field.ts',
      )
      const instance = new WebAssembly.Instance(new WebAssembly.Module(binary), {})
      field = instance.exports as unknown as FieldFunctions
      view = new DataView(field.memory.buffer)
    })

    /** Writes limbs of both lanes: parts of what `folds` elements added up may have. */
    const put = (at: number, lanes: readonly (readonly number[])[], folds: number): void => {
      for (const [k, parts] of lanes.entries())
        for (const [i, { most }] of form.limbs.entries())
          form.write(
            view,
            at + 2 * form.laneBytes * i + form.laneBytes * k,
            Math.trunc(parts[i]! * most * folds),
          )
    }
    const values = (at: number): readonly [bigint, bigint] => {
      const value = (k: number): bigint =>
        form.limbs.reduce(
          (sum, { weight }, i) =>
            sum + weight * BigInt(form.read(view, at + 2 * form.laneBytes * i + form.laneBytes * k)),
          0n,
        )
      return [modP(value(0)), modP(value(1))]
    }
    const isReduced = (at: number): boolean =>
      [0, 1].every((k) =>
        form.limbs.every(
          ({ most }, i) =>
            Math.abs(form.read(view, at + 2 * form.laneBytes * i + form.laneBytes * k)) <= most,
        ),
      )
    const both = (of: readonly [bigint, bigint], map: (value: bigint, lane: 0 | 1) => bigint) =>
      [modP(map(of[0], 0)), modP(map(of[1], 1))] as const
    const pair = fc.tuple(lane(form), lane(form))

    it('multiplies the largest limbs that its bounds allow, of both signs, and leaves reduced ones', async () => {
      for (const [k, m] of form.factors)
        await fc.assert(
          fc.property(pair, pair, (a, b) => {
            put(A, a, k)
            put(B, b, m)
            field.multiply(D, A, B)
            const right = values(B)
            assert.deepEqual(
              values(D),
              both(values(A), (value, i) => value * right[i]),
            )
            assert.ok(isReduced(D))
          }),
          { numRuns: runsByDepth(300), examples: edges(form) },
        )
    })

    it('squares the largest limbs that its bounds allow, once and twice as much', async () => {
      await fc.assert(
        fc.property(pair, (a) => {
          put(A, a, form.squares)
          field.square(D, A)
          assert.deepEqual(
            values(D),
            both(values(A), (value) => value * value),
          )
          assert.ok(isReduced(D))
          field.squareDoubled(D, A)
          assert.deepEqual(
            values(D),
            both(values(A), (value) => 2n * value * value),
          )
          assert.ok(isReduced(D))
        }),
        { numRuns: runsByDepth(500), examples: edges(form).map(([a]) => [a]) },
      )
    })

    it('adds and subtracts, and carries where it says so', async () => {
      await fc.assert(
        fc.property(pair, pair, (a, b) => {
          put(A, a, 4)
          put(B, b, 3)
          const [left, right] = [values(A), values(B)]
          for (const add of [field.add, field.addTight]) {
            add(D, A, B)
            assert.deepEqual(
              values(D),
              both(left, (value, i) => value + right[i]),
            )
          }
          if (kind === 'fused') assert.ok(isReduced(D))
          for (const subtract of [field.subtract, field.subtractTight]) {
            subtract(D, A, B)
            assert.deepEqual(
              values(D),
              both(left, (value, i) => value - right[i]),
            )
          }
          if (kind === 'fused') assert.ok(isReduced(D))
          field.tighten(D, A)
          assert.deepEqual(values(D), left)
          field.invert(D, B)
          field.multiply(D, D, D)
          assert.deepEqual(
            both(values(D), (value, i) => value * right[i] * right[i]),
            both(right, (value) => (value === 0n ? 0n : 1n)),
          )
        }),
        { numRuns: runsByDepth(100), examples: edges(form) },
      )
    })

    it('reads any 255 bits and writes the number below p that they are, from every reduced element', async () => {
      const word = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n })
      const words = fc.oneof(
        fc.tuple(word, word, word, word),
        fc.bigInt({ min: P - 20n, max: P + 18n }).map((x) => wordsOf(x)),
        fc.bigInt({ min: 0n, max: 20n }).map((x) => wordsOf(x)),
      )
      await fc.assert(
        fc.property(words, words, (a, b) => {
          field.laneFromWords(A, ...a)
          field.laneFromWords(A + form.laneBytes, ...b)
          const expected = both([numberOf(a), numberOf(b)], (value) => value)
          assert.deepEqual(values(A), expected)
          field.tighten(D, A)
          if (kind !== 'fused') {
            put(B, [one(form), one(form)], 1)
            field.multiply(D, D, B)
          }
          for (const i of [0, 1] as const) {
            field.laneToBytes(BYTES, D + form.laneBytes * i)
            assert.equal(bytesAt(view, BYTES), expected[i])
          }
        }),
        { numRuns: runsByDepth(300) },
      )
      await fc.assert(
        fc.property(pair, (a) => {
          put(A, a, 1)
          for (const i of [0, 1] as const) {
            field.laneToBytes(BYTES, A + form.laneBytes * i)
            assert.equal(bytesAt(view, BYTES), values(A)[i])
          }
        }),
        { numRuns: runsByDepth(300), examples: edges(form).map(([a]) => [a]) },
      )
    })

    it('takes lanes apart and puts them together', async () => {
      await fc.assert(
        fc.property(pair, pair, (a, b) => {
          put(A, a, 1)
          put(B, b, 1)
          const [left, right] = [values(A), values(B)]
          field.blend(D, A, B)
          assert.deepEqual(values(D), [left[0], right[1]])
          for (const isSecond of [0, 1] as const) {
            field.spread(D, A, isSecond)
            assert.deepEqual(values(D), [left[isSecond], left[isSecond]])
          }
          for (const [isA, isB] of [
            [0, 0],
            [0, 1],
            [1, 0],
            [1, 1],
          ] as const) {
            field.negateWhere(D, A, isA, isB)
            assert.deepEqual(
              values(D),
              both(left, (value, i) => ([isA, isB][i] === 1 ? -value : value)),
            )
            field.multiply(D, D, B)
            assert.ok(isReduced(D))
          }
        }),
        { numRuns: runsByDepth(50), examples: edges(form) },
      )
    })

    it('is stopped one past its bounds', () => {
      const all = form.limbs.map(() => 1)
      const [[k, m]] = form.factors.slice(1) as [readonly [number, number]]
      put(A, [all, all], k)
      put(B, [all, all], m)
      field.multiply(D, A, B)
      put(B, [all, all], m + 1)
      assert.throws(() => field.multiply(D, A, B), WebAssembly.RuntimeError)
      put(A, [all, all], form.squares)
      field.square(D, A)
      put(A, [all, all], form.squares + 1)
      assert.throws(() => field.square(D, A), WebAssembly.RuntimeError)
      assert.throws(() => field.squareDoubled(D, A), WebAssembly.RuntimeError)
    })
  })

describe('an engine that rounds a multiply-add twice', () => {
  it('does not get the fused kernel, which would compute wrongly there', async () => {
    const binary = await compileKernel('fused', ['--use', 'ROUND_TWICE=ASC_TARGET', HARDLY_OPTIMISED])
    assert.equal(createKernelMemory('fused', binary), undefined)
    const memory = new KernelMemory(new WebAssembly.Module(binary), 'fused')
    assert.ok(!passesSelfTest(createKernelArithmetic(memory)))
  })
})

describe('an engine without the instructions of a build', () => {
  it('does not get it', () => {
    assert.equal(createKernelMemory('fused', new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0, 1])), undefined)
  })
})

/** Two factors whose limbs are all the largest, of the same sign, of opposite ones, and in turns. */
function edges(
  form: Form,
): [[readonly number[], readonly number[]], [readonly number[], readonly number[]]][] {
  const [plus, minus] = [form.limbs.map(() => 1), form.limbs.map(() => -1)]
  const turns = form.limbs.map((_, i) => (i % 2 === 0 ? 1 : -1))
  return [
    [
      [plus, minus],
      [plus, plus],
    ],
    [
      [plus, minus],
      [minus, minus],
    ],
    [
      [turns, plus],
      [turns, turns],
    ],
  ]
}

const one = (form: Form): readonly number[] => form.limbs.map(({ most }, i) => (i === 0 ? 1.5 / most : 0))

const wordsOf = (value: bigint): [bigint, bigint, bigint, bigint] => [
  BigInt.asUintN(64, value),
  BigInt.asUintN(64, value >> 64n),
  BigInt.asUintN(64, value >> 128n),
  value >> 192n,
]
/** The lowest 255 bits. */
const numberOf = ([a, b, c, d]: readonly [bigint, bigint, bigint, bigint]): bigint =>
  BigInt.asUintN(255, a + (b << 64n) + (c << 128n) + (d << 192n))
const bytesAt = (view: DataView, at: number): bigint =>
  [3, 2, 1, 0].reduce((sum, i) => (sum << 64n) + view.getBigUint64(at + 8 * i, true), 0n)
