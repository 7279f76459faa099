/** Tells a person at a terminal how ties will be decided. The administrator sets these rules in the draft. */
import { PLAIN_ENGLISH, tieRules } from '../../../client/counting/index.ts'
import type { AnyQuestion } from '../../../core/election/index.ts'
import { oneLine } from '../text.ts'

/** Returns a question's rules for ties as indented lines, to print below the question. */
export function tieLines(question: AnyQuestion): readonly string[] {
  return tieRules(question, PLAIN_ENGLISH).map((line) => `   ${oneLine(line)}`)
}

/** Returns each question that has rules for ties, with these rules. */
export function tiesText(questions: readonly AnyQuestion[]): readonly string[] {
  return questions.flatMap((question, i) => {
    const lines = tieLines(question)
    return lines.length === 0 ? [] : [`Ties in question ${i + 1}, "${oneLine(question.question)}":`, ...lines]
  })
}
