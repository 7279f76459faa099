/**
 * Computes sums of the form [k1]P1 + [k2]P2 + ... with secret scalars, using the kernel for secrets
 * (`assembly/secret/index.ts`). Each of the kernel's two lanes computes one sum.
 */
import { fromBase64 } from '../../base/bytes.ts'
import { GENERATOR_EIGHTH } from '../eighths.ts'
import {
  GENERATOR,
  IDENTITY,
  isPrecomputed,
  ORDER,
  type Point,
  pointFromCoordinates,
  pointToHex,
  writeCoordinates,
} from '../group.ts'
import { assertReduced, type SecretSum, type SecretSums } from '../plain-secrets.ts'
import { FIXED_TERMS, GIVEN_AT_ONCE, SECRET_TABLES, SUMS_AT_ONCE } from './limits.ts'
import { SecretMemory } from './secret-memory.ts'

export const POINT_BYTES = 320
export const FIELD_BYTES = 80
export const SCALAR_BYTES = 32
export const AFFINE_BYTES = 64
export const EXTENDED_BYTES = 128
/** Each pair of points without tables needs room for eight addends. */
export const MULTIPLES_BYTES: number = 8 * POINT_BYTES
/** Size of a fixed point's table, which has 26 rows of 16 entries. */
const TABLE_BYTES = 26 * 16 * 128
export const TABLES_BYTES: number = SECRET_TABLES * TABLE_BYTES
const TABLE_SCRATCH_BYTES = 208 * (POINT_BYTES + FIELD_BYTES)

/**
 * Compiles the kernel for secrets from its base64-encoded binary. Returns undefined if the kernel does not
 * work here.
 */
export function startSecretKernel(binary: string): SecretSums | undefined {
  try {
    return createTestedKernel(new WebAssembly.Module(loadBinary(binary)))
  } catch {
    return undefined
  }
}

/**
 * Like {@link startSecretKernel}, but asynchronous, because a browser may refuse to compile a large binary
 * synchronously on a page's main thread.
 */
export async function compileSecretKernel(binary: string): Promise<SecretSums | undefined> {
  try {
    return createTestedKernel(await WebAssembly.compile(loadBinary(binary)))
  } catch {
    // WebAssembly or its vector instructions are missing, or the page's content security policy forbids
    // WebAssembly.
    return undefined
  }
}

export function loadBinary(binary: string): Uint8Array<ArrayBuffer> {
  return fromBase64(binary) as Uint8Array<ArrayBuffer>
}

/**
 * The self-test's input and expected result. The scalar k contains every hexadecimal digit, and the sum is
 * [k]G - [k]P with P = G/8. If a WebAssembly engine miscompiles vector instructions, the test ensures that
 * this kernel is not used to encrypt ballots.
 */
const TEST_SCALAR = 0x0123456789abcdeffedcba98765432100f1e2d3c4b5a69788796a5b4c3d2e1f0n
const TEST_SUM = '39f112f7c3f97c7aadb4d96c6b95b6526e6cf7c5ea823dba7e9389f201dd4ad6'

export function createTestedKernel(module: WebAssembly.Module): SecretSums | undefined {
  const sums = createSecretSums(new SecretMemory(module, TABLES_BYTES))
  const terms: SecretSum = [
    [GENERATOR, TEST_SCALAR],
    [GENERATOR_EIGHTH, ORDER - TEST_SCALAR],
  ]
  return sums([terms, terms]).every((sum) => pointToHex(sum) === TEST_SUM) ? sums : undefined
}

