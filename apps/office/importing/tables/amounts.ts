/**
 * Reads amounts of money as spreadsheets show them, such as `40.000,00 €`, `$1,500` and `25 000`. Forms, drafts and
 * Pabulib files all use this reader. It never takes a decimal sign from other cells, because one list can have
 * typed and pasted amounts. It reads no word for a multiple, such as `k` or `Mio`.
 */

import { collect, sortDescending, unique } from '../../../../core/base/index.ts'
import { GROUPED, normaliseSigns } from './numbers.ts'

/** Splits a cell into the text before its number, the number, and the text after it. */
const PARTS = /^(\D{0,12}?)(\d(?:[\d., ]{0,30}\d)?)(\D{0,12})$/
/** The signs and usual abbreviations of currencies, in capitals. */
const UNIT =
  /^(?:(?:A|AU|C|CA|HK|MX|NT|NZ|R|S|US)?\$|\p{Sc}|EUROS?|S?FR|KR|ZŁ|KČ|FT|LEI|ЛВ|Р|РУБ|ГРН|[円元원]|ر\.س|د\.إ|ج\.م)\.?$/u

/** Returns each amount that a text can mean, the larger first: `12500` and `12.5` for `12.500`. */
export function listAmounts(text: string, currency = ''): readonly string[] {
  // A dash after the decimal sign stands for no cents.
  const cell = normaliseSigns(text.replace(/\p{Cf}/gu, '')).replace(/(?<=\d[.,])[-–—]{1,2}/, '00')
  const [, before = '', number = '', after = ''] = PARTS.exec(cell) ?? []
  if (![before, after].every((unit) => isUnitOf(unit.trim().toUpperCase(), normaliseSigns(currency))))
    return []

  const readings = collect(text.includes('٫') ? ['.'] : [',', '.'], (sign) => {
    const [units = '', decimals = '', more] = number.split(sign)
    if (more !== undefined || !GROUPED.test(units) || /\D/.test(decimals)) return undefined
    return `${units.replace(/\D/g, '')}.${decimals}`.replace(/\.?0*$/, '')
  })
  return sortDescending(unique(readings), Number)
}

/** Reads an amount with at most two decimals. Returns undefined if the text has no such meaning, or two. */
export function amountIn(text: string, currency?: string): number | undefined {
  const [amount = '', other] = listAmounts(text, currency)
  return other === undefined && /^\d{1,15}(?:\.\d\d?)?$/.test(amount) ? Number(amount) : undefined
}

/** Whether a text beside a number is empty, or names a currency that can be this one. */
function isUnitOf(unit: string, currency: string): boolean {
  if (unit === '' || unit === currency.toUpperCase()) return true
  const [own, stated] = [signOf(unit), signOf(currency.toUpperCase())]
  return own === undefined ? UNIT.test(unit) : stated === undefined || own === stated
}

/** Returns the sign of a currency, or its ISO code if it has none. */
function signOf(unit: string): string | undefined {
  if (!Intl.supportedValuesOf('currency').includes(unit))
    return UNIT.test(unit) ? /\p{Sc}/u.exec(unit)?.[0] : undefined
  const shown = (0).toLocaleString('en', {
    style: 'currency',
    currency: unit,
    currencyDisplay: 'narrowSymbol',
  })
  return /\p{Sc}/u.exec(shown)?.[0] ?? unit
}
