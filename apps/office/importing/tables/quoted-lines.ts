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
export class QuotedLines {
  readonly #separator: string | undefined
  /** Maps a number of columns to the number of rows with that many columns. */
  readonly #widths = new Map<number, number>()
  /**
   * Maps a column count to the first quoted cell that contains a whole line with that many columns. A cell
   * between stray quotation marks is stored under the key `Infinity`, so that it always causes an error.
   */
  readonly #cells = new Map<number, Span>()
  /** A cell of this row that may lie between ditto marks in two columns. These change the row's width. */
  #doubtful: Span | undefined
  /** The line of a cell in this row that has only the separator, as between two ditto marks side by side. */
  #pairLine: number | undefined
  /** The first such line in a row that is too narrow. */
  #shiftedLine: number | undefined
  #widest: number = 0

  constructor(separator: string | undefined) {
    this.#separator = separator
  }

  /** Records a quoted cell that begins on line `from`, and returns the number of line breaks in the cell. */
  addCell(cell: string, from: number, column: number, hasTextAfterMark: boolean): number {
    if (cell.replaceAll(' ', '') === this.#separator) this.#pairLine = from
    if (!/[\r\n]/.test(cell)) return 0

    const lines = cell.split(/\r\n?|\n/)
    // Count columns only in lines with an e-mail address. Any other line may be part of a postal address,
    // which can have as many commas as a row of the table.
    const widthOf = (line: string): number =>
      this.#separator !== undefined && line.includes('@') ? line.split(this.#separator).length : 1
    const whole = lines.slice(1, -1).filter((line) => line.trim() !== '')
    const span = { from, to: from + lines.length - 1 }

    const dittoColumn = this.#dittoColumn(lines[0]!, lines.at(-1)!)
    if (dittoColumn !== undefined) this.#doubtful ??= span
    const isStray = hasTextAfterMark || dittoColumn === column
    const widths = isStray ? [Number.POSITIVE_INFINITY] : whole.map(widthOf)
    for (const width of widths) this.#cells.getOrInsert(width, span)
    return lines.length - 1
  }

  /** Returns the column of a cell's closing mark, if both of its marks can stand alone in a column. */
  #dittoColumn(first: string, last: string): number | undefined {
    if (this.#separator === undefined || !/[\p{L}\p{N}]/u.test(first + last)) return undefined
    const besideMarks = first.split(this.#separator)[0]! + last.split(this.#separator).at(-1)!
    return besideMarks.trim() === '' ? last.split(this.#separator).length - 1 : undefined
  }

  addRow(width: number): void {
    if (this.#doubtful !== undefined && width !== this.#widest)
      this.#cells.getOrInsert(Number.POSITIVE_INFINITY, this.#doubtful)
    this.#doubtful = undefined

    if (width < this.#widest) this.#shiftedLine ??= this.#pairLine
    this.#pairLine = undefined

    this.#widest = Math.max(this.#widest, width)
    addTo(this.#widths, width)
  }

  /**
   * Returns an error about the first quoted cell that contains a line with at least as many columns as a
   * typical row, or that lies between ditto marks; undefined if there is no such cell.
   */
  fault(): TranslatableMessage | undefined {
    if (this.#shiftedLine !== undefined)
      return say.lists.atLine({ line: this.#shiftedLine, text: say.lists.dittoMarks })

    const [usual = 1] = [...this.#widths].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0] ?? []
    const [, cell] = [...this.#cells].find(([width]) => width >= usual) ?? []
    return (
      cell &&
      say.lists.atLine({ line: cell.from, text: say.lists.joinedLines({ from: cell.from, to: cell.to }) })
    )
  }
}
