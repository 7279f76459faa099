/**
 * Uses the kernel to recompute the commitments of Chaum-Pedersen proofs. Such a proof shows that key = g^x
 * and power = base^x for the same x.
 */
import type { PowerCommitments, PowerStatement } from '../arithmetic.ts'
import { POINT_BYTES, type Point, SCALAR_BYTES, writeCoordinates } from '../group.ts'
import { GOOD_POINT } from '../point-validity.ts'
import type { KernelMemory } from './memory.ts'
import { validityOf } from './point-checks.ts'
import type { FixedBaseTables } from './tables.ts'

const PAIR_BYTES: number = 2 * POINT_BYTES
const NO_BYTES = new Uint8Array()

/**
 * Minimum number of proofs for which building a key's table pays off. One call seldom has that many proofs
 * for a trustee's key, so a trustee's table rarely evicts the table of an election's key.
 */
const TABLE_FROM = 32

/**
 * Recomputes both commitments of each proof. All commitments share one inversion, so all `statements` must
 * fit into the kernel's memory at once.
 */
export function commitPowers(
  memory: KernelMemory,
  tables: FixedBaseTables,
  key: Point,
  statements: readonly PowerStatement[],
): readonly PowerCommitments[] {
  const { functions, sizes } = memory
  const count = statements.length
  const encoded = new Uint8Array(count * PAIR_BYTES)
  for (const [i, { base, power }] of statements.entries()) {
    encoded.set(base, i * PAIR_BYTES)
    encoded.set(power, i * PAIR_BYTES + POINT_BYTES)
  }

  const results = memory.reserve(count * sizes.point)
  const first = memory.reserve(sizes.point)
  const second = memory.reserve(sizes.point)
  const spread = memory.reserve(sizes.point)
  const response = memory.reserve(SCALAR_BYTES)
  const challenge = memory.reserve(SCALAR_BYTES)
  const zero = memory.reserve(SCALAR_BYTES)
  memory.writeScalar(zero, 0n)
  const keys = memory.reserve(sizes.point)
  functions.readExtended(keys, memory.put(writeCoordinates([key, key])), 2)
  const table = count < TABLE_FROM ? undefined : tables.key(key)

  const pairs = memory.reserve(count * sizes.point)
  const flags = memory.reserve(2 * count)
  functions.decode(pairs, flags, memory.put(encoded), 2 * count)
  /** Adds the second lane of a pair to the first. */
  const addLanes = (pair: number): void => {
    functions.spreadPoint(spread, pair, 1)
    functions.addPoint(pair, pair, spread)
  }

  const areGood = statements.map((statement, i) => {
    memory.writeScalar(response, statement.response)
    memory.writeScalar(challenge, statement.challenge)
    if (table === undefined) {
      functions.multiplyFixedApart(first, tables.generator(), response, zero)
      functions.addGivenApart(first, keys, challenge, zero, 0)
    } else functions.multiplyFixedApart(first, table, response, challenge)
    addLanes(first)
    functions.setNeutral(second)
    const inside = functions.addGivenApart(second, pairs + i * sizes.point, response, challenge, 1)
    addLanes(second)
    functions.spreadPoint(spread, second, 0)
    functions.blendPoint(results + i * sizes.point, first, spread)
    return [0, 1].every((lane) => validityOf(memory.byte(flags + 2 * i + lane), inside, lane) === GOOD_POINT)
  })

  const commitments = memory.readEncodings(results, 2 * count)
  return areGood.map((isGood, i) =>
    isGood ? commitments.subarray(i * PAIR_BYTES, (i + 1) * PAIR_BYTES) : NO_BYTES,
  )
}
