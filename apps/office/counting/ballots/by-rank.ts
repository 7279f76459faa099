/**
 * Reads spreadsheets whose cells name answers: a column for each place, or one column for the whole
 * ballot.
 */

import { maxOf } from '../../../../core/base/collections.ts'
import { isAmong, memoizeCells } from './cells.ts'
import { type BallotTable, type CountColumns, columnTitles, countCopies } from './layout.ts'
import type { BallotMapping } from './mapping.ts'
import { resolveNames } from './names.ts'
import { type FileRankings, listSome } from './rankings.ts'

/** Reads the columns of the places. Without known answers, each name in them is an answer. */
export function readByRank(
  table: BallotTable,
  parts: CountColumns,
  mapping: Omit<BallotMapping, 'columns'>,
): FileRankings {
  const { used } = parts
  const { nameSeparator, namesAre = 'names' } = mapping
  const answers = table.answers ?? mapping.answers
  const divide = memoizeCells((cell: string) =>
    nameSeparator ? splitNames(cell, nameSeparator, answers) : [cell],
  )

  const entries = table.rows.map((row) => ({
    line: row.number,
    count: countCopies(row, parts, table),
    cells: used.flatMap(({ at }) => divide(row.cells[at] ?? '')),
  }))

  const read = resolveNames(entries, answers)
  return {
    ...read,
    kind: namesAre,
    account: [`a row for each ballot, with its answers in ${listSome(columnTitles(used))}`, ...read.account],
  }
}

/** Divides a cell at a separator, but not within the name of a known answer. */
function splitNames(cell: string, separator: string, answers: readonly string[] = []): readonly string[] {
  const parts = cell.split(separator)
  const max = maxOf(answers, (name) => name.split(separator).length, 1)

  const names: string[] = []
  for (let at = 0; at < parts.length;) {
    let length = max
    while (length > 1 && !isAmong(parts.slice(at, at + length).join(separator), answers)) length -= 1
    names.push(parts.slice(at, at + length).join(separator))
    at += length
  }
  return names
}
