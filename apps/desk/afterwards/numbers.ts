/** Writes numbers and shares in the clerk's language, with the digits 0 to 9. */
import type { Texts } from '../../locales/compiled/desk.ts'

/** Arabic numbers come with marks of direction, which pages refuse (`visible` in `apps/office/html.ts`). */
const written = ({ tag }: Texts, number: number | bigint, options: Intl.NumberFormatOptions = {}): string =>
  new Intl.NumberFormat(tag, { numberingSystem: 'latn', ...options })
    .format(number)
    .replace(/[\u200e\u200f]/g, '')

/** Returns a number such as `2,320`. */
export function numberText(texts: Texts, number: number | bigint): string {
  return written(texts, number)
}

/** Returns a share such as `61.2%`; empty if nothing is shared. */
export function shareText(texts: Texts, part: number | bigint, whole: number | bigint): string {
  if (Number(whole) === 0) return ''
  const share = Number(part) / Number(whole)
  return written(texts, share, { style: 'percent', minimumFractionDigits: 1, maximumFractionDigits: 1 })
}

/** Returns the size of a file, such as `7.1 MB`. */
export function sizeText(texts: Texts, bytes: number): string {
  const [unit, size] = bytes < 1e6 ? ['kilobyte', bytes / 1e3] : ['megabyte', bytes / 1e6]
  return written(texts, Number(size), { style: 'unit', unit: String(unit), maximumFractionDigits: 1 })
}
