/**
 * Uses the wide kernel (the C addon) to compute the commitments of records from their equations. Each step
 * handles all records together, to keep all lanes busy. Each pair of commitments is computed as one
 * `Combination` (`wide/wide.h`). For an equation, this is:
 *   [response](g, key) + [challenge](alpha, beta) - (0, [value challenge]g)
 * The equations about one ciphertext or sum form a group, which shares the doublings of (alpha, beta).
 *
 * For signatures, one `Combination` computes [response]g + [challenge]credential for two records.
 */
import { assert } from '../../base/assert.ts'
import { groupBy } from '../../base/collections.ts'
import { modOrder, POINT_BYTES, type Point, SCALAR_BYTES } from '../group.ts'
import { createCopier, type ExactPlan, type RecordAddresses } from './exact-plan.ts'
import type { KernelMemory } from './memory.ts'
import type { FixedBaseTables } from './tables.ts'

/**
 * Number of 32-bit fields in a `Combination`. The fields are addresses, in this order: the result, the fixed
 * pair's two scalars, Q, Q's two scalars, and the scalar of the shift.
 */
const COMBINATION_NUMBERS = 7

/** The addresses of the received points: the ciphertexts of all records, and their credentials. */
interface Points {
  readonly ciphertexts: number
  readonly credentials: number
}

/**
 * Computes and writes all pairs of each record. Returns for each record whether its received points are valid
 * and in the subgroup.
 */
export function commitWide(
  memory: KernelMemory,
  tables: FixedBaseTables,
  key: Point,
  exact: ExactPlan,
  records: readonly RecordAddresses[],
): readonly boolean[] {
  const { areGood, ciphertexts, credentials } = decodeAll(memory, exact, records)
  commitEquations(memory, tables.key(key), exact, records, ciphertexts)
  commitSignatures(memory, tables.generator(), exact, records, credentials)
  return areGood
}

/**
 * Computes the `Combination`s with these fields. `each` consecutive ones have the same Q, and `table` belongs
 * to their fixed pair.
 */
export function combine(memory: KernelMemory, table: number, numbers: readonly number[], each: number): void {
  assert(memory.functions.combine !== undefined, 'this is the wide kernel')
  const list = memory.put(new Uint8Array(new Uint32Array(numbers).buffer))
  memory.functions.combine(table, list, numbers.length / COMBINATION_NUMBERS / each, each)
}

function decodeAll(
  memory: KernelMemory,
  { ciphertexts, signature }: ExactPlan,
  records: readonly RecordAddresses[],
): Points & { readonly areGood: readonly boolean[] } {
  const { functions, sizes } = memory
  const halves = ciphertexts.flatMap((ciphertext) => ciphertext.halves)
  const firstCredential = records.length * halves.length
  const count = firstCredential + records.length
  const pairCount = Math.ceil(count / 2)

  const encoded = memory.reserve(count * POINT_BYTES)
  const parts = halves.map((at, i) => [i * POINT_BYTES, at] as const)
  const takeCiphertexts = createCopier(memory, parts, POINT_BYTES)
  const takeCredential = createCopier(memory, [[0, signature.at]], POINT_BYTES)
  for (const [index, { record }] of records.entries()) {
    takeCiphertexts(encoded + index * halves.length * POINT_BYTES, record)
    takeCredential(encoded + (firstCredential + index) * POINT_BYTES, record)
  }

  const pairs = memory.reserve(pairCount * sizes.point)
  const flags = memory.reserve(count)
  const inside = memory.reserve(pairCount)
  functions.decode(pairs, flags, encoded, count)
  functions.checkSubgroup(inside, pairs, pairCount)

  const isGood = (point: number): boolean =>
    memory.byte(flags + point) === 0 && (memory.byte(inside + (point >> 1)) & (1 << (point & 1))) !== 0
  return {
    ciphertexts: pairs,
    credentials: pairs + (firstCredential / 2) * sizes.point,
    areGood: records.map(
      (_, index) =>
        isGood(firstCredential + index) && halves.every((_, i) => isGood(index * halves.length + i)),
    ),
  }
}

/**
 * Writes each record's ciphertexts, the sums that appear in its hashed messages, and the commitments of its
 * equations. `received` is the address of the ciphertexts of all records.
 */
function commitEquations(
  memory: KernelMemory,
  table: number,
  exact: ExactPlan,
  records: readonly RecordAddresses[],
  received: number,
): void {
  const { ciphertexts, hashed } = exact
  const { functions } = memory
  const { point } = memory.sizes
  const placed = ciphertexts.map(({ place }, i) => [(place / 2) * point, i * point] as const)
  const placeCiphertexts = createCopier(memory, placed, point)
  const shiftOf = createShifts(memory)
  const groups = [...groupBy(exact.branches, ({ number }) => number).values()]
  /** The fields of the combinations, by the length of their group. */
  const lists = new Map(groups.map(({ length }): [number, number[]] => [length, []]))

  for (const [index, { record, own }] of records.entries()) {
    const first = received + index * ciphertexts.length * point
    placeCiphertexts(own, first)
    const sums = memory.reserve(exact.sums.length * point)
    for (const [i, [from, to]] of exact.sums.entries()) {
      const sum = sums + i * point
      functions.copyPoint(sum, first + from * point)
      for (let next = from + 1; next < to; next++) functions.addPoint(sum, sum, first + next * point)
    }
    for (const { sum, pair } of hashed) functions.copyPoint(own + pair * point, sums + sum * point)

    for (const group of groups) {
      const list = lists.get(group.length)!
      for (const { commitment, number, value, challenge, response } of group) {
        const q =
          number < ciphertexts.length ? first + number * point : sums + (number - ciphertexts.length) * point
        const r = record + response
        const c = record + challenge
        list.push(own + (commitment / 2) * point, r, r, q, c, c, shiftOf(value, c))
      }
    }
  }
  for (const [each, list] of lists) combine(memory, table, list, each)
}

/** Returns a function that gives the address of `value` times the scalar at the address `challenge`. */
function createShifts(memory: KernelMemory): (value: number, challenge: number) => number {
  const zero = memory.put(new Uint8Array(SCALAR_BYTES))
  return (value, challenge) => {
    if (value === 0) return zero
    if (value === 1) return challenge
    const shift = memory.reserve(SCALAR_BYTES)
    memory.writeScalar(shift, modOrder(BigInt(value) * memory.readScalar(challenge)))
    return shift
  }
}

/** Writes each record's credential and signature commitment to that record's first pair. */
function commitSignatures(
  memory: KernelMemory,
  table: number,
  { signature: { challenge, response } }: ExactPlan,
  records: readonly RecordAddresses[],
  credentials: number,
): void {
  const { functions, sizes } = memory
  const commitments = memory.reserve(Math.ceil(records.length / 2) * sizes.point)
  const zero = memory.put(new Uint8Array(SCALAR_BYTES))

  const list: number[] = []
  for (let i = 0; i < records.length; i += 2) {
    const a = records[i]!.record
    const b = (records[i + 1] ?? records[i]!).record
    const at = (i / 2) * sizes.point
    list.push(commitments + at, a + response, b + response)
    list.push(credentials + at, a + challenge, b + challenge, zero)
  }
  combine(memory, table, list, 1)

  const spread = memory.reserve(sizes.point)
  for (const [i, { own }] of records.entries()) {
    const at = (i >> 1) * sizes.point
    functions.spreadPoint(own, credentials + at, i & 1)
    functions.spreadPoint(spread, commitments + at, i & 1)
    functions.blendPoint(own, own, spread)
  }
}
