/**
 * The kernel for secrets runs the same steps for every scalar and leaves nothing behind. A build of it
 * reports each loop, call and return, and each address that it reads or writes. So the test would also see a
 * table that is read at a secret index. What these reports lack is a `select`, so the code must not contain
 * any.
 */
import { strict as assert } from 'node:assert'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { equalBytes } from '../../../core/base/bytes.ts'
import { publicWork } from '../../../core/crypto/bulk-secrets.ts'
import { GENERATOR, multiply, ORDER, type Point, precompute } from '../../../core/crypto/group.ts'
import { createSecretBulk } from '../../../core/crypto/kernel/secret-bulk.ts'
import { createSecretSums, TABLES_BYTES } from '../../../core/crypto/kernel/secret-kernel.ts'
import { SecretMemory } from '../../../core/crypto/kernel/secret-memory.ts'
import type { SecretSum, SecretSums } from '../../../core/crypto/plain-secrets.ts'
import { compileKernel, HARDLY_OPTIMISED, SECRETS_ENTRY } from '../../../scripts/build-kernel.ts'
import { secretSumsSuite } from '../../support/contract/secret-sums-suite.ts'
import { multiplesOfG } from '../../support/election/flat-rows.ts'

const REPORTING = ['--runPasses', 'log-execution,instrument-memory']

/** Counts and hashes the steps that a build with {@link REPORTING} takes. */
class Trace {
  #steps = 0
  #hash = 0

  readonly imports: WebAssembly.Imports = {
    env: {
      log_execution: (place: number) => this.#add(place),
      load_ptr: (place: number, _bytes: number, offset: number, at: number) => this.#at(place, offset, at),
      store_ptr: (place: number, _bytes: number, offset: number, at: number) => this.#at(place, offset, at),
      memory_grow_pre: (_place: number, pages: number) => pages,
      memory_grow_post: (_place: number, pages: number) => pages,
      ...Object.fromEntries(
        ['load', 'store'].flatMap((kind) =>
          ['i32', 'i64', 'f32', 'f64'].map((type) => [
            `${kind}_val_${type}`,
            (_place: number, value: unknown) => value,
          ]),
        ),
      ),
    },
  }

  /** The steps of `work`. */
  of(work: () => void): { readonly steps: number; readonly hash: number } {
    this.#steps = 0
    this.#hash = 0
    work()
    return { steps: this.#steps, hash: this.#hash }
  }

  #at(place: number, offset: number, at: number): number {
    this.#add(place)
    this.#add(offset + at)
    return at
  }

  #add(value: number): void {
    this.#steps++
    this.#hash = (Math.imul(this.#hash, 0x01000193) ^ value) + (this.#hash >>> 15)
  }
}

const SCALARS = [0n, 1n, 16n, 2n ** 252n, ORDER - 1n, ORDER / 3n, ORDER / 1_000_003n]

/** Returns a function that runs every bulk operation with two scalars. */
function bulkWork(memory: SecretMemory): (a: bigint, b: bigint) => unknown {
  const [bulk, points] = [createSecretBulk(memory, publicWork), multiplesOfG(2)]
  return (a, b) => [
    bulk.ofBases([GENERATOR], [[a, b]], points),
    bulk.sum(points, [a, b]),
    bulk.powers(points, a, [b, a]),
  ]
}

