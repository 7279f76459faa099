/**
 * Encodes a batch plan as a *program*, the binary form that the kernel reads. A program consists of 32-bit
 * numbers and byte strings. `assembly/record.ts` defines the layout.
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import type { BatchEquation, BatchPlan, BatchProof, MessagePart } from '../batch.ts'

export interface BatchProgram {
  readonly bytes: Uint8Array
  /** `sentPairs` counts the pairs sent with a record. `pairs` also counts the record's sums. */
  readonly sentPairs: number
  readonly pairs: number
  /**
   * The number of ranges. Equations with the same `of` and `value` share one range, and their challenges are
   * added up before they are reduced.
   */
  readonly ranges: number
  readonly messageBytes: number
  /** The indexes of the messages whose hashes appear in the record's text. */
  readonly inText: readonly number[]
}

/** Length of the program's header: the addresses and lengths of five lists, and four more numbers. */
const HEAD_BYTES = 56
const NUMBER_BYTES = 4
/**
 * Maximum length of a message part that is a point, a hash or a scalar (literals can be longer). The length
 * includes the bytes that `writeDecimal` may overwrite after a scalar.
 */
const MAX_PART_BYTES = 88

/** Returns the program of a plan. Cached for each plan object. */
export const batchProgram: (plan: BatchPlan) => BatchProgram = /* @__PURE__ */ memoize(writeProgram)

function writeProgram(plan: BatchPlan): BatchProgram {
  checkPlan(plan)
  const { points, sums, written, signature, equations } = plan
  const messages = listMessages(plan)
  const offsets = new Map(written.map(({ place, at }) => [place, at]))
  const sentPairs = points / 2
  const pairs = sentPairs + sums.length
  const ranges = [...new Map(equations.map((equation) => [rangeKey(equation), equation])).values()]
  const rangeIndexes = new Map(ranges.map((equation, index) => [rangeKey(equation), index]))

  const body = createBody(HEAD_BYTES)
  const lists = [
    body.numbers(sums.flatMap(pairsOf)),
    body.numbers(written.flatMap(({ place, at }) => [place, at])),
    body.numbers(
      messages.flatMap(({ parts, challenges }) => [
        body.numbers(parts.flatMap((part) => encodePart(part, offsets, body.put))),
        parts.length,
        body.numbers(challenges),
        challenges.length,
      ]),
    ),
    body.numbers(
      equations.flatMap((equation) => [
        equation.commitment / 2,
        rangeIndexes.get(rangeKey(equation))!,
        equation.challenge,
        equation.response,
      ]),
    ),
    body.numbers(ranges.flatMap(({ of, value }) => [...pairsOf(of), value])),
  ]

  const lengths = [sums, written, messages, equations, ranges].map(({ length }) => length)
  const head = [...lists.flatMap((at, index) => [at, lengths[index]!]), sentPairs, pairs]
  return {
    bytes: concatAll([encodeNumbers([...head, signature.challenge, signature.response]), ...body.parts]),
    sentPairs,
    pairs,
    ranges: ranges.length,
    messageBytes: Math.max(
      0,
      ...messages.map(({ parts }) =>
        parts.reduce((sum, part) => sum + ('bytes' in part ? part.bytes.length : MAX_PART_BYTES), 0),
      ),
    ),
    inText: listHashes(plan.text),
  }
}

function listHashes(parts: readonly MessagePart[] = []): readonly number[] {
  return parts.flatMap((part) => ('hash' in part ? [part.hash] : []))
}

/**
 * Returns the map key of an equation's range. Equations with the same ciphertexts and value share one range,
 * so that their challenges can be added up first.
 */
function rangeKey({ of, value }: BatchEquation): string {
  return `${of.join()} ${value}`
}

function listMessages({ messages, text }: BatchPlan): BatchPlan['messages'] {
  return text === undefined ? messages : [...messages, { parts: text, challenges: [] }]
}

/**
 * Encodes a message part as three numbers: its kind and two values. For a point, the second value is the
 * point's offset in the record.
 */
