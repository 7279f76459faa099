/** Writes CSV (RFC 4180, UTF-8). */

/**
 * Encodes cells as one line of CSV; quotes a cell if necessary. A cell that begins with one of = + - @ gets a
 * leading apostrophe, because spreadsheets would run it as a formula. {@link plainCell} removes the
 * apostrophe.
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
