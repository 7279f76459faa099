/** Proposes the columns with names, voter numbers, e-mail addresses and weights. */

import { indexesWhere, intersect, sortDescending, without } from '../../../../../core/base/lists.ts'
import { hasRepeats } from '../../../base/lists.ts'
import { type ColumnKind, kindOf } from '../../tables/headings.ts'
import type { RoleColumns } from '../../tables/mapping.ts'
import type { TableRow } from '../../tables/table.ts'
import { isAddressHeading } from '../addresses/address-roles.ts'
import type { VoterRole } from '../mapping.ts'
import { nameKey } from '../names.ts'
import { groupValues } from '../values.ts'
import { guessCompoundKind, mentions } from './compound-headings.ts'
import { areMarks } from './marks.ts'
import { isTotal } from './notes.ts'
import type { ColumnProfile } from './shapes.ts'

export interface ProfiledTable {
  readonly headings: readonly string[]
  readonly hasHeading: boolean
  /** The rows below the heading. */
  readonly rows: readonly TableRow[]
  readonly profiles: readonly ColumnProfile[]
  /** The roles that the user has stated. */
  readonly stated: RoleColumns<VoterRole>
}

export interface ColumnProposal {
  readonly roles: Readonly<Record<'name' | 'id' | 'email' | 'weight', readonly number[]>>
  /** For a role whose column cannot be told from others, all these columns. */
  readonly rivals: RoleColumns<'name' | 'weight'>
}

export function proposeColumns(table: ProfiledTable, isByWords: boolean): ColumnProposal {
  const first = table.hasHeading ? proposeByHeadings(table, kindOf) : proposeByCells(table)
  return isByWords ? first : completeProposal(table, first)
}

/** Returns the columns that have none of these roles. */
export function freeColumns(
  { headings }: Pick<ProfiledTable, 'headings'>,
  roles: RoleColumns<VoterRole>,
): readonly number[] {
  return without([...headings.keys()], Object.values(roles).flat())
}

function proposeByHeadings(table: ProfiledTable, kindOfHeading: typeof kindOf): ColumnProposal {
  const { headings, stated } = table
  const at = (kind: ColumnKind): readonly number[] =>
    freeColumns(table, stated).filter((i) => kindOfHeading(headings[i]!) === kind)

  const named = chooseNameColumns(at)
  const isUnclear = named.length > 2 || (named.length === 2 && at('name').length === 2)
  // If the list has no names, the voter numbers or e-mail addresses take their place.
  const standIns = [...named, ...(stated.id ?? at('id')), ...(stated.email ?? at('email'))]
  const name = stated.name ?? (named.length > 0 && !isUnclear ? named : standIns.slice(0, 1))

  const single = (role: 'id' | 'email' | 'weight'): readonly number[] =>
    stated[role] ?? without(at(role), name).slice(0, 1)
  return {
    roles: { name, id: single('id'), email: single('email'), weight: single('weight') },
    rivals: {
      ...(isUnclear && !stated.name && { name: named }),
      ...(at('weight').length > 1 && !stated.weight && { weight: at('weight') }),
    },
  }
}

/**
 * Finds one column for full names, or two for first and last names. The headings "Nom" (French) and "Nombre"
 * (Spanish) usually mean the full name. But next to "Prénom", "Nom" means the last name, and next to
 * "Apellidos", "Nombre" means the first name.
 */
function chooseNameColumns(at: (kind: ColumnKind) => readonly number[]): readonly number[] {
  const [first, last, whole] = [at('first'), at('last'), at('name')]
  const pair = [
    [first, last],
    [whole, last],
    [first, whole],
  ].find((parts) => parts.every(({ length }) => length === 1))
  if (pair) return pair.flat()
  if (whole.length > 0) return whole
  return at('person').length > 0 ? at('person') : [...first, ...last]
}

function proposeByCells(table: ProfiledTable): ColumnProposal {
  const { rows, profiles, stated } = table
  const free = freeColumns(table, stated)
  const emails = free.filter((i) => rows.every(({ cells }) => /^$|^[^\s@]+@[^\s@]+$/.test(cells[i] ?? '')))
  const unknown = without(free, emails)
  const numbers = unknown.filter((i) => profiles[i]!.shape === 'number')
  const texts = without(unknown, numbers)
  const candidates = [texts, numbers, emails].find(({ length }) => length > 0) ?? []

  const name = stated.name ?? candidates.slice(0, 1)
  const email = stated.email ?? without(emails, name).slice(0, 1)
  const hasOpenNumbers = !stated.weight && texts.length > 0 && numbers.length > 0
  return {
    roles: { name, id: stated.id ?? [], email, weight: stated.weight ?? [] },
    rivals: stated.name
      ? {}
      : { ...(candidates.length > 1 && { name: candidates }), ...(hasOpenNumbers && { weight: numbers }) },
  }
}

