/**
 * Implements the `GroupArithmetic` interface with the kernel. The kernel always works on a pair of points. If
 * the pair is the two halves of a ciphertext, or g and the public key, both points have the same exponent. A
 * pair may also consist of two unrelated points, each with its own exponents.
 *
 * Multiplying a ciphertext by a scalar needs the ciphertext's multiples by powers of two. These multiples are
 * computed once and reused for all equations about that ciphertext. The commitments are encoded together at
 * the end, so that they share one field inversion.
 */
import { assert } from '../../base/assert.ts'
import type {
  CiphertextCommitments,
  CiphertextGroup,
  GroupArithmetic,
  SchnorrCommitment,
  SchnorrStatement,
} from '../arithmetic.ts'
import {
  GENERATOR,
  IDENTITY,
  modOrder,
  ORDER,
  POINT_BYTES,
  type Point,
  pointFromCoordinates,
  SCALAR_BYTES,
  writeCoordinates,
} from '../group.ts'
import { GOOD_POINT, MALFORMED_POINT, type PointValidity } from '../point-validity.ts'
import { commitPowers } from './chaum-pedersen.ts'
import type { ExactPlan, RecordAddresses } from './exact-plan.ts'
import { createKernelBatch } from './kernel-batch.ts'
import { createKernelBulk } from './kernel-bulk.ts'
import { hashText, proveTexts, readTexts } from './kernel-texts.ts'
import { COMMITMENTS_AT_ONCE } from './limits.ts'
import { createKernelLogarithms } from './logarithms.ts'
import type { KernelMemory } from './memory.ts'
import { commitInPairs } from './pair-commitments.ts'
import { sumOfMultiples } from './pippenger.ts'
import { checkPoints, computeCoordinates, decodeChecked, validityOf } from './point-checks.ts'
import { addWeighted } from './sums.ts'
import { createTables, type FixedBaseTables } from './tables.ts'
import type { WideKernel } from './wide-kernel.ts'

const EXTENDED_BYTES = 4 * SCALAR_BYTES
const NO_BYTES = new Uint8Array()

/**
 * Creates the `GroupArithmetic` implementation for a kernel instance. Pass `commitWide` if `memory` has the
 * functions of the wide kernel.
 */
export function createKernelArithmetic(
  memory: KernelMemory,
  tables: FixedBaseTables = createTables(memory),
  commitWide?: WideKernel['commit'],
): GroupArithmetic {
  return {
    kind: memory.kind,
    bulk: createKernelBulk(memory),
    check: (encoded) => checkPoints(memory, encoded),
    coordinates: (encoded) => computeCoordinates(memory, encoded),
    decode: (encoded) => decodePoint(memory, encoded),
    combination: (terms) => computeCombination(memory, tables, terms),
    sumOfMultiples: (encoded, scalars) => sumOfMultiples(memory, encoded, scalars),
    schnorrCommitments: (statements) =>
      computeInChunks(memory, statements, (chunk) => commitSchnorr(memory, tables, chunk)),
    powerCommitments: (key, statements) =>
      computeInChunks(memory, statements, (chunk) => commitPowers(memory, tables, key, chunk)),
    ciphertextCommitments: (key, groups) =>
      computeInChunks(memory, groups, (chunk) => commitGroups(memory, tables.key(key), chunk), countResults),
    withBatch: (groups, random, work) => memory.lend(() => work(createKernelBatch(memory, groups, random))),
    proveTexts: (plan, key, records) => {
      memory.release()
      const commit = (exact: ExactPlan, addresses: readonly RecordAddresses[]): readonly boolean[] =>
        commitWide?.(memory, tables, key, exact, addresses) ??
        commitInPairs(memory, tables.key(key), exact, addresses)
      return proveTexts(memory, commit, plan, records)
    },
    readTexts: (plan, texts) => {
      memory.release()
      return readTexts(memory, plan, texts)
    },
    hashText: (plan, record) => {
      memory.release()
      return hashText(memory, plan, record)
    },
    addWeighted: (sums, rows) => addWeighted(memory, sums, rows),
    logarithms: (bound, count) => createKernelLogarithms(memory, bound, count),
  }
}

