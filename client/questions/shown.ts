/** The questions of an election as `psephos/client` shows them to programs. */
import { type AnyQuestion, isLists, isNumbers } from '../../core/election/index.ts'
import type { Question } from '../api.ts'

/**
 * The `blank`, `min` and `max` of questions of kind `lists` or `numbers`. `min` exceeds `max`, so that a
 * program that knows only ordinary questions cannot answer them.
 */
const UNKNOWN = { blank: false, min: 1, max: 0 } as const

export function shownQuestion(question: AnyQuestion): Question {
  if (isLists(question))
    return {
      question: question.question,
      answers: question.answers.flat(),
      ...UNKNOWN,
      kind: 'lists',
      lists: question.answers.map(({ length }) => length),
    }
  if (!isNumbers(question)) return question
  const { answers, extra } = question
  return {
    question: question.question,
    answers,
    ...UNKNOWN,
    kind: 'numbers',
    ...(extra !== undefined && { extra }),
  }
}
