/** Proposes the rows below the heading that are no voters: sums, repeated headings and footers. */

import { countWhere, includesAny } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import { rowNumbers, type TableRow } from '../../tables/table.ts'
import { joinName, type VoterColumns } from '../columns.ts'
import { isWeight } from '../weights.ts'
import type { ProfiledTable } from './columns.ts'
import { type MappingWarning, rowMessage } from './mapping-warning.ts'
import { isDated, isTitle, isTotal } from './notes.ts'
import { countFilled, usualFilling } from './shapes.ts'
import { FOOTER_ROWS_MAX, findSums } from './sums.ts'

/** Maximum number of odd rows of one kind that are doubted. If there are more, they are usual in this list. */
const ODD_ROWS_MAX = 30

export interface RowProposal {
  readonly skipped: ReadonlySet<number>
  readonly doubts: readonly MappingWarning[]
}

/** `body` also has the rows that the user has left out, because a sum can include them. */
export function proposeRows(
  table: ProfiledTable,
  body: readonly TableRow[],
  heading: TableRow | undefined,
  columns: VoterColumns,
  isByWords: boolean,
): RowProposal {
  const { rows } = table
  const isWide =
    table.hasHeading &&
    [columns.weight, columns.id, columns.email].some((i) => i !== undefined && !columns.name.includes(i))
  const words = heading?.cells.join('\n')

  const isCalledTotal = (row: TableRow): boolean =>
    isTotal(joinName(row.cells, columns) || labelOf(row)) && !hasEmail(row)
  const notes = rows.filter(
    (row, i) =>
      row.cells.join('\n') === words ||
      isCalledTotal(row) ||
      (isWide && i >= rows.length - FOOTER_ROWS_MAX && countFilled(row) === 1 && isDated(labelOf(row))),
  )
  const skipped = new Set(rowNumbers(notes))

  const voters = rows.filter(({ number }) => !skipped.has(number))
  const usual = usualFilling(voters)
  const addingUp = notes.some((row) => hasId(row, columns)) ? findSumRows(rows, table, columns) : []
  // Suma and Soma are also names. A sum leaves cells empty, or its numbers add up.
  const isVoterLike = (row: TableRow): boolean =>
    !isByWords && usual > 2 && countFilled(row) >= usual && hasId(row, columns) && !addingUp.includes(row)

  const doubts = new Map<TableRow, MappingWarning>()
  const doubt = (key: keyof typeof CODES, row: TableRow, isBlocking?: boolean): void => {
    const { number: line } = row
    doubts.set(row, {
      code: CODES[key],
      message: rowMessage(key, row),
      option: 'skipRows',
      lines: [line],
      remedy: 'keep-or-skip-row',
      values: { line },
      ...present({ isBlocking }),
    })
  }
  for (const row of notes.filter(isCalledTotal)) doubt('maybeVoter', row, isVoterLike(row))
  for (const row of findOddRows(voters, columns)) doubt('maybeNote', row)

  const withLeftOut = body.length > rows.length ? body.filter(({ number }) => !skipped.has(number)) : []
  for (const row of [voters, withLeftOut].flatMap((summed) => findSumRows(summed, table, columns))) {
    if (isByWords || !isLabelled(row, columns))
      doubt('maybeSum', row, !isByWords && voters.length > 3 && 2 * countFilled(row) < usual)
    else {
      skipped.add(row.number)
      // "Total Care Ltd" can hold half of the shares, and a company's name can be in any column.
      doubt(
        'maybeVoter',
        row,
        row.cells.some((cell) => /\p{L}/u.test(cell) && !isWeight(cell)),
      )
    }
  }

  const odd = findTitleOrFooter(voters, table.hasHeading, isWide)
  if (odd && !skipped.has(odd.number)) doubt('maybeNote', odd, true)
  return { skipped, doubts: [...doubts.values()] }
}

function endsOf(rows: readonly TableRow[]): readonly TableRow[] {
  return [...rows.slice(0, 1), ...rows.slice(-FOOTER_ROWS_MAX)]
}

/** Finds nearly empty rows, names with a word for a sum, and a name at an end that alone has a digit. */
function findOddRows(rows: readonly TableRow[], columns: VoterColumns): readonly TableRow[] {
  const bare = usualFilling(rows) > 2 ? rows.filter((row) => countFilled(row) === 1) : []
  const hasDigit = ({ cells }: TableRow): boolean => columns.name.some((i) => /\d/.test(cells[i] ?? ''))
  const isDigitOdd = rows.length > 2 && countWhere(rows, hasDigit) === 1
  const isOdd = (row: TableRow): boolean =>
    bare.includes(row) || isLabelled(row, columns) || (isDigitOdd && hasDigit(row) && !hasEmail(row))
  const labelled = columns.weight === undefined ? [] : rows.filter((row) => isLabelled(row, columns))
  return [
    ...[bare, labelled].filter(({ length }) => length <= ODD_ROWS_MAX).flat(),
    ...endsOf(rows).filter(isOdd),
  ]
}

function findSumRows(
  rows: readonly TableRow[],
  { profiles }: ProfiledTable,
  columns: VoterColumns,
): readonly TableRow[] {
  const usual = usualFilling(rows)
  const hasLabel = (row: TableRow): boolean => isLabelled(row, columns)
  // Outside the weights, only an unusual row at an end is worth adding up a column.
  const suspects = endsOf(rows).filter((row) => countFilled(row) < usual || usual < 3 || hasLabel(row))

  return profiles.flatMap(({ shape }, column) => {
    const isAmount = shape === 'number' && column !== columns.id && !columns.name.includes(column)
    const isWanted = column === columns.weight || (isAmount && suspects.some(({ cells }) => cells[column]))
    const sums = isWanted ? findSums(rows, column, hasLabel) : []
    // Among many columns of small numbers, some always add up by chance.
    return column === columns.weight || includesAny(suspects, sums) ? sums : []
  })
}

/** Whether a row is labelled like a sum: it has no number or address of a voter, and no ordinary name. */
function isLabelled(row: TableRow, columns: VoterColumns): boolean {
  if (hasEmail(row) || hasId(row, columns)) return false
  const name = joinName(row.cells, columns)
  return name === '' || name.split(' ').some(isTotal)
}

function hasId({ cells }: TableRow, { id = -1 }: VoterColumns): boolean {
  return /\d/.test(cells[id] ?? '')
}

function hasEmail({ cells }: TableRow): boolean {
  return cells.some((cell) => cell.includes('@'))
}

/** Finds a first row that reads like a title, or one of the last rows that alone has a date. */
function findTitleOrFooter(
  voters: readonly TableRow[],
  hasHeading: boolean,
  isWide: boolean,
): TableRow | undefined {
  const [first, second] = voters
  if (!hasHeading && first && isTitle(labelOf(first)) && !(second && isTitle(labelOf(second)))) return first

  const [dated, another] = isWide ? [] : voters.filter((row) => isDated(labelOf(row)))
  if (!dated || another) return undefined
  return dated === first || voters.slice(-FOOTER_ROWS_MAX).includes(dated) ? dated : undefined
}

/** Returns the first non-empty cell of a row, without a format, which can make a number look like a date. */
function labelOf({ cells, stored = cells }: TableRow): string {
  return stored.find(Boolean) ?? ''
}

const CODES = { maybeVoter: 'sum-left-out', maybeSum: 'sum-possible', maybeNote: 'note-possible' } as const
