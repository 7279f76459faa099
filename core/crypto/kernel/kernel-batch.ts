/**
 * Implements the `ProofBatch` interface with the kernel. The points of each group of records are normalised
 * to Z = 1 together, so they share one field inversion.
 */
import { assert } from '../../base/assert.ts'
import type { BatchGroup, BatchPlan, ProofBatch } from '../batch.ts'
import { batchPoints } from '../batch-size.ts'
import { COORDINATES_BYTES } from '../coordinates.ts'
import { GENERATOR, POINT_BYTES, SCALAR_BYTES, writeCoordinates } from '../group.ts'
import { MAX_BATCH_POINTS } from '../limits.ts'
import type { Random } from '../random.ts'
import { digitBits, drawWeights, WEIGHT_BYTES } from '../weights.ts'
import { type BatchProgram, batchProgram } from './batch-program.ts'
import { locateCiphertexts, sumCiphertexts } from './ciphertexts.ts'
import type { KernelMemory } from './memory.ts'

const HASH_BYTES = 32
const WIDE_BYTES = 64
/** Bytes of scratch space that `sumOfMultiples` needs for each pair. */
const LISTED_BYTES = 4

/** The addresses of a batch's parts in the kernel's memory. */
export interface BatchAddresses {
  readonly program: number
  readonly records: number
  /**
   * The address of the pair (generator, key). The pairs of all records come next. `pairCount` includes the
   * pair (generator, key).
   */
  readonly pairs: number
  readonly pairCount: number
  readonly encodings: number
}

/**
 * A group of records in the kernel's memory. `from` is the index of the group's first record within the
 * batch.
 */
interface Group extends BatchGroup {
  readonly from: number
  readonly program: BatchProgram
  readonly places: BatchAddresses
  readonly isFaithful: readonly boolean[]
}

/** Creates a batch. The caller must reserve the kernel's memory with `lend` while the batch is in use. */
export function createKernelBatch(
  memory: KernelMemory,
  groups: readonly BatchGroup[],
  random: Random,
): ProofBatch {
  const stored = groups.reduce((sum, { plan, records }) => sum + batchPoints(plan, records.length), 0)
  assert(stored <= MAX_BATCH_POINTS, 'a batch has at most MAX_BATCH_POINTS points')

  let from = 0
  const opened = groups.map((group): Group => {
    const program = batchProgram(group.plan)
    const { places, flags } = openRecords(memory, group, program)
    const isFaithful = checkRecords(memory, group.plan, program, places, flags)
    const first = from
    from += flags.length
    return { ...group, from: first, program, places, isFaithful }
  })

  let weighed: Weighed | undefined
  return {
    isFaithful: opened.flatMap(({ isFaithful }) => isFaithful),
    vanishes: (indexes) => {
      weighed ??= weighGroups(memory, opened, random)
      return vanishes(memory, opened, weighed, indexes)
    },
    sums: (weights) => {
      const [group, ...others] = opened
      assert(group !== undefined && others.length === 0, 'only the ciphertexts of one plan are added up')
      const { plan, program, places, records } = group
      assert(weights.length === records.length, 'every record has a weight')
      const pairsOf = (index: number): number =>
        places.pairs + (1 + index * program.pairs) * memory.sizes.point
      return sumCiphertexts(memory, locateCiphertexts(plan), weights, pairsOf)
    },
  }
}

/**
 * Copies the records to the kernel, multiplies their points by 8 and encodes the results. The returned
 * `flags` say for each record whether all its points are on the curve.
 */
