/**
 * Applies the number formats of an .xlsx file (ECMA-376, 18.8.30 and 18.8.31). Excel takes some parts from
 * the computer's region. Here, dates and times of day follow ISO 8601, separators are English unless the
 * format names a region, and built-in formats have no currency sign.
 *
 * Times use the 24-hour clock, digits of other scripts become 0 to 9, and conditional formats are ignored.
 */
import { format, getFormatInfo, isValidFormat, tokenize } from 'numfmt'
import { formatIsoTime, numberCell, plainNumber } from './numbers.ts'
import type { TableCell } from './table.ts'

/** Shows the values of the cells that have one format. */
export interface CellFormat {
  readonly isDate?: boolean
  /** Whether the format shows a number or a date. */
  readonly isNumeric?: boolean
  /** `isIso` says that the file has a date, not Excel's number for it. */
  number(value: number, isIso?: boolean): TableCell
  text(value: string): TableCell
}

/** Maximum length of a number format, as in Excel. */
export const FORMAT_LENGTH_MAX = 255

/** The formats that files name only by id, with those of East Asian and Thai versions of Excel. */
const BUILT_IN: Readonly<Record<string, readonly number[]>> = {
  '0': [1, 59],
  '0.00': [2, 60],
  '#,##0': [3, 5, 6, 37, 38, 41, 42, 61],
  '#,##0.00': [4, 7, 8, 39, 40, 43, 44, 62],
  '0%': [9, 67],
  '0.00%': [10, 68],
  '0.00E+00': [11],
  '# ?/?': [12, 69],
  '# ??/??': [13, 70],
  'yyyy-mm-dd': [
    14, 15, 16, 17, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 55, 56, 57, 58, 71, 72, 73, 74, 81,
  ],
  'hh:mm': [18, 20, 32, 34, 35, 75],
  'hh:mm:ss': [19, 21, 33, 45, 47, 76, 78, 80],
  'yyyy-mm-dd hh:mm': [22, 77],
  '[h]:mm:ss': [46, 79],
  '##0.0E+0': [48],
}

const GENERAL: CellFormat = {
  number: (value) => numberCell(value, plainNumber(value)),
  text: (text) => ({ text }),
}

/** Some programs write "General" in their own language. */
const GENERAL_NAMES = 'g[eé]n[eé]rale?|geral|est[aá]ndar|standaa?rd|основной|общий|G/(?:標準|通用格式|표준)'
/** Matches the formats that change nothing. */
const PLAIN = new RegExp(String.raw`^(?:(?:\[\$-\w+\])?(?:${GENERAL_NAMES})|@|)$`, 'i')
/** Matches other words, such as "Padrão". The library would take their letters for the parts of a date. */
const WORD = /^(?!.*(?:general|yy|mm|dd)|[abdeghmsy]+(?:;|$))\p{LC}{4,}(?:;|$)/iu

/** Matches a format's tags and literal texts. */
const DECORATION = /\[[^[\]]*\]|"[^"]*"|\\./g
/** Matches the tag of a language or calendar, such as `[ENG]` or `[~buddhist]`, and the literal texts. */
const LANGUAGE_OR_TEXT = /\[(?:[A-Z]{3}|~\w+)\]|("[^"]*"|\\.)/g

/** Matches the parts that the library ignores: East Asian numerals, and zeros that fill the cell. */
const IGNORED = /^(?:\[(?:DBNum|NatNum)|\[\$[^-]*-(?!(?:0?[\da-f]|1[0-3])[\da-f]{6}\])[\da-f]{7,8}\]|\*\d)/i
/** Matches a "t" that can be a letter, or ask for Thai digits. */
const THAI = /^t[0#]/

/** Returns a style's format. `customCode` is its code, unless it is built in. */
export function createCellFormat(id: number, customCode: string | undefined, is1904: boolean): CellFormat {
  const code = customCode ?? Object.keys(BUILT_IN).find((builtIn) => BUILT_IN[builtIn]!.includes(id)) ?? ''
  if (PLAIN.test(code)) return GENERAL
  if (!isValidFormat(code) || WORD.test(code.replace(DECORATION, ''))) {
    const simpler = simplify(code)
    return simpler === code
      ? { ...GENERAL, number: showUnsupported(code) }
      : createCellFormat(id, simpler, is1904)
  }

  const { isDate } = getFormatInfo(code)
  const changesTexts = format(code, 'a').trim() !== 'a'
  const text = (stored: string): TableCell => {
    const shown = format(code, stored).trim()
    return !shown && stored ? { text: stored, fault: 'format' } : { text: shown, stored }
  }
  return {
    isDate,
    isNumeric: /[0#]/.test(code) || isDate,
    number: createNumberFormat(code, is1904),
    text: changesTexts ? text : GENERAL.text,
  }
}

/** Rewrites a format that the library rejects. A date needs only its parts, because it follows ISO 8601. */
function simplify(code: string): string {
  const untagged = code.replace(LANGUAGE_OR_TEXT, '$1')
  if (untagged !== code) return untagged
  const bare = code.replace(DECORATION, '').split(';')[0]!
  const time = /h:/i.test(bare) ? (/:s/i.test(bare) ? 'hh:mm:ss' : 'hh:mm') : ''
  const hasDate = /yy|mmm|\bdd?\W+mm?\b|\bmm?\W+dd?\b/i.test(bare)
  return hasDate ? `yyyy-mm-dd ${time}` : time || code
}

/** Returns unclear cells with the plain number. It keeps its leading zeros, which belong to a postcode. */
function showUnsupported(code: string): CellFormat['number'] {
  const [zeros = ''] = /^0+(?=;|$)/.exec(code.replace(DECORATION, '').trim()) ?? []
  return (value) => ({
    text: plainNumber(value).replace(/^\d+$/, (digits) => digits.padStart(zeros.length, '0')),
    fault: 'format',
  })
}

/** Excel's number for 1 January 10000, the first day that it cannot show. */
const DAYS_END = 2_958_466
/** Excel's number for 29 February 1900, a day that did not exist. */
const FALSE_LEAP_DAY = 60

function createNumberFormat(code: string, is1904: boolean): CellFormat['number'] {
  const tokens = tokenize(code)
  const { type, isDate } = getFormatInfo(code)
  if (tokens.some((token) => token.type === 'DURATION'))
    return (days) => ({ text: format(code, days).trim(), stored: plainNumber(days) })
  if (!isDate)
    return THAI.test(code) || tokens.some(({ raw }) => IGNORED.test(raw))
      ? showUnsupported(code)
      : (value) => numberCell(value, format(code, value).trim())

  const hasSeconds = tokens.some((token) => token.type === 'DATETIME' && /^s/i.test(token.raw))
  const parts = { hasDate: type !== 'time', hasTime: type !== 'date', hasSeconds, is1904 }
  return (days, isIso) => {
    const isHidden = days <= 0 && code.includes(';') && !/[\d#]/.test(format(code, days))
    if (isHidden || Math.abs(days) >= DAYS_END) return { text: plainNumber(days), fault: 'format' }
    if (isIso || is1904 || !parts.hasDate || days < 0 || days >= FALSE_LEAP_DAY + 1)
      return { text: formatIsoTime(days, parts) }
    // LibreOffice shows these dates one day earlier than Excel, which shows 0 as 0 January 1900.
    const isShifted = days >= 1 && days < FALSE_LEAP_DAY
    return { text: formatIsoTime(isShifted ? days + 1 : days, parts), fault: 'ambiguous' }
  }
}
