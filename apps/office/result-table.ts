/**
 * Formats the votes on a question as a table for a terminal. This code is not in `text.ts`, because every
 * command loads `text.ts`, and most commands do not show results.
 */
import { rowCells, rowName, type VoteColumn, type VotesResult } from '../../client/result/index.ts'
import { indent, oneLine, table } from './text.ts'

/**
 * Formats the question, followed by one line for each row of the result. Candidates are indented below their
 * list.
 */
export function resultTable(
  { question, rows }: VotesResult,
  columns: readonly VoteColumn[] = ['votes'],
): string {
  const heading = ['answer', ...columns.map((column) => (column === 'weightedVotes' ? 'votes' : column))]
  const lines = rows.map((row) => {
    const margin = row.kind === 'candidate' ? '  ' : ''
    return [margin + rowName(row, '(blank)'), ...rowCells(row)]
  })
  return `${oneLine(question.question)}\n\n${indent(table([heading, ...lines]))}`
}