function openRecords(
  memory: KernelMemory,
  { plan, key, records }: BatchGroup,
  program: BatchProgram,
): { readonly places: BatchAddresses; readonly flags: readonly boolean[] } {
  const { functions, sizes } = memory
  const { recordBytes, points } = plan
  const count = records.length
  const pairCount = 1 + count * program.pairs
  const places = {
    program: memory.put(program.bytes),
    records: memory.reserve(count * recordBytes),
    pairs: memory.reserve(pairCount * sizes.point),
    pairCount,
    encodings: memory.reserve(2 * pairCount * POINT_BYTES),
  }

  const mark = memory.mark()
  const flags = memory.reserve(count)
  const sent = memory.reserve(count * points * COORDINATES_BYTES)
  for (let index = 0; index < count; index++) {
    const { bytes, eighths } = records[index]!
    assert(bytes.length === recordBytes, 'a record has the length of its plan')
    assert(
      eighths.length === points * COORDINATES_BYTES,
      'a record comes with as many points as its plan defines',
    )
    memory.write(places.records + index * recordBytes, bytes)
    memory.write(sent + index * points * COORDINATES_BYTES, eighths)
  }

  functions.readExtended(places.pairs, memory.put(writeCoordinates([GENERATOR, key])), 2)
  functions.readEighths(places.pairs + sizes.point, flags, sent, count, program.sentPairs, program.pairs)
  functions.addSums(places.program, places.pairs + sizes.point, count)
  functions.normalise(places.pairs, pairCount, memory.reserve(pairCount * sizes.field))
  functions.encode(places.encodings, places.pairs, 2 * pairCount)
  const isOnCurve = Array.from({ length: count }, (_, index) => memory.byte(flags + index) !== 0)
  memory.releaseTo(mark)
  return { places, flags: isOnCurve }
}

/**
 * Returns for each record whether it passes all checks except the equations:
 * - Its entry in `flags` is true.
 * - It contains the correct encodings of its points.
 * - Its messages hash to its challenges.
 * - If the record was given as text, the callback `isText` accepts that text. The callback receives the
 *   address of the record's message hashes.
 */
export function checkRecords(
  memory: KernelMemory,
  { recordBytes, messages }: BatchPlan,
  { pairs, messageBytes }: BatchProgram,
  { program, records, encodings }: BatchAddresses,
  flags: readonly boolean[],
  isText: (index: number, hashes: number) => boolean = () => true,
): readonly boolean[] {
  const { functions } = memory
  const mark = memory.mark()
  const text = memory.reserve(messageBytes)
  const hashes = memory.reserve(messages.length * HASH_BYTES)

  const isFaithful = flags.map((isOnCurve, index) => {
    if (!isOnCurve) return false
    const record = records + index * recordBytes
    const recordEncodings = encodings + 2 * (1 + index * pairs) * POINT_BYTES
    if (functions.isWritten(program, record, recordEncodings) === 0) return false
    for (let message = 0; message < messages.length; message++) {
      const length = functions.writeMessage(program, message, record, recordEncodings, hashes, text)
      const hash = hashes + message * HASH_BYTES
      memory.hash(hash, text, length)
      if (functions.isChallenge(program, message, record, hash) === 0) return false
    }
    return isText(index, hashes)
  })
  memory.releaseTo(mark)
  return isFaithful
}

/**
 * The addresses of the inputs to a batch's two sums (one sum per lane).
 * - `addends`: the pairs of all groups. Pairs with a separate scalar per lane come first, as `sumOfMultiples`
 *   expects.
 * - `scalars`, for each group: the scalars by which the records' pairs are multiplied.
 * - `shared`, for each group: what the records contribute to the scalars for g and for the public key.
 */
interface Weighed {
  readonly addends: number
  readonly groups: readonly { readonly scalars: number; readonly shared: number }[]
}

function weighGroups(memory: KernelMemory, groups: readonly Group[], random: Random): Weighed {
  const { functions, sizes } = memory
  const addends = memory.reserve(countPairs(memory, groups).all * sizes.affineAddend)
  const arranged = groups.map(({ places, records }) => (to: number): void => {
    functions.arrangePairs(places.program, to, places.pairs, records.length)
  })
  mergeOutputs(memory, groups, arranged, addends, { apart: sizes.affineAddend, other: sizes.affineAddend })
  return { addends, groups: groups.map((group) => weighGroup(memory, group, random)) }
}

