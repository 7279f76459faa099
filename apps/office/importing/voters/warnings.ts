/** Finds the lines of a list of voters that can be read, but that the clerk should check. */

import { hasFields, objectFrom } from '../../../../core/base/collections.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { someOf, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { type ColumnKind, headingKey, kindOf } from '../tables/headings.ts'
import { asciiDigits } from '../tables/numbers.ts'
import { cellName, countExtraCells, findCommentedRows, type TableRow } from '../tables/table.ts'
import { isAddressHeading } from './addresses/address-roles.ts'
import { type AddressGap, checkAddresses, findAddressGap } from './addresses/address-warnings.ts'
import { addressKey, extractAddress } from './addresses/mail-addresses.ts'
import { nameKey } from './names.ts'
import type { ListedVoter, VoterList } from './voter-list.ts'

const LINE_DOUBTS = ['sameNumber', 'sameEmail', 'brokenEmail', 'commented', 'tooWide'] as const
type LineDoubt = (typeof LINE_DOUBTS)[number]

/** A reason to check a voter's line. */
export type VoterWarning = LineDoubt | AddressGap | 'sameName' | 'noEmail'

/** Returns the warnings about each voter, in the order of the list. */
export function warningsByVoter(list: VoterList): readonly (readonly VoterWarning[])[] {
  const { voters, lines, layout, otherColumns, address } = list
  const sameName = findRepeated(
    list,
    voters.map(({ name }) => name),
    nameKey,
  )
  const linesByKind = Object.entries({ sameName, ...findDoubtfulPlaces(list) }).map(
    ([kind, places]) => [kind as VoterWarning, new Set(places.flatMap((place) => place.lines))] as const,
  )

  return voters.map((voter, i) => {
    const doubts = linesByKind.filter(([, doubtful]) => doubtful.has(lines[i]!)).map(([kind]) => kind)
    if (layout.columns.email !== undefined && !voter.email) doubts.push('noEmail')
    const gap = findAddressGap(address, cellsByHeading(otherColumns, voter))
    return gap ? [...doubts, gap] : doubts
  })
}

/** Returns a voter's cells in the list's other columns. */
export function cellsByHeading(
  otherColumns: readonly string[],
  { others = [] }: ListedVoter,
): Record<string, string> {
  return objectFrom(otherColumns, (_, i) => others[i] ?? '')
}

/** Returns warnings about repeated numbers, repeated or broken e-mail addresses, and odd lines. */
export function listWarnings(list: VoterList): readonly TranslatableMessage[] {
  const places = findDoubtfulPlaces(list)
  const doubts = LINE_DOUBTS.filter((kind) => places[kind].length > 0).map(
    (kind): TranslatableMessage =>
      (t) => {
        const place = ({ text, lines }: Place): string =>
          t.list.place({ text, isOne: lines.length === 1, lines: someOf(t, lines, String) })
        return t.list[kind]({ places: someOf(t, places[kind], place) })
      },
  )
  return [...cellWarnings(list), ...doubts]
}

/** Returns a warning that names the unclear cells of a workbook, if it has any. */
export function cellWarnings({ unclear }: VoterList): readonly TranslatableMessage[] {
  return unclear ? [(t) => t.list.unclearCells({ cells: someOf(t, unclear, cellName) })] : []
}

const findDoubtfulPlaces = memoize((list: VoterList): Readonly<Record<LineDoubt, readonly Place[]>> => {
  const emails = collectColumns(list, 'email')
  const broken = emails.flatMap((cells) =>
    cells.flatMap((text, i) =>
      text === '' || extractAddress(text) ? [] : [{ text, lines: [list.lines[i]!] }],
    ),
  )
  const voterLines = new Set(list.lines)
  const rows = list.layout.sheet.rows.filter(({ number }) => voterLines.has(number))
  const placeOf = ({ number, cells }: TableRow): Place => ({ text: cells.find(Boolean)!, lines: [number] })

  return {
    sameNumber: collectColumns(list, 'id').flatMap((cells) => findRepeated(list, cells, numberKey)),
    sameEmail: emails.flatMap((cells) =>
      findRepeated(list, cells, (cell) => addressKey(extractAddress(cell) ?? '')),
    ),
    brokenEmail: broken,
    commented: findCommentedRows(rows).map(placeOf),
    tooWide: rows.filter((row) => countExtraCells(row, list.layout.heading) > 0).map(placeOf),
  }
})

/** Returns the warnings that letters to these voters would cause; none if the list is not meant for post. */
export function checkPostalAddresses(
  { voters, otherColumns, address }: VoterList,
  isMappingSeen = false,
): readonly TranslatableMessage[] {
  if (!hasFields(address)) return []
  const addressees = voters
    .values()
    .map((voter) => ({ name: voter.name, columns: cellsByHeading(otherColumns, voter) }))
  return checkAddresses(addressees, address, [], isMappingSeen)
}

interface Place {
  readonly text: string
  readonly lines: readonly number[]
}

/** Returns the cells of each column of a kind. A list can have several, such as a row and a member number. */
function collectColumns(
  { voters, otherColumns, layout }: VoterList,
  kind: 'id' | 'email',
): readonly (readonly string[])[] {
  const { columns, heading } = layout
  const isInNames = kindOf(heading?.cells[columns.name[0]!] ?? '') === kind
  const { street = [], line = [] } = layout.roles
  const isOfHouses = kind === 'id' && [columns.houseNumber, ...street, ...line].includes(columns.id)
  // Beside a column of addresses, an @ in a name is only a part of that name.
  const canBeAddresses = kind === 'email' && columns.email === undefined
  return [
    isOfHouses ? [] : voters.map((voter) => voter[kind] ?? ''),
    voters.map(({ name }) => (isInNames || (canBeAddresses && name.includes('@')) ? name : '')),
    ...otherColumns.flatMap((heading, i) =>
      likelyKindOf(heading) === kind && columns.others.get(heading) !== columns.houseNumber
        ? [voters.map(({ others }) => others?.[i] ?? '')]
        : [],
    ),
  ]
}

/** Accepts more spellings than `kindOf`, which also decides what the seal of a register covers. */
function likelyKindOf(heading: string): ColumnKind | undefined {
  if (isAddressHeading(heading)) return undefined
  return kindOf(headingKey(heading.replace('#', 'no')).replace(/_|(?<=member)ship|\d$/g, ''))
}

/** Returns the same key for 1041, 01041 and 1041.0, and an empty key for a placeholder such as "-". */
function numberKey(cell: string): string {
  return asciiDigits(nameKey(cell)).replace(/^0+(?=\d)|[.,]00?$|^-+$/g, '')
}

function findRepeated(
  { lines }: VoterList,
  cells: readonly string[],
  keyOf: (cell: string) => string,
): readonly Place[] {
  const firsts = new Map<string, number>()
  const places = new Map<number, { readonly text: string; readonly lines: number[] }>()
  for (const [i, cell] of cells.entries()) {
    const key = cell && keyOf(cell)
    const first = key ? firsts.getOrInsert(key, i) : i
    if (first < i)
      places.getOrInsert(first, { text: cells[first]!, lines: [lines[first]!] }).lines.push(lines[i]!)
  }
  return [...places.values()]
}
