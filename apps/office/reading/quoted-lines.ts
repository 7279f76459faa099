/**
 * Finds rows that a stray quotation mark has merged into one cell. A cell can have several lines, as an
 * address does. But if one person's text opens a quotation mark and a later text closes it, all rows between
 * them become one cell.
 */

/** Collects the quoted cells of a CSV text, and the number of columns of each row. */
export class QuotedLines {
  readonly #separator: string | undefined
  /** Maps a number of columns to the number of rows with that many columns. */
  readonly #widths = new Map<number, number>()
  /**
   * Maps a number of columns to the first quoted cell that contains a whole line with that many columns. A
   * cell with text after its closing quotation mark is stored under infinity, so it is always reported.
   */
  readonly #cells = new Map<number, { readonly from: number; readonly to: number }>()

  constructor(separator: string | undefined) {
    this.#separator = separator
  }

  /** Records a quoted cell that begins on line `from`, and returns the number of line breaks in the cell. */
  addCell(cell: string, from: number, hasTextAfterMark: boolean): number {
    if (!/[\r\n]/.test(cell)) return 0
    const lines = cell.split(/\r\n?|\n/)
    // Count columns only in lines with an e-mail address. Other lines may be a postal address, which can have
    // as many commas as a row of the table.
    const widthOf = (line: string): number =>
      this.#separator !== undefined && line.includes('@') ? line.split(this.#separator).length : 1
    const whole = lines.slice(1, -1).filter((line) => line.trim() !== '')
    const widths = hasTextAfterMark ? [Number.POSITIVE_INFINITY] : whole.map(widthOf)
    for (const width of widths)
      if (!this.#cells.has(width)) this.#cells.set(width, { from, to: from + lines.length - 1 })
    return lines.length - 1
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