function weighGroup(
  memory: KernelMemory,
  { plan: { recordBytes, equations }, program: { sentPairs, ranges }, places, isFaithful }: Group,
  random: Random,
): Weighed['groups'][number] {
  const { functions } = memory
  const count = isFaithful.length
  const scalarsBytes = (sentPairs + 1) * SCALAR_BYTES
  const sharedBytes = 3 * WIDE_BYTES
  const scalars = memory.reserve(count * scalarsBytes)
  const shared = memory.reserve(count * sharedBytes)

  const mark = memory.mark()
  const signatures = Math.ceil(count / 2)
  const weights = memory.put(drawWeights(random, signatures + count * equations.length))
  const wide = memory.reserve(ranges * WIDE_BYTES)

  for (let index = 0; index < count; index++) {
    if (!isFaithful[index]) continue
    functions.weighRecord(
      places.program,
      places.records + index * recordBytes,
      weights + (index >> 1) * WEIGHT_BYTES,
      weights + (signatures + index * equations.length) * WEIGHT_BYTES,
      scalars + index * scalarsBytes,
      shared + index * sharedBytes,
      wide,
    )
  }

  memory.releaseTo(mark)
  return { scalars, shared }
}

/**
 * Counts the pairs that these groups contribute to the sums (`all`), and the pairs among them that have a
 * separate scalar per lane (`apart`). `assembly/record.ts` defines the order of a group's pairs.
 */
function countPairs(
  { functions }: KernelMemory,
  groups: readonly Group[],
): { readonly apart: number; readonly all: number } {
  let apart = 0
  let all = 0
  for (const { records, program } of groups) {
    const groupApart = functions.pairsApart(records.length)
    apart += groupApart
    all += groupApart + records.length * (program.sentPairs - 1)
  }
  return { apart, all }
}

/**
 * Calls each group's `write`, which outputs one value per pair, and merges the outputs at the address `to`.
 * The values for pairs with a separate scalar per lane come first, followed by the values for all other
 * pairs. `bytes.apart` and `bytes.other` give the sizes of these two kinds of value.
 */
function mergeOutputs(
  memory: KernelMemory,
  groups: readonly Group[],
  write: readonly ((to: number) => void)[],
  to: number,
  bytes: { readonly apart: number; readonly other: number },
): void {
  const [writeSingle, ...more] = write
  if (writeSingle !== undefined && more.length === 0) {
    // With a single group, the values are already in the right order.
    writeSingle(to)
    return
  }

  let others = to + countPairs(memory, groups).apart * bytes.apart
  for (const [index, group] of groups.entries()) {
    const { apart, all } = countPairs(memory, [group])
    const apartBytes = apart * bytes.apart
    const otherBytes = (all - apart) * bytes.other
    const mark = memory.mark()
    const output = memory.reserve(apartBytes + otherBytes)
    write[index]!(output)
    memory.write(to, memory.view(output, apartBytes))
    memory.write(others, memory.view(output + apartBytes, otherBytes))
    memory.releaseTo(mark)
    to += apartBytes
    others += otherBytes
  }
}

function vanishes(
  memory: KernelMemory,
  groups: readonly Group[],
  weighed: Weighed,
  indexes: readonly number[],
): boolean {
  const { functions, sizes } = memory
  const mark = memory.mark()
  const selected = new Uint8Array(groups.reduce((sum, { records }) => sum + records.length, 0))
  for (const index of indexes) selected[index] = 1

  let chosenPairs = 0
  const write = groups.map(({ from, places, program, isFaithful }, index) => {
    const groupSelected = selected.subarray(from, from + isFaithful.length)
    for (let i = 0; i < groupSelected.length; i++) {
      const isIncluded = groupSelected[i]!
      assert(isIncluded === 0 || isFaithful[i] === true, 'only faithful records are added up')
      chosenPairs += isIncluded * program.sentPairs
    }
    const { scalars, shared } = weighed.groups[index]!
    return (to: number): void => {
      const flags = memory.put(groupSelected)
      functions.selectRecords(places.program, to, scalars, shared, flags, groupSelected.length)
    }
  })

  const { apart, all } = countPairs(memory, groups)
  const chosen = memory.reserve((apart + all) * SCALAR_BYTES)
  mergeOutputs(memory, groups, write, chosen, { apart: 2 * SCALAR_BYTES, other: SCALAR_BYTES })

  const sum = memory.reserve(sizes.point)
  const list = memory.reserve(all * LISTED_BYTES)
  functions.sumOfMultiples(sum, weighed.addends, chosen, apart, all, digitBits(chosenPairs), list)
  const isNeutral = functions.isNeutral(sum) !== 0
  memory.releaseTo(mark)
  return isNeutral
}
