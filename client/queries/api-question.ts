/** Converts an election's questions to the form that the public API of `psephos/client` returns. */
import { present } from '../../core/base/present.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../core/election/question-types.ts'
import type { Question } from '../api.ts'

/**
 * Placeholder values of `blank`, `min` and `max` for questions of kind `lists` or `numbers`. `min` is greater
 * than `max` on purpose, so that a program that knows only ordinary questions cannot answer these questions.
 */
const UNKNOWN = { blank: false, min: 1, max: 0 } as const

export function toApiQuestion(question: AnyQuestion): Question {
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
  return present({
    question: question.question,
    answers,
    ...UNKNOWN,
    kind: 'numbers' as const,
    extra,
  })
}
