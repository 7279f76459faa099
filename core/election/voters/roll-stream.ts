/**
 * Reads the canonical JSON of a roll chunk by chunk, so that the whole roll never has to be in memory.
 * `roll.ts` says what a roll is.
 */

import { hexDigit } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { QUOTE } from '../formats/json.ts'
import { MAX_ROLL_ENTRIES, MAX_ROLL_JSON } from '../limits.ts'

export type RollRejection = CodedError<
  | 'roll-malformed'
  | 'roll-unsorted'
  | 'roll-duplicate'
  | 'roll-weight'
  | 'point-malformed'
  | 'point-outside-subgroup'
>

/**
 * A whole roll or a part of it, stored in flat arrays that take 40 bytes per voter. A *line* is one voter's
 * item in the roll's JSON, and the voter's *roll index* is the number of that line.
 */
export interface FlatRoll {
  readonly voters: number
  readonly isWeighted: boolean
  readonly totalWeight: bigint
  readonly credentials: Uint8Array
  readonly weights: Float64Array
}

/** Number of voters in each chunk except the last. */
export const STREAM_CHUNK_VOTERS = 8192
const DIGITS: number = 2 * POINT_BYTES
const MAX_WEIGHT_DIGITS = 13
/** Maximum length of a line: a comma, two quotes, the credential, a comma and the weight. */
const MAX_LINE: number = 4 + DIGITS + MAX_WEIGHT_DIGITS
const [OPENING, CLOSING, COMMA, ZERO] = [0x5b, 0x5d, 0x2c, 0x30]

const NO_LIST = 'not the canonical JSON of a list'
const NO_LINE = 'is not "point" or "point,weight"'

/**
 * Yields a roll's chunks in order, and stops after the first refusal. Does not check the credentials;
 * `findCredentialFault` does that.
 */
export function* streamRoll(
  json: ByteSource,
  leastWeight: number,
): Generator<Result<FlatRoll, RollRejection>, void> {
  const { length } = json
  if (length > MAX_ROLL_JSON)
    return yield refuse('roll-malformed', `${length} characters, at most ${MAX_ROLL_JSON}`)

  const start = json.read(0, Math.min(length, 3 + DIGITS))
  if (start[0] !== OPENING) return yield refuse('roll-malformed', NO_LIST)
  const isWeighted = start[2 + DIGITS] === COMMA

  for (let [at, before] = [1, 0]; ; before += STREAM_CHUNK_VOTERS) {
    const text = json.read(at, Math.min(length - at, STREAM_CHUNK_VOTERS * MAX_LINE + 1))
    const read = readLines(text, before, isWeighted, leastWeight)
    if (!read.ok) return yield read
    at += read.value.length
    const isLast = text[read.value.length] === CLOSING
    if (isLast && at + 1 !== length) return yield refuse('roll-malformed', NO_LIST)
    yield ok(read.value.piece)
    if (isLast) return
  }
}

/**
 * Reads up to STREAM_CHUNK_VOTERS lines, or fewer if the roll ends. `before` is the number of lines in the
 * preceding chunks.
 */
function readLines(
  text: Uint8Array,
  before: number,
  isWeighted: boolean,
  leastWeight: number,
): Result<{ readonly piece: FlatRoll; readonly length: number }, RollRejection> {
  const room = Math.min(Math.ceil(text.length / (DIGITS + 2)), STREAM_CHUNK_VOTERS)
  const credentials = new Uint8Array(room * POINT_BYTES)
  const weights = new Float64Array(room).fill(1)
  let at = 0
  let voters = 0
  let totalWeight = 0n
  const refuseLine = (code: RollRejection['code'], problem: string): Result<never, RollRejection> =>
    refuse(code, `line ${before + voters + 1} ${problem}`)

  while (text[at] !== CLOSING && voters < STREAM_CHUNK_VOTERS) {
    if (before + voters === MAX_ROLL_ENTRIES)
      return refuse('roll-malformed', `more than ${MAX_ROLL_ENTRIES} lines`)
    const isBegun = (before + voters === 0 || text[at++] === COMMA) && text[at++] === QUOTE
    if (!isBegun || !readHex(text, at, credentials, voters * POINT_BYTES))
      return refuseLine('roll-malformed', NO_LINE)
    at += DIGITS

    if (text[at] !== (isWeighted ? COMMA : QUOTE))
      return refuseLine('roll-weight', 'differs from the first: weights stand on every line or on none')
    if (isWeighted) {
      const weight = parseWeight(text, at + 1)
      at += 1 + String(weight).length
      if (weight === undefined || text[at] !== QUOTE) return refuseLine('roll-malformed', NO_LINE)
      if (weight < leastWeight) return refuseLine('roll-malformed', 'has weight 0, and must have at least 1')
      weights[voters] = weight
      totalWeight += BigInt(weight)
    }
    at += 1
    voters += 1
  }

  const piece = {
    voters,
    isWeighted,
    totalWeight: isWeighted ? totalWeight : BigInt(voters),
    credentials: credentials.subarray(0, voters * POINT_BYTES),
    weights: weights.subarray(0, voters),
  }
  return ok({ piece, length: at })
}

/**
 * Decodes the hexadecimal digits of a point into `bytes`. Returns false if a character is not a lower-case
 * hexadecimal digit.
 */
export function readHex(digits: Uint8Array, at: number, bytes: Uint8Array, to: number): boolean {
  for (let i = 0; i < POINT_BYTES; i++) {
    const high = hexDigit(digits[at + 2 * i]!)
    const low = hexDigit(digits[at + 2 * i + 1]!)
    if (high < 0 || low < 0) return false
    bytes[to + i] = 16 * high + low
  }
  return true
}

function parseWeight(json: Uint8Array, at: number): number | undefined {
  let end = at
  let value = 0
  while (json[end]! >= ZERO && json[end]! <= ZERO + 9) value = 10 * value + json[end++]! - ZERO
  const digits = end - at
  const isShortest = digits === 1 || (digits > 0 && json[at] !== ZERO)
  return isShortest && digits <= MAX_WEIGHT_DIGITS ? value : undefined
}
