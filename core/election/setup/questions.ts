/**
 * Parses and checks homomorphic questions (specification 4.9.1). In such a question, the voter chooses
 * between min and max of the answers, or votes blank if that is allowed.
 *
 * The checks are stricter than the specification: every question must have an answer, and min must not be
 * negative. Two more rules apply to drafts. A draft needs at least one question. Each question needs min <=
 * max <= number of answers, so that voters can answer it. Like the official Belenios tool, this module does
 * not apply these two rules to archives from other servers.
 *
 * This module refuses the other two question types, `NonHomomorphic` and `Lists` (4.9.2, 4.9.3).
 * `core/election/formats/questions-json.ts` reads all types.
 */

import { sumOf } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { isObject } from '../../base/unknown.ts'
import {
  arrayShape,
  booleanShape,
  decodeJson,
  integerShape,
  jsonString,
  objectShape,
  optional,
  type Shape,
  textShape,
} from '../formats/json.ts'
import { MAX_CHOICES, MAX_QUESTIONS, MAX_TEXT_LENGTH } from '../limits.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import type { Question } from '../types.ts'

export type QuestionsRejection = CodedError<'questions-invalid' | 'question-type-unsupported'>

/**
 * A question as it is written in JSON. An absent `blank` means false. In existing elections, some questions
 * omit the field and others have `"blank":false`.
 */
export interface WrittenQuestion {
  readonly answers: readonly string[]
  readonly blank?: boolean
  readonly min: number
  readonly max: number
  readonly question: string
}

const QUESTION_FIELDS = {
  answers: arrayShape(textShape(MAX_TEXT_LENGTH), MAX_CHOICES),
  blank: optional(booleanShape),
  min: integerShape(0, MAX_CHOICES),
  max: integerShape(0, MAX_CHOICES),
  question: textShape(MAX_TEXT_LENGTH),
} as const
export const questionShape: Shape<WrittenQuestion> = objectShape(QUESTION_FIELDS)
export const questionsShape: Shape<readonly WrittenQuestion[]> = arrayShape(questionShape, MAX_QUESTIONS)

/**
 * Parses questions from JSON values in Belenios' form, with their fields in any order. Refuses `Lists` and
 * `NonHomomorphic` questions, and names the type in the refusal.
 */
export function parseQuestions(json: unknown): Result<readonly Question[], QuestionsRejection> {
  const unsupported = findUnsupportedQuestion(json)
  if (unsupported !== undefined) return refuse('question-type-unsupported', unsupported)

  let text: string
  try {
    text = jsonString({ questions: questionsShape.arrange(json) })
  } catch {
    return refuse('questions-invalid', 'the questions are nested too deeply')
  }

  const written = decodeJson(
    objectShape({ questions: questionsShape }),
    text,
    text.length,
    'questions-invalid',
  )
  return written.ok ? checkQuestions(written.value.questions) : written
}

export function questionsJson(questions: readonly Question[]): string {
  return questionsShape.write(questions.map(writtenQuestion))
}

export function writtenQuestion(question: Question): WrittenQuestion {
  const { answers, blank, min, max } = question
  return { answers, ...(blank ? { blank } : {}), min, max, question: question.question }
}

/**
 * Returns the number of ciphertexts that are added up for a question. A homomorphic question has one
 * ciphertext per answer, plus one if blank is allowed. A question with lists has one per list and per
 * candidate. For rankings and grades the result is 0, because their ciphertexts are not added up.
 */
export function choiceCount(question: AnyQuestion): number {
  if (isNumbers(question)) return 0
  if (isLists(question)) return question.answers.flat().length
  return question.answers.length + (question.blank ? 1 : 0)
}

/**
 * Returns the names of a question's choices, in the order in which a result lists them. The blank vote comes
 * first if it is allowed, and each list is followed by its candidates. Returns an empty array for rankings
 * and grades.
 */
export function choiceNames(question: AnyQuestion, blank: string): readonly string[] {
  if (isNumbers(question)) return []
  if (isLists(question)) return question.answers.flat()
  return question.blank ? [blank, ...question.answers] : question.answers
}

/** Checks that voters can answer the questions of a draft, and that the questions are within the limits. */
export function checkQuestions(
  written: readonly WrittenQuestion[],
): Result<readonly Question[], CodedError<'questions-invalid'>> {
  if (written.length === 0) return refuse('questions-invalid', 'an election has at least one question')
  for (const [index, { answers, min, max }] of written.entries())
    if (answers.length > 0 && (min > max || max > answers.length))
      return refuse(
        'questions-invalid',
        `question ${index + 1}: min ${min} and max ${max} of ${answers.length} answers; 0 <= min <= max <= answers`,
      )
  return readQuestions(written)
}

/**
 * Checks that the questions of an archive are within the limits. Unlike {@link checkQuestions}, accepts an
 * empty list of questions, and any min and max.
 */
export function readQuestions(
  written: readonly WrittenQuestion[],
): Result<readonly Question[], CodedError<'questions-invalid'>> {
  return checkQuestionLimits(written.map(questionOf), choiceCost)
}

export function questionOf({ answers, blank = false, min, max, question }: WrittenQuestion): Question {
  return { question, answers, blank, min, max }
}

/**
 * Returns how much a question counts towards MAX_CHOICES. If `max` exceeds the number of answers, the overall
 * proof gets longer, so the excess counts as extra choices.
 */
export function choiceCost(question: Question): number {
  return choiceCount(question) + Math.max(0, question.max - question.answers.length)
}

/**
 * Checks that every question has at least one answer, and that all questions together stay within
 * MAX_CHOICES. `costOf` says how much a question counts towards that limit.
 */
export function checkQuestionLimits<Q extends { readonly answers: readonly unknown[] }>(
  questions: readonly Q[],
  costOf: (question: Q) => number,
): Result<readonly Q[], CodedError<'questions-invalid'>> {
  const empty = questions.findIndex(({ answers }) => answers.length === 0)
  if (empty >= 0) return refuse('questions-invalid', `question ${empty + 1} has no answers`)

  const choices = sumOf(questions, costOf)
  return choices > MAX_CHOICES
    ? refuse('questions-invalid', `${choices} choices over all questions, at most ${MAX_CHOICES}`)
    : ok(questions)
}

/** Describes the first question of an unsupported type (4.9: `question_gen`); undefined if there is none. */
export function findUnsupportedQuestion(questions: unknown): string | undefined {
  if (!Array.isArray(questions)) return undefined
  for (const [index, question] of questions.entries()) {
    if (!isObject(question) || !Object.hasOwn(question, 'type')) continue
    const { type } = question as { readonly type: unknown }
    const name = type === 'Lists' || type === 'NonHomomorphic' ? type : 'unknown'
    return `question ${index + 1} is of type ${name}; only homomorphic questions are supported`
  }
  return undefined
}
