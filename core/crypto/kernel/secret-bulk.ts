/**
 * Implements `BulkSecrets` on an instance of the kernel for secrets. Neighbouring points of a list share a
 * pair. If a list has an odd length, the last lane computes with the neutral element and the scalar 0.
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import {
  POINT_BYTES as ENCODED_BYTES,
  GENERATOR,
  IDENTITY,
  pointFromCoordinates,
  precompute,
} from '../group.ts'
import { assertReduced, type BulkSecrets, type PublicWork } from '../plain-secrets.ts'
import { FIXED_TERMS, GIVEN_AT_ONCE, SUMS_AT_ONCE } from './limits.ts'
import {
  AFFINE_BYTES,
  createTables,
  createTestedKernel,
  EXTENDED_BYTES,
  FIELD_BYTES,
  loadBinary,
  MULTIPLES_BYTES,
  POINT_BYTES,
  SCALAR_BYTES,
  TABLES_BYTES,
} from './secret-kernel.ts'
import { SecretMemory } from './secret-memory.ts'

/** Starts the kernel from its base64-encoded binary. Returns undefined if the kernel does not work here. */
export function startSecretBulk(binary: string, work: PublicWork): BulkSecrets | undefined {
  try {
    const module = new WebAssembly.Module(loadBinary(binary))
    return createTestedKernel(module) && createSecretBulk(new SecretMemory(module, TABLES_BYTES), work)
  } catch {
    return undefined
  }
}

export function createSecretBulk(memory: SecretMemory, work: PublicWork): BulkSecrets {
  const tableOf = createTables(memory)
  /** Computes a list in parts, and wipes the kernel after each part. */
  const computeInParts = <T>(length: number, compute: (from: number, to: number) => T): readonly T[] =>
    Array.from({ length: Math.ceil(length / SUMS_AT_ONCE) }, (_, i) => {
      try {
        return compute(i * SUMS_AT_ONCE, Math.min(length, (i + 1) * SUMS_AT_ONCE))
      } finally {
        memory.forget()
      }
    })
  const slicePoints = (points: Uint8Array, from: number, to: number): Uint8Array =>
    points.subarray(from * ENCODED_BYTES, to * ENCODED_BYTES)

  return {
    ofBases: (bases, scalars, plus) => {
      assert(bases.length <= FIXED_TERMS, 'every base has room for its table')
      const parts = computeInParts(scalars[0]!.length, (from, to) => {
        const tables = bases.map((base) => tableOf(base === GENERATOR ? base : precompute(base))!)
        const lists = scalars.map((list) => list.slice(from, to))
        return multiplyBases(memory, tables, lists, plus && work.coordinates(slicePoints(plus, from, to)))
      })
      return concatAll(parts)
    },
    sum: (points, scalars) =>
      computeInParts(scalars.length, (from, to) =>
        addUp(memory, work.coordinates(slicePoints(points, from, to)), scalars.slice(from, to)),
      ).reduce((sum, part) => sum.add(pointFromCoordinates(part)), IDENTITY),
    powers: (points, key, nonces) => {
      const parts = computeInParts(nonces.length, (from, to) =>
        multiplyTwice(memory, work.quarters(slicePoints(points, from, to)), key, nonces.slice(from, to)),
      )
      return [concatAll(parts.map(([first]) => first!)), concatAll(parts.map(([, second]) => second!))]
    },
  }
}

function multiplyBases(
  memory: SecretMemory,
  tables: readonly number[],
  lists: readonly (readonly bigint[])[],
  plus: Uint8Array | undefined,
): Uint8Array {
  const { length } = lists[0]!
  const results = reservePairs(memory, length)
  const added = plus && putPairs(memory, plus)
  const addresses = memory.reserve(8 * tables.length)
  for (let i = 0; i < 2 * tables.length; i++) memory.writeNumber(addresses + 4 * i, tables[i >> 1]!)
  // Reserve four more bytes, because the kernel reads past the end of the last scalar.
  const scalars = memory.reserve(2 * tables.length * SCALAR_BYTES + 4)

  for (let pair = 0; 2 * pair < length; pair++) {
    const out = results + pair * POINT_BYTES
    for (const [k, list] of lists.entries())
      writeScalars(memory, scalars + 2 * k * SCALAR_BYTES, list, 2 * pair, 2)
    memory.functions.multiplyFixed(out, addresses, scalars, tables.length)
    if (added !== undefined) memory.functions.addPoint(out, out, added + pair * POINT_BYTES)
  }
  return encodeAndWipe(readCoordinates(memory, results, length))
}

