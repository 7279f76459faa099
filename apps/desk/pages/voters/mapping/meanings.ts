/** The meanings that a clerk can choose above a column. A meaning is a role, or a place within a role. */

import { intersect, unique } from '../../../../../core/base/lists.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import type { RoleColumns } from '../../../../office/importing/tables/mapping.ts'
import { ADDRESS_PARTS } from '../../../../office/importing/voters/addresses/address-roles.ts'
import type { VoterRole } from '../../../../office/importing/voters/mapping.ts'

type Label = keyof Texts['columns']['meanings']

interface Meaning {
  readonly value: string
  readonly role: VoterRole
  readonly label: Label
}

const NAME_PARTS = ['given', 'middle', 'name', 'family', 'suffix'] as const
const LINES = ['line', 'line2', 'line3'] as const

function toMeanings(role: VoterRole, labels: readonly Label[], prefix = ''): readonly Meaning[] {
  return labels.map((label) => ({ value: prefix + label, role, label }))
}

/** The meanings of one role stand in the order in which their columns are joined. */
const MEANINGS: readonly Meaning[] = [
  ...toMeanings('name', NAME_PARTS),
  ...(['id', 'email', 'papers'] as const).flatMap((role) => toMeanings(role, [role])),
  ...(['', 'mailing-'] as const).flatMap((prefix) =>
    ADDRESS_PARTS.flatMap((part) => toMeanings(`${prefix}${part}`, part === 'line' ? LINES : [part], prefix)),
  ),
]

/** Returns the options of the drop-down list above a column. */
export function meaningOptions({ columns: t }: Texts): readonly { value: string; text: string }[] {
  const options = MEANINGS.map(({ value, label }) => {
    const part = t.meanings[label]
    return { value, text: value === label ? part : t.mailing({ part }) }
  })
  return [{ value: '', text: t.noMeaning }, ...options]
}

/** The parts of a name that has one column, two columns, or more. */
const NAMES = [['name'], ['given', 'family'], ['given', 'middle', 'family', 'suffix']] as const

/** Returns the meanings of one column. The number of votes is none, because another screen asks for it. */
export function meaningsOf(roles: RoleColumns<VoterRole>, column: number): readonly string[] {
  return unique(MEANINGS.map(({ role }) => role)).flatMap((role) => {
    const columns = roles[role] ?? []
    if (!columns.includes(column)) return []
    const values =
      role === 'name'
        ? (NAMES[columns.length - 1] ?? NAMES[2])
        : MEANINGS.filter((meaning) => meaning.role === role).map(({ value }) => value)
    return [values[columns.indexOf(column)] ?? values.at(-1)!]
  })
}

/** Returns the roles for each column's meanings. Columns with one meaning keep the order that they had `before`. */
export function assignRoles(
  meanings: readonly (readonly string[])[],
  before: RoleColumns<VoterRole>,
): RoleColumns<VoterRole> {
  const roles: Partial<Record<VoterRole, readonly number[]>> = {}
  for (const { value, role } of MEANINGS) {
    const chosen = [...meanings.keys()].filter((column) => meanings[column]!.includes(value))
    const earlier = intersect(before[role] ?? [], chosen)
    if (chosen.length > 0)
      roles[role] = unique([...(roles[role] ?? []), ...(earlier.length === chosen.length ? earlier : chosen)])
  }
  return roles
}

/** The meanings that lists often spread over several columns. */
const REPEATABLE: readonly Label[] = [
  'middle',
  'suffix',
  'papers',
  'line3',
  'street',
  'number',
  'apartment',
  'extra',
]

interface Clash {
  readonly columns: readonly number[]
  readonly say: (columns: string) => string
}

/** Finds columns whose meanings exclude each other. Columns that were joined `before` may stay so. */
export function findClash(
  texts: Texts,
  meanings: readonly (readonly string[])[],
  before: readonly (readonly string[])[],
): Clash | undefined {
  const t = texts.columns
  const findColumns = (...values: readonly string[]): readonly number[] =>
    [...meanings.keys()].filter((column) => values.some((value) => meanings[column]!.includes(value)))

  for (const { value } of MEANINGS.filter(({ label }) => !REPEATABLE.includes(label))) {
    const chosen = findColumns(value)
    if (chosen.length < 2 || chosen.every((column) => before[column]!.includes(value))) continue
    const meaning = meaningOptions(texts).find((option) => option.value === value)!.text
    return { columns: chosen, say: (columns) => t.onlyOne({ meaning, columns }) }
  }

  const named = findColumns('name', 'given', 'middle', 'family')
  if (findColumns('name').length === 0 || named.length === 1) return undefined
  return { columns: named, say: (columns) => t.wholeOrParts({ meaning: t.meanings.name, columns }) }
}
