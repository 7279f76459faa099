/** Writes the result of an election or a poll for a terminal, and returns its fields for `--json`. */
import { countJson, decisionField } from '../../../../client/verdict/json.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { listSentences, resultView } from '../../../../client/verdict/view.ts'
import { ENGLISH_VERDICTS } from '../format/english.ts'
import { oneLine } from '../format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../format/wording.ts'
import { drawBriefResult, drawResult } from './result-drawing.ts'

/** Draws a result in English. */
export function resultText(decision: DecidedElection, { isForPerson }: Wording = FOR_SCRIPTS): string {
  return (isForPerson ? drawBriefResult : drawResult)(decision, ENGLISH_VERDICTS)
}

/** Returns each question's verdict as indented lines. There are none before the tally. */
export function verdictLines(decision: DecidedElection): readonly (readonly string[])[] {
  if (!decision.isTallied) return decision.questions.map(() => [])
  return resultView(decision, ENGLISH_VERDICTS).questions.map((view) =>
    listSentences(view).map((line) => `   ${oneLine(line)}`),
  )
}

/** Returns the field `decision`, and the field `counts` if a tallied question is ranked or graded. */
export function resultFields(decision: DecidedElection): object {
  if (!decision.isTallied) return {}
  const counts = decision.questions
    .filter((decided) => decided.kind === 'numbers')
    .map((decided) => ({ question: decided.question.question, ...countJson(decided) }))
  return { ...(counts.length > 0 && { counts }), ...decisionField(decision) }
}