/** Returns the coordinates of the sum of multiples. */
function addUp(memory: SecretMemory, coordinates: Uint8Array, factors: readonly bigint[]): Uint8Array {
  const { functions } = memory
  const pairs = putPairs(memory, coordinates)
  const sum = memory.reserve(POINT_BYTES)
  const part = memory.reserve(POINT_BYTES)
  const scalars = memory.reserve(2 * GIVEN_AT_ONCE * SCALAR_BYTES)
  const scratch = memory.reserve(GIVEN_AT_ONCE * MULTIPLES_BYTES)

  for (let from = 0; 2 * from < factors.length; from += GIVEN_AT_ONCE) {
    const count = Math.min(GIVEN_AT_ONCE, Math.ceil(factors.length / 2) - from)
    writeScalars(memory, scalars, factors, 2 * from, 2 * count)
    functions.multiplyGiven(from === 0 ? sum : part, pairs + from * POINT_BYTES, scalars, count, scratch)
    if (from > 0) functions.addPoint(sum, sum, part)
  }

  functions.spreadPoint(part, sum, 1)
  functions.addPoint(sum, sum, part)
  return readCoordinates(memory, sum, 1)
}

function multiplyTwice(
  memory: SecretMemory,
  quarters: readonly Uint8Array[],
  key: bigint,
  nonces: readonly bigint[],
): readonly Uint8Array[] {
  const { length } = nonces
  const sources = quarters.map((coordinates) => putPairs(memory, coordinates))
  const results = [reservePairs(memory, length), reservePairs(memory, length)]
  const pairs = memory.reserve(4 * POINT_BYTES)
  const products = memory.reserve(2 * POINT_BYTES)
  const scalars = memory.reserve(4 * SCALAR_BYTES)
  const scratch = memory.reserve(4 * MULTIPLES_BYTES)
  const bytes = new Uint8Array(memory.functions.memory.buffer)
  const copyPair = (to: number, from: number): unknown => bytes.copyWithin(to, from, from + POINT_BYTES)

  for (let pair = 0; 2 * pair < length; pair++) {
    for (const [k, source] of sources.entries())
      copyPair(pairs + k * POINT_BYTES, source + pair * POINT_BYTES)
    writeScalars(memory, scalars, [key, key, ...nonces.slice(2 * pair, 2 * pair + 2)], 0, 4)
    memory.functions.multiplyQuarters(products, pairs, scalars, scratch)
    for (const [k, result] of results.entries())
      copyPair(result + pair * POINT_BYTES, products + k * POINT_BYTES)
  }
  return results.map((result) => encodeAndWipe(readCoordinates(memory, result, length)))
}

function writeScalars(
  memory: SecretMemory,
  at: number,
  list: readonly bigint[],
  from: number,
  count: number,
): void {
  for (let i = 0; i < count; i++) {
    const scalar = list[from + i] ?? 0n
    assertReduced(scalar)
    memory.writeScalar(at + i * SCALAR_BYTES, scalar)
  }
}

function reservePairs(memory: SecretMemory, points: number): number {
  return memory.reserve(Math.ceil(points / 2) * POINT_BYTES)
}

/** Converts affine coordinates to pairs with Z = 1 and T = x y, and returns their address. */
function putPairs(memory: SecretMemory, coordinates: Uint8Array): number {
  const count = coordinates.length / AFFINE_BYTES
  const extended = new Uint8Array(count * EXTENDED_BYTES)
  for (let i = 0; i < count; i++) {
    extended.set(coordinates.subarray(i * AFFINE_BYTES, (i + 1) * AFFINE_BYTES), i * EXTENDED_BYTES)
    extended[i * EXTENDED_BYTES + AFFINE_BYTES] = 1
  }

  const pairs = reservePairs(memory, count)
  const source = memory.reserve(extended.length)
  memory.write(source, extended)
  memory.functions.readExtended(pairs, source, count)
  for (let i = 0; 2 * i < count; i++) {
    const pair = pairs + i * POINT_BYTES
    memory.functions.multiply(pair + 3 * FIELD_BYTES, pair, pair + FIELD_BYTES)
  }
  return pairs
}

function readCoordinates(memory: SecretMemory, pairs: number, points: number): Uint8Array {
  const count = Math.ceil(points / 2)
  memory.functions.normalise(pairs, count, memory.reserve(count * FIELD_BYTES))
  const coordinates = memory.reserve(points * AFFINE_BYTES)
  memory.functions.writeAffine(coordinates, pairs, points)
  return memory.read(coordinates, points * AFFINE_BYTES)
}

/** Encodes points from their coordinates, which it wipes: y in reverse, with the lowest bit of x on top. */
function encodeAndWipe(coordinates: Uint8Array): Uint8Array {
  const points = new Uint8Array(coordinates.length / 2)
  for (let at = 0; at < points.length; at += ENCODED_BYTES) {
    for (let i = 0; i < ENCODED_BYTES; i++) points[at + i] = coordinates[2 * at + AFFINE_BYTES - 1 - i]!
    points[at]! |= coordinates[2 * at]! << 7
  }
  coordinates.fill(0)
  return points
}
