/** Removes the formats that only decorate a whole number, so that the voter 1042 is not called 1,042.00. */
import { asciiDigits } from '../tables/numbers.ts'
import type { TableSheet } from '../tables/table.ts'

/** Matches digits that are plain, in groups of three, or in the Indian groups of 1,04,200. */
const WHOLE = /^(?:\d+|\d+(?:,\d\d)*(?:[\s.,'’٬]\d{3})+)$/

/**
 * Returns a sheet whose whole numbers have the digits 0 to 9, no thousands separators and no zero decimals.
 * Leading zeros stay. So do typed texts.
 */
export function withPlainNumbers(sheet: TableSheet): TableSheet {
  const rows = sheet.rows.map((row) => {
    const { cells, stored } = row
    return stored ? { ...row, cells: cells.map((text, i) => plain(text, stored[i]!)) } : row
  })
  return { ...sheet, rows }
}

/** The stored number decides whether 1.000 is 1 or 1000. */
function plain(shown: string, stored: string): string {
  const text = asciiDigits(shown)
  const readings = [text, text.replace(/[.,٫]0*$/, '')]
    .filter((whole) => WHOLE.test(whole))
    .map((whole) => whole.replace(/\D/g, ''))
  return readings.find((digits) => digits.replace(/^0+(?=\d)/, '') === stored) ?? shown
}
