/**
 * Lists the *lines* of a letter with return codes (docs/specification/return-codes.md). Each line is a
 * statement about a ballot, such as "this answer is chosen", and has its own four digits. Validators run
 * `returnLinesError` on each draft, so any change of what it accepts needs a new protocol version.
 */
import { MAX_RETURN_LINES } from '../limits.ts'
import type { AnyQuestion } from '../question-types.ts'
import { range } from '../range.ts'
import { choiceCount } from '../setup/questions.ts'
import type { Question } from '../types.ts'

export interface ReturnCodeLine {
  /** The index of the question, counted from 0. */
  readonly question: number
  /** `choice` says that a choice is chosen. `count` says how many are chosen, a blank vote included. */
  readonly kind: 'choice' | 'count'
  /** The index of the choice, where a blank vote comes first; or the number of chosen choices. */
  readonly value: number
}

/** Lists the lines of all questions: for each question its choices, and then its counts. */
export function linesOf(questions: readonly Question[]): readonly ReturnCodeLine[] {
  return questions.flatMap((asked, question) => [
    ...range(0, choiceCount(asked)).map((value): ReturnCodeLine => ({ question, kind: 'choice', value })),
    ...listCounts(asked).map((value): ReturnCodeLine => ({ question, kind: 'count', value })),
  ])
}

/** Lists the counts that need a line, because a device could otherwise add a cross unseen. */
function listCounts({ min, max }: Question): readonly number[] {
  if (min === max) return []
  // If only one cross is allowed, the digits of that choice already show that there is no other.
  return max === 1 ? [0] : range(min, max + 1)
}

/** Says why these questions cannot have return codes; undefined if they can. */
export function returnLinesError(questions: readonly AnyQuestion[]): string | undefined {
  const plain: Question[] = []
  for (const [index, question] of questions.entries()) {
    if ('type' in question)
      return `question ${index + 1} has lists, rankings or grades, for which there are no return codes`
    if (question.max === 0) return `question ${index + 1} allows no cross, so it cannot have return codes`
    plain.push(question)
  }

  const { length } = linesOf(plain)
  return length > MAX_RETURN_LINES
    ? `the questions need ${length} return codes on each letter, at most ${MAX_RETURN_LINES} are possible`
    : undefined
}

/**
 * Whether a voter with these answers sees the digits of a line. A blank vote shows only its own digits,
 * because its count of 1 has no line if a question asks for two crosses or more.
 */
export function isShown(
  { question, kind, value }: ReturnCodeLine,
  questions: readonly Question[],
  answers: readonly (readonly number[])[],
): boolean {
  const answer = answers[question]!
  if (kind === 'choice') return answer[value] === 1
  const isBlank = questions[question]!.blank && answer[0] === 1
  return !isBlank && answer.filter((chosen) => chosen === 1).length === value
}
