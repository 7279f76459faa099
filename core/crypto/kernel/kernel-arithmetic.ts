/**
 * Implements the `GroupArithmetic` interface with the kernel. The kernel always works on a pair of points. If
 * the pair is the two halves of a ciphertext, or g and the public key, both points have the same exponent. A
 * pair may also consist of two unrelated points, each with its own exponents.
 *
 * Multiplying a ciphertext by a scalar needs the ciphertext's multiples by powers of two. These multiples are
 * computed once and reused for all equations about that ciphertext. The commitments are encoded together at
 * the end, so that they share one field inversion.
 */
import { assert } from '../../base/index.ts'
import type {
  CiphertextCommitments,
  CiphertextGroup,
  GroupArithmetic,
  PointValidity,
  PowerCommitments,
  SchnorrCommitment,
  SchnorrStatement,
} from '../arithmetic.ts'
import { GOOD_POINT, MALFORMED_POINT } from '../arithmetic.ts'
import {
  GENERATOR,
  IDENTITY,
  modOrder,
  ORDER,
  POINT_BYTES,
  type Point,
  pointFromCoordinates,
  writeCoordinates,
} from '../group.ts'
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
import { checkPoints, decodeChecked, decodeToCoordinates, validityOf } from './point-checks.ts'
import { addWeighted } from './sums.ts'
import { createTables, type FixedBaseTables } from './tables.ts'
import type { WideKernel } from './wide-kernel.ts'