/** Fills the roles for which no heading is known, from compound headings and from the cells. */
function completeProposal(table: ProfiledTable, { roles: first, rivals }: ColumnProposal): ColumnProposal {
  const { headings, profiles, stated } = table
  const compound = proposeByHeadings(table, guessCompoundKind).roles
  const likely = stated.name ?? completeName(table, first.name, compound.name)
  const worded = stated.name ? undefined : findWordColumn(table, { ...stated, ...first, name: likely })
  const name = worded === undefined ? likely : [worded]

  const free = freeColumns(table, { ...stated, ...first, name })
  const isMail = (i: number): boolean => profiles[i]!.shape === 'email' && profiles[i]!.isVaried
  const emails = [
    ...first.email.filter((i) => table.hasHeading || isMail(i)),
    ...[...name, ...free].filter(isMail),
  ]
  const weights = [
    ...first.weight,
    ...compound.weight.filter((i) => free.includes(i) && profiles[i]!.shape === 'number'),
  ]

  // A hint is not enough for the voter number: "Invoice number" would give one person two codes.
  const hinted = free.filter((i) => guessCompoundKind(headings[i]!) === 'id' && !emails.includes(i))
  const needsId =
    first.id.length === 0 && hinted.length > 0 && (name[0] !== first.name[0] || !isUnique(table, name))
  const ids = needsId ? hinted.filter((i) => profiles[i]!.isFilled && isUnique(table, [i])) : first.id

  const nameLike = findNameLike(table, stated)
  return {
    roles: {
      name,
      id: stated.id ?? (worded === undefined ? ids.slice(0, 1) : likely),
      email: stated.email ?? emails.slice(0, 1),
      weight: stated.weight ?? weights.slice(0, 1),
    },
    rivals:
      first.name.length + compound.name.length === 0 && nameLike.length > 1
        ? { ...rivals, name: nameLike }
        : rivals,
  }
}

/** Finds a column of words to replace names that are numbers. Numbers stand in only for missing names. */
function findWordColumn(table: ProfiledTable, roles: RoleColumns<VoterRole>): number | undefined {
  const { headings, profiles, rows } = table
  const [column, second] = roles.name ?? []
  if (column === undefined || second !== undefined || profiles[column]!.shape !== 'number') return undefined

  const numbered = rows.filter(({ cells }) => /\d/.test(cells[column] ?? ''))
  return findNameLike(table, roles).find(
    (i) =>
      !isAddressHeading(headings[i]!) &&
      numbered.every(({ cells }) => /\p{L}/u.test(cells[i] ?? '')) &&
      !areMarks([...groupValues(numbered.map(({ cells }) => cells[i]!)).values()]),
  )
}

function completeName(
  table: ProfiledTable,
  first: readonly number[],
  compound: readonly number[],
): readonly number[] {
  const { headings, profiles, stated, hasHeading } = table
  if (!hasHeading) return first

  const isNamed = (columns: readonly number[]): boolean =>
    columns.some((i) => !['id', 'email'].includes(guessCompoundKind(headings[i]!) ?? 'id'))
  const has = ({ cells }: TableRow, columns: readonly number[]): boolean => columns.some((i) => cells[i])
  const isComplete = table.rows.every(
    (row) => has(row, compound) || !has(row, first) || isTotal(row.cells[first[0]!] ?? ''),
  )
  const named = [first, isComplete ? compound : []].find(isNamed)
  if (!named) {
    const varied = freeColumns(table, stated).filter(
      (i) => profiles[i]!.isVaried && kindOf(headings[i]!) !== 'weight',
    )
    return [...first, ...findNameLike(table, stated), ...compound, ...varied].slice(0, 1)
  }

  if (named.length > 1 || profiles[named[0]!]!.hasSpaces) return named
  const surnames = freeColumns(table, { ...stated, name: named }).filter((i) =>
    mentions(headings[i]!, 'last'),
  )
  return [...named, ...surnames]
}

/** Returns the columns without a role that could hold names. Those with several words in a cell come first. */
export function findNameLike(table: ProfiledTable, roles: RoleColumns<VoterRole>): readonly number[] {
  const { profiles } = table
  const alike = indexesWhere(
    profiles,
    ({ shape, isFilled, isVaried }) => shape === 'words' && isFilled && isVaried,
  )
  return sortDescending(intersect(freeColumns(table, roles), alike), (i) => Number(profiles[i]!.hasSpaces))
}

/** Whether these columns together tell all rows apart. Rows that leave them empty do not count. */
export function isUnique({ rows }: Pick<ProfiledTable, 'rows'>, columns: readonly number[]): boolean {
  const keys = rows.map(({ cells }) => nameKey(columns.map((i) => cells[i] ?? '').join(''))).filter(Boolean)
  return !hasRepeats(keys)
}
