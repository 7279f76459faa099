/**
 * Draws the votes of a question as a table for a terminal. This code is not in `text.ts`, because every
 * command loads `text.ts`, and most commands show no result.
 */
import { rowCells, rowName, type VoteColumn, type VotesResult } from '../../client/result/index.ts'
import { indent, oneLine, table } from './text.ts'

/** Formats the question, and below it a line for each row. Candidates are indented below their list. */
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
