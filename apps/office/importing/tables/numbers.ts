/** Converts the numeric cells of a workbook to text, and reads whole numbers as people write them. */

import { compact } from '../../../../core/base/lists.ts'
import { normalised } from '../../../../core/base/unicode.ts'
import type { TableCell } from './table.ts'

const DAY_MS = 86_400_000
/**
 * Returns day 0 of one of Excel's two date systems. The 1900 system counts 29 February 1900, a day that did not
 * exist, so its dates are correct only from 1 March 1900 on.
 */
function dayZero(is1904: boolean): number {
  return is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30)
}

/** The number of significant digits that spreadsheet programs keep. */
const PRECISION = 15

/** Writes a number without a format. */
export function plainNumber(value: number): string {
  const text = String(value)
  return text.length <= PRECISION ? text : String(Number(value.toPrecision(PRECISION)))
}

/** Returns the cell that shows `value` as `text`. If its format hides the number, the cell has it anyway. */
export function numberCell(value: number, text: string): TableCell {
  const stored = plainNumber(value)
  if (/^#*$/.test(text)) return { text: stored, fault: 'format' }
  const isWhole = Math.abs(value) < 10 ** PRECISION && (text === stored || hasDigitsOf(stored, text))
  return isWhole ? { text, stored } : { text, stored, fault: 'rounded' }
}

/** Whether a text has all digits of a number in their order, perhaps with other characters between them. */
function hasDigitsOf(number: string, text: string): boolean {
  const digits = number.replace(/^[-0.]+|\./g, '')
  let matched = 0
  for (const character of asciiDigits(text)) if (character === digits[matched]) matched++
  return matched === digits.length
}

interface TimeParts {
  readonly hasDate: boolean
  readonly hasTime: boolean
  readonly hasSeconds?: boolean
  readonly is1904: boolean
}

/** Writes Excel's number of days as 2027-05-02, as 18:00, or as both. */
export function formatIsoTime(days: number, { hasDate, hasTime, hasSeconds, is1904 }: TimeParts): string {
  const time = new Date(Math.round((days * DAY_MS + dayZero(is1904)) / 1000) * 1000)
  if (Number.isNaN(time.getTime())) return String(days)
  const [date = '', clock = ''] = time.toISOString().split('T')
  return compact([hasDate && date, hasTime && clock.slice(0, hasSeconds ? 8 : 5)]).join(' ')
}

/** Returns the days for {@link formatIsoTime} of a date or a time of day in the form of ISO 8601, or else NaN. */
export function isoToDays(iso: string, is1904: boolean): number {
  const [whole, date, clock = '00:00'] = /^(\d{4}-\d\d-\d\d)?T?(\d\d:[\d:.]+)?Z?$/.exec(iso) ?? []
  if (whole === undefined) return Number.NaN
  if (!date) return Date.parse(`1970-01-01T${clock}Z`) / DAY_MS
  return (Date.parse(`${date}T${clock}Z`) - dayZero(is1904)) / DAY_MS
}

/** Matches digits that are plain, in groups of three, or in the Indian groups of 1,04,200. */
export const GROUPED: RegExp = /^(?:\d+|(?!0+\D)\d{1,3}(?:(?:,\d\d)*(?:,\d{3})+|(?:\.\d{3})+|(?: \d{3})+))$/

/** Writes a number with the digits 0 to 9, and with only dots, commas and spaces between them. */
export function normaliseSigns(text: string): string {
  // NFKC would turn the footnote of 1² into a digit.
  if (/\p{No}/u.test(text)) return text
  return asciiDigits(normalised(text, 'NFKC'))
    .trim()
    .replace(/(?<=\d)[\s'’٬](?=\d)/g, ' ')
    .replaceAll('٫', '.')
}

/** Returns each whole number that a text means in some region: 1000 and 1 for 1.000, and none for 0.333. */
export function listWholeReadings(text: string): readonly bigint[] {
  const plain = normaliseSigns(text)
  const beforeZeros = /^[^.]+(?=\.0+$)|^[^,]+(?=,0+$)/.exec(plain) ?? []
  return [plain, ...beforeZeros]
    .filter((candidate) => GROUPED.test(candidate))
    .map((candidate) => BigInt(candidate.replace(/\D/g, '')))
}

/** Whether a number has one dot or comma, which can begin three decimals as well as a group, as in 1.250. */
export function hasAmbiguousSign(text: string): boolean {
  return /^\d{1,3}[.,]\d{3}$/.test(normaliseSigns(text))
}

/** Reads a whole number, perhaps with groups and zero decimals. Undefined if the text can mean anything else. */
export function wholeNumberIn(text: string): bigint | undefined {
  return hasAmbiguousSign(text) ? undefined : listWholeReadings(text)[0]
}

/** Replaces the digits of all scripts by 0 to 9. */
export function asciiDigits(text: string): string {
  return text.replace(/\p{Nd}/gu, asciiDigit)
}

/**
 * Converts a digit of any script to ASCII. Unicode stores each script's digits in order from 0 to 9, so a
 * digit's value is its distance from that script's zero.
 */
function asciiDigit(digit: string): string {
  if (digit >= '0' && digit <= '9') return digit
  let value = 0
  while (value < 9 && /\p{Nd}/u.test(String.fromCodePoint(digit.codePointAt(0)! - value - 1))) value++
  return String(value)
}

/**
 * Converts scientific notation, such as 2E+00 or 1.001E+03, to a plain number. Spreadsheets sometimes write
 * numbers that way. Returns undefined if digits were lost, as in 1.2E+11. Returns any other text unchanged.
 */
export function expandExponent(text: string): string | undefined {
  const [, whole, fraction = '', exponent] = /^(\d)(?:[.,](\d+))?E\+?(\d{1,2})$/i.exec(text) ?? []
  if (!whole) return text
  return Number(exponent) <= fraction.length ? String(Number(text.replace(',', '.'))) : undefined
}