export function createSecretSums(memory: SecretMemory): SecretSums {
  const { functions } = memory
  const tableOf = createTables(memory)

  const multiplyFixed = (out: number, lanes: readonly [FixedTerms, FixedTerms]): void => {
    const count = Math.max(...lanes.map(({ length }) => length))
    const tables = memory.reserve(8 * count)
    // Reserve four more bytes, because the kernel reads past the end of the last scalar.
    const scalars = memory.reserve(2 * count * SCALAR_BYTES + 4)
    for (const [lane, terms] of lanes.entries())
      for (let i = 0; i < count; i++) {
        const [table, scalar] = terms[i] ?? [memory.tables, 0n]
        memory.writeNumber(tables + 8 * i + 4 * lane, table)
        memory.writeScalar(scalars + (2 * i + lane) * SCALAR_BYTES, scalar)
      }
    functions.multiplyFixed(out, tables, scalars, count)
  }

  const multiplyGiven = (out: number, lanes: readonly [SecretSum, SecretSum]): void => {
    const count = Math.max(...lanes.map(({ length }) => length))
    const scalars = memory.reserve(2 * count * SCALAR_BYTES)
    const source = memory.reserve(2 * count * EXTENDED_BYTES)
    const pairs = memory.reserve(count * POINT_BYTES)
    for (let i = 0; i < 2 * count; i++) {
      const [point, scalar] = lanes[i % 2]![i >> 1] ?? [IDENTITY, 0n]
      memory.write(source + i * EXTENDED_BYTES, writeCoordinates([point]))
      memory.writeScalar(scalars + i * SCALAR_BYTES, scalar)
    }
    functions.readExtended(pairs, source, 2 * count)
    functions.multiplyGiven(out, pairs, scalars, count, memory.reserve(count * MULTIPLES_BYTES))
  }

  /** Computes a sum in each lane of `out`. */
  const computePair = (out: number, sums: readonly [SecretSum, SecretSum]): void => {
    const mark = memory.mark()
    const a = sortTerms(sums[0], tableOf)
    const b = sortTerms(sums[1], tableOf)
    multiplyFixed(out, [a.fixed, b.fixed])

    const partial = memory.reserve(POINT_BYTES)
    const inner = memory.mark()
    for (let from = 0; from < Math.max(a.given.length, b.given.length); from += GIVEN_AT_ONCE) {
      const part = (terms: SecretSum): SecretSum => terms.slice(from, from + GIVEN_AT_ONCE)
      multiplyGiven(partial, [part(a.given), part(b.given)])
      functions.addPoint(out, out, partial)
      memory.releaseTo(inner)
    }
    memory.releaseTo(mark)
  }

  const compute = (sums: readonly SecretSum[]): readonly Point[] => {
    const pairs = Math.ceil(sums.length / 2)
    const results = memory.reserve(pairs * POINT_BYTES)
    for (let i = 0; i < pairs; i++)
      computePair(results + i * POINT_BYTES, [sums[2 * i]!, sums[2 * i + 1] ?? []])
    functions.normalise(results, pairs, memory.reserve(pairs * FIELD_BYTES))
    const coordinates = memory.reserve(sums.length * AFFINE_BYTES)
    functions.writeAffine(coordinates, results, sums.length)
    return sums.map((_, i) => pointFromCoordinates(memory.read(coordinates + i * AFFINE_BYTES, AFFINE_BYTES)))
  }

  return (sums) => {
    for (const terms of sums) for (const [, scalar] of terms) assertReduced(scalar)
    const points: Point[] = []
    for (let from = 0; from < sums.length; from += SUMS_AT_ONCE)
      try {
        points.push(...compute(sums.slice(from, from + SUMS_AT_ONCE)))
      } finally {
        memory.forget()
      }
    return points
  }
}

type FixedTerms = readonly (readonly [table: number, scalar: bigint])[]

/**
 * Splits a sum's terms into those that use a precomputed table (`fixed`) and the rest (`given`). At most
 * FIXED_TERMS terms use a table, so that no table is evicted before it is used.
 */
function sortTerms(
  terms: SecretSum,
  tableOf: (point: Point) => number | undefined,
): { readonly fixed: FixedTerms; readonly given: SecretSum } {
  const fixed: (readonly [number, bigint])[] = []
  const given: (readonly [Point, bigint])[] = []
  for (const term of terms) {
    const table = fixed.length < FIXED_TERMS ? tableOf(term[0]) : undefined
    if (table === undefined) given.push(term)
    else fixed.push([table, term[1]])
  }
  return { fixed, given }
}

/**
 * Manages the tables of fixed points. Slot 0 holds the generator's table; the other slots hold the tables of
 * the most recently used precomputed points.
 */
export function createTables(memory: SecretMemory): (point: Point) => number | undefined {
  const { functions } = memory
  const build = (slot: number, point: Point): void => {
    const mark = memory.mark()
    const pair = memory.reserve(POINT_BYTES)
    const source = memory.reserve(2 * EXTENDED_BYTES)
    memory.write(source, writeCoordinates([point, point]))
    functions.readExtended(pair, source, 2)
    functions.prepareFixed(memory.tables + slot * TABLE_BYTES, pair, memory.reserve(TABLE_SCRATCH_BYTES))
    memory.releaseTo(mark)
  }

  let isStarted = false
  /** Maps each point, in hexadecimal, to the slot of its table. The least recently used point comes first. */
  const slots = new Map<string, number>()
  const names = new WeakMap<Point, string>()
  return (point) => {
    if (!isStarted) build(0, GENERATOR)
    isStarted = true
    if (point === GENERATOR) return memory.tables
    if (!isPrecomputed(point)) return undefined

    const name = names.get(point) ?? pointToHex(point)
    names.set(point, name)
    let slot = slots.get(name)
    if (slot === undefined) {
      slot = slots.size + 1
      if (slot >= SECRET_TABLES) {
        const [oldest, freed] = slots.entries().next().value!
        slots.delete(oldest)
        slot = freed
      }
      try {
        build(slot, point)
      } catch (error) {
        // The failed build may have evicted another table, so drop all cached tables and rebuild them when
        // needed.
        slots.clear()
        throw error
      }
    }

    slots.delete(name)
    slots.set(name, slot)
    return memory.tables + slot * TABLE_BYTES
  }
}
