/**
 * Recognises marks, such as yes and no, x and empty, or a date. No list of words can be complete, so
 * `open-columns.ts` also doubts the columns that have none of these.
 */

import { setOf, sumOf } from '../../../../../core/base/collections.ts'
import { includesAny } from '../../../../../core/base/lists.ts'
import { type ValueGroup, valueKey } from '../values.ts'

const keysOf = (words: string): ReadonlySet<string> => setOf(words.split(/\s+/), valueKey)

const YES =
  keysOf(`yes y true 1 x [x] × ✓ ✔ ✔️ ✅ ☑ ☒ ✗ ✘ √ + * ○ 〇 ◯ ● ok voted present ja wahr oui vrai sí si sì
  sim verdadero vero waar tak ano igen kyllä evet da да так истина х ναι はい 有 済 是 예 כן نعم بله`)
const NO =
  keysOf(`no false ☐ [] ❌ notvoted didnotvote nein falsch non faux falso não nao nee onwaar nej nei nie
  nem hayır нет ні ложь όχι いいえ 無 未 否 아니오 아니요 לא لا خیر`)
/** These mean no only beside a yes. Alone, they can be a ward, a placeholder or a postal voter. */
const SHORT_NO = keysOf('n ne ei 0 - absent')
/** Pairs of initials, such as those of ja and nein. */
const INITIALS = ['j n', 'n o', 'f t']

/** Whether a cell says yes. */
export function isTick(value: string): boolean {
  return YES.has(valueKey(value))
}

/** Whether a cell may say no. */
export function maySayNo(value: string): boolean {
  return NO.has(valueKey(value)) || SHORT_NO.has(valueKey(value))
}

/**
 * Whether a cell looks like a date, a time or a number, such as "3 May 2027" or "B-0017". It must have as many
 * numbers as words, unlike most notes and addresses.
 */
export function isNumeral(value: string): boolean {
  const count = (pattern: RegExp): number => value.match(pattern)?.length ?? 0
  return !/\S@\S/.test(value) && count(/\p{Nd}+/gu) >= Math.max(1, count(/[\p{L}\p{M}]{3,}/gu))
}

/** Whether filled cells may differ in their meaning, such as "Returned" and "Not returned". */
export function areMixed(filled: readonly ValueGroup[]): boolean {
  return filled.length > 1 && !filled.every(({ value }) => isTick(value) || isNumeral(value))
}

/** Whether most filled cells of a column are marks, and some row is not marked like the others. */
export function areMarks(groups: readonly ValueGroup[]): boolean {
  const filled = groups.filter(({ value }) => valueKey(value) !== '')
  const keys = filled.map(({ value }) => valueKey(value))
  if (INITIALS.includes(keys.toSorted().join(' '))) return true
  // Beside other numbers, 1 is a ward or a station.
  if (keys.includes('1') && keys.some((key) => Number(key) > 1)) return false

  const countRows = (counted: readonly ValueGroup[]): number => sumOf(counted, (group) => group.places.length)
  const marks = filled.filter((_, i) => [YES, NO, SHORT_NO].some((words) => words.has(keys[i]!)))
  if (2 * countRows(marks) <= countRows(filled)) return false
  return includesAny(NO, keys) || (groups.length > 1 && keys.some(isTick))
}
