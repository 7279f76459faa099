/** Converts the numeric cells of a workbook to text, and digits to ASCII. */

const DAY_MS = 86_400_000
/**
 * Day 0 in each of Excel's two date systems. The 1900 system counts 29 February 1900, a day that did not
 * exist. `DAY_ZERO_1900` therefore gives correct dates only from 1 March 1900 on.
 */
const DAY_ZERO_1900 = Date.UTC(1899, 11, 30)
const DAY_ZERO_1904 = Date.UTC(1904, 0, 1)

/**
 * Maximum length of a number format, as in Excel. A limit is needed because the format is parsed for each
 * cell.
 */
const FORMAT_LENGTH_MAX = 255

/**
 * Formats a number the way its cell displays it. Dates and times follow the cell's format, and numbers such
 * as postal codes keep their leading zeros. Other numbers get at most 15 significant digits, which is the
 * precision of spreadsheet programs.
 */
export function numberText(value: string, format: string, is1904: boolean): string {
  const number = Number(value)
  if (!Number.isFinite(number)) return value
  // Remove colours, conditions and literal texts from the format, because their characters could be mistaken
  // for date codes such as `d` or `y`.
  const code = format
    .slice(0, FORMAT_LENGTH_MAX)
    .replace(/\[(?!h|m|s)[^[\]]*\]|"[^"]*"|\\./gi, '')
    .split(';')[0]!
  const hasDate = /[yd]|[eg]{1,2}/i.test(code) && !/general/i.test(code)
  const hasTime = /h|s/i.test(code) && !/general/i.test(code)
  if (hasDate || hasTime) return timeText(number, hasDate, hasTime, is1904)
  const digits =
    /^0{2,}$/.test(code.trim()) && number >= 0 && Number.isInteger(number) ? code.trim().length : 0
  return String(Number(number.toPrecision(15))).padStart(digits, '0')
}

function timeText(days: number, hasDate: boolean, hasTime: boolean, is1904: boolean): string {
  const time = new Date(Math.round((days * DAY_MS + (is1904 ? DAY_ZERO_1904 : DAY_ZERO_1900)) / 1000) * 1000)
  if (Number.isNaN(time.getTime())) return String(days)
  const [date = '', clock = ''] = time.toISOString().split('T')
  return [...(hasDate ? [date] : []), ...(hasTime ? [clock.slice(0, 5)] : [])].join(' ')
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
  let zero = digit.codePointAt(0)!
  while (/^\p{Nd}$/u.test(String.fromCodePoint(zero - 1)) && digit.codePointAt(0)! - zero < 9) zero--
  return String(digit.codePointAt(0)! - zero)
}
