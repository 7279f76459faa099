/**
 * Converts between a voter's marks and the numbers that a ballot encrypts, for every kind of budget.
 *
 * Nothing proves the content of a packed ballot. So the count checks it, and takes only the one encoding of allowed marks.
 */
import { sumBigInts, sumOf } from '../../base/collections.ts'
import { tabulate } from '../../base/lists.ts'
import type { Question } from '../types.ts'
import { listProjectLimits, type ProjectLimit } from './limits.ts'
import { type BudgetQuestion, digitsOf, spread, sumProjectVotes } from './project-votes.ts'

/** One number for each project: 1 if it is chosen, its points, or its place from 1. Others have 0, and so has a blank vote. */
export type ProjectMarks = readonly number[]

/** Why marks are not allowed. `reached` is their number, their points, or the limit's sum. */
export type MarksFault =
  /** The number of marks is wrong, one is out of range, or a place is repeated or skipped. */
  | { readonly code: 'malformed' }
  | { readonly code: 'too-few' | 'too-many'; readonly reached: number; readonly bound: number }
  | { readonly code: 'under-limit' | 'over-limit'; readonly reached: bigint; readonly limit: ProjectLimit }

/** Lists all faults of the marks. Empty marks have none if a blank vote is offered. */
export function listMarksFaults(
  { rule, question }: BudgetQuestion,
  marks: ProjectMarks,
): readonly MarksFault[] {
  const { min, max, blank } = rule.ballot ?? (question as Question)
  const kind = rule.ballot?.kind
  const given = marks.filter((mark) => mark !== 0)
  const most = kind === 'ranks' ? given.length : (rule.ballot?.most ?? 1)
  const isWellFormed =
    marks.length === rule.costs.length &&
    given.every((mark) => Number.isInteger(mark) && mark > 0 && mark <= most) &&
    (kind !== 'ranks' || new Set(given).size === given.length)
  if (!isWellFormed) return [{ code: 'malformed' }]
  if (blank && given.length === 0) return []

  const faults: MarksFault[] = []
  const count = kind === 'points' ? sumOf(given) : given.length
  if (count < min) faults.push({ code: 'too-few', reached: count, bound: min })
  if (count > max) faults.push({ code: 'too-many', reached: count, bound: max })
  for (const limit of listProjectLimits(rule)) {
    const reached = sumBigInts(limit.weights.filter((_, project) => marks[project] !== 0))
    if (reached < limit.min) faults.push({ code: 'under-limit', reached, limit })
    if (reached > limit.max) faults.push({ code: 'over-limit', reached, limit })
  }
  return faults
}

/** Returns the numbers to encrypt, with the blank vote first if the question has one. The marks must be well-formed. */
export function encodeMarks(
  { rule: { ballot }, question }: BudgetQuestion,
  marks: ProjectMarks,
): readonly number[] {
  const { length } = question.answers
  if (ballot?.kind === 'ranks') return tabulate(length, (place) => marks.indexOf(place + 1) + 1)
  if (ballot?.kind === 'approvals')
    return tabulate(length, (byte) =>
      marks.slice(8 * byte, 8 * byte + 8).reduce((sum, mark, bit) => sum + (mark << bit), 0),
    )

  const digits = digitsOf(ballot)
  const choices = marks.flatMap((points) => spread(BigInt(points), digits, 1n).map(Number))
  return (question as Question).blank ? [Number(!choices.includes(1)), ...choices] : choices
}

/** Reads a ballot's numbers. Returns undefined for an invalid ballot. An empty packed ballot is blank. */
export function decodeMarks(budget: BudgetQuestion, numbers: readonly number[]): ProjectMarks | undefined {
  const { costs, ballot } = budget.rule
  if (ballot === undefined || ballot.kind === 'points') {
    const marks = sumProjectVotes(budget, numbers.map(BigInt)).map(Number)
    return listMarksFaults(budget, marks).length === 0 ? marks : undefined
  }

  const marks = costs.map((_, project) =>
    ballot.kind === 'ranks'
      ? numbers.indexOf(project + 1) + 1
      : (numbers[project >> 3]! >> (project & 7)) & 1,
  )
  const isCanonical = encodeMarks(budget, marks).every((number, i) => number === numbers[i])
  const isBlank = marks.every((mark) => mark === 0)
  return isCanonical && (isBlank || listMarksFaults(budget, marks).length === 0) ? marks : undefined
}
