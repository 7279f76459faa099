/**
 * Fits tables into a terminal, without leaving anything out. The widest columns wrap first. If that is not
 * enough, the table is divided, or each row becomes a list.
 */

import widthOf from 'fast-string-width'
import { maxOf, sumOf } from '../../../core/base/collections.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { wordsOf } from '../../../node/system/terminal/line-breaks.ts'
import { blanksBefore, fill, wrapLine } from '../../../node/system/terminal/wrap.ts'

/** A column's cells, of which the first is its heading. */
export interface TerminalColumn {
  readonly cells: readonly string[]
  readonly isRight: boolean
}

const GAP = '  '
/** The further indent of the rest of a cell, which must not pass for the next row. */
const HANG = 1
/** Minimum width of a column whose cells wrap. */
const WRAPPED_WIDTH_MIN = 16

/**
 * Reads the table whose heading is `lines[at]`, if `table` of `apps/office/base/format/text.ts` has written one
 * there.
 */
export function findTable(lines: readonly string[], at: number): readonly TerminalColumn[] | undefined {
  const rule = lines[at + 1] ?? ''
  if (!/^ *-+(?: {2,}-+)+ *$/.test(rule)) return undefined

  const rows: (readonly string[])[] = []
  for (let i = at; lines[i]; i++) {
    const characters = [...lines[i]!]
    if (characters.some((character, k) => character !== ' ' && rule[k] !== '-')) break
    if (i !== at + 1) rows.push(characters)
  }
  if (rows.length === 0) return undefined

  return [...rule.matchAll(/-+/g)].map(({ index, 0: { length } }, k) => {
    const cells = rows.map((row) =>
      row
        .slice(index, index + length)
        .join('')
        .trimEnd(),
    )
    const isRight =
      cells.some((cell) => cell.startsWith(' ')) &&
      cells.every((cell) => [0, length].includes([...cell].length))
    return { cells: isRight && k > 0 ? cells.map((cell) => cell.trimStart()) : cells, isRight }
  })
}

/** Draws a table in lines of at most `room` columns. Only a word that is wider makes a longer line. */
export function drawTable(table: readonly TerminalColumn[], room: number): readonly string[] {
  const fits = (some: readonly TerminalColumn[]): boolean => totalOf(some.map(minWidth)) <= room
  if (totalOf(table.map(({ cells }) => widest(cells))) <= room || fits(table)) return drawGrid(table, room)

  const [first, ...others] = table as readonly [TerminalColumn, ...TerminalColumn[]]
  if (!others.every((column) => fits([first, column]))) return drawLists(first, others, room)

  const parts = [[first]]
  for (const column of others) {
    if (fits([...parts.at(-1)!, column])) parts.at(-1)!.push(column)
    else parts.push([first, column])
  }
  return parts.flatMap((part) => ['', ...drawGrid(part, room)]).slice(1)
}

function drawGrid(table: readonly TerminalColumn[], room: number): readonly string[] {
  // Narrow the widest columns until the table fits, which it must do with the minimum widths.
  const widths = table.map(({ cells }) => Math.min(room, widest(cells)))
  const minima = totalOf(widths) > room ? table.map(minWidth) : []
  while (totalOf(widths) > room) {
    const spare = widths.map((width, i) => (width > minima[i]! ? width : 0))
    widths[spare.indexOf(Math.max(...spare))]!--
  }
  const [head = [], ...body] = table[0]!.cells.map((_, row) => {
    const cells = table.map(({ cells }, i) => wrapCell(cells[row]!, widths[i]!))
    return tabulate(
      maxOf(cells, ({ length }) => length),
      (line) =>
        cells
          .map((cell, i) => pad(cell[line] ?? '', widths[i]!, table[i]!.isRight))
          .join(GAP)
          .trimEnd(),
    )
  })
  return [...head, widths.map((width) => '-'.repeat(width)).join(GAP), ...body.flat()]
}

/** Draws each row as its first cell, and below it the other cells with their headings. */
function drawLists(
  first: TerminalColumn,
  others: readonly TerminalColumn[],
  room: number,
): readonly string[] {
  const width = widest(others.map(({ cells }) => cells[0]!))
  return first.cells.slice(1).flatMap((title, i) => {
    const items = others
      .filter(({ cells }) => cells[i + 1] !== '')
      .map(({ cells }) => `  ${pad(cells[0]!, width, false)}${GAP}${cells[i + 1]}`)
    const titles = title === '' ? [] : [`${first.cells[0]}: ${title}`]
    return [...titles, ...items].flatMap((line) => wrapLine(line, room))
  })
}

function minWidth({ cells }: TerminalColumn): number {
  const words = cells.flatMap((cell) =>
    wordsOf(cell).map((word, i) =>
      i === 0 ? word : ' '.repeat(blanksBefore(cell) + HANG) + word.trimStart(),
    ),
  )
  return Math.max(widest(words), Math.min(WRAPPED_WIDTH_MIN, widest(cells.slice(1))))
}

function wrapCell(cell: string, width: number): readonly string[] {
  return widthOf(cell) <= width ? [cell] : fill(wordsOf(cell), width, blanksBefore(cell) + HANG)
}

function pad(text: string, width: number, isRight: boolean): string {
  const blanks = ' '.repeat(Math.max(0, width - widthOf(text)))
  return isRight ? blanks + text : text + blanks
}

function widest(texts: readonly string[]): number {
  return maxOf(texts, widthOf, 0)
}

function totalOf(widths: readonly number[]): number {
  return sumOf(widths) + GAP.length * (widths.length - 1)
}
