/**
 * Builds and encodes the encrypted tally (specification 4.18). For each choice of each question, the tally
 * holds the product of the ballots' ciphertexts, each raised to the power of its voter's weight. To remove a
 * ballot that was replaced, add it again with the weight negated.
 *
 * A question with rankings or grades has an empty row, because its ciphertexts are shuffled instead of added
 * up. If there are no ballots, every ciphertext is a pair of neutral elements, as in the official Belenios
 * tool (found by running the tool).
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { splitBytes, sumOf } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import type { WeightedPoints } from '../../crypto/arithmetic.ts'
import { encodePoint, IDENTITY, POINT_BYTES, type Point } from '../../crypto/group.ts'
import { arithmetic, decodePoint } from '../../crypto/points.ts'
import { isEncoded } from '../ballots/tracker.ts'
import { decodeJson, integerShape, objectShape, type Shape } from '../formats/json.ts'
import { hashShape, naturalShape, pointShape } from '../formats/json-values.ts'
import { tableShape } from '../formats/rows.ts'
import { MAX_ARCHIVE_FILES, MAX_TALLY_JSON, MAX_TOTAL_WEIGHT } from '../limits.ts'
import { flatRow } from '../mixnet/rows.ts'
import { type AnyBallot, type AnyQuestion, ciphertextsOf, isNumbersAnswer } from '../question-types.ts'
import { choiceCount } from '../setup/questions.ts'
import type { Ciphertext, EncryptedTally } from '../types.ts'

export interface SizedTally {
  readonly num_tallied: number
  readonly total_weight: bigint
  readonly encrypted_tally: Uint8Array
}

const NEUTRAL: Ciphertext = { alpha: IDENTITY, beta: IDENTITY }

const ciphertextShape = (): Shape<Ciphertext> => objectShape({ alpha: pointShape, beta: pointShape })
const tallyShape = (): Shape<readonly (readonly Ciphertext[])[]> => tableShape(ciphertextShape())
const sizedTallyShape = (): Shape<SizedTally> =>
  objectShape({
    num_tallied: integerShape(0, MAX_ARCHIVE_FILES),
    total_weight: naturalShape(MAX_TOTAL_WEIGHT),
    encrypted_tally: hashShape,
  })

export function emptyTally(questions: readonly AnyQuestion[]): EncryptedTally {
  return {
    ciphertexts: questions.map((question) => new Array<Ciphertext>(choiceCount(question)).fill(NEUTRAL)),
  }
}

/** A VERIFIED ballot with the weight of its voter. A negative weight removes the ballot from the tally. */
export interface WeightedBallot {
  readonly ballot: AnyBallot
  readonly weight: bigint
  /** The ballot's accelerator. A correct accelerator speeds up the addition, and a wrong one is ignored. */
  readonly accelerator?: Uint8Array | undefined
}

/**
 * Adds ballots to a tally. The ballots must be VERIFIED, because their points are decoded without the
 * subgroup check. One call with many ballots is faster than one call per ballot.
 */
export function addBallots(tally: EncryptedTally, ballots: readonly WeightedBallot[]): EncryptedTally {
  if (ballots.length === 0 || tally.ciphertexts.flat().length === 0) return tally

  const counts = tally.ciphertexts.map((sums) => sums.length)
  const rows = ballots.map((ballot) => buildWeightedRow(ballot, counts))
  const sums = arithmetic().addWeighted(tallyPoints(tally), rows)
  assert(sums !== undefined, 'the points of a verified ballot are on the curve')
  return assembleTally(tally, sums)
}

function buildWeightedRow(
  { ballot, weight, accelerator }: WeightedBallot,
  counts: readonly number[],
): WeightedPoints {
  if (!isEncoded(ballot)) return { points: concatChoicePoints(ballot, counts), weight, eighths: undefined }
  return { points: ballot.choicePoints(), weight, eighths: accelerator && ballot.choiceEighths(accelerator) }
}

export function tallyPoints({ ciphertexts }: EncryptedTally): readonly Point[] {
  return ciphertexts.flatMap((row) => row.flatMap(({ alpha, beta }) => [alpha, beta]))
}

export function assembleTally({ ciphertexts }: EncryptedTally, points: readonly Point[]): EncryptedTally {
  let next = 0
  const take = (): Ciphertext => ({ alpha: points[next++]!, beta: points[next++]! })
  return { ciphertexts: ciphertexts.map((row) => row.map(take)) }
}

export function addToTally(tally: EncryptedTally, ballot: AnyBallot, weight: bigint): EncryptedTally {
  return addBallots(tally, [{ ballot, weight }])
}

function concatChoicePoints({ answers }: AnyBallot, counts: readonly number[]): Uint8Array {
  const rows = answers.map((answer) => (isNumbersAnswer(answer) ? [] : ciphertextsOf(answer)))
  assert(
    rows.length === counts.length && rows.every(({ length }, i) => length === counts[i]),
    'a verified ballot has the shape of its tally',
  )
  return flatRow(rows.flat())
}

export function tallyJson(tally: EncryptedTally): string {
  return tallyShape().write(tally.ciphertexts)
}

/**
 * Parses a tally from canonical JSON and checks its points. Does not check that its rows match an election's
 * questions.
 */
export function parseTally(json: string): Result<EncryptedTally, CodedError<'tally-malformed'>> {
  const ciphertexts = decodeJson(tallyShape(), json, MAX_TALLY_JSON, 'tally-malformed')
  return ciphertexts.ok ? ok({ ciphertexts: ciphertexts.value }) : ciphertexts
}

/** Encodes a tally: 64 bytes for each ciphertext, question by question. This is also its SSZ form. */
export function encodeTally(tally: EncryptedTally): Uint8Array {
  return concatAll(tallyPoints(tally).map(encodePoint))
}

/** Decodes a tally for these questions from {@link encodeTally}'s bytes, and checks every point. */
export function decodeTally(
  questions: readonly AnyQuestion[],
  bytes: Uint8Array,
): Result<EncryptedTally, CodedError<'tally-malformed'>> {
  const expected = 2 * POINT_BYTES * sumOf(questions, choiceCount)
  if (bytes.length !== expected)
    return refuse('tally-malformed', `a tally of ${expected} bytes has ${bytes.length}`)

  const points: Point[] = []
  for (const encoded of splitBytes(bytes, POINT_BYTES)) {
    const point = decodePoint(encoded)
    if (!point.ok)
      return refuse('tally-malformed', `byte ${points.length * POINT_BYTES}: ${point.error.detail}`)
    points.push(point.value)
  }
  return ok(assembleTally(emptyTally(questions), points))
}

/** Writes the payload of the EncryptedTally event. `tallyHash` is the SHA-256 of `tallyJson`. */
export function sizedTallyJson(numTallied: number, totalWeight: bigint, tallyHash: Uint8Array): string {
  return sizedTallyShape().write({
    num_tallied: numTallied,
    total_weight: totalWeight,
    encrypted_tally: tallyHash,
  })
}

export function parseSizedTally(json: string): Result<SizedTally, CodedError<'json-malformed'>> {
  return decodeJson(sizedTallyShape(), json, 4096)
}
