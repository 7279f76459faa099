/**
 * Manages an instance of the kernel for secrets and its memory. The memory holds the kernel's own variables,
 * then the tables of fixed points, then scratch memory. The tables contain only public data. `forget` wipes
 * everything else.
 */
import { assert } from '../../base/assert.ts'

/** The functions of `assembly/secret`. Every number is an address or a count. */
export interface SecretFunctions {
  readonly memory: WebAssembly.Memory
  heap(): number
  readExtended(pairs: number, source: number, count: number): void
  normalise(pairs: number, count: number, scratch: number): void
  writeAffine(target: number, pairs: number, count: number): void
  multiply(out: number, a: number, b: number): void
  multiplyQuarters(out: number, pairs: number, scalars: number, scratch: number): void
  addPoint(out: number, p: number, q: number): void
  spreadPoint(out: number, point: number, isSecond: number): void
  prepareFixed(table: number, pair: number, scratch: number): void
  multiplyFixed(out: number, tables: number, scalars: number, count: number): void
  multiplyGiven(out: number, pairs: number, scalars: number, count: number, scratch: number): void
}

const PAGE_BYTES = 65_536
const ALIGNMENT = 16

export class SecretMemory {
  readonly functions: SecretFunctions
  /** The address of the first table. */
  readonly tables: number
  readonly #scratch: number
  /** The kernel's variables as they were before the first computation. */
  readonly #variables: Uint8Array
  #top: number
  #highest: number
  #bytes: Uint8Array
  #words: BigUint64Array
  #numbers: Uint32Array

  /** Reserves `tableBytes` for tables. Tests pass the imports of an instrumented kernel. */
  constructor(module: WebAssembly.Module, tableBytes: number, imports: WebAssembly.Imports = {}) {
    this.functions = new WebAssembly.Instance(module, imports).exports as unknown as SecretFunctions
    this.tables = this.functions.heap()
    this.#scratch = this.tables + tableBytes
    this.#top = this.#scratch
    this.#highest = this.#scratch
    const { buffer } = this.functions.memory
    this.#bytes = new Uint8Array(buffer)
    this.#words = new BigUint64Array(buffer)
    this.#numbers = new Uint32Array(buffer)
    this.#variables = this.#bytes.slice(0, this.tables)
  }

  /**
   * Reserves scratch memory and returns its address. To free the memory, call {@link mark} beforehand and
   * pass its result to `releaseTo`.
   */
  reserve(bytes: number): number {
    const at = this.#top
    this.#top += Math.ceil(bytes / ALIGNMENT) * ALIGNMENT
    this.#highest = Math.max(this.#highest, this.#top)
    const missing = this.#top - this.#bytes.length
    if (missing <= 0) return at
    const { memory } = this.functions
    memory.grow(Math.ceil(missing / PAGE_BYTES))
    this.#bytes = new Uint8Array(memory.buffer)
    this.#words = new BigUint64Array(memory.buffer)
    this.#numbers = new Uint32Array(memory.buffer)
    return at
  }

  mark(): number {
    return this.#top
  }

  releaseTo(mark: number): void {
    assert(mark >= this.#scratch && mark <= this.#top, 'scratch memory is freed in reverse order')
    this.#top = mark
  }

  /** Frees and wipes all scratch memory, and resets the kernel's variables to their initial values. */
  forget(): void {
    this.#bytes.fill(0, this.#scratch, this.#highest)
    this.#bytes.set(this.#variables)
    this.#top = this.#scratch
    this.#highest = this.#scratch
  }

  /** Writes a scalar as 32 little-endian bytes. */
  writeScalar(at: number, scalar: bigint): void {
    const word = at / 8
    this.#words[word] = scalar
    this.#words[word + 1] = scalar >> 64n
    this.#words[word + 2] = scalar >> 128n
    this.#words[word + 3] = scalar >> 192n
  }

  writeNumber(at: number, value: number): void {
    this.#numbers[at / 4] = value
  }

  write(at: number, bytes: Uint8Array): void {
    this.#bytes.set(bytes, at)
  }

  read(at: number, bytes: number): Uint8Array {
    return this.#bytes.slice(at, at + bytes)
  }
}
