/**
 * The votes of an election or a poll, question by question, as text and as JSON. Rankings and grades are
 * counted, and explained.
 */

import { explainNumbers, numbersView, PLAIN_ENGLISH } from '../../../client/counting/index.ts'
import { type Figures, hasPaperBallots } from '../../../client/index.ts'
import { isNumbers } from '../../../core/election/index.ts'
import { partsText } from '../counting/parts-text.ts'
import { resultTable } from '../result-table.ts'
import { indent, oneLine } from '../text.ts'

type Votes = Pick<Figures, 'questions' | 'result' | 'numbers' | 'paper'>

/**
 * Formats a table or an explained count for each question. With paper votes, tables also have these and the
 * sum.
 */
export function votesText(votes: Votes): string {
  const { questions, result = [], numbers = [], paper } = votes
  const onPaper = paper?.totals?.counts
  return questions
    .map((question, i) => {
      if (!isNumbers(question))
        return resultTable([question], [result[i] ?? []], onPaper && [onPaper[i] ?? []])
      const parts = explainNumbers(question, numbers[i] ?? [], PLAIN_ENGLISH, hasPaperBallots(votes))
      return `${oneLine(question.question)}\n\n${indent(partsText(parts))}`
    })
    .join('\n\n')
}

/** The counts of rankings and grades, each with its question; nothing if there are none. */
export function countsJson(votes: Votes): { readonly counts?: readonly object[] } {
  const { questions, numbers } = votes
  if (numbers === undefined) return {}
  const counts = questions.flatMap((question, i) =>
    isNumbers(question)
      ? [{ question: question.question, ...numbersView(question, numbers[i] ?? [], hasPaperBallots(votes)) }]
      : [],
  )
  return { counts }
}
