/** Formats the result of an audited archive, question by question, for the terminal and for scripts. */
import { voteRows } from '../../../client/result/index.ts'
import type { QuestionOutcome } from '../../../core/election/audit/index.ts'
import { resultTable } from '../result-table.ts'
import { indent, oneLine, toInteger } from '../text.ts'
import type { NumbersResult } from './numbers-results.ts'

/**
 * Formats each question, followed by its votes if they are known. `hasPaper` says whether people also voted
 * on paper.
 */
export async function resultsText(outcomes: readonly QuestionOutcome[], hasPaper?: boolean): Promise<string> {
  return (await Promise.all(outcomes.map((outcome) => outcomeText(outcome, hasPaper)))).join('\n\n')
}

async function outcomeText({ type, question, votes }: QuestionOutcome, hasPaper?: boolean): Promise<string> {
  if (votes === undefined) return oneLine(question.question)
  if (type === 'NonHomomorphic') {
    const { numbersText } = await import('./numbers-results.ts')
    return `${oneLine(question.question)}\n\n${indent(numbersText(question, votes, hasPaper))}`
  }
  const rows = voteRows(question, type === 'Lists' ? votes.flat() : votes)
  return resultTable({ kind: 'votes', question, rows })
}

/**
 * A question and its votes in the JSON output. A question with rankings or grades has ballot counts instead
 * of `votes`.
 */
export interface QuestionResult extends NumbersResult {
  readonly type: QuestionOutcome['type']
  readonly question: string
  readonly answers: readonly unknown[]
  readonly votes?: readonly unknown[]
}

export function resultsJson(
  outcomes: readonly QuestionOutcome[],
  hasPaper?: boolean,
): Promise<readonly QuestionResult[]> {
  return Promise.all(
    outcomes.map(async ({ type, question, votes }): Promise<QuestionResult> => {
      const asked = { type, question: question.question, answers: question.answers }
      if (votes === undefined) return asked
      if (type === 'NonHomomorphic') {
        const { numbersJson } = await import('./numbers-results.ts')
        return { ...asked, ...numbersJson(question, votes, hasPaper) }
      }
      if (type === 'Lists') return { ...asked, votes: votes.map((row) => row.map(toInteger)) }
      return { ...asked, votes: votes.map(toInteger) }
    }),
  )
}
