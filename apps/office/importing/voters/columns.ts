/** Turns the roles of a mapping into the columns from which a voter is read. */

import { without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { HOUSE_NUMBER_MARK, kindOf } from '../tables/headings.ts'
import type { RoleColumns } from '../tables/mapping.ts'
import type { VoterRole } from './mapping.ts'
import { cleanName } from './names.ts'

/** Columns of a sheet, counted from 0. */
export interface VoterColumns {
  /** The parts of the name, given names first. */
  readonly name: readonly number[]
  readonly weight?: number
  readonly id?: number
  readonly email?: number
  /** A column such as "No." after the street. `others` ends with a copy of it, because it can also be `id`. */
  readonly houseNumber?: number
  /** The columns that letters and e-mails can print, by unique headings. */
  readonly others: ReadonlyMap<string, number>
}

export function toVoterColumns(
  roles: RoleColumns<VoterRole>,
  headings: readonly string[],
  houseNumber?: number,
): VoterColumns {
  const { name = [], id: [id] = [], email: [email] = [], weight: [weight] = [], ...printed } = roles
  const needed = new Set(without(Object.values(printed).flat(), [houseNumber]))

  const others = new Map<string, number>()
  for (const [i, heading] of headings.entries()) {
    // The file of credentials calls a column `id` or `email` if its heading does not say so. Keep a copy.
    const isOwn =
      name.includes(i) ||
      i === weight ||
      (i === id && kindOf(heading) === 'id') ||
      (i === email && kindOf(heading) === 'email')
    if (!needed.has(i) && (isOwn || heading === '')) continue
    others.set(heading === '' || others.has(heading) ? `${heading} (column ${i + 1})`.trim() : heading, i)
  }
  if (houseNumber !== undefined) others.set(`${headings[houseNumber]}${HOUSE_NUMBER_MARK}`, houseNumber)

  return { name, ...present({ weight, id, email, houseNumber }), others }
}

/** Joins the parts of the name in a row. The family name comes first in Chinese, Japanese and Korean names. */
export function joinName(cells: readonly string[], { name }: VoterColumns): string {
  const parts = name.map((i) => cells[i] ?? '')
  const isEastAsian = /[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}]/u.test(
    parts[0] ?? '',
  )
  return cleanName((isEastAsian ? parts.reverse() : parts).join(' '))
}
