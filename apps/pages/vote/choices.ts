/** What a voter has chosen for a question, and how a ballot says it. */
import type { Question } from '../../../client/pages.ts'

/**
 * The choice for one question: places of answers, or a blank vote. Neither means that the question is
 * skipped.
 */
export interface Choice {
  /** In the order of the question; in a ranking, the first choice first. */
  readonly answers: readonly number[]
  /** The grade or the points of each answer of the question; 0 for those that have none. */
  readonly grades?: readonly number[]
  readonly isBlank: boolean
}

/** A skipped question. */
export const NO_CHOICE: Choice = { answers: [], isBlank: false }

/** Why a choice is not allowed: how many answers too few or too many it has. */
export type Excess = { readonly kind: 'too-few' | 'too-many'; readonly chosen: number }

/** Whether at most one answer is allowed, so that a new choice replaces the old one. */
export function isSingle({ max }: Question): boolean {
  return max === 1
}

/** Whether the question can be left open. */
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

/** Returns a choice as a ballot has it: 0 or 1 for each answer, a blank vote first where it is allowed. */
export function numbersOf({ answers, blank }: Question, choice: Choice): readonly number[] {
  const numbers = answers.map((_, place) => (choice.answers.includes(place) ? 1 : 0))
  return blank ? [choice.isBlank ? 1 : 0, ...numbers] : numbers
}
