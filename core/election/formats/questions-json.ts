/**
 * Reads and writes the JSON for questions of any type (specification 4.9). The JSON of a `Lists` or
 * `NonHomomorphic` question begins with a `type` field.
 *
 * The questions of a draft must meet stricter rules than the questions in an archive, because voters must be
 * able to answer a draft's questions. For example, each list in a `Lists` question needs a candidate, because
 * voters choose a list and at least one of its candidates.
 */
import { type CodedError, type Result, refuse } from '../../base/result.ts'
import { isObject } from '../../base/unknown.ts'
import { MAX_CHOICES, MAX_EXTRA_LENGTH, MAX_NUMBERS, MAX_QUESTIONS, MAX_TEXT_LENGTH } from '../limits.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import {
  checkQuestionLimits,
  choiceCost,
  questionOf,
  questionShape,
  writtenQuestion,
} from '../setup/questions.ts'
import {
  arrayShape,
  decodeJson,
  literalShape,
  mappedShape,
  objectShape,
  optional,
  type Shape,
  shapeOf,
  textShape,
} from './json.ts'
import { verbatimShape } from './verbatim.ts'

/**
 * Builds the shape `{"type":...,"value":{"answers":...,"question":...},"extra":...}`, where `extra` is
 * optional.
 */
function typedShape<const T extends string, A>(
  type: T,
  answers: Shape<A>,
): Shape<{ readonly type: T; readonly question: string; readonly answers: A; readonly extra?: string }> {
  const written = objectShape({
    type: literalShape(type),
    value: objectShape({ answers, question: textShape(MAX_TEXT_LENGTH) }),
    extra: optional(verbatimShape(MAX_EXTRA_LENGTH)),
  })
  return mappedShape(
    written,
    `a question of type ${type}`,
    ({ type, value, ...rest }) => ({ type, ...value, ...rest }),
    ({ answers, question, ...rest }) => ({ ...rest, value: { answers, question } }),
  )
}

/** Builds the shape of a question of any type. */
function anyQuestionShape(): Shape<AnyQuestion> {
  const text = textShape(MAX_TEXT_LENGTH)
  const homomorphic = mappedShape(questionShape, 'a question', questionOf, writtenQuestion)
  const lists = typedShape('Lists', arrayShape(arrayShape(text, MAX_CHOICES, 1), MAX_CHOICES))
  const numbers = typedShape('NonHomomorphic', arrayShape(text, MAX_CHOICES))

  return shapeOf<AnyQuestion>({
    arrange: (json) => {
      const type = isObject(json) && 'type' in json ? json.type : undefined
      if (type === 'Lists') return lists.arrange(json)
      return (type === 'NonHomomorphic' ? numbers : homomorphic).arrange(json)
    },
    scan: (cursor) => {
      const isOf = (type: string): boolean => cursor.text.startsWith(`{"type":"${type}"`, cursor.at)
      if (isOf('Lists')) return lists.scan(cursor)
      return (isOf('NonHomomorphic') ? numbers : homomorphic).scan(cursor)
    },
    write: (question) => {
      if (isLists(question)) return lists.write(question)
      return isNumbers(question) ? numbers.write(question) : homomorphic.write(question)
    },
  })
}

let shape: Shape<readonly AnyQuestion[]> | undefined

/**
 * Returns the shape of a list of questions. The shape is created on first use, because many programs never
 * read questions.
 */
export function anyQuestionsShape(): Shape<readonly AnyQuestion[]> {
  shape ??= arrayShape(anyQuestionShape(), MAX_QUESTIONS)
  return shape
}

export function anyQuestionsJson(questions: readonly AnyQuestion[]): string {
  return anyQuestionsShape().write(questions)
}

/** Parses a question from its canonical JSON; undefined for any other text. */
export function questionIn(json: string): AnyQuestion | undefined {
  const read = decodeJson(anyQuestionsShape(), `[${json}]`, json.length + 2)
  return read.ok && read.value.length === 1 ? read.value[0] : undefined
}

/** Parses the questions of a draft from JSON values in Belenios' form, with their fields in any order. */
export function parseAnyQuestions(
  json: unknown,
): Result<readonly AnyQuestion[], CodedError<'questions-invalid'>> {
  try {
    const read = anyQuestionsShape().read(json, 'questions')
    return read.ok ? checkAnyQuestions(read.value) : refuse('questions-invalid', read.error.detail)
  } catch {
    return refuse('questions-invalid', 'the questions are nested too deeply')
  }
}

/** Checks that voters can answer the questions of a draft, and that the questions are within the limits. */
function checkAnyQuestions(
  questions: readonly AnyQuestion[],
): Result<readonly AnyQuestion[], CodedError<'questions-invalid'>> {
  for (const [index, question] of questions.entries()) {
    const error = findDraftError(question)
    if (error !== undefined) return refuse('questions-invalid', `question ${index + 1} ${error}`)
  }
  return questions.length === 0
    ? refuse('questions-invalid', 'an election has at least one question')
    : readAnyQuestions(questions)
}

function findDraftError(question: AnyQuestion): string | undefined {
  if (isNumbers(question)) return undefined
  if (isLists(question)) {
    const empty = question.answers.find((list) => list.length < 2)
    return empty === undefined ? undefined : `has a list without candidates: ${empty[0] ?? ''}`
  }
  const { answers, min, max } = question
  return min > max || max > answers.length
    ? `has min ${min} and max ${max} of ${answers.length} answers; 0 <= min <= max <= answers`
    : undefined
}

/** Checks that each question of an archive has answers, and that the questions are within the limits. */
export function readAnyQuestions(
  questions: readonly AnyQuestion[],
): Result<readonly AnyQuestion[], CodedError<'questions-invalid'>> {
  for (const [index, question] of questions.entries())
    if (isNumbers(question) && question.answers.length > MAX_NUMBERS)
      return refuse(
        'questions-invalid',
        `question ${index + 1} has ${question.answers.length} answers; a ballot has room for ${MAX_NUMBERS} numbers`,
      )
  return checkQuestionLimits(questions, (question) => {
    if (isNumbers(question)) return 1
    return isLists(question) ? question.answers.flat().length : choiceCost(question)
  })
}
