/**
 * Uses the wide kernel (the C addon) to compute the commitments of records from their equations. Each step
 * handles all records together, to keep all lanes busy. Each pair of commitments is computed as one
 * `Combination` (`wide/wide.h`). For an equation, this is:
 *   [response](g, key) + [challenge](alpha, beta - [value]g)
 * For signatures, one `Combination` computes [response]g + [challenge]credential for two records.
 */
import { assert } from '../../base/index.ts'
import { GENERATOR, modOrder, POINT_BYTES, type Point, writeCoordinates } from '../group.ts'
import { copier, type ExactPlan, type PlacedRecord } from './exact-plan.ts'
import type { KernelMemory } from './memory.ts'

const SCALAR_BYTES = 32
/**
 * Number of 32-bit fields in a `Combination`, which computes [a]P + [b]Q. The fields are addresses, in this
 * order: the result, P, P's two scalars, Q, and Q's two scalars.
 */
const COMBINATION_NUMBERS = 7

/**
 * The addresses of the pairs (g, key) and (g, g), and of the received points: the ciphertexts of all records,
 * and their credentials.
 */
interface Points {
  readonly withKey: number
  readonly generators: number
  readonly ciphertexts: number
  readonly credentials: number
}

/**
 * Computes and writes all pairs of each record. Returns for each record whether its received points are valid
 * and in the subgroup.
 */
export function commitWide(
  memory: KernelMemory,
  key: Point,
  exact: ExactPlan,
  records: readonly PlacedRecord[],
): readonly boolean[] {
  const { functions, sizes } = memory
  const withKey = memory.reserve(2 * sizes.point)
  functions.readExtended(withKey, memory.put(writeCoordinates([GENERATOR, key, GENERATOR, GENERATOR])), 4)
  const { areGood, ...received } = decodeAll(memory, exact, records)
  const points = { withKey, generators: withKey + sizes.point, ...received }
  commitEquations(memory, exact, records, points)
  commitSignatures(memory, exact, records, points)
  return areGood
}

export function combine(memory: KernelMemory, numbers: readonly number[]): void {
  assert(memory.functions.combine !== undefined, 'this is the wide kernel')
  const list = memory.put(new Uint8Array(Uint32Array.from(numbers).buffer))
  memory.functions.combine(list, numbers.length / COMBINATION_NUMBERS)
}

function decodeAll(
  memory: KernelMemory,
  { ciphertexts, signature }: ExactPlan,
  records: readonly PlacedRecord[],
): Pick<Points, 'ciphertexts' | 'credentials'> & { readonly areGood: readonly boolean[] } {
  const { functions, sizes } = memory
  const halves = ciphertexts.flatMap((ciphertext) => ciphertext.halves)
  const firstCredential = records.length * halves.length
  const count = firstCredential + records.length
  const pairCount = Math.ceil(count / 2)
  const encoded = memory.reserve(count * POINT_BYTES)
  const parts = halves.map((at, i) => [i * POINT_BYTES, at] as const)
  const takeCiphertexts = copier(memory, parts, POINT_BYTES)
  const takeCredential = copier(memory, [[0, signature.at]], POINT_BYTES)
  for (const [index, { record }] of records.entries()) {
    takeCiphertexts(encoded + index * halves.length * POINT_BYTES, record)
    takeCredential(encoded + (firstCredential + index) * POINT_BYTES, record)
  }
  const pairs = memory.reserve(pairCount * sizes.point)
  const [flags, inside] = [memory.reserve(count), memory.reserve(pairCount)]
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
 * Computes the pair (0, [-value]g) for each non-zero value in the equations. Returns a map from each value to
 * the address of its pair.
 */
function shiftsOf(memory: KernelMemory, { branches }: ExactPlan, g: number): ReadonlyMap<number, number> {
  const zero = memory.put(new Uint8Array(SCALAR_BYTES))
  const shifts = new Map<number, number>()
  const list: number[] = []
  for (const { value } of branches) {
    if (value === 0 || shifts.has(value)) continue
    const [shift, scalar] = [memory.reserve(memory.sizes.point), memory.reserve(SCALAR_BYTES)]
    memory.writeScalar(scalar, modOrder(-BigInt(value)))
    list.push(shift, g, zero, scalar, g, zero, zero)
    shifts.set(value, shift)
  }
  combine(memory, list)
  return shifts
}

/**
 * Writes each record's ciphertexts, the sums that appear in its hashed messages, and the commitments of its
 * equations.
 */
function commitEquations(
  memory: KernelMemory,
  exact: ExactPlan,
  records: readonly PlacedRecord[],
  points: Points,
): void {
  const { ciphertexts, hashed, branches } = exact
  const { functions } = memory
  const { point } = memory.sizes
  const shifts = shiftsOf(memory, exact, points.generators)
  const placed = ciphertexts.map(({ place }, i) => [(place / 2) * point, i * point] as const)
  const placeCiphertexts = copier(memory, placed, point)
  const sums = memory.reserve(exact.sums.length * point)
  const list: number[] = []
  for (const [index, { record, own }] of records.entries()) {
    const first = points.ciphertexts + index * ciphertexts.length * point
    placeCiphertexts(own, first)
    for (const [i, [from, to]] of exact.sums.entries()) {
      const sum = sums + i * point
      functions.copyPoint(sum, first + from * point)
      for (let next = from + 1; next < to; next++) functions.addPoint(sum, sum, first + next * point)
    }
    for (const { sum, pair } of hashed) functions.copyPoint(own + pair * point, sums + sum * point)
    for (const { commitment, number, value, challenge, response } of branches) {
      // The commitment's place first holds the operand Q. `combine` overwrites it with the result.
      const out = own + (commitment / 2) * point
      const of =
        number < ciphertexts.length ? first + number * point : sums + (number - ciphertexts.length) * point
      if (value === 0) functions.copyPoint(out, of)
      else functions.addPoint(out, of, shifts.get(value)!)
      const [r, c] = [record + response, record + challenge]
      list.push(out, points.withKey, r, r, out, c, c)
    }
  }
  combine(memory, list)
}

/** Writes each record's credential and signature commitment to that record's first pair. */
function commitSignatures(
  memory: KernelMemory,
  { signature: { challenge, response } }: ExactPlan,
  records: readonly PlacedRecord[],
  { generators, credentials }: Points,
): void {
  const { functions, sizes } = memory
  const commitments = memory.reserve(Math.ceil(records.length / 2) * sizes.point)
  const list: number[] = []
  for (let i = 0; i < records.length; i += 2) {
    const [a, b] = [records[i]!.record, (records[i + 1] ?? records[i]!).record]
    const at = (i / 2) * sizes.point
    list.push(commitments + at, generators, a + response, b + response)
    list.push(credentials + at, a + challenge, b + challenge)
  }
  combine(memory, list)
  const spread = memory.reserve(sizes.point)
  for (const [i, { own }] of records.entries()) {
    const at = (i >> 1) * sizes.point
    functions.spreadPoint(own, credentials + at, i & 1)
    functions.spreadPoint(spread, commitments + at, i & 1)
    functions.blendPoint(own, own, spread)
  }
}
