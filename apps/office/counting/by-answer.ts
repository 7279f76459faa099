/**
 * Reads spreadsheets that have one column for each answer. Each cell holds the answer's rank, grade or
 * points.
 */
import { ok, refuse } from '../../../core/base/index.ts'
import { listText } from './figures.ts'
import { type Column, isRunning, isWritten, leftOutText, type Table } from './layout.ts'
import { numbered, type ReadRankings } from './rankings.ts'

/**
 * Reads a sheet in which each column in `answers` holds the rank, grade or points of one answer. The optional
 * column `copies` says how many ballots each row stands for.
 */
export function byAnswer(
  { heading, rows, columns, reader }: Table,
  answers: readonly Column[],
  copies: Column | undefined,
): ReadRankings {
  // An empty column is ignored, unless it has a heading: then it is an answer that nobody ranked.
  const used = answers.filter((column) => column.heading !== '' || isWritten(column))
  const ballots = rows.map(({ cells }) => used.map(({ at }) => reader.number(cells[at] ?? '')))
  const names = heading === undefined ? numbered(used.length) : namesIn(used.map((column) => column.heading))
  for (const [i, ballot] of ballots.entries()) {
    const at = ballot.indexOf(undefined)
    if (at === -1) continue
    const { number, cells } = rows[i]!
    return refuse(
      'rankings-invalid',
      `line ${number}: "${cells[used[at]!.at]}" for ${names[at]} is neither a number nor a mark; correct the cell, or name the words for grades, best first: --grades "Good, Fair, Poor"`,
    )
  }
  const twice = names.find((name, i) => names.findIndex((one) => reader.key(one) === reader.key(name)) !== i)
  if (twice !== undefined) return refuse('rankings-invalid', `two columns are headed "${twice}"; rename one`)
  const leftOut = leftOutText(columns, [copies, ...used])
  return ok({
    answers: names,
    ballots: ballots as number[][],
    lines: rows.map(({ number }) => number),
    account: [`a row for each ballot, a column for each answer: ${listText(names)}`, ...leftOut],
    isDoubtful: heading === undefined || leftOut.length > 0 || used.some(isRunning),
  })
}

/**
 * Extracts the answers' names from headings such as "Rank the candidates [Ann]". Online forms produce
 * headings like this.
 */
function namesIn(headings: readonly string[]): readonly string[] {
  const inner = headings.map((heading) => /\[([^\]]+)\]\s*$/.exec(heading)?.[1]?.trim())
  return inner.every((name) => name !== undefined) ? inner : headings
}
