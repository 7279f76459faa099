/**
 * Computes the digits of a letter (docs/specification/return-codes.md). Each line has a point P that comes
 * from a hash, and its digits come from P^k, where k is the printer's secret. No discrete logarithm of P is
 * known, so the public g^k does not give P^k.
 */
import { bigEndian, toHex } from '../../base/bytes.ts'
import { decodeCoordinates } from '../../crypto/coordinates.ts'
import { octupled } from '../../crypto/eighths.ts'
import { type Point, pointsToHex } from '../../crypto/group.ts'
import { sha256, sha256Hex } from '../../crypto/hash.ts'
import { arithmetic } from '../../crypto/points.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { jsonString } from '../formats/json.ts'
import { questionsJson } from '../setup/questions.ts'
import type { Question } from '../types.ts'
import { linesOf } from './lines.ts'

/** All that the digits of one voter in one election depend on, besides the printer's secret. */
export interface DigitsContext {
  readonly networkId: Uint8Array
  readonly uuid: string
  /** The election's name and questions as they are printed. Other texts give other digits. */
  readonly name: string
  readonly questions: readonly Question[]
  /** The voter's public credential. */
  readonly credential: Uint8Array
}

const DIGITS = 4

/** Computes the four digits of each line of `linesOf`, from the printer's secret k. */
export function computeDigits(secret: bigint, sheet: DigitsContext): readonly string[] {
  return hashToDigits(multiplySecrets(deriveLinePoints(sheet).map((point) => [[point, secret]])))
}

/** Turns each P^k into its four digits. */
export function hashToDigits(powers: readonly Point[]): readonly string[] {
  return pointsToHex(powers).map((power) => {
    const number = bigEndian(sha256(`psephos/return-code/1|${power}`)) % 10n ** BigInt(DIGITS)
    return String(number).padStart(DIGITS, '0')
  })
}

/** Derives the point P of each line of `linesOf`. */
export function deriveLinePoints({
  networkId,
  uuid,
  name,
  questions,
  credential,
}: DigitsContext): readonly Point[] {
  const texts = sha256Hex(`[${jsonString(name)},${questionsJson(questions)}]`)
  const prefix = `psephos/return-line/1|${toHex(networkId)}|${uuid}|${texts}|${toHex(credential)}`
  return linesOf(questions).map(({ question, kind, value }) =>
    hashToPoint(`${prefix}|${question}|${kind}|${value}`),
  )
}

/**
 * Hashes a text with a counter until the hash encodes a point on the curve, and returns 8 times that point.
 * The time depends on the text, which must therefore be public.
 */
function hashToPoint(text: string): Point {
  for (let counter = 0; ; counter++) {
    const coordinates = arithmetic().coordinates(sha256(`${text}|${counter}`))
    if (coordinates !== undefined) return octupled(decodeCoordinates(coordinates)![0]!)
  }
}