/** Calls `compute` with an empty scratch memory for each chunk of up to COMMITMENTS_AT_ONCE commitments. */
function computeInChunks<T, R>(
  memory: KernelMemory,
  inputs: readonly T[],
  compute: (chunk: readonly T[]) => readonly R[],
  countCommitments: (input: T) => number = () => 1,
): readonly R[] {
  const results: R[] = []
  for (let from = 0, to = 0; from < inputs.length; from = to) {
    // An input that exceeds the limit gets a chunk of its own.
    let room = COMMITMENTS_AT_ONCE - countCommitments(inputs[to++]!)
    while (to < inputs.length && countCommitments(inputs[to]!) <= room)
      room -= countCommitments(inputs[to++]!)

    memory.release()
    results.push(...compute(inputs.slice(from, to)))
  }
  return results
}

function decodePoint(memory: KernelMemory, encoded: Uint8Array): Point | 'malformed' | 'outside' {
  assert(encoded.length === POINT_BYTES, 'a point has 32 bytes')
  memory.release()
  const { pairs, verdicts } = decodeChecked(memory, encoded)
  if (verdicts[0] === MALFORMED_POINT) return 'malformed'
  return verdicts[0] === GOOD_POINT ? pointFromCoordinates(memory.readCoordinates(pairs, 1)) : 'outside'
}

function computeCombination(
  memory: KernelMemory,
  tables: FixedBaseTables,
  terms: readonly (readonly [Point, bigint])[],
): Point {
  const { functions, sizes } = memory
  memory.release()
  const scalars = memory.reserve(2 * SCALAR_BYTES)
  const sum = memory.reserve(sizes.point)
  const pair = memory.reserve(sizes.point)
  const coordinates = memory.reserve(2 * EXTENDED_BYTES)

  let generatorScalar = 0n
  const others: (readonly [Point, bigint])[] = []
  for (const term of terms) {
    assert(term[1] >= 0n && term[1] < ORDER, 'a scalar is reduced modulo the order')
    if (term[0] === GENERATOR) generatorScalar += term[1]
    else others.push(term)
  }

  memory.writeScalar(scalars, modOrder(generatorScalar))
  memory.writeScalar(scalars + SCALAR_BYTES, 0n)
  functions.multiplyFixedApart(sum, tables.generator(), scalars, scalars + SCALAR_BYTES)
  for (let i = 0; i < others.length; i += 2) {
    const first = others[i]!
    const second = others[i + 1] ?? ([IDENTITY, 0n] as const)
    memory.write(coordinates, writeCoordinates([first[0], second[0]]))
    functions.readExtended(pair, coordinates, 2)
    memory.writeScalar(scalars, first[1])
    memory.writeScalar(scalars + SCALAR_BYTES, second[1])
    functions.addGivenApart(sum, pair, scalars, scalars + SCALAR_BYTES, 0)
  }

  functions.spreadPoint(pair, sum, 1)
  functions.addPoint(sum, sum, pair)
  return pointFromCoordinates(memory.readCoordinates(sum, 1))
}

/** Returns the check results for both points of a decoded pair. */
function readVerdicts(memory: KernelMemory, flags: number, inside: number): readonly PointValidity[] {
  return [0, 1].map((lane) => validityOf(memory.byte(flags + lane), inside, lane))
}

/** Recomputes the commitments of Schnorr proofs, two at a time. */
function commitSchnorr(
  memory: KernelMemory,
  tables: FixedBaseTables,
  statements: readonly SchnorrStatement[],
): readonly SchnorrCommitment[] {
  const { functions, sizes } = memory
  const encoded = new Uint8Array(statements.length * POINT_BYTES)
  for (const [i, { point }] of statements.entries()) {
    assert(point.length === POINT_BYTES, 'a point has 32 bytes')
    encoded.set(point, i * POINT_BYTES)
  }

  const count = Math.ceil(statements.length / 2)
  const results = memory.reserve(count * sizes.point)
  const scalars = memory.reserve(4 * SCALAR_BYTES)
  const pairs = memory.reserve(count * sizes.point)
  const flags = memory.reserve(2 * count)
  functions.decode(pairs, flags, memory.put(encoded), statements.length)

  const verdicts: PointValidity[] = []
  for (let first = 0; first < statements.length; first += 2) {
    for (const lane of [0, 1]) {
      const statement = statements[first + lane]
      memory.writeScalar(scalars + 2 * lane * SCALAR_BYTES, statement?.response ?? 0n)
      memory.writeScalar(scalars + (2 * lane + 1) * SCALAR_BYTES, statement?.challenge ?? 0n)
    }
    const pair = pairs + (first / 2) * sizes.point
    const result = results + (first / 2) * sizes.point
    functions.multiplyFixedApart(result, tables.generator(), scalars, scalars + 2 * SCALAR_BYTES)
    const inside = functions.addGivenApart(
      result,
      pair,
      scalars + SCALAR_BYTES,
      scalars + 3 * SCALAR_BYTES,
      1,
    )
    verdicts.push(...readVerdicts(memory, flags + first, inside))
  }

  const commitments = memory.readEncodings(results, 2 * count)
  return statements.map((_, i) => {
    const verdict = verdicts[i]!
    const commitment =
      verdict === GOOD_POINT ? commitments.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES) : NO_BYTES
    return { verdict, commitment }
  })
}

