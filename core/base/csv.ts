/** Writes CSV (RFC 4180, UTF-8). */

/**
 * Encodes cells as one line of CSV, and quotes a cell if necessary. A cell that begins with `=`, `+`, `-` or
 * `@` gets a leading apostrophe, because spreadsheets would otherwise run the cell as a formula. {@link
 * plainCell} removes the apostrophe.
 */
export function csvLine(cells: readonly string[]): string {
  return cells
    .map((cell) => (/^'*[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell))
    .map((text) => (/[",;\s]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text))
    .join(',')
}

/**
 * Removes the leading apostrophe that {@link csvLine} adds to stop spreadsheets from running a cell as a
 * formula.
 */
export function plainCell(cell: string): string {
  return /^''*[=+\-@\t\r]/.test(cell) ? cell.slice(1) : cell
}
