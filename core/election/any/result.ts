/**
 * What the decrypted points of a tally say (specification 4.21): votes, which are logarithms, or the numbers
 * that each voter gave.
 */
import { ok, type Refusal, type Result, refuse } from '../../base/index.ts'
import {
  arithmetic,
  combination,
  encodePoints,
  GENERATOR,
  POINT_BYTES,
  type Point,
} from '../../crypto/index.ts'
import { combineDecryptions, type OwnedDecryption } from '../result.ts'
import type { EncryptedTally, TrusteeKind } from '../types.ts'
import { decodeNumbers } from './numbers.ts'
import type { AnyResult, Decrypted } from './tally-json.ts'
import { type AnyQuestion, isNumbers, type NumbersQuestion } from './types.ts'

/**
 * Combines VERIFIED partial decryptions of a shuffled tally. Votes are searched up to `totalWeight`, which is
 * at most MAX_LOGARITHM.
 */
export function computeAnyResult(
  questions: readonly AnyQuestion[],
  trustees: readonly TrusteeKind[],
  tally: EncryptedTally,
  decryptions: readonly OwnedDecryption[],
  totalWeight: bigint,
): Result<AnyResult, Refusal<'not-enough-decryptions' | 'logarithm-not-found'>> {
  const points = combineDecryptions(trustees, tally, decryptions)
  if (!points.ok) return points
  const logarithms = arithmetic().logarithms(totalWeight, Math.max(1, points.value.flat().length))
  const result: (readonly Decrypted[])[] = []
  for (const [i, row] of points.value.entries()) {
    const question = questions[i]!
    if (isNumbers(question)) {
      result.push(numbersIn(question, row))
      continue
    }
    const votes = row.map((point) => logarithms.find(point))
    if (!votes.every((vote) => vote !== undefined))
      return refuse('logarithm-not-found', `question ${i + 1}: no count up to ${totalWeight}`)
    result.push(votes)
  }
  return ok(result)
}

function numbersIn({ answers }: NumbersQuestion, points: readonly Point[]): readonly (readonly number[])[] {
  const encoded = encodePoints(points)
  return points.map((_, i) =>
    decodeNumbers(encoded.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES), answers.length),
  )
}

/**
 * Finds the places at which a row of a result differs from the decrypted points. Ignores missing elements.
 */
export function wrongPlaces(
  question: AnyQuestion | undefined,
  row: readonly Decrypted[],
  points: readonly Point[],
): readonly number[] {
  const numbers = question !== undefined && isNumbers(question) ? numbersIn(question, points) : []
  return [...points.keys()].filter((place) => {
    const claimed = row[place]
    if (claimed === undefined) return false
    return typeof claimed === 'bigint'
      ? !combination([[GENERATOR, claimed]]).equals(points[place]!)
      : numbers[place]?.join() !== claimed.join()
  })
}
