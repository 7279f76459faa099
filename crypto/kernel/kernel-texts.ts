/**
 * Exact verification of records that come as texts. The kernel reads their values, decodes their ciphertexts and computes their commitments from
 * the equations. After that they are treated like records of a batch. Their values never become strings or `bigint`s, because for a ballot that
 * took a third as long as the arithmetic.
 */
import { assert, concatAll } from '../../base/index.ts'
import type { BatchEquation, BatchPlan, BatchProof, ProvenTexts, TextRecord } from '../batch.ts'
import { POINT_BYTES } from '../group.ts'
import { sha256 } from '../hash.ts'
import { batchProgram } from './batch-program.ts'
import { ciphertextsOf, type PlacedCiphertext, sumsOf } from './ciphertexts.ts'
import { keepFaithful, type Places } from './kernel-batch.ts'
import type { KernelMemory } from './memory.ts'

const SCALAR_BYTES = 32
const HASH_BYTES = 32
/** The kernel's result if both halves of a ciphertext are in the subgroup. */
const BOTH_INSIDE = 3

/** See `Arithmetic.proveTexts`. `table` is the table of g and the key. The caller must have released the kernel's memory. */
export function proveTexts(
  memory: KernelMemory,
  table: number,
  plan: BatchPlan,
  records: readonly TextRecord[],
): ProvenTexts {
  const { functions, sizes } = memory
  const program = batchProgram(plan)
  const exact = exactPlan(plan)
  const pairCount = 1 + records.length * program.pairs
  const places: Places = {
    program: memory.put(program.bytes),
    records: memory.reserve(records.length * plan.recordBytes),
    pairs: memory.reserve(pairCount * sizes.point),
    pairCount,
    encodings: memory.reserve(2 * pairCount * POINT_BYTES),
  }
  const texts = records.map(({ text }) => {
    const at = memory.reserve(program.messageBytes)
    memory.write(at, text.subarray(0, program.messageBytes))
    return at
  })
  const recordAt = (index: number): number => places.records + index * plan.recordBytes
  const pairsOf = (index: number): number => places.pairs + (1 + index * program.pairs) * sizes.point
  const commitGroup = createGroup(memory, table, plan, exact)
  const areInside = texts.map((text, index) => {
    functions.readMessage(places.program, plan.messages.length, recordAt(index), text)
    return commitGroup(recordAt(index), pairsOf(index))
  })
  for (let i = 0; i < records.length; i += 2) {
    const two = [i, Math.min(i + 1, records.length - 1)] as const
    const areGood = commitSignatures(memory, table, exact.signature, two.map(recordAt), two.map(pairsOf))
    for (const [lane, index] of two.entries()) areInside[index] &&= areGood[lane]!
  }
  // The first pair is unused here, but shares the inversion. In a batch it holds g and the key.
  functions.setNeutral(places.pairs)
  functions.normalise(places.pairs, pairCount, memory.reserve(pairCount * sizes.field))
  functions.encode(places.encodings, places.pairs, 2 * pairCount)
  const written = memory.reserve(program.messageBytes)
  const isProven = keepFaithful(memory, plan, program, places, areInside, (index, hashes) => {
    const own = places.encodings + 2 * (1 + index * program.pairs) * POINT_BYTES
    const text = plan.messages.length
    const length = functions.writeMessage(places.program, text, recordAt(index), own, hashes, written)
    return (
      length === records[index]!.text.length && functions.isSameText(texts[index]!, written, length) !== 0
    )
  })
  const weights = records.map(({ weight }, index) => (isProven[index] === true ? weight : 0n))
  return { isProven, sums: sumsOf(memory, exact.ciphertexts, weights, pairsOf) }
}

export function hashText(memory: KernelMemory, plan: BatchPlan, record: Uint8Array): Uint8Array {
  assert(record.length === plan.recordBytes, 'a record has the length of its plan')
  const { messages } = plan
  const { bytes, messageBytes, inText } = batchProgram(plan)
  const program = memory.put(bytes)
  const at = memory.put(record)
  const hashes = memory.reserve(messages.length * HASH_BYTES)
  const text = memory.reserve(messageBytes)
  const hashOf = (message: number): Uint8Array =>
    sha256(memory.view(text, memory.functions.writeMessage(program, message, at, 0, hashes, text)))
  for (const message of inText) memory.write(hashes + message * HASH_BYTES, hashOf(message))
  return hashOf(messages.length)
}

/** See `Arithmetic.readTexts`. The caller must have released the kernel's memory. */
export function readTexts(
  memory: KernelMemory,
  plan: BatchPlan,
  texts: readonly Uint8Array[],
): readonly (Uint8Array | undefined)[] {
  const { functions } = memory
  const { bytes, messageBytes, inText } = batchProgram(plan)
  const program = memory.put(bytes)
  const record = memory.reserve(plan.recordBytes)
  const hashes = memory.reserve(plan.messages.length * HASH_BYTES)
  const [given, written] = [memory.reserve(messageBytes), memory.reserve(messageBytes)]
  const write = (message: number): number =>
    functions.writeMessage(program, message, record, 0, hashes, written)
  return texts.map((text) => {
    if (text.length > messageBytes) return undefined
    memory.write(given, text)
    functions.readMessage(program, plan.messages.length, record, given)
    for (const message of inText) memory.hash(hashes + message * HASH_BYTES, written, write(message))
    const length = write(plan.messages.length)
    const isSame = length === text.length && functions.isSameText(given, written, length) !== 0
    return isSame ? memory.read(record, plan.recordBytes) : undefined
  })
}