describe('the kernel for secrets', () => {
  let binary: Uint8Array<ArrayBuffer>
  let text: string
  before(async () => {
    const directory = mkdtempSync(join(tmpdir(), 'psephos-test-'))
    const file = join(directory, 'kernel.wat')
    binary = await compileKernel('simd', ['--textFile', file], SECRETS_ENTRY)
    text = readFileSync(file, 'utf8')
    rmSync(directory, { recursive: true })
  })

  it('takes the same steps at the same addresses for every scalar', async () => {
    const trace = new Trace()
    const reporting = await compileKernel('simd', REPORTING, SECRETS_ENTRY)
    const memory = new SecretMemory(new WebAssembly.Module(reporting), TABLES_BYTES, trace.imports)
    const sums = createSecretSums(memory)
    const [key, other] = [precompute(multiply(GENERATOR, 3n)), multiply(GENERATOR, 5n)]
    /** Two sums with different scalars, of fixed and of other points. */
    const withScalars = (a: bigint, b: bigint): readonly SecretSum[] => [
      [
        [GENERATOR, a],
        [other, b],
      ],
      [
        [key, b],
        [other, a],
      ],
    ]
    const inBulk = bulkWork(new SecretMemory(new WebAssembly.Module(reporting), TABLES_BYTES, trace.imports))
    const work = (a: bigint, b: bigint): unknown => [sums(withScalars(a, b)), inBulk(a, b)]
    work(1n, 2n)
    const seen = SCALARS.map((scalar, i) => trace.of(() => work(scalar, SCALARS.at(-i)!)))
    assert.ok(seen[0]!.steps > 10_000)
    for (const one of seen) assert.deepEqual(one, seen[0])
  })

  it('would be told apart from code whose steps depend on the scalar', async () => {
    const trace = new Trace()
    const reporting = await compileKernel('simd', REPORTING, 'digits.ts')
    const instance = new WebAssembly.Instance(new WebAssembly.Module(reporting), trace.imports)
    const { memory, recodeOdd } = instance.exports as {
      readonly memory: WebAssembly.Memory
      readonly recodeOdd: (digits: number, scalar: number) => void
    }
    const stepsFor = (byte: number): unknown => {
      new Uint8Array(memory.buffer).fill(byte, 1024, 1056)
      return trace.of(() => recodeOdd(2048, 1024))
    }
    assert.notDeepEqual(stepsFor(1), stepsFor(2))
  })

  it('has no instruction that an engine may compile to a branch on a value, and no floating point', () => {
    assert.match(text, /i64x2\.extmul_low_i32x4_s/)
    assert.doesNotMatch(
      text,
      /\b(?:select|br_table|call_indirect|i(?:32|64)\.(?:div|rem)_\w+|f(?:32|64)(?:x\d)?\.\w+)\b/,
    )
  })

  it('wipes scalars and what it computed from them, also after an error', () => {
    const memory = new SecretMemory(new WebAssembly.Module(binary), TABLES_BYTES)
    const sums = createSecretSums(memory)
    const terms: SecretSum = [
      [GENERATOR, ORDER - 1n],
      [multiply(GENERATOR, 5n), ORDER / 3n],
    ]
    sums([terms])
    const bytes = (): Uint8Array => new Uint8Array(memory.functions.memory.buffer)
    const before = bytes().slice()
    sums([terms, [[GENERATOR, ORDER / 7n]]])
    bulkWork(memory)(ORDER / 3n, ORDER / 7n)
    assert.ok(equalBytes(bytes(), before))
    assert.ok(before.subarray(memory.tables + TABLES_BYTES).every((byte) => byte === 0))
    const broken = {
      get X(): bigint {
        throw new Error('broken')
      },
    } as Point
    assert.throws(() => sums([terms, terms, [[broken, ORDER - 1n]]]), /broken/)
    assert.ok(equalBytes(bytes(), before))
  })
})

describe('the bounds of the kernel for secrets', () => {
  let sums: SecretSums | undefined
  let inBulk: ReturnType<typeof bulkWork>
  before(async () => {
    const binary = await compileKernel(
      'simd',
      ['--use', 'CHECK_BOUNDS=ASC_TARGET', HARDLY_OPTIMISED],
      SECRETS_ENTRY,
    )
    sums = createSecretSums(new SecretMemory(new WebAssembly.Module(binary), TABLES_BYTES))
    inBulk = bulkWork(new SecretMemory(new WebAssembly.Module(binary), TABLES_BYTES))
  })
  it('hold in bulk operations', () => {
    for (const scalar of SCALARS) assert.doesNotThrow(() => inBulk(scalar, ORDER - 1n - scalar))
  })
  secretSumsSuite('with all bounds checked', () => {
    assert.ok(sums !== undefined, 'the kernel is compiled before its tests')
    return sums
  })
})