function encodePart(
  part: MessagePart,
  offsets: ReadonlyMap<number, number>,
  put: (bytes: Uint8Array) => number,
): readonly number[] {
  if ('bytes' in part) return [0, put(part.bytes), part.bytes.length]
  if ('point' in part) return [1, part.point, offsets.get(part.point) ?? 0]
  return 'scalar' in part ? [2, part.scalar, 0] : [3, part.hash, 0]
}

interface Body {
  readonly parts: Uint8Array[]
  /** Appends bytes and returns their offset. `numbers` does the same for numbers. */
  readonly put: (bytes: Uint8Array) => number
  readonly numbers: (values: readonly number[]) => number
}

function createBody(start: number): Body {
  const parts: Uint8Array[] = []
  let end = start
  const put = (bytes: Uint8Array): number => {
    const at = end
    const padded = new Uint8Array(Math.ceil(bytes.length / NUMBER_BYTES) * NUMBER_BYTES)
    padded.set(bytes)
    parts.push(padded)
    end += padded.length
    return at
  }
  return { parts, put, numbers: (values) => put(encodeNumbers(values)) }
}

function encodeNumbers(values: readonly number[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(values.length * NUMBER_BYTES))
  for (const [index, value] of values.entries()) view.setUint32(index * NUMBER_BYTES, value, true)
  return new Uint8Array(view.buffer)
}

/** Returns the indexes of the first and the last pair in a range of places. */
function pairsOf([from, to]: readonly [from: number, to: number]): readonly [first: number, last: number] {
  return [from / 2, Math.ceil(to / 2) - 1]
}

/**
 * Asserts that all offsets and places of a plan are in bounds, because the kernel does not check addresses.
 */
function checkPlan(plan: BatchPlan): void {
  const { recordBytes, points, sums, written, messages, signature, equations, text = [] } = plan
  const places = points + 2 * sums.length
  const isPlace = (place: number): boolean => Number.isInteger(place) && place >= 0 && place < places
  const isWithin = (at: number, length: number): boolean =>
    Number.isInteger(at) && at >= 0 && at + length <= recordBytes
  const isRange = ([from, to]: readonly [number, number]): boolean =>
    Number.isInteger(from) && Number.isInteger(to) && from >= 0 && from % 2 === 0 && from < to && to <= points
  const isProof = ({ challenge, response }: BatchProof): boolean =>
    isWithin(challenge, 32) && isWithin(response, 32)

  assert(points > 0 && points % 2 === 0, 'the points beside a record are pairs')
  for (const sum of sums) assert(isRange(sum), 'a sum is one of pairs')
  for (const { place, at } of written)
    assert(isPlace(place) && isWithin(at, 32), 'a written point is within a record')

  const hashed = listHashes(text).flatMap((message) => messages[message]?.parts ?? [])
  assert(listHashes(hashed).length === 0, 'what is hashed in a text has no hashes')
  for (const part of [...text, ...hashed])
    assert(
      !('point' in part) || written.some(({ place }) => place === part.point),
      'a text has no points but written ones',
    )

  for (const [index, { parts, challenges }] of listMessages(plan).entries()) {
    for (const at of challenges) assert(isWithin(at, 32), 'a challenge is within a record')
    for (const part of parts)
      assert(
        'bytes' in part ||
          ('point' in part
            ? isPlace(part.point)
            : 'scalar' in part
              ? isWithin(part.scalar, 32)
              : Number.isInteger(part.hash) && part.hash >= 0 && part.hash < index),
        'a part of a message is a value of the record',
      )
  }

  assert(isProof(signature), 'a signature is a value of the record')
  const commitments = new Set(equations.map(({ commitment }) => commitment))
  assert(commitments.size === equations.length, 'a commitment is in one equation')
  for (const equation of equations) {
    const { commitment, of, value } = equation
    const isPair = commitment > 0 && commitment < points && commitment % 2 === 0
    assert(
      isPair && isRange(of) && of[0] > 0 && isProof(equation) && value >>> 0 === value,
      'an equation is about pairs and values of the record',
    )
  }
}
