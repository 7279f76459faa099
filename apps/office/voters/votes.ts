/** Reads the scientific notation of spreadsheet programs. */

/**
 * Converts scientific notation, such as 2E+00 or 1.001E+03, to a plain number. Spreadsheets sometimes write
 * numbers that way. Returns undefined if digits were lost, as in 1.2E+11. Returns any other text unchanged.
 */
export function withoutExponent(text: string): string | undefined {
  const [, whole, fraction = '', exponent] = /^(\d)(?:[.,](\d+))?E\+?(\d{1,2})$/i.exec(text) ?? []
  if (whole === undefined) return text
  return Number(exponent) <= fraction.length ? String(Number(text.replace(',', '.'))) : undefined
}
