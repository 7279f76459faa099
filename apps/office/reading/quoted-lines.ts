/**
 * Detects CSV rows that a stray quotation mark has merged into one cell. It is normal for a quoted cell, such
 * as a postal address, to span several lines. But if one person's row has an opening quotation mark and a
 * later row has the closing one, all rows between them become one cell.
 */

/** Records the quoted cells of a CSV text, and how many columns each row has. */
export class QuotedLines {
  readonly #separator: string | undefined
  /** Maps a number of columns to the number of rows with that many columns. */
  readonly #widths = new Map<number, number>()
  /**
   * Maps a column count to the first quoted cell that contains a whole line with that many columns. A cell
   * between stray quotation marks is stored under the key `Infinity`, so that it always causes an error.
   */
  readonly #cells = new Map<number, { readonly from: number; readonly to: number }>()

  constructor(separator: string | undefined) {
    this.#separator = separator
  }

  /** Records a quoted cell that begins on line `from`, and returns the number of line breaks in the cell. */
  addCell(cell: string, from: number, hasTextAfterMark: boolean): number {
    if (!/[\r\n]/.test(cell)) return 0
    const lines = cell.split(/\r\n?|\n/)
    // Count columns only in lines with an e-mail address. Any other line may be part of a postal address,
    // which can have as many commas as a row of the table.
    const widthOf = (line: string): number =>
      this.#separator !== undefined && line.includes('@') ? line.split(this.#separator).length : 1
    const whole = lines.slice(1, -1).filter((line) => line.trim() !== '')
    const isStray = hasTextAfterMark || this.#isBetweenDittos(lines[0]!, lines.at(-1)!)
    const widths = isStray ? [Number.POSITIVE_INFINITY] : whole.map(widthOf)
    for (const width of widths)
      if (!this.#cells.has(width)) this.#cells.set(width, { from, to: from + lines.length - 1 })
    return lines.length - 1
  }

  /** Whether the marks before a cell's first line and after its last one each stand alone in a column. */
  #isBetweenDittos(first: string, last: string): boolean {
    if (this.#separator === undefined || !/[\p{L}\p{N}]/u.test(first + last)) return false
    const besideMarks = first.split(this.#separator)[0]! + last.split(this.#separator).at(-1)!
    return besideMarks.trim() === ''
  }

  addRow(width: number): void {
    this.#widths.set(width, (this.#widths.get(width) ?? 0) + 1)
  }

  /**
   * Returns an error about the first quoted cell that contains a line with at least as many columns as a
   * typical row; undefined if there is no such cell.
   */
  fault(): string | undefined {
    const [usual = 1] = [...this.#widths].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0] ?? []
    const [, cell] = [...this.#cells].find(([width]) => width >= usual) ?? []
    return (
      cell &&
      `line ${cell.from}: a quotation mark makes one cell of lines ${cell.from} to ${cell.to}; ` +
        'remove the mark. If they are one cell, write it on one line, or save the list as .xlsx'
    )
  }
}
