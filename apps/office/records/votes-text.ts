/** Formats the result of an election or a poll, question by question, as text and as JSON. */

import { explainResult, numbersView, PLAIN_ENGLISH } from '../../../client/counting/index.ts'
import { type Figures, resultModel } from '../../../client/index.ts'
import { partsText } from '../counting/parts-text.ts'
import { resultTable } from '../result-table.ts'
import { indent, oneLine } from '../text.ts'

/**
 * Formats each question's result as a table. A ranked or graded question gets an explanation of the count
 * instead.
 */
export function votesText(figures: Figures): string {
  const { questions, columns } = resultModel(figures)
  return questions
    .map((one) => {
      if (one.kind === 'votes') return resultTable(one, columns)
      const explanation = partsText(explainResult(one, PLAIN_ENGLISH))
      return `${oneLine(one.question.question)}\n\n${indent(explanation)}`
    })
    .join('\n\n')
}

/**
 * Returns the outcome of each ranked or graded question as JSON; empty if there is no result or no such
 * question.
 */
export function countsJson(figures: Figures): { readonly counts?: readonly object[] } {
  if (figures.numbers === undefined) return {}
  const counts = resultModel(figures)
    .questions.filter((one) => one.kind === 'numbers')
    .map(({ question, ballots, hasPaper }) => ({
      question: question.question,
      ...numbersView(question, ballots, hasPaper),
    }))
  return { counts }
}
