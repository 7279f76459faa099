/**
 * Encodes a draft's questions in SSZ. Homomorphic questions (whose votes are added up) keep the encoding of
 * protocol version 1, which had no other type of question. Any other question is stored as its Belenios JSON,
 * cut into chunks that fill the `answers` array. Such a question is marked by `min` = 1 and `max` = 0, a
 * combination that no homomorphic question can have.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts'
import * as ssz from '../../base/ssz/index.ts'
import { anyQuestionsJson, questionIn } from '../../election/formats/questions-json.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../election/question-types.ts'
import type { Question } from '../../election/types.ts'
import * as limits from '../limits.ts'

const TEXT = ssz.textUpTo(limits.MAX_TEXT_BYTES)
/**
 * Maximum number of UTF-16 units in one chunk of a question's JSON. Each unit takes at most three bytes of
 * UTF-8.
 */
const CHUNK_LENGTH: number = Math.floor(limits.MAX_TEXT_BYTES / 3)

const STORED_QUESTION: ssz.SszSchema<Question> = ssz.container({
  question: TEXT,
  answers: ssz.listOf(TEXT, limits.MAX_ANSWERS),
  blank: ssz.BOOLEAN,
  min: ssz.UINT16,
  max: ssz.UINT16,
})

const QUESTION: ssz.SszSchema<AnyQuestion> = ssz.converted(
  STORED_QUESTION,
  toStoredQuestion,
  fromStoredQuestion,
)

export const QUESTIONS: ssz.SszSchema<readonly AnyQuestion[]> = ssz.listOf(QUESTION, limits.MAX_QUESTIONS)

function toStoredQuestion(question: AnyQuestion): Question {
  if (!isListsOrNumbers(question)) return question
  return {
    question: '',
    answers: splitTextIntoChunks(anyQuestionsJson([question]).slice(1, -1)),
    blank: false,
    min: 1,
    max: 0,
  }
}

function fromStoredQuestion(stored: Question): AnyQuestion {
  const { question, answers, blank, min, max } = stored
  const isHomomorphic = min !== 1 || max !== 0
  if (isHomomorphic) return stored

  const parsed = questionIn(answers.join(''))
  if (
    parsed === undefined ||
    question !== '' ||
    blank ||
    !areSameTexts(toStoredQuestion(parsed).answers, answers)
  )
    throw new ssz.SszDecodeError('a question is not in its only form')
  return parsed
}

function splitTextIntoChunks(text: string): readonly string[] {
  const chunks: string[] = []
  for (let from = 0; from < text.length;) {
    const end = from + CHUNK_LENGTH
    const splitsSurrogatePair = /[\ud800-\udbff]/.test(text.charAt(end - 1))
    const to = splitsSurrogatePair ? end - 1 : end
    chunks.push(text.slice(from, to))
    from = to
  }
  return chunks
}

function areSameTexts(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((text, i) => equalBytes(utf8(text), utf8(b[i] ?? '')))
}

/** Whether a question has lists, rankings or grades, which came with protocol version 2. */
export function isListsOrNumbers(question: AnyQuestion): question is Exclude<AnyQuestion, Question> {
  return isLists(question) || isNumbers(question)
}
