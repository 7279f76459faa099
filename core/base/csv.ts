/** Writes CSV (RFC 4180, UTF-8). */

/**
 * Encodes cells as one line of CSV; quotes a cell if necessary. Spreadsheet programs run a cell that begins
 * with one of = + - @ as a formula, so that such a text gets an apostrophe before it, which {@link plainCell}
 * takes away.
 */
export function csvLine(cells: readonly string[]): string {
  return cells
    .map((cell) => (/^'*[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell))
    .map((text) => (/[",;\s]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text))
    .join(',')
}

/** Returns the text of a cell without the apostrophe that keeps it from being a formula. */
export function plainCell(cell: string): string {
  return /^''*[=+\-@\t\r]/.test(cell) ? cell.slice(1) : cell
}
