/** Pairs each question of an archive with its votes, for the audit's report. */
import { byList } from '../formats/rows.ts'
import type { AnyResult, DecryptedValue } from '../formats/tally-json.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import type { AuditReport, QuestionOutcome } from './report.ts'

/**
 * Splits a result into one outcome per question, in the form that fits the question's type. If the result has
 * no row for a question, that question gets an empty list of votes.
 */
export function splitOutcomes(
  questions: readonly AnyQuestion[],
  result: AnyResult | undefined,
): Pick<AuditReport, 'outcomes' | 'questions' | 'result'> {
  const outcomes = questions.map((question, i) => buildOutcome(question, result && (result[i] ?? [])))
  const homomorphic = outcomes.flatMap((outcome) => (outcome.type === 'Homomorphic' ? [outcome] : []))
  return {
    outcomes,
    questions: homomorphic.map(({ question }) => question),
    ...(result && { result: homomorphic.map(({ votes = [] }) => votes) }),
  }
}

function buildOutcome(question: AnyQuestion, row: readonly DecryptedValue[] | undefined): QuestionOutcome {
  const counts = row?.filter((value) => typeof value === 'bigint')
  if (isNumbers(question)) {
    const votes = row?.filter((value) => typeof value !== 'bigint')
    return { type: 'NonHomomorphic', question, ...(votes && { votes }) }
  }
  if (isLists(question))
    return { type: 'Lists', question, ...(counts && { votes: byList(question.answers, counts) }) }
  return { type: 'Homomorphic', question, ...(counts && { votes: counts }) }
}
