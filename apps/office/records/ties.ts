/** Tells a person at a terminal how ties will be decided. The administrator sets these rules in the draft. */
import { PLAIN_ENGLISH, tieRules } from '../../../client/counting/index.ts'
import type { AnyQuestion } from '../../../core/election/index.ts'
import { oneLine } from '../text.ts'

/** Returns a question's tie-breaking rules as indented lines, to print below the question. */
export function tieLines(question: AnyQuestion): readonly string[] {
  return tieRules(question, PLAIN_ENGLISH).map((line) => `   ${oneLine(line)}`)
}
