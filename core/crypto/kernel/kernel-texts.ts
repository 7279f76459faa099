/**
 * Verifies records that are given as text, by recomputing every commitment. The kernel parses the values,
 * decodes the ciphertexts and computes the commitments from the equations. The remaining checks are the same
 * as in batch verification.
 *
 * The values are never converted to strings or `bigint`s. In measurements, that conversion took a third as
 * long as the arithmetic for the same ballot.
 */
import { assert } from '../../base/assert.ts'
import type { BatchPlan, ProvenTexts, TextRecord } from '../batch.ts'
import { POINT_BYTES } from '../group.ts'
import { batchProgram } from './batch-program.ts'
import { sumCiphertexts } from './ciphertexts.ts'
import { type ExactPlan, exactPlan, type RecordAddresses } from './exact-plan.ts'
import { type BatchAddresses, checkRecords } from './kernel-batch.ts'
import type { KernelMemory } from './memory.ts'

const HASH_BYTES = 32

/**
 * Implements `GroupArithmetic.proveTexts`. The callback `commit` must compute each record's pairs of points,
 * and return for each record whether its received points are valid. Call `memory.release()` first.
 */
export function proveTexts(
  memory: KernelMemory,
  commit: (exact: ExactPlan, records: readonly RecordAddresses[]) => readonly boolean[],
  plan: BatchPlan,
  records: readonly TextRecord[],
): ProvenTexts {
  const { functions, sizes } = memory
  const program = batchProgram(plan)
  const exact = exactPlan(plan)
  const pairCount = 1 + records.length * program.pairs
  const places: BatchAddresses = {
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
  const addresses = texts.map((text, index) => {
    functions.readMessage(places.program, plan.messages.length, recordAt(index), text)
    return { record: recordAt(index), own: pairsOf(index) }
  })

  const areInside = commit(exact, addresses)
  // In a batch, the first pair holds g and the key. Here that pair is unused, but it must be a valid point,
  // because `normalise` inverts all pairs together.
  functions.setNeutral(places.pairs)
  functions.normalise(places.pairs, pairCount, memory.reserve(pairCount * sizes.field))
  functions.encode(places.encodings, places.pairs, 2 * pairCount)

  const written = memory.reserve(program.messageBytes)
  const isProven = checkRecords(memory, plan, program, places, areInside, (index, hashes) => {
    const recordEncodings = places.encodings + 2 * (1 + index * program.pairs) * POINT_BYTES
    const text = plan.messages.length
    const length = functions.writeMessage(
      places.program,
      text,
      recordAt(index),
      recordEncodings,
      hashes,
      written,
    )
    return (
      length === records[index]!.text.length && functions.isSameText(texts[index]!, written, length) !== 0
    )
  })

  const weights = records.map(({ weight }, index) => (isProven[index] === true ? weight : 0n))
  return { isProven, sums: sumCiphertexts(memory, exact.ciphertexts, weights, pairsOf) }
}

export function hashText(memory: KernelMemory, plan: BatchPlan, record: Uint8Array): Uint8Array {
  assert(record.length === plan.recordBytes, 'a record has the length of its plan')
  const { messages } = plan
  const { bytes, messageBytes, inText } = batchProgram(plan)
  const program = memory.put(bytes)
  const at = memory.put(record)
  const hashes = memory.reserve(Math.max(1, messages.length) * HASH_BYTES)
  const text = memory.reserve(messageBytes)

  const { functions } = memory
  for (const message of inText)
    memory.hash(
      hashes + message * HASH_BYTES,
      text,
      functions.writeMessage(program, message, at, 0, hashes, text),
    )
  memory.hash(hashes, text, functions.writeMessage(program, messages.length, at, 0, hashes, text))
  return memory.read(hashes, HASH_BYTES)
}

/** Implements `GroupArithmetic.readTexts`. Call `memory.release()` first. */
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
  const received = memory.reserve(messageBytes)
  const written = memory.reserve(messageBytes)
  const write = (message: number): number =>
    functions.writeMessage(program, message, record, 0, hashes, written)

  return texts.map((text) => {
    if (text.length > messageBytes) return undefined
    memory.write(received, text)
    functions.readMessage(program, plan.messages.length, record, received)
    for (const message of inText) memory.hash(hashes + message * HASH_BYTES, written, write(message))
    const length = write(plan.messages.length)
    const isSame = length === text.length && functions.isSameText(received, written, length) !== 0
    return isSame ? memory.read(record, plan.recordBytes) : undefined
  })
}
