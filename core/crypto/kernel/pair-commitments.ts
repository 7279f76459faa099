/**
 * Uses the kernel to compute the commitments of records from their equations, one record at a time. A
 * ciphertext's multiples by powers of two are computed once and reused for all equations about that
 * ciphertext.
 */
import { concatAll } from '../../base/bytes.ts'
import { POINT_BYTES, SCALAR_BYTES } from '../group.ts'
import { createCopier, type ExactPlan, type RecordAddresses } from './exact-plan.ts'
import type { KernelMemory } from './memory.ts'

/** The result of the kernel's subgroup check if both points of a pair are in the subgroup. */
const BOTH_INSIDE = 3

/**
 * Computes and writes all pairs of points for each record. Returns for each record whether its received
 * points are valid and in the subgroup. `table` is the address of the precomputed table for (g, key).
 */
export function commitInPairs(
  memory: KernelMemory,
  table: number,
  exact: ExactPlan,
  records: readonly RecordAddresses[],
): readonly boolean[] {
  const commitGroup = createGroup(memory, table, exact)
  const areGood = records.map(({ record, own }) => commitGroup(record, own))
  for (let i = 0; i < records.length; i += 2) {
    const two = [i, Math.min(i + 1, records.length - 1)] as const
    const areSigned = commitSignatures(memory, table, exact.signature, [records[two[0]]!, records[two[1]]!])
    for (const [lane, index] of two.entries()) areGood[index] &&= areSigned[lane]!
  }
  return areGood
}

/**
 * Returns a function that writes a record's ciphertexts, sums and commitments to its pairs. That function
 * returns false if a ciphertext is malformed or outside the subgroup.
 */
function createGroup(
  memory: KernelMemory,
  table: number,
  { ciphertexts, sums, hashed, branches }: ExactPlan,
): (record: number, own: number) => boolean {
  const { functions, sizes } = memory
  const { point, equation } = sizes
  const count = ciphertexts.length
  const encoded = memory.reserve(2 * count * POINT_BYTES)
  const flags = memory.reserve(2 * count)
  const pairs = memory.reserve((count + sums.length) * point)
  const ranges = memory.reserve(8 * sums.length)
  const stated = memory.reserve(branches.length * equation)
  const results = memory.reserve((sums.length + branches.length) * point)
  const inside = memory.reserve(count)

  for (const [i, number] of sums.flat().entries()) memory.writeNumber(ranges + 4 * i, number)
  for (const [i, { number, value }] of branches.entries()) {
    memory.writeNumber(stated + i * equation + 2 * SCALAR_BYTES, number)
    memory.writeNumber(stated + i * equation + 2 * SCALAR_BYTES + 4, value)
  }

  const takeCiphertexts = createCopier(
    memory,
    ciphertexts.flatMap(({ halves }, i) =>
      halves.map((at, half) => [(2 * i + half) * POINT_BYTES, at] as const),
    ),
    POINT_BYTES,
  )
  const takeScalars = createCopier(
    memory,
    branches.flatMap(({ challenge, response }, i) => [
      [i * equation, challenge] as const,
      [i * equation + SCALAR_BYTES, response] as const,
    ]),
    SCALAR_BYTES,
  )
  const placeCiphertexts = createCopier(
    memory,
    ciphertexts.map(({ place }, i) => [(place / 2) * point, i * point]),
    point,
  )
  const placedSums = hashed.map(({ sum, pair }) => [pair * point, sum * point] as const)
  const committed = branches.map(
    ({ commitment }, i) => [(commitment / 2) * point, (sums.length + i) * point] as const,
  )
  const placeResults = createCopier(memory, [...placedSums, ...committed], point)

  const operands = [pairs, count, ranges, sums.length, stated, branches.length, results, inside] as const
  return (record, own) => {
    takeCiphertexts(encoded, record)
    takeScalars(stated, record)
    functions.decode(pairs, flags, encoded, 2 * count)
    functions.commitGroup(table, ...operands)
    placeCiphertexts(own, pairs)
    placeResults(own, results)
    return (
      memory.view(flags, 2 * count).every((flag) => flag === 0) &&
      memory.view(inside, count).every((lanes) => lanes === BOTH_INSIDE)
    )
  }
}

/**
 * Handles two records at once: writes each record's credential and signature commitment to that record's
 * first pair. Returns for each credential whether it is a valid point of the subgroup.
 */
function commitSignatures(
  memory: KernelMemory,
  table: number,
  { at, challenge, response }: ExactPlan['signature'],
  records: readonly [RecordAddresses, RecordAddresses],
): readonly boolean[] {
  const { functions, sizes } = memory
  const mark = memory.mark()
  const flags = memory.reserve(2)
  const points = memory.reserve(sizes.point)
  const commitments = memory.reserve(sizes.point)
  const spread = memory.reserve(sizes.point)

  const take = (from: number): number =>
    memory.put(concatAll(records.map(({ record }) => memory.view(record + from, SCALAR_BYTES))))
  const responses = take(response)
  const challenges = take(challenge)
  functions.decode(points, flags, take(at), 2)
  functions.multiplyFirstApart(commitments, table, responses, responses + SCALAR_BYTES)
  const inside = functions.addGivenApart(commitments, points, challenges, challenges + SCALAR_BYTES, 1)

  functions.spreadPoint(spread, commitments, 0)
  functions.blendPoint(records[0].own, points, spread)
  functions.spreadPoint(spread, points, 1)
  functions.blendPoint(records[1].own, spread, commitments)

  const areGood = [0, 1].map((lane) => memory.byte(flags + lane) === 0 && (inside & (1 << lane)) !== 0)
  memory.releaseTo(mark)
  return areGood
}
