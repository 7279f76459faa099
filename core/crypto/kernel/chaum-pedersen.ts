/**
 * Uses the kernel to recompute the commitments of Chaum-Pedersen proofs. Such a proof shows that key = g^x
 * and power = base^x for the same x.
 */
import { GOOD_POINT, type PowerCommitments, type PowerStatement } from '../arithmetic.ts'
import { POINT_BYTES, type Point, writeCoordinates } from '../group.ts'
import type { KernelMemory } from './memory.ts'
import { validityOf } from './point-checks.ts'

const SCALAR_BYTES = 32
const PAIR_BYTES: number = 2 * POINT_BYTES
const NO_BYTES = new Uint8Array()

/**
 * Minimum number of proofs for which building a key's table pays off. One call seldom has that many proofs
 * for a trustee's key, so a trustee's table rarely evicts the table of an election's key.
 */
const TABLE_FROM = 32

/** Functions that return the addresses of the precomputed tables for (g, g) and (g, key). */
interface Tables {
  readonly generator: () => number
  readonly key: (key: Point) => number
}

/**
 * Recomputes both commitments of each proof. All commitments share one inversion, so all `statements` must
 * fit into the kernel's memory at once.
 */
export function commitPowers(
  memory: KernelMemory,
  tables: Tables,
  key: Point,
  statements: readonly PowerStatement[],
): readonly PowerCommitments[] {
  const { functions, sizes } = memory
  const count = statements.length
  if (count === 0) return []

  const encoded = new Uint8Array(count * PAIR_BYTES)
  for (const [i, { base, power }] of statements.entries()) {
    encoded.set(base, i * PAIR_BYTES)
    encoded.set(power, i * PAIR_BYTES + POINT_BYTES)
  }

  const results = memory.reserve(count * sizes.point)
  const [first, second, spread] = [0, 1, 2].map(() => memory.reserve(sizes.point)) as [number, number, number]
  const [response, challenge, zero] = [0, 1, 2].map(() => memory.reserve(SCALAR_BYTES)) as [
    number,
    number,
    number,
  ]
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

  functions.normalise(results, count, memory.reserve(count * sizes.field))
  const commitments = memory.reserve(count * PAIR_BYTES)
  functions.encode(commitments, results, 2 * count)
  const all = memory.read(commitments, count * PAIR_BYTES)
  return areGood.map((isGood, i) => {
    return isGood ? all.subarray(i * PAIR_BYTES, (i + 1) * PAIR_BYTES) : NO_BYTES
  })
}
