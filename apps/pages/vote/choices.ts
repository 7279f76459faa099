/** Defines a voter's choice for a question, and encodes it for the ballot. */
import type { Question } from '../../../client/pages.ts'

/**
 * A voter's choice for one question: some answers, or a blank vote. A choice with neither means that the
 * voter has skipped the question.
 */
export interface VoterChoice {
  /**
   * The indexes of the chosen answers. For a ranking, they are in order of preference; otherwise they are in
   * ascending order.
   */
  readonly answers: readonly number[]
  /** For each answer, the grade or the points that the voter gave it, or 0 if the voter gave none. */
  readonly grades?: readonly number[]
  readonly isBlank: boolean
  /** Whether the choice misses a minimum of a budget. */
  readonly isShort?: boolean
}

/** The choice for a question that the voter has skipped. */
export const NO_CHOICE: VoterChoice = { answers: [], isBlank: false }

/** The reason why a choice is not allowed, together with the number of answers that the voter chose. */
export type ChoiceExcess = { readonly kind: 'too-few' | 'too-many'; readonly chosen: number }

/** Whether at most one answer is allowed, so that a new choice replaces the old one. */
export function isSingle({ max }: Question): boolean {
  return max === 1
}

/** Whether nothing is chosen, not even a blank vote. */
export function isSkipped({ answers, isBlank }: VoterChoice): boolean {
  return answers.length === 0 && !isBlank
}

/** Returns the reason why a choice is not allowed, or undefined if the choice is allowed. */
export function excessOf(
  { min, max }: Question,
  { answers, isBlank, isShort }: VoterChoice,
): ChoiceExcess | undefined {
  const chosen = answers.length
  if (isBlank) return undefined
  if (chosen < min || isShort) return { kind: 'too-few', chosen }
  return chosen > max ? { kind: 'too-many', chosen } : undefined
}

/** Returns the index of the first question whose choice is not allowed, or -1. */
export function findUnfinished(questions: readonly Question[], choices: readonly VoterChoice[]): number {
  return questions.findIndex(
    (question, index) => excessOf(question, choices[index] ?? NO_CHOICE) !== undefined,
  )
}

/** Returns the choice that has these answers, with or without the answer at `index`. */
export function withAnswer(answers: readonly number[], index: number, isChosen: boolean): VoterChoice {
  const others = answers.filter((other) => other !== index)
  return { answers: isChosen ? [...others, index].sort((a, b) => a - b) : others, isBlank: false }
}

/** Returns a 1 for each chosen answer, and a 0 for each other one. */
export function encodeTicks({ answers }: Question, choice: VoterChoice): number[] {
  return answers.map((_, index) => (choice.answers.includes(index) ? 1 : 0))
}

/**
 * Encodes a choice for a ballot as a 0 or 1 for each answer. If the question allows a blank vote, an extra 0
 * or 1 at the start says whether the vote is blank.
 */
export function encodeChoice(question: Question, choice: VoterChoice): number[] {
  const numbers = encodeTicks(question, choice)
  return question.blank ? [choice.isBlank ? 1 : 0, ...numbers] : numbers
}