/** The equations of a plan in the form that the kernel's `commitGroup` needs. */
interface ExactPlan {
  readonly ciphertexts: readonly PlacedCiphertext[]
  /** Ranges of ciphertexts, by their indexes. */
  readonly sums: readonly (readonly [from: number, to: number])[]
  /** The equations. `number` is the index of a ciphertext, or of a sum; the sums come after the ciphertexts. */
  readonly branches: readonly (BatchEquation & { readonly number: number })[]
  /** The signature by the point at place 0, whose offset is `at`. Its commitment has place 1. */
  readonly signature: BatchProof & { readonly at: number }
}

const plans = new WeakMap<BatchPlan, ExactPlan>()

function exactPlan(plan: BatchPlan): ExactPlan {
  const known = plans.get(plan)
  if (known !== undefined) return known
  const credential = plan.written.find(({ place }) => place === 0)
  const ciphertexts = ciphertextsOf(plan)
  const numbers = new Map(ciphertexts.map(({ place }, number) => [place, number]))
  const sums = new Map<string, readonly [number, number]>()
  const numberOf = ([from, to]: BatchEquation['of']): number => {
    const first = numbers.get(from)
    const end = numbers.get(to - 2)
    assert(first !== undefined && end !== undefined, 'equations are about written ciphertexts')
    if (first === end) return first
    sums.set(`${first} ${end}`, [first, end + 1])
    return ciphertexts.length + [...sums.keys()].indexOf(`${first} ${end}`)
  }
  assert(credential !== undefined, 'a record begins with the point of its signature')
  const branches = plan.equations.map((equation) => ({ ...equation, number: numberOf(equation.of) }))
  const exact = {
    ciphertexts,
    sums: [...sums.values()],
    branches,
    signature: { ...plan.signature, at: credential.at },
  }
  plans.set(plan, exact)
  return exact
}

/** The target and source offsets of parts that the kernel copies in one call. */
type Parts = readonly (readonly [to: number, from: number])[]

function copier(memory: KernelMemory, parts: Parts, bytes: number): (out: number, source: number) => void {
  const list = memory.reserve(8 * parts.length)
  for (const [i, number] of parts.flat().entries()) memory.writeNumber(list + 4 * i, number)
  return (out, source) => memory.functions.copyParts(out, source, list, parts.length, bytes)
}

/** Returns a function that writes a record's ciphertexts, sums and commitments to its pairs. It returns false if a ciphertext is not good. */
function createGroup(
  memory: KernelMemory,
  table: number,
  plan: BatchPlan,
  { ciphertexts, sums, branches }: ExactPlan,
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
  const takeCiphertexts = copier(
    memory,
    ciphertexts.flatMap(({ halves }, i) =>
      halves.map((at, half) => [(2 * i + half) * POINT_BYTES, at] as const),
    ),
    POINT_BYTES,
  )
  const takeScalars = copier(
    memory,
    branches.flatMap(({ challenge, response }, i) => [
      [i * equation, challenge] as const,
      [i * equation + SCALAR_BYTES, response] as const,
    ]),
    SCALAR_BYTES,
  )
  const placeCiphertexts = copier(
    memory,
    ciphertexts.map(({ place }, i) => [(place / 2) * point, i * point]),
    point,
  )
  // Sums that are hashed get the places after the points that come with a record.
  const hashed = plan.sums.map(([from, to], i) => {
    const first = ciphertexts.findIndex(({ place }) => place === from)
    const sum = sums.findIndex(
      ([start, end]) => start === first && end === first + Math.ceil((to - from) / 2),
    )
    assert(sum >= 0, 'a hashed sum is one that equations are about')
    return [(plan.points / 2 + i) * point, sum * point] as const
  })
  const committed = branches.map(
    ({ commitment }, i) => [(commitment / 2) * point, (sums.length + i) * point] as const,
  )
  const placeResults = copier(memory, [...hashed, ...committed], point)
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

/** Writes two records' credentials and signatures' commitments to their first pairs. Returns whether each credential is good. */
function commitSignatures(
  memory: KernelMemory,
  table: number,
  { at, challenge, response }: ExactPlan['signature'],
  records: readonly number[],
  owns: readonly number[],
): readonly boolean[] {
  const { functions, sizes } = memory
  const mark = memory.mark()
  const flags = memory.reserve(2)
  const points = memory.reserve(sizes.point)
  const commitments = memory.reserve(sizes.point)
  const spread = memory.reserve(sizes.point)
  const take = (from: number): number =>
    memory.put(concatAll(records.map((record) => memory.view(record + from, SCALAR_BYTES))))
  const [responses, challenges] = [take(response), take(challenge)]
  functions.decode(points, flags, take(at), 2)
  functions.multiplyFirstApart(commitments, table, responses, responses + SCALAR_BYTES)
  const inside = functions.addGivenApart(commitments, points, challenges, challenges + SCALAR_BYTES, 1)
  functions.spreadPoint(spread, commitments, 0)
  functions.blendPoint(owns[0]!, points, spread)
  functions.spreadPoint(spread, points, 1)
  functions.blendPoint(owns[1]!, spread, commitments)
  const areGood = [0, 1].map((lane) => memory.byte(flags + lane) === 0 && (inside & (1 << lane)) !== 0)
  memory.releaseTo(mark)
  return areGood
}
