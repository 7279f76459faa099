/** Formats results as text for people. Apart from `text.ts`, which every command loads. */
import { addCounts, choiceNames, isLists } from '../../core/election/audit/index.ts'
import type { AnyQuestion, Counts } from '../../core/election/index.ts'
import { indent, oneLine, table } from './text.ts'

/**
 * Formats a table per question with the votes for each answer, and for blank if that is allowed. Candidates
 * stand below their list. With paper votes, it also has these and the sum.
 */
export function resultTable(questions: readonly AnyQuestion[], electronic: Counts, paper?: Counts): string {
  const heads = paper === undefined ? ['votes'] : ['electronic', 'paper', 'sum']
  const columns = paper === undefined ? [electronic] : [electronic, paper, addCounts(electronic, paper)]
  return questions
    .map((question, i) => {
      const names = isLists(question)
        ? question.answers.flatMap(([list = '', ...candidates]) => [
            list,
            ...candidates.map((name) => `  ${name}`),
          ])
        : choiceNames(question, '(blank)')
      const rows = names.map((label, k) => [label, ...columns.map((counts) => counts[i]?.[k] ?? 0n)])
      return `${oneLine(question.question)}\n\n${indent(table([['answer', ...heads], ...rows]))}`
    })
    .join('\n\n')
}
