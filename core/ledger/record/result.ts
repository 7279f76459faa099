/**
 * Converts between a Belenios result and its form in an election's record. The record has the counts in one
 * field, and the individual rankings and grades in another.
 */

import { assert } from '../../base/assert.ts'
import type { AnyResult } from '../../election/formats/tally-json.ts'
import { isNumbers } from '../../election/question-types.ts'
import type { Counts } from '../../election/types.ts'
import type { ElectionRecord } from '../types.ts'

export function splitResult(result: AnyResult): {
  readonly counts: Counts
  readonly votes: Uint8Array
} {
  const counts = result.map((row) => row.flatMap((value) => (typeof value === 'bigint' ? [value] : [])))
  const votes = result.flat().flatMap((value) => (typeof value === 'bigint' ? [] : value))
  return { counts, votes: Uint8Array.from(votes) }
}

/**
 * Returns the result in Belenios' form, or undefined if there is no result yet. For each question, the result
 * holds either the counts, or the ranking or grades from every ballot. If the record has a `review`, its
 * `votes` must be there, as in the elections that a client reads.
 */
export function resultOf({
  draft,
  result,
  mixing,
  review,
  voted,
}: Pick<ElectionRecord, 'draft' | 'result' | 'mixing' | 'review' | 'voted'>): AnyResult | undefined {
  if (result === undefined) return undefined
  assert(review === undefined || review.votes !== undefined, 'the votes of a large count are fetched first')

  const votes = review?.votes ?? mixing?.votes ?? new Uint8Array()
  let offset = 0
  return draft.questions.map((question, i) => {
    if (!isNumbers(question)) return result[i] ?? []
    const { length } = question.answers
    return Array.from({ length: voted }, () => {
      offset += length
      return [...votes.subarray(offset - length, offset)]
    })
  })
}
