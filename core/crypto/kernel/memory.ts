/**
 * Manages an instance of the kernel and its memory. The memory begins with the precomputed tables for pairs
 * of fixed points, each in its own slot. The rest is scratch memory, which each computation reuses from the
 * start. Memory pages that were never written use no physical memory.
 */
import { assert } from '../../base/assert.ts'
import { fromBase64, littleEndian } from '../../base/bytes.ts'
import { writeSha256 } from '../../base/sha256.ts'
import { COORDINATES_BYTES } from '../coordinates.ts'
import { POINT_BYTES } from '../group.ts'
import BINARIES from './binaries.json' with { type: 'json' }
import type { KernelKind, WideFunctions } from './kinds.ts'
import { MAX_KERNEL_BYTES, MAX_KEY_TABLES } from './limits.ts'

const SIZES = [
  'point',
  'affineAddend',
  'field',
  'equation',
  'fixed',
  'fixedScratch',
  'stride',
  'stepScratch',
] as const
type Size = (typeof SIZES)[number]
export type KernelSizes = Readonly<Record<Size, number>>

/** A list of N numbers. */
type Numbers<N extends number, T extends readonly number[] = []> = T['length'] extends N
  ? T
  : Numbers<N, readonly [...T, number]>

/**
 * The functions that `assembly/index.ts` exports. Every number is an address, a count or a width. If a
 * function's parameters are typed as `Numbers<N>`, see the assembly source for their names.
 */
export interface KernelFunctions extends Readonly<Record<`${Size}Bytes`, WebAssembly.Global>> {
  readonly memory: WebAssembly.Memory
  heap(): number
  isFused(): number
  decode(pairs: number, flags: number, source: number, count: number): void
  encode(target: number, pairs: number, count: number): void
  normalise(pairs: number, count: number, scratch: number): void
  readExtended(pairs: number, source: number, count: number): void
  writeAffine(target: number, pairs: number, count: number): void
  addGivenApart(out: number, pair: number, a: number, b: number, isChecked: number): number
  prepareFixed(fixed: number, pair: number, scratch: number): void
  multiplyFixedApart(out: number, fixed: number, a: number, b: number): void
  multiplyFirstApart(out: number, fixed: number, a: number, b: number): void
  commitGroup(...operands: Numbers<9>): void
  addPoint(out: number, p: number, q: number): void
  blendPoint(out: number, first: number, second: number): void
  copyPoint(out: number, point: number): void
  spreadPoint(out: number, point: number, isSecond: number): void
  setNeutral(point: number): void
  arrangePoints(addends: number, pairs: number, count: number): void
  sumOfMultiples(...operands: Numbers<7>): void
  sumOfMany(...operands: Numbers<7>): void
  sumsOfSubsets(...operands: Numbers<5>): void
  doubleRepeatedly(out: number, point: number, times: number): void
  isNeutral(point: number): number
  arrangePairs(program: number, addends: number, pairs: number, count: number): void
  pairsApart(count: number): number
  readEighths(...operands: Numbers<6>): void
  addSums(program: number, pairs: number, count: number): void
  isWritten(program: number, record: number, encodings: number): number
  writeMessage(...operands: Numbers<6>): number
  readMessage(program: number, message: number, record: number, text: number): void
  copyParts(out: number, source: number, list: number, count: number, bytes: number): void
  isSameText(a: number, b: number, length: number): number
  isChallenge(program: number, message: number, record: number, hash: number): number
  weighRecord(...operands: Numbers<7>): void
  selectRecords(...operands: Numbers<6>): void
  addMultiples(sums: number, pairs: number, count: number, scalar: number, isNegative: number): void
  checkSubgroup(results: number, pairs: number, count: number): void
  prepareStrides(strides: number, pair: number, count: number, scratch: number): void
  stepKeys(keys: number, center: number, strides: number, count: number, scratch: number): void
  insertSteps(table: number, mask: number, keys: number, count: number, first: number): void
  nextMatch(table: number, mask: number, keys: number, count: number, cursor: number): number
  countedMultiplications(): number
  countedSquarings(): number
  /**
   * Computes `groups` groups of `each` `Combination`s (`wide/wide.h`), with the table of a fixed pair. Only
   * the wide kernel has this function.
   */
  combine?(table: number, list: number, groups: number, each: number): void
  /**
   * Hashes bytes in the memory. Only the wide kernel has this function, and only if Node.js offers OpenSSL to
   * addons.
   */
  sha256?(to: number, from: number, bytes: number): void
}

