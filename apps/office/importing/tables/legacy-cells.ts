/**
 * Reads cells as releases up to 0.5 did, with their mistakes: 00042 for a cell that shows M00042. Registers,
 * entries and log-ins of running elections name voters by these texts, so they must never change.
 */
import { formatIsoTime, plainNumber } from './numbers.ts'
import { rowsAs, type TableSheet } from './table.ts'

/** Returns a sheet with the earlier texts. Each cell that shows another text becomes unclear. */
export function toEarlierSheet(sheet: TableSheet): TableSheet {
  const changed = sheet.rows.flatMap(({ number: row, cells, earlier = [] }) =>
    earlier.flatMap((text, column) =>
      text === cells[column] ? [] : [{ row, column, fault: 'format' as const }],
    ),
  )
  const others = sheet.unclear?.filter(({ fault }) => fault !== 'rounded') ?? []
  const rows = rowsAs('earlier', sheet.rows).map(({ stored, ...row }) => row)
  return { ...sheet, rows, unclear: [...others, ...changed] }
}

/** Returns the function that wrote the numbers of a style. `format` is undefined if it is built in. */
export function createEarlierFormat(
  id: number,
  format: string | undefined,
  is1904: boolean,
): (n: number) => string {
  const code = (format ?? builtInCodeOf(id)).replace(/\[(?!h|m|s)[^[\]]*\]|"[^"]*"|\\./gi, '').split(';')[0]!
  const hasDate = /[ydeg]/i.test(code)
  const hasTime = /[hs]/i.test(code)
  if ((hasDate || hasTime) && !/general/i.test(code))
    return (n) => formatIsoTime(n, { hasDate, hasTime, is1904 })
  const digits = /^0{2,}$/.test(code.trim()) ? code.trim().length : 0
  return (n) => plainNumber(n).padStart(n >= 0 && Number.isInteger(n) ? digits : 0, '0')
}

function builtInCodeOf(id: number): string {
  if (id === 22) return 'd h'
  if ((id >= 14 && id <= 17) || (id >= 27 && id <= 31) || id === 36 || (id >= 50 && id <= 58)) return 'd'
  return (id >= 18 && id <= 21) || (id >= 32 && id <= 35) || (id >= 45 && id <= 47) ? 'h' : ''
}

/** Returns the text of a date that an .xlsx file stores in the form of ISO 8601. */
export function formatEarlierDate(stored: string): string {
  return stored.replace(/T00:00:00(?:\.0+)?Z?$/, '')
}

/** Returns the text of a number in an .ods file. */
export function formatEarlierNumber(type: string, stored: string, shown: string): string {
  return type === 'float' && !/^0\d/.test(shown) ? stored : shown
}
