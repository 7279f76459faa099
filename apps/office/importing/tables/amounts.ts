/**
 * Reads amounts of money as spreadsheets show them, such as `40.000,00 €`, `$1,500` and `25 000`. Forms, drafts and
 * Pabulib files all use this reader. It never takes a decimal sign from other cells, because one list can have
 * typed and pasted amounts. It reads no word for a multiple, such as `k` or `Mio`.
 */

import { collect, sortDescending, unique } from '../../../../core/base/lists.ts'
import { GROUPED, normaliseSigns } from './numbers.ts'

/** Splits a cell into the text before its number, the number, and the text after it. */
const PARTS = /^(\D{0,12}?)(\d(?:[\d., ]{0,30}\d)?)(\D{0,12})$/
/** The usual abbreviations of currencies in capitals, each with the ISO codes that it can mean. */
const ABBREVIATIONS =
  'A$ AUD,AU$ AUD,C$ CAD NIO,CA$ CAD,HK$ HKD,MX$ MXN,NT$ TWD,NZ$ NZD,R$ BRL,S$ SGD,US$ USD,EURO EUR,EUROS EUR,' +
  'FR CHF BIF CDF DJF GNF KMF RWF XAF XOF XPF,SFR CHF,KR DKK ISK NOK SEK,ZŁ PLN,KČ CZK,FT HUF,LEI MDL RON,ЛВ BGN,' +
  'Р BYN RUB,РУБ BYN RUB,ГРН UAH,円 JPY,元 CNY HKD MOP TWD,원 KRW,ر.س SAR,د.إ AED,ج.م EGP'

/** Returns each amount that a text can mean, the larger first: `12500` and `12.5` for `12.500`. */
export function listAmounts(text: string, currency = ''): readonly string[] {
  // A dash after the decimal sign stands for no cents.
  const cell = normaliseSigns(text.replace(/\p{Cf}/gu, '')).replace(/(?<=\d[.,])[-–—]{1,2}/, '00')
  const [, before = '', number = '', after = ''] = PARTS.exec(cell) ?? []
  // `$.50` is half a dollar, but Italians write `€.50` for fifty euros.
  if (/\p{Sc}\.$/u.test(before)) return []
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
  return !other && /^\d{1,15}(?:\.\d\d?)?$/.test(amount) ? Number(amount) : undefined
}

/** Whether a text beside a number is empty, or names a currency that can be this one. */
function isUnitOf(unit: string, currency: string): boolean {
  if (unit === '' || unit === currency.toUpperCase()) return true
  const [own, stated] = [listCurrencies(unit), listCurrencies(currency.toUpperCase())]
  return stated.length === 0 ? own.length > 0 : own.some((code) => stated.includes(code))
}

/** Each abbreviation, code and sign with its ISO codes. It is filled at its first use, because that is slow. */
let knownUnits: readonly (readonly string[])[] | undefined

/** Returns the ISO codes that an abbreviation, a code or a sign can mean. */
function listCurrencies(unit: string): readonly string[] {
  knownUnits ??= [
    ...ABBREVIATIONS.split(',').map((entry) => entry.split(' ')),
    ...Intl.supportedValuesOf('currency').flatMap((currency) => {
      const shown = (0).toLocaleString('en', { style: 'currency', currency, currencyDisplay: 'narrowSymbol' })
      return [currency, ...(shown.match(/\p{Sc}/gu) ?? [])].map((name) => [name, currency])
    }),
  ]
  const wanted = unit.replace(/\.$/, '')
  return knownUnits.flatMap(([name, ...codes]) => (name === wanted ? codes : []))
}
