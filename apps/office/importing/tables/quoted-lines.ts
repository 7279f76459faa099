/**
 * Detects CSV rows that a stray quotation mark has merged into one cell. It is normal for a quoted cell, such
 * as a postal address, to span several lines. But if one person's row has an opening quotation mark and a
 * later row has the closing one, all rows between them become one cell.
 */

import { addTo } from '../../../../core/base/collections.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'

interface Span {
  readonly from: number
  readonly to: number
}

/** Records the quoted cells of a CSV text, and how many columns each row has. */
export function watchQuotedLines(separator: string | undefined) {
  /** Maps a number of columns to the number of rows with that many columns. */
  const rowsByWidth = new Map<number, number>()
  /**
   * Maps a column count to the first quoted cell that contains a whole line with that many columns. A cell
   * between stray quotation marks is stored under the key `Infinity`, so that it always causes an error.
   */
  const cells = new Map<number, Span>()
  /** A cell of this row that may lie between ditto marks in two columns. These change the row's width. */
  let doubtful: Span | undefined
  /** The line of a cell in this row that has only the separator, as between two ditto marks side by side. */
  let pairLine: number | undefined
  /** The first such line in a row that is too narrow. */
  let shiftedLine: number | undefined
  let widest = 0
  const split = (line: string): readonly string[] => (separator ? line.split(separator) : [line])

  return {
    /** Records a quoted cell that begins on line `from`, and returns the number of line breaks in the cell. */
    addCell(cell: string, from: number, column: number, hasTextAfterMark: boolean): number {
      if (cell.replaceAll(' ', '') === separator) pairLine = from
      if (!/[\r\n]/.test(cell)) return 0
      const lines = cell.split(/\r\n?|\n/)
      const [first, last] = [lines[0]!, lines.at(-1)!]
      const span = { from, to: from + lines.length - 1 }
      // Both marks can be ditto marks if each stands alone in a column.
      const canBeDitto =
        /[\p{L}\p{N}]/u.test(first + last) && (split(first)[0]! + split(last).at(-1)).trim() === ''
      if (canBeDitto) doubtful ??= span
      if (hasTextAfterMark || (canBeDitto && split(last).length - 1 === column))
        cells.getOrInsert(Infinity, span)
      // Count columns only in lines with an e-mail address. Any other line may be part of a postal address,
      // which can have as many commas as a row of the table.
      else
        for (const line of lines.slice(1, -1))
          if (line.trim()) cells.getOrInsert(line.includes('@') ? split(line).length : 1, span)
      return lines.length - 1
    },

    addRow(width: number): void {
      if (doubtful && width !== widest) cells.getOrInsert(Infinity, doubtful)
      doubtful = undefined
      if (width < widest) shiftedLine ??= pairLine
      pairLine = undefined
      widest = Math.max(widest, width)
      addTo(rowsByWidth, width)
    },

    /**
     * Returns an error about the first quoted cell that contains a line with at least as many columns as a
     * typical row, or that lies between ditto marks; undefined if there is no such cell.
     */
    findFault(): TranslatableMessage | undefined {
      if (shiftedLine) return say.lists.atLine({ line: shiftedLine, text: say.lists.dittoMarks })
      const [usual = 1] = [...rowsByWidth].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0] ?? []
      const [, cell] = cells.entries().find(([width]) => width >= usual) ?? []
      return cell && say.lists.atLine({ line: cell.from, text: say.lists.joinedLines(cell) })
    },
  }
}
