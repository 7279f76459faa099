/**
 * Combines VERIFIED partial decryptions of a flat tally into its result, as `tally/result.ts` does for
 * objects.
 */
import { invert } from '@noble/curves/abstract/modular.js'
import { concatAll } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse, unwrap } from '../../base/result.ts'
import { bulkFor } from '../../crypto/bulk.ts'
import { modOrder, ORDER } from '../../crypto/group.ts'
import { arithmetic, decodePoints } from '../../crypto/points.ts'
import { MAX_TOTAL_WEIGHT } from '../limits.ts'
import { numberBytes } from '../numbers/points.ts'
import { type AnyQuestion, isNumbers } from '../question-types.ts'
import { selectDecryptions } from '../tally/result.ts'
import type { Counts, TrusteeKind } from '../types.ts'
import { factorsIn } from './decryption-form.ts'
import { BETA, chunkIn, columnOf, computed, joined, type StoredBytes, wholeOf } from './record-list.ts'
import { countOf, type FlatTally, inRowsOf } from './rows.ts'

/** A trustee's number, and its decryption in any form that `factorsIn` reads. */
export interface FlatDecryption {
  readonly owner: number
  readonly decryption: StoredBytes
}

export interface FlatResult {
  /** A row for each question. It is empty for rankings and grades. */
  readonly counts: Counts
  /** The rankings and grades by question, then by ballot, with one byte for each answer. */
  readonly votes: Uint8Array
}

/** Returns the encoded plaintext points of each row. There must be enough decryptions. */
export function decryptRows(
  trustees: readonly TrusteeKind[],
  tally: FlatTally,
  decryptions: readonly FlatDecryption[],
): readonly Uint8Array[] {
  const shares = unwrap(selectDecryptions(trustees, decryptions))
  const count = countOf(joined(tally))

  // Lagrange coefficients are fractions of small numbers. With their common denominator, only one row is
  // multiplied by a large scalar, and none if they are whole numbers.
  const scale = shares.reduce(
    (product, { denominator }) => (product % denominator === 0n ? product : product * denominator),
    1n,
  )
  const terms = [
    { list: columnOf(joined(tally), BETA), weight: reduceNearZero(scale) },
    ...shares.map(({ decryption, coefficient }) => ({
      list: factorsIn(decryption, count),
      weight: reduceNearZero(-coefficient * scale),
    })),
  ]

  const bulk = bulkFor(count)
  const plaintexts = computed(count, 1, (chunk) => {
    const points = bulk.addRows(terms.map(({ list, weight }) => ({ points: chunkIn(list, chunk), weight })))
    return scale === 1n ? points : bulk.addRows([{ points, weight: invert(scale, ORDER) }])
  })
  return inRowsOf(tally, plaintexts, 1).map(wholeOf)
}

/** Reduces a number modulo q to -q/2..q/2. */
function reduceNearZero(value: bigint): bigint {
  return modOrder(value + ORDER / 2n) - ORDER / 2n
}

/** Like `decryptTally`, for a flat tally, with the same refusal codes. */
export function computeFlatResult(
  questions: readonly AnyQuestion[],
  trustees: readonly TrusteeKind[],
  tally: FlatTally,
  decryptions: readonly FlatDecryption[],
  totalWeight: bigint,
): Result<FlatResult, CodedError<'not-enough-decryptions' | 'logarithm-not-found'>> {
  if (totalWeight > MAX_TOTAL_WEIGHT)
    return refuse('logarithm-not-found', `total weight ${totalWeight}, at most ${MAX_TOTAL_WEIGHT}`)
  const shares = selectDecryptions(trustees, decryptions)
  if (!shares.ok) return shares

  const rows = decryptRows(trustees, tally, decryptions)
  const sums = rows.map((row, i) => (isNumbers(questions[i]!) ? [] : decodePoints(row)!))
  const logarithms = arithmetic().logarithms(totalWeight, Math.max(1, sums.flat().length))
  const counts: (readonly bigint[])[] = []
  for (const [i, points] of sums.entries()) {
    const rowCounts = points.map((point) => logarithms.find(point))
    if (!rowCounts.every((count) => count !== undefined))
      return refuse('logarithm-not-found', `question ${i + 1}: no count up to ${totalWeight}`)
    counts.push(rowCounts)
  }

  const votes = questions.flatMap((question, i) =>
    isNumbers(question) ? [numberBytes(rows[i]!, question.answers.length)] : [],
  )
  return ok({ counts, votes: concatAll(votes) })
}
