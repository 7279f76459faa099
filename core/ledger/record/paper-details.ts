/**
 * Checks and encodes the details of paper totals. With details, the totals account for every paper ballot in
 * every question, so a verdict can compute its majorities from them.
 */
import { equalBytes } from '../../base/bytes.ts'
import { sumBigInts } from '../../base/collections.ts'
import * as ssz from '../../base/ssz/index.ts'
import { type AnyQuestion, isLists, isNumbers, type ListsQuestion } from '../../election/question-types.ts'
import type { Counts, Question } from '../../election/types.ts'
import {
  MAX_CHOICES,
  MAX_PAPER_PILE_BYTES,
  MAX_QUESTIONS,
  MAX_TOTAL_WEIGHT,
  MAX_TRANSACTION_BYTES,
} from '../limits.ts'
import type { PaperDetails, PaperTotals } from '../types/paper.ts'
import type { ElectionRecord } from '../types.ts'
import { countPileBytes, findPilesError, PILES } from './piles.ts'

export const COUNTS: ssz.SszSchema<Counts> = ssz.listOf(
  ssz.listOf(ssz.BIG_UINT64, MAX_CHOICES),
  MAX_QUESTIONS,
)
export const PAPER_DETAILS: ssz.SszSchema<PaperDetails> = ssz.constant({
  weight: ssz.BIG_UINT64,
  invalid: ssz.listOf(ssz.BIG_UINT64, MAX_QUESTIONS),
  numbers: ssz.listOf(PILES, MAX_QUESTIONS),
})
const { encode } = ssz.codecOf(PAPER_DETAILS, MAX_TRANSACTION_BYTES)

/** Whether two statements have the same details, or both have none. */
export function areSamePaperDetails(a: PaperDetails | undefined, b: PaperDetails | undefined): boolean {
  return a === undefined || b === undefined ? a === b : equalBytes(encode(a), encode(b))
}

/**
 * Describes the first fault in the details of these totals; undefined if there is none. The counts must have
 * the shape of the election's result.
 */
export function findPaperDetailsError(
  { draft, roll }: ElectionRecord,
  totals: PaperTotals,
): string | undefined {
  if (totals.details === undefined) return undefined
  const { questions } = draft
  const { weight, invalid, numbers } = totals.details
  if (invalid.length !== questions.length || numbers.length !== questions.length)
    return `the details need one row for each of the ${questions.length} questions`

  const isWeighted = roll?.isWeighted === true
  const ballots = BigInt(totals.ballots)
  const maxWeight = isWeighted && ballots > 0n ? MAX_TOTAL_WEIGHT : ballots
  if (weight < ballots || weight > maxWeight)
    return `${ballots} paper ballots cannot have a weight of ${weight}`

  const bytes = countPileBytes(numbers.flat())
  if (bytes > MAX_PAPER_PILE_BYTES)
    return `the different rankings and grades take ${bytes} bytes, at most ${MAX_PAPER_PILE_BYTES}`
  for (const [i, question] of questions.entries()) {
    const piles = numbers[i] ?? []
    if (piles.length > 0 && !isNumbers(question)) return `question ${i + 1} has no rankings or grades`
    const error = findPilesError(question, piles)
    if (error !== undefined) return `question ${i + 1}: ${error}`
  }

  const index = unbalancedQuestion(questions, totals)
  if (index === undefined) return undefined
  const whole = isWeighted ? `a weight of ${weight}` : `${weight} ballots`
  return `question ${index + 1}: the votes do not fit ${whole} with ${invalid[index]} invalid; count again`
}

/**
 * Returns the index of the first question whose votes cannot come from its valid paper ballots. Returns
 * undefined if all questions add up, or if the totals have no details.
 */
export function unbalancedQuestion(
  questions: readonly AnyQuestion[],
  { counts, details }: PaperTotals,
): number | undefined {
  if (details === undefined) return undefined

  const index = questions.findIndex((question, i) => {
    const valid = details.weight - (details.invalid[i] ?? 0n)
    if (valid < 0n || valid > details.weight) return true
    if (isNumbers(question))
      return sumBigInts(details.numbers[i] ?? [], ({ count }) => BigInt(count)) !== valid
    const row = counts[i] ?? []
    return isLists(question)
      ? !areListCountsPossible(question, row, valid)
      : !areAnswerCountsPossible(question, row, valid)
  })
  return index < 0 ? undefined : index
}

/** Whether each valid ballot can be blank, or have from `min` to `max` different answers. */
function areAnswerCountsPossible(
  { blank, min, max }: Question,
  row: readonly bigint[],
  valid: bigint,
): boolean {
  const marked = blank ? valid - (row[0] ?? 0n) : valid
  const votes = blank ? row.slice(1) : row
  const sum = sumBigInts(votes)
  return votes.every((count) => count <= marked) && sum >= BigInt(min) * marked && sum <= BigInt(max) * marked
}

/**
 * Whether each valid ballot can have one list, and only that list's candidates. On paper it may have none.
 */
function areListCountsPossible({ answers }: ListsQuestion, row: readonly bigint[], valid: bigint): boolean {
  const rest = [...row]
  let sum = 0n
  for (const { length } of answers) {
    const [list = 0n, ...candidates] = rest.splice(0, length)
    if (candidates.some((count) => count > list)) return false
    sum += list
  }
  return sum === valid
}
