/** Describes how voters answer a question of kind `numbers`, and how the answers are counted. */

import { sortNumbers } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { type StatedMethod, statedMethod } from '../../core/election/numbers/stated-method.ts'
import { type AnyElection, type AnyQuestion, isNumbers } from '../../core/election/question-types.ts'
import type { Question } from '../api.ts'
import { toApiQuestion } from './api-question.ts'

export interface QuestionMethod extends StatedMethod {
  /**
   * The meaning of the numbers. `ranking`: 1 is the first place, and 0 means unranked. `grades`: 1 is the
   * best grade, and every answer needs a grade. `points`: a higher number is better.
   */
  readonly numbers: 'ranking' | 'grades' | 'points'
  /** The highest number that an answer can get. */
  readonly most: number
  /** Whether a voter may give several answers the same rank, and may skip ranks. */
  readonly hasEqualPlaces: boolean
}

const NUMBER_MAX = 255

/**
 * Reads the counting method of a question of kind `numbers`. Undefined if the question names no method, or an
 * unknown one.
 */
export function methodOf({ kind, question, answers, extra }: Question): QuestionMethod | undefined {
  if (kind !== 'numbers') return undefined
  const stated = statedMethod(
    present({
      type: 'NonHomomorphic' as const,
      question,
      answers,
      extra,
    }),
  )
  return stated && { ...stated, ...numbersOf(stated) }
}

/** Whether a question states a method that this release cannot read, so that the meaning of its numbers is unknown. */
export function hasUnknownMethod(question: AnyQuestion): boolean {
  return (
    isNumbers(question) && /"method"\s*:/.test(question.extra ?? '') && statedMethod(question) === undefined
  )
}

function numbersOf({
  method,
  settings,
  grades,
}: StatedMethod): Pick<QuestionMethod, 'numbers' | 'most' | 'hasEqualPlaces'> {
  switch (method) {
    case 'instant-runoff':
    case 'stv':
    case 'scottish-stv':
      return { numbers: 'ranking', most: settings.answers, hasEqualPlaces: false }
    case 'schulze':
    case 'borda':
      return { numbers: 'ranking', most: settings.answers, hasEqualPlaces: true }
    case 'majority-judgment':
    case 'majority-judgment-belenios':
      return { numbers: 'grades', most: grades.length, hasEqualPlaces: true }
    case 'score':
      return { numbers: 'points', most: settings.most ?? NUMBER_MAX, hasEqualPlaces: true }
    case 'approval':
      return { numbers: 'points', most: 1, hasEqualPlaces: true }
  }
}

/**
 * Says why the counting method would reject a voter's numbers for one question; undefined if they are valid.
 */
export function uncountableReason(
  { numbers, most: max, isBlankAllowed, hasEqualPlaces }: QuestionMethod,
  answer: readonly number[],
): string | undefined {
  if (answer.every((number) => number === 0))
    return isBlankAllowed ? undefined : 'the answer is empty, and a blank vote is not allowed'

  const highest = Math.max(...answer)
  if (highest > max) return `${highest} is given to an answer, the highest number allowed is ${max}`
  if (numbers === 'grades' && answer.includes(0)) return 'an answer has no grade, but each one needs a grade'
  if (numbers !== 'ranking' || hasEqualPlaces) return undefined

  const ranks = sortNumbers(answer.filter((rank) => rank > 0))
  const wrong = ranks.findIndex((rank, i) => rank !== i + 1)
  if (wrong < 0) return undefined
  return ranks[wrong]! < wrong + 1
    ? `two answers have place ${ranks[wrong]}`
    : `place ${wrong + 1} is missing, but place ${ranks[wrong]} is given`
}

/**
 * Checks each answer of a ballot against its question's counting method, and describes the first invalid
 * answer. Undefined if all answers are valid.
 */
export function uncountableIn(
  { questions }: Pick<AnyElection, 'questions'>,
  answers: readonly (readonly number[])[],
): string | undefined {
  for (const [index, question] of questions.entries()) {
    const method = methodOf(toApiQuestion(question))
    const error = method && uncountableReason(method, answers[index]!)
    if (error !== undefined) return `question ${index + 1}: ${error}`
  }
  return undefined
}