const SCALAR_BYTES = 32
const COORDINATES_BYTES = 4 * SCALAR_BYTES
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
  const { functions, sizes } = memory

  /** Returns the check results for both points of a decoded pair. */
  const verdictsOf = (flags: number, inside: number): readonly PointValidity[] =>
    [0, 1].map((lane) => validityOf(memory.byte(flags + lane), inside, lane))

  /** Encodes the points of `count` pairs. The pairs themselves are normalised in place. */
  const encodings = (pairs: number, count: number): Uint8Array => {
    if (count === 0) return NO_BYTES
    functions.normalise(pairs, count, memory.reserve(count * sizes.field))
    const encoded = memory.reserve(2 * count * POINT_BYTES)
    functions.encode(encoded, pairs, 2 * count)
    return memory.read(encoded, 2 * count * POINT_BYTES)
  }

  const pointAt = (pair: number): Point => {
    functions.normalise(pair, 1, memory.reserve(sizes.field))
    const coordinates = memory.reserve(2 * SCALAR_BYTES)
    functions.writeAffine(coordinates, pair, 1)
    return pointFromCoordinates(memory.read(coordinates, 2 * SCALAR_BYTES))
  }

  const decode = (encoded: Uint8Array): Point | 'malformed' | 'outside' => {
    assert(encoded.length === POINT_BYTES, 'a point has 32 bytes')
    memory.release()
    const { pairs, verdicts } = decodeChecked(memory, encoded)
    if (verdicts[0] === MALFORMED_POINT) return 'malformed'
    return verdicts[0] === GOOD_POINT ? pointAt(pairs) : 'outside'
  }

  const combination = (terms: readonly (readonly [Point, bigint])[]): Point => {
    memory.release()
    const scalars = memory.reserve(2 * SCALAR_BYTES)
    const sum = memory.reserve(sizes.point)
    const pair = memory.reserve(sizes.point)
    const coordinates = memory.reserve(2 * COORDINATES_BYTES)
    let ofGenerator = 0n
    const others: (readonly [Point, bigint])[] = []
    for (const term of terms) {
      assert(term[1] >= 0n && term[1] < ORDER, 'a scalar is reduced modulo the order')
      if (term[0] === GENERATOR) ofGenerator += term[1]
      else others.push(term)
    }
    memory.writeScalar(scalars, modOrder(ofGenerator))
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
    return pointAt(sum)
  }

  const schnorrCommitments = (statements: readonly SchnorrStatement[]): readonly SchnorrCommitment[] => {
    const answers: SchnorrCommitment[] = []
    for (let from = 0; from < statements.length; from += COMMITMENTS_AT_ONCE)
      answers.push(...someSchnorr(statements.slice(from, from + COMMITMENTS_AT_ONCE)))
    return answers
  }
  const someSchnorr = (statements: readonly SchnorrStatement[]): readonly SchnorrCommitment[] => {
    memory.release()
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
      const challenges = [scalars + SCALAR_BYTES, scalars + 3 * SCALAR_BYTES] as const
      verdicts.push(...verdictsOf(flags + first, functions.addGivenApart(result, pair, ...challenges, 1)))
    }
    const commitments = encodings(results, count)
    return statements.map((_, i) => {
      const validity = verdicts[i]!
      const commitment =
        validity === GOOD_POINT ? commitments.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES) : NO_BYTES
      return { verdict: validity, commitment }
    })
  }

  const ciphertextCommitments: GroupArithmetic['ciphertextCommitments'] = (key, groups) => {
    const answers: CiphertextCommitments[] = []
    let some: CiphertextGroup[] = []
    let equations = 0
    const flush = (): void => {
      if (some.length > 0) answers.push(...someCiphertexts(key, some))
      some = []
      equations = 0
    }
    for (const group of groups) {
      const more = group.equations.length + group.sums.length
      if (equations + more > COMMITMENTS_AT_ONCE) flush()
      some.push(group)
      equations += more
    }
    flush()
    return answers
  }
  const someCiphertexts: GroupArithmetic['ciphertextCommitments'] = (key, groups) => {
    memory.release()
    const table = tables.key(key)
    // `results` holds each group's sums, followed by that group's commitments.
    const counts = groups.map(({ sums, equations }) => sums.length + equations.length)
    const total = counts.reduce((sum, count) => sum + count, 0)
    const results = memory.reserve(total * sizes.point)
    let next = results
    const verdicts = groups.map((group, index) => {
      const at = next
      next += counts[index]! * sizes.point
      const mark = memory.mark()
      const found = oneGroup(table, group, at)
      memory.releaseTo(mark)
      return found
    })
    const encoded = encodings(results, total)
    let from = 0
    return groups.map(({ sums }, index) => {
      const start = from
      const middle = start + 2 * POINT_BYTES * sums.length
      from = start + 2 * POINT_BYTES * counts[index]!
      const isGood = verdicts[index]!.every((validity) => validity === GOOD_POINT)
      return {
        verdicts: verdicts[index]!,
        sums: isGood ? encoded.subarray(start, middle) : NO_BYTES,
        commitments: isGood ? encoded.subarray(middle, from) : NO_BYTES,
      }
    })
  }

  /** Computes the sums and commitments of a group and writes them to `results`. */
  const oneGroup = (table: number, group: CiphertextGroup, results: number): readonly PointValidity[] => {
    const { ciphertexts, sums, equations } = group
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
    const operands = [pairs, count, ranges, sums.length, stated, equations.length, results, inside] as const
    functions.commitGroup(table, ...operands)
    return ciphertexts.flatMap((_, i) => verdictsOf(flags + 2 * i, memory.byte(inside + i)))
  }

  return {
    kind: memory.kind,
    bulk: createKernelBulk(memory),
    check: (encoded) => checkPoints(memory, encoded),
    coordinates: (encoded) => decodeToCoordinates(memory, encoded),
    decode,
    combination,
    sumOfMultiples: (encoded, scalars) => sumOfMultiples(memory, encoded, scalars),
    schnorrCommitments,
    powerCommitments: (key, statements) => {
      const answers: PowerCommitments[] = []
      for (let from = 0; from < statements.length; from += COMMITMENTS_AT_ONCE) {
        memory.release()
        const some = statements.slice(from, from + COMMITMENTS_AT_ONCE)
        answers.push(...commitPowers(memory, tables, key, some))
      }
      return answers
    },
    ciphertextCommitments,
    withBatch: (groups, random, work) => memory.lend(() => work(createKernelBatch(memory, groups, random))),
    proveTexts: (plan, key, records) => {
      memory.release()
      const commit = (exact: ExactPlan, placed: readonly RecordAddresses[]): readonly boolean[] =>
        commitWide?.(memory, tables, key, exact, placed) ??
        commitInPairs(memory, tables.key(key), exact, placed)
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
