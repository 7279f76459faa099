/** Proposes the row with the headings. */

import { countWhere } from '../../../../../core/base/lists.ts'
import { headingKey, isHeading, kindOf } from '../../tables/headings.ts'
import { columnLetter, type TableRow } from '../../tables/table.ts'
import { guessCompoundKind } from './compound-headings.ts'
import { type MappingWarning, rowMessage } from './mapping-warning.ts'
import { countFilled, profileColumn, sampleRows, shapeOf, usualFilling } from './shapes.ts'

/** Maximum number of rows that are searched for known headings. Rows above the heading are titles. */
const TITLE_ROWS_MAX = 10

export interface HeadingProposal {
  readonly heading?: TableRow | undefined
  readonly doubts: readonly MappingWarning[]
}

/** Finds the heading. `named` has the headings by which the user has named columns. */
export function proposeHeading(
  rows: readonly TableRow[],
  named: readonly string[],
  isByWords: boolean,
): HeadingProposal {
  const usual = usualFilling(rows)
  const isFull = (row: TableRow): boolean => 2 * countFilled(row) > usual
  const first = rows.find(isFull) ?? rows[0]!

  // A column's letter can also be a voter's cell, such as ward B.
  const isLetter = (name: string): boolean =>
    first.cells.some((_, i) => columnLetter(i) === name.trim().toUpperCase())
  const names = named.filter((name) => isByWords || !name.split(/[+,]/).every(isLetter))

  const worded = findWordedHeading(rows, names)
  if (worded && (isByWords || isNamed(worded, names) || !isVoterLike(worded, first, rows))) {
    const titles = rows.slice(0, rows.indexOf(worded))
    const voter = findVoterAmong(titles, worded, rows)
    if (voter) return { heading: worded, doubts: [{ ...warnOfLeftOut(voter, worded), isBlocking: true }] }
    const full = titles.find((row) => countFilled(row) >= usual)
    return { heading: worded, doubts: full ? [warnOfLeftOut(full, worded)] : [] }
  }

  const below = sampleRows(rows.slice(rows.indexOf(first) + 1))
  const shapes = first.cells.map((cell, i) => [shapeOf(cell), profileColumn(below, i).shape] as const)
  if (shapes.some(([top]) => top === 'email')) return { doubts: [] }
  const alike = countWhere(shapes, ([top, others]) => top === others && top !== 'words' && top !== 'empty')
  const unlike = countWhere(
    shapes,
    ([top, others]) =>
      usual > 1 && (top === 'words' || top === 'code') && others !== top && others !== 'empty',
  )

  const isKnown = first.cells.some(guessCompoundKind)
  const isProposed = isKnown ? unlike > 0 || alike === 0 : unlike > alike
  if (!isProposed || isByWords || below.length === 0)
    return { doubts: alike > 0 && unlike === 0 && !isKnown ? [] : [warnOfCounted(first)] }
  if (isKnown && unlike > 0 && alike === 0) return { heading: first, doubts: [] }
  // Odd cells, such as "n/a" among numbers, must not cost a voter the vote.
  return { heading: first, doubts: [{ ...warnOfLeftOut(first, first), isBlocking: !isKnown }] }
}

/** Among the first rows, picks the one that the user has named, or else the one with most known headings. */
export function findWordedHeading(rows: readonly TableRow[], named: readonly string[]): TableRow | undefined {
  let best: TableRow | undefined
  let max = 0
  for (const row of rows.slice(0, TITLE_ROWS_MAX)) {
    const score = countWhere(row.cells, kindOf) + (isNamed(row, named) ? 100 : 0)
    // Prefer a later row only if it has more filled cells, because a voter's name can look like a heading.
    const isWider = !best || countFilled(row) > countFilled(best)
    if ((isNamed(row, named) || (isWider && isHeading(row.cells))) && score > max) {
      best = row
      max = score
    }
  }
  return best
}

function isNamed({ cells }: TableRow, named: readonly string[]): boolean {
  return named.some((name) => cells.some((cell) => headingKey(cell) === headingKey(name)))
}

/** Whether a row with a known word, such as the status "Owner", shares that word with a voter below it. */
function isVoterLike(row: TableRow, first: TableRow, rows: readonly TableRow[]): boolean {
  if (row.number < first.number) return countFilled(row) === 1 && first.cells.some(guessCompoundKind)
  const others = sampleRows(rows).filter(({ cells }) => cells.join() !== row.cells.join())
  return (
    row !== first &&
    row.cells.every((cell, i) => !kindOf(cell) || others.some(({ cells }) => cells[i] === cell))
  )
}

/** Finds a title that is probably a voter. The supposed heading is then a voter with an odd name. */
function findVoterAmong(
  titles: readonly TableRow[],
  heading: TableRow,
  rows: readonly TableRow[],
): TableRow | undefined {
  const email = heading.cells.findIndex((cell) => kindOf(cell) === 'email')
  // One e-mail address above the heading is allowed, because a title can contain the office's address.
  const addressed = titles.filter(({ cells }) => /^\S[^\s@]*@\S+$/.test(cells[email] ?? ''))

  const isNarrow = ({ cells }: TableRow): boolean => cells.length === 1
  const below = rows.slice(titles.length + 1)
  const isOneColumn = 2 * countWhere(below, isNarrow) >= below.length
  const isListOfNames = titles.length > 1 && isHeading(titles[0]!.cells) && isOneColumn
  return isListOfNames && !isNarrow(heading) ? titles[1] : addressed[1] && addressed[0]
}

function warnOfLeftOut(row: TableRow, heading: TableRow): MappingWarning {
  return {
    code: 'heading-guessed',
    message: rowMessage('maybeVoter', row),
    option: 'headingRow',
    remedy: 'confirm-heading',
    values: { line: heading.number },
  }
}

function warnOfCounted(row: TableRow): MappingWarning {
  return {
    code: 'heading-possible',
    message: rowMessage('maybeHeading', row),
    option: 'headingRow',
    remedy: 'choose-heading',
    values: { line: row.number },
  }
}
