/** A voter's choice for a question, and its encoding in a ballot. */
import type { Question } from '../../../client/pages.ts'

/**
 * A voter's choice for one question: some answers, or a blank vote. If it has neither, the voter has skipped
 * the question.
 */
export interface Choice {
  /**
   * The indexes of the chosen answers, in ascending order. In a ranking, they are in the order of preference.
   */
  readonly answers: readonly number[]
  /** The grade or the points of each answer, or 0 if it has none. */
  readonly grades?: readonly number[]
  readonly isBlank: boolean
}

/** The choice for a question that the voter has skipped. */
export const NO_CHOICE: Choice = { answers: [], isBlank: false }

/** The reason why a choice is not allowed, with the number of chosen answers. */
export type Excess = { readonly kind: 'too-few' | 'too-many'; readonly chosen: number }

/** Whether at most one answer is allowed, so that a new choice replaces the old one. */
export function isSingle({ max }: Question): boolean {
  return max === 1
}

/** Whether the question can be left unanswered. */
export function canSkip({ min }: Question): boolean {
  return min === 0
}

/** Whether nothing is chosen, not even a blank vote. */
export function isSkipped({ answers, isBlank }: Choice): boolean {
  return answers.length === 0 && !isBlank
}

/** Returns why a choice is not allowed; undefined if it is. */
export function excessOf({ min, max }: Question, { answers, isBlank }: Choice): Excess | undefined {
  const chosen = answers.length
  if (isBlank) return undefined
  if (chosen < min) return { kind: 'too-few', chosen }
  return chosen > max ? { kind: 'too-many', chosen } : undefined
}

/** Encodes a choice for a ballot: 0 or 1 for each answer, preceded by the blank vote if one is allowed. */
export function numbersOf({ answers, blank }: Question, choice: Choice): readonly number[] {
  const numbers = answers.map((_, place) => (choice.answers.includes(place) ? 1 : 0))
  return blank ? [choice.isBlank ? 1 : 0, ...numbers] : numbers
}