/**
 * A WebAssembly build of the kernel, or the wide kernel. The wide kernel is a C addon that works in the
 * memory of the `fused` build and replaces some of that build's functions.
 */
export type KernelBuild = KernelKind | WideFunctions

const PAGE_BYTES = 65_536
const ALIGNMENT = 16

/**
 * One kernel instance with its memory. It runs one computation at a time, and each computation must begin by
 * calling `release`.
 */
export class KernelMemory {
  readonly kind: KernelKind | 'wide'
  readonly #module: WebAssembly.Module
  readonly #build: KernelBuild
  readonly functions: KernelFunctions
  readonly sizes: KernelSizes
  readonly #tables: number
  readonly #tableCount: number
  readonly #scratch: number
  #top: number
  #isLent = false
  #bytes: Uint8Array
  #words: BigUint64Array
  #numbers: Uint32Array

  constructor(module: WebAssembly.Module, build: KernelBuild, tables: number = MAX_KEY_TABLES + 1) {
    this.kind = typeof build === 'string' ? build : 'wide'
    this.#module = module
    this.#build = build
    const exported = new WebAssembly.Instance(module, {}).exports as unknown as KernelFunctions
    this.functions = typeof build === 'string' ? exported : { ...exported, ...this.#functionsOf(build) }
    const { functions } = this
    this.sizes = Object.fromEntries(
      SIZES.map((size) => [size, functions[`${size}Bytes`].value]),
    ) as KernelSizes

    this.#tables = functions.heap()
    this.#tableCount = tables
    this.#scratch = this.#tables + tables * this.sizes.fixed
    this.#top = this.#scratch
    this.#bytes = new Uint8Array(functions.memory.buffer)
    this.#words = new BigUint64Array(functions.memory.buffer)
    this.#numbers = new Uint32Array(functions.memory.buffer)
  }

  /**
   * Creates another instance of the same code, without tables. Use it for work that needs much memory,
   * because that memory is freed when the instance is garbage-collected.
   */
  sibling(): KernelMemory {
    return new KernelMemory(this.#module, this.#build, 0)
  }

  /**
   * Returns the address of the slot for a fixed pair's table. Slot 0 is for the generator, the other slots
   * are for keys.
   */
  table(slot: number): number {
    assert(slot >= 0 && slot < this.#tableCount, 'the slot of a table exists')
    const at = this.#tables + slot * this.sizes.fixed
    this.#reach(at + this.sizes.fixed)
    return at
  }

  release(): void {
    assert(!this.#isLent, 'the kernel computes one thing at a time')
    this.#top = this.#scratch
  }

  /**
   * Runs `work` with exclusive use of the scratch memory. Calling `release` while `work` is running throws an
   * error.
   */
  lend<T>(work: () => T): T {
    this.release()
    this.#isLent = true
    try {
      return work()
    } finally {
      this.#isLent = false
    }
  }

  /**
   * Returns the current end of the scratch memory in use. Pass the result to `releaseTo` to free everything
   * that has been reserved since.
   */
  mark(): number {
    return this.#top
  }

  releaseTo(mark: number): void {
    assert(mark >= this.#scratch && mark <= this.#top, 'scratch memory is freed in reverse order')
    this.#top = mark
  }

  /** Reserves scratch memory and returns its address. The memory may contain old data. */
  reserve(bytes: number): number {
    const at = this.#top
    this.#top = at + Math.ceil(bytes / ALIGNMENT) * ALIGNMENT
    this.#reach(this.#top)
    return at
  }

  put(bytes: Uint8Array): number {
    const at = this.reserve(bytes.length)
    this.#bytes.set(bytes, at)
    return at
  }

  write(at: number, bytes: Uint8Array): void {
    this.#bytes.set(bytes, at)
  }

  /** Writes a 32-bit number. The address must be a multiple of 4. */
  writeNumber(at: number, value: number): void {
    this.#numbers[at / 4] = value
  }

  /** Writes a scalar as 32 little-endian bytes. The address must be a multiple of 8. */
  writeScalar(at: number, scalar: bigint): void {
    const word = at / 8
    this.#words[word] = scalar
    this.#words[word + 1] = scalar >> 64n
    this.#words[word + 2] = scalar >> 128n
    this.#words[word + 3] = scalar >> 192n
  }

  /** Reads a scalar that has the form of `writeScalar`. */
  readScalar(at: number): bigint {
    return littleEndian(new DataView(this.#bytes.buffer), at)
  }

  hash(to: number, from: number, bytes: number): void {
    if (this.functions.sha256 === undefined) writeSha256(this.#bytes, to, this.view(from, bytes))
    else this.functions.sha256(to, from, bytes)
  }

  read(at: number, bytes: number): Uint8Array {
    return this.#bytes.slice(at, at + bytes)
  }

  /** Encodes the first `points` points of a list of pairs. The pairs are normalised in place. */
  readEncodings(pairs: number, points: number): Uint8Array {
    return this.#readPoints(pairs, points, 'encode', POINT_BYTES)
  }

  /** Like {@link readEncodings}, but returns affine coordinates. */
  readCoordinates(pairs: number, points: number): Uint8Array {
    return this.#readPoints(pairs, points, 'writeAffine', COORDINATES_BYTES)
  }

  /** Returns the bytes without copying them. The view is valid until more memory is reserved. */
  view(at: number, bytes: number): Uint8Array {
    return this.#bytes.subarray(at, at + bytes)
  }

  byte(at: number): number {
    return this.#bytes[at]!
  }

  #readPoints(pairs: number, points: number, write: 'encode' | 'writeAffine', bytes: number): Uint8Array {
    const count = Math.ceil(points / 2)
    this.functions.normalise(pairs, count, this.reserve(count * this.sizes.field))
    const target = this.reserve(points * bytes)
    this.functions[write](target, pairs, points)
    return this.read(target, points * bytes)
  }

  #functionsOf(wide: WideFunctions): Partial<KernelFunctions> {
    const inMemory = Object.entries(wide).map(([name, run]) => [
      name,
      (...operands: number[]) => run(this.#bytes, ...operands),
    ])
    return Object.fromEntries(inMemory)
  }

  #reach(end: number): void {
    assert(end <= MAX_KERNEL_BYTES, 'the kernel uses at most MAX_KERNEL_BYTES')
    const missing = end - this.#bytes.length
    if (missing <= 0) return
    const { memory } = this.functions
    memory.grow(Math.ceil(missing / PAGE_BYTES))
    this.#bytes = new Uint8Array(memory.buffer)
    this.#words = new BigUint64Array(memory.buffer)
    this.#numbers = new Uint32Array(memory.buffer)
  }
}

function kindOf(build: KernelBuild): KernelKind {
  return typeof build === 'string' ? build : 'fused'
}

/**
 * Creates a new kernel instance, or returns undefined if this build is unavailable. Most code uses the shared
 * instance in `core/crypto/points.ts` instead. Tests pass their own `binary`.
 */
export function createKernelMemory(
  build: KernelBuild,
  binary: Uint8Array | undefined = fromBase64(BINARIES[kindOf(build)]),
): KernelMemory | undefined {
  if (typeof WebAssembly === 'undefined') return undefined

  assert(binary !== undefined, 'the kernel is base64')
  const bytes = binary as Uint8Array<ArrayBuffer>
  try {
    const memory = new KernelMemory(new WebAssembly.Module(bytes), build)
    // On processors without fused multiply-add, the relaxed instruction may round twice, which breaks the
    // `fused` build.
    return memory.functions.isFused() === 0 ? undefined : memory
  } catch {
    // The engine lacks this build's instructions, the page's content security policy forbids WebAssembly, or
    // the binary is too large to compile in this browser thread.
    return undefined
  }
}