/** Counts the pairs that a group gives: its sums, followed by the commitments of its equations. */
function countResults({ sums, equations }: CiphertextGroup): number {
  return sums.length + equations.length
}

/** Computes the sums and commitments of groups of ciphertexts. `table` is the address of the key's table. */
function commitGroups(
  memory: KernelMemory,
  table: number,
  groups: readonly CiphertextGroup[],
): readonly CiphertextCommitments[] {
  const total = groups.reduce((sum, group) => sum + countResults(group), 0)
  const results = memory.reserve(total * memory.sizes.point)
  const mark = memory.mark()
  let next = results
  const verdicts = groups.map((group) => {
    const groupVerdicts = commitGroup(memory, table, group, next)
    next += countResults(group) * memory.sizes.point
    memory.releaseTo(mark)
    return groupVerdicts
  })

  const encoded = total === 0 ? NO_BYTES : memory.readEncodings(results, 2 * total)
  let end = 0
  return groups.map((group, index) => {
    const start = end
    const middle = start + 2 * POINT_BYTES * group.sums.length
    end = start + 2 * POINT_BYTES * countResults(group)
    const isGood = verdicts[index]!.every((validity) => validity === GOOD_POINT)
    return {
      verdicts: verdicts[index]!,
      sums: isGood ? encoded.subarray(start, middle) : NO_BYTES,
      commitments: isGood ? encoded.subarray(middle, end) : NO_BYTES,
    }
  })
}

/** Computes the sums and commitments of a group, and writes them to the address `results`. */
function commitGroup(
  memory: KernelMemory,
  table: number,
  { ciphertexts, sums, equations }: CiphertextGroup,
  results: number,
): readonly PointValidity[] {
  const { functions, sizes } = memory
  const count = ciphertexts.length
  const encoded = memory.reserve(2 * count * POINT_BYTES)
  for (const [i, { alpha, beta }] of ciphertexts.entries()) {
    assert(alpha.length === POINT_BYTES && beta.length === POINT_BYTES, 'a point has 32 bytes')
    memory.write(encoded + 2 * i * POINT_BYTES, alpha)
    memory.write(encoded + (2 * i + 1) * POINT_BYTES, beta)
  }

  const ranges = memory.reserve(8 * sums.length)
  for (const [i, [from, to]] of sums.entries()) {
    assert(from >= 0 && from < to && to <= count, 'a sum has ciphertexts')
    memory.writeNumber(ranges + 8 * i, from)
    memory.writeNumber(ranges + 8 * i + 4, to)
  }

  const stated = memory.reserve(equations.length * sizes.equation)
  for (const [i, { of, value, challenge, response }] of equations.entries()) {
    assert(of >= 0 && of < count + sums.length, 'an equation is of a ciphertext or a sum')
    assert(value >>> 0 === value, 'a stated value has 32 bits')
    const at = stated + i * sizes.equation
    memory.writeScalar(at, challenge)
    memory.writeScalar(at + SCALAR_BYTES, response)
    memory.writeNumber(at + 2 * SCALAR_BYTES, of)
    memory.writeNumber(at + 2 * SCALAR_BYTES + 4, value)
  }

  const pairs = memory.reserve((count + sums.length) * sizes.point)
  const flags = memory.reserve(2 * count)
  const inside = memory.reserve(count)
  functions.decode(pairs, flags, encoded, 2 * count)
  functions.commitGroup(table, pairs, count, ranges, sums.length, stated, equations.length, results, inside)
  return ciphertexts.flatMap((_, i) => readVerdicts(memory, flags + 2 * i, memory.byte(inside + i)))
}
