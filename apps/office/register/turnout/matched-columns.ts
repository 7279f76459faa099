/**
 * Compares the columns of a polling station's list with what is known of its voters. Only a column that
 * matches identifies voters. Any other column may say who came, whatever its heading
 * (`importing/voters/open-columns.ts`).
 */
import { fromHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { isPaperCode } from '../../../../core/election/voters/paper-code.ts'
import { ADDRESS_ROLES } from '../../importing/voters/addresses/address-roles.ts'
import type { ColumnMatch, VoterListLayout } from '../../importing/voters/layout.ts'
import { unorderedKey } from '../../importing/voters/names.ts'
import { isFilled, valueKey } from '../../importing/voters/values.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import { cellsOf } from '../codes/compare.ts'
import { CREDENTIAL_BYTES } from '../codes/register.ts'
import {
  hasNamesake,
  type MatchOptions,
  matchPaperList,
  type PaperElectorate,
  type RegisteredPerson,
} from './paper-list.ts'

/** A row's cell in one column, and the row's voter. */
interface VoterCell {
  readonly cell: string
  readonly voter: RegisteredPerson
}

export interface ColumnOptions extends MatchOptions {
  /** The SHA-256 of the list of all voters, if it is known. */
  readonly votersHash?: string | undefined
}

/** Returns the layout of a station's list with its `matches`. */
export function matchColumns(
  list: VoterList,
  electorate: PaperElectorate<RegisteredPerson>,
  options: ColumnOptions,
): VoterListLayout {
  const { layout } = list
  const { headings, roles, rows, mapping } = layout
  // A desk's list has only paper voters, and its other columns are for psephos.
  const credentialAt = headings.indexOf('credential')
  const isDeskFile =
    headings.includes('about') && rows.some(({ cells }) => isCredential(cells[credentialAt] ?? ''))
  if (isDeskFile) return { ...layout, matches: headings.map(() => 'identifies') }

  const rowsAt = indexBy(rows, (row) => row.number)
  const matched = matchPaperList(list, electorate, options).flatMap((row) =>
    'voter' in row ? [{ cells: rowsAt.get(row.line)!.cells, voter: row.voter }] : [],
  )
  // If no row names a voter, nothing can be compared, and no voter is struck off.
  const isUnknown =
    matched.length === 0 && !list.voters.some(({ name }) => isCredential(name) || isPaperCode(name))
  // Offices mark their only list of voters. It then agrees with itself, marks included.
  const mayBeSameList =
    mapping.fileHash === options.votersHash ||
    rows.length >= electorate.people.length + electorate.absent.length

  const matches = headings.map((_, column): ColumnMatch => {
    const cells = matched.map(({ cells, voter }) => ({ cell: cells[column] ?? '', voter }))
    if (layout.columns.name.includes(column)) return areNames(cells) ? 'identifies' : 'differs'
    if (isUnknown) return 'repeats'
    if (areDetails(cells, ({ name, id, email }) => [name, id, email], electorate)) return 'identifies'
    if (mayBeSameList || !areDetails(cells, listedDetails, electorate)) return 'differs'
    return ADDRESS_ROLES.some((role) => roles[role]?.includes(column)) ? 'identifies' : 'repeats'
  })
  return { ...layout, matches }
}

function isCredential(cell: string): boolean {
  return fromHex(cell, CREDENTIAL_BYTES) !== undefined
}

function listedDetails({ listed }: RegisteredPerson): readonly (string | undefined)[] {
  if (listed === undefined) return []
  const { name, id, email, weight, typedWeight = `${weight}`, others = [] } = listed
  return [name, id, email, typedWeight, ...others]
}

/** Whether most filled cells are a part of their voter's name, or stand for it. Names have typing errors. */
function areNames(cells: readonly VoterCell[]): boolean {
  const filled = cells.filter(({ cell }) => isFilled(cell))
  const fitting = filled.filter(({ cell, voter }) => {
    const known = [{ ...voter, others: [] }, ...(voter.listed ? [voter.listed] : [])].flatMap(cellsOf)
    const words = [valueKey(cell), ...unorderedKey(cell).split(' ')]
    return words.some((word) => known.some((key) => key.includes(word)))
  })
  // A list of credentials or paper codes has no row that is matched by its name.
  return cells.length === 0 || 2 * fitting.length > filled.length
}

/** Whether each cell is a detail of its voter. `detailsOf` gives each kind of detail a fixed index. */
function areDetails(
  cells: readonly VoterCell[],
  detailsOf: (voter: RegisteredPerson) => readonly (string | undefined)[],
  electorate: PaperElectorate<RegisteredPerson>,
): boolean {
  const filled = cells.filter(({ cell }) => isFilled(cell))
  const kinds = new Set<number>()
  for (const { cell, voter } of filled) {
    const key = valueKey(cell)
    // Every voter has a credential, as every voter has a name.
    const kind = isCredential(cell)
      ? 0
      : detailsOf(voter).findIndex((detail = '') => valueKey(detail) === key)
    if (kind < 0) return false
    kinds.add(kind)
  }
  if (kinds.size === 0) return false

  // A number that only some voters have got is a mark, unless it serves to tell namesakes apart.
  const isGap = ({ cell, voter }: VoterCell): boolean =>
    !isFilled(cell) && detailsOf(voter).some((detail = '', kind) => kinds.has(kind) && isFilled(detail))
  return !cells.some(isGap) || filled.every(({ voter }) => hasNamesake(voter, electorate))
}
