/**
 * Applies a mapping to the cells of a list of voters. For each field it takes the user's option, else the
 * given mapping, else a proposal (`proposal/`). Only a proposal can raise warnings.
 */

import { objectFrom } from '../../../../core/base/collections.ts'
import { collect, compact, unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { say } from '../../base/diagnostics/message.ts'
import {
  findMappedColumns,
  findTypedColumns,
  listHeadings,
  nameColumns,
  type RoleColumns,
} from '../tables/mapping.ts'
import type { TableFile } from '../tables/read.ts'
import { rowNumbers, type TableRow, type TableSheet } from '../tables/table.ts'
import {
  ADDRESS_ROLES,
  type AddressColumns,
  type AddressRole,
  findHouseNumbers,
  proposeAddress,
} from './addresses/address-roles.ts'
import { addBeleniosDefaults, isBeleniosText } from './belenios-list.ts'
import { toVoterColumns, type VoterColumns } from './columns.ts'
import {
  COLUMN_OPTIONS,
  type ColumnOption,
  type MappingOptions,
  rejectList,
  rejectVoters,
  VOTER_ROLES,
  type VoterMapping,
  type VoterRole,
} from './mapping.ts'
import { checkColumns } from './proposal/column-warnings.ts'
import { type ProfiledTable, proposeColumns } from './proposal/columns.ts'
import { findWordedHeading, type HeadingProposal, proposeHeading } from './proposal/heading.ts'
import type { MappingWarning } from './proposal/mapping-warning.ts'
import { proposeRows, type RowProposal } from './proposal/rows.ts'
import { profileColumn } from './proposal/shapes.ts'
import { type AppliedSelection, checkSelection, findSelection, listUnselected } from './selection.ts'

/**
 * How a column of a station's list compares with what is known of its voters:
 * - `identifies`: it has their names, numbers or addresses.
 * - `repeats`: it has another column of the list of voters, such as the ward.
 * - `differs`: it has anything else, or nothing.
 */
export type ColumnMatch = 'identifies' | 'repeats' | 'differs'

export interface VoterListLayout {
  readonly sheet: TableSheet
  /** Undefined if the list has no heading. */
  readonly heading?: TableRow | undefined
  /** The heading of every column, or an empty text. */
  readonly headings: readonly string[]
  readonly roles: RoleColumns<VoterRole>
  readonly columns: VoterColumns
  /** The columns of the name by the headings' words alone, if the proposal has others. */
  readonly nameByWords?: readonly number[] | undefined
  /** The rows that are voters. */
  readonly rows: readonly TableRow[]
  /** Undefined if all rows are meant. */
  readonly selection?: AppliedSelection | undefined
  /** The titles, and the selected rows below the heading that are left out. */
  readonly leftOut: readonly TableRow[]
  /** The complete mapping. It gives the same layout again, without any proposal. */
  readonly mapping: VoterMapping
  readonly doubts: readonly MappingWarning[]
  /** By column. Only a station's list has it (`register/turnout/matched-columns.ts`). */
  readonly matches?: readonly ColumnMatch[]
}

/** The cells of a file, and the SHA-256 of its bytes. */
export interface FileCells extends TableFile {
  readonly fileHash: string
}

/**
 * Finds the layout, or rejects the list with the option that settles it. For `isByWords`, see
 * `proposal/mapping-warning.ts`.
 */
export function findLayout(cells: FileCells, options: MappingOptions, isByWords: boolean): VoterListLayout {
  const { mapping, skipRows = [], keepRows = [] } = options
  const { separator, decimalSign, hiddenRows, sheet: sheetName } = { ...mapping, ...options }
  const isSameFile =
    (mapping?.fileHash ?? cells.fileHash) === cells.fileHash && sheetName === (mapping?.sheet ?? sheetName)
  const chosen = chooseSheet(cells.sheets, isSameFile || cells.sheets.length > 1 ? sheetName : options.sheet)

  const isBelenios =
    !isByWords && (options.idColumn ?? mapping?.columns.id?.[0]) === undefined && isBeleniosText(chosen)
  const sheet = isBelenios ? addBeleniosDefaults(chosen) : chosen

  const visible = selectVisibleRows(sheet, isSameFile ? hiddenRows : options.hiddenRows)

  // A stated row after the end of the list is a typing error, or means another file.
  const unknown = [...skipRows, ...keepRows].find((number) => number > sheet.rows.at(-1)!.number)
  if (unknown) rejectList('skipRows', say.lists.noLine({ line: unknown }))

  const skips = new Set(skipRows)
  const { heading, doubts: headingDoubts } = chooseHeading(
    sheet.rows.filter(({ number }) => !skips.has(number)),
    options,
    isSameFile,
    isByWords,
  )

  const headingRow = heading?.number ?? 0
  const body = visible.filter(({ number }) => number > headingRow)
  const headings = listHeadings(heading, body)
  const stated = findStatedRoles(headings, options)

  const rows = body.filter(({ number }) => !skips.has(number))
  const storedRows = isSameFile ? mapping?.skippedRows : undefined
  const profiles = headings.map((_, i) => profileColumn(storedRows ? [] : rows, i))
  const table: ProfiledTable = {
    headings,
    hasHeading: heading !== undefined,
    rows,
    profiles,
    stated,
  }

  const { doubts, ...chosenRoles } = chooseRoles(
    table,
    findHouseNumbers(headings, body),
    isBelenios,
    isByWords,
  )

  const { roles, columns } = chosenRoles
  const notes: RowProposal = storedRows
    ? { skipped: new Set(storedRows), doubts: [] }
    : proposeRows(table, body, heading, columns, isByWords)
  const keeps = new Set(keepRows)
  const isVoter = ({ number }: TableRow): boolean =>
    number > headingRow && !skips.has(number) && (keeps.has(number) || !notes.skipped.has(number))
  const skippedRows = rowNumbers(body.filter((row) => !isVoter(row)))

  const selection = findSelection(options, headings, body.filter(isVoter))
  const unselected = listUnselected(selection, body)
  const meant = visible.filter((row) => row !== heading && !unselected.has(row.number))
  const isSettled = (line: number): boolean => [keeps, skips, unselected].some((lines) => lines.has(line))

  return {
    sheet,
    heading,
    ...chosenRoles,
    selection,
    headings,
    rows: meant.filter(isVoter),
    leftOut: meant.filter((row) => !isVoter(row)),
    mapping: {
      ...present({ encoding: cells.encoding, separator, sheet: sheet.name, hiddenRows, decimalSign }),
      headingRow,
      skippedRows,
      fileHash: cells.fileHash,
      headings,
      columns: nameColumns(roles, headings),
      ...present({
        only: selection?.only,
        allRows: options.allRows ?? (isSameFile ? mapping?.allRows : undefined),
      }),
    },
    doubts: [
      ...headingDoubts,
      ...doubts,
      ...notes.doubts.filter(({ lines = [] }) => !lines.some(isSettled)),
      ...checkSelection(selection, headings),
      ...(isSameFile ? [] : [...warnOfOtherFile(options, skippedRows), ...warnOfNewColumns(table, options)]),
    ],
  }
}

function chooseSheet(sheets: readonly TableSheet[], name: string | undefined): TableSheet {
  if (sheets.length === 0) rejectVoters(say.lists.noVoter)

  const known = sheets.map((sheet) => `"${sheet.name ?? ''}"`).join(', ')
  if (name !== undefined) {
    const named = sheets.find((sheet) => sheet.name?.trim() === name.trim())
    return named ?? rejectList('sheet', say.lists.noSheet({ name, sheets: known }))
  }

  const [only, other] =
    sheets.length === 1 ? sheets : sheets.filter(({ rows }) => findWordedHeading(rows, []))
  if (only && !other) return only
  rejectList('sheet', say.lists.severalSheets({ sheets: known }), 'choose-sheet')
}

function selectVisibleRows(
  { rows }: TableSheet,
  hiddenRows: MappingOptions['hiddenRows'],
): readonly TableRow[] {
  const hidden = rows.filter(({ isHidden }) => isHidden)
  if (hidden.length === 0 || hiddenRows === 'keep') return rows
  if (hiddenRows === 'skip') return rows.filter(({ isHidden }) => !isHidden)
  rejectList(
    'hiddenRows',
    say.lists.hiddenRows({ count: hidden.length, first: hidden[0]!.number }),
    'choose-hidden-rows',
  )
}

function chooseHeading(
  rows: readonly TableRow[],
  options: MappingOptions,
  isSameFile: boolean,
  isByWords: boolean,
): HeadingProposal {
  if (rows.length === 0) rejectList('skipRows', say.lists.allLeftOut)

  const number = options.headingRow ?? (isSameFile ? options.mapping?.headingRow : undefined)
  if (number === undefined) {
    const typed = compact(Object.values(typedColumnsOf(options))).flatMap((text) =>
      isByWords ? [text] : [text, ...text.split(/[+,]/)],
    )
    const mapped = Object.values(options.mapping?.columns ?? {}).flat()
    const named = [
      ...typed.filter((text) => !/^(?:[\d+,\s]*|none)$/i.test(text)),
      ...mapped.filter((name) => typeof name === 'string'),
    ]
    return proposeHeading(rows, named, isByWords)
  }

  const heading = rows.find((row) => row.number === number)
  if (heading || number === 0) return { heading, doubts: [] }
  rejectList('headingRow', say.lists.emptyHeading({ line: number }), 'correct-setting', {
    setting: 'headingRow',
  })
}

/** Returns the text of each option that names columns, by its role. */
function typedColumnsOf(options: MappingOptions): Record<string, string | undefined> {
  return Object.fromEntries(
    Object.entries(COLUMN_OPTIONS).map(([option, role]) => [role, options[option as ColumnOption]]),
  )
}

function findStatedRoles(headings: readonly string[], options: MappingOptions): RoleColumns<VoterRole> {
  const { mapping } = options
  const typed = typedColumnsOf(options)
  const roles: Partial<Record<VoterRole, readonly number[]>> = {}
  for (const role of VOTER_ROLES) {
    const text = typed[role]
    const columns =
      text === undefined
        ? mapping && findMappedColumns(mapping.columns[role] ?? [], headings, mapping.headings)
        : findTypedColumns(text, headings)
    if (columns?.ok === false)
      rejectVoters(columns.error.words!, headings.length === 1 ? 'choose-separator' : undefined)
    if (columns) roles[role] = unique(columns.value)
  }

  for (const role of ['id', 'email', 'weight'] as const)
    if (roles[role]?.[1] !== undefined)
      rejectList(`${role}Column`, say.lists.oneColumn({ role }), 'choose-column')
  return roles
}

function chooseRoles(
  table: ProfiledTable,
  houseNumber: number | undefined,
  isBelenios: boolean,
  isByWords: boolean,
): Pick<VoterListLayout, 'roles' | 'columns' | 'doubts' | 'nameByWords'> {
  const { headings, stated } = table
  if (VOTER_ROLES.every((role) => stated[role]))
    return { roles: stated, columns: toVoterColumns(stated, headings, houseNumber), doubts: [] }

  const isOfBelenios = isBelenios && headings.length === 3 && !stated.name
  const { roles: personal, rivals } = isOfBelenios
    ? { roles: { email: [0], name: [1], weight: [2] }, rivals: {} }
    : proposeColumns(table, isByWords)

  const { others } = toVoterColumns({ ...personal, ...stated }, headings, houseNumber)
  const roles = { ...personal, ...proposeAddressRoles(others, stated), ...stated }
  const nameByWords = proposeColumns(table, true).roles.name
  return {
    roles,
    columns: toVoterColumns(roles, headings, houseNumber),
    doubts: checkColumns(table, roles, rivals),
    ...(nameByWords.length > 0 && nameByWords.join() !== roles.name.join() && { nameByWords }),
  }
}

/** The roles that are still proposed if the user has stated the lines of the address. */
const PLACE_ROLES: readonly VoterRole[] = ['postcode', 'city', 'region', 'country']

function proposeAddressRoles(
  others: VoterColumns['others'],
  stated: RoleColumns<VoterRole>,
): RoleColumns<VoterRole> {
  const taken = new Set(collect(ADDRESS_ROLES, (role) => stated[role]))
  const proposed = proposeAddress([...others.keys()].filter((heading) => !taken.has(others.get(heading)!)))
  const isOpen = (role: VoterRole): boolean =>
    !stated.line || (stated.line.length > 0 && PLACE_ROLES.includes(role))
  return objectFrom(ADDRESS_ROLES.filter(isOpen), (role) =>
    (proposed[role] ?? []).map((heading) => others.get(heading)!),
  )
}

/** Returns the headings, among `columns.others`, of the columns with a role. */
export function otherHeadingsOf(
  { roles, columns }: VoterListLayout,
  role: AddressRole | 'papers',
): readonly string[] {
  const headings = new Map([...columns.others].map(([heading, column]) => [column, heading]))
  return (roles[role] ?? []).map((column) => headings.get(column)!)
}

export function addressOf(layout: VoterListLayout): AddressColumns {
  const used = ADDRESS_ROLES.filter((role) => layout.roles[role]?.length)
  return objectFrom(used, (role) => otherHeadingsOf(layout, role))
}

/** A row that the user left out of one file must not come back unseen in the next. */
function warnOfOtherFile(
  { mapping, skipRows }: MappingOptions,
  skipped: readonly number[],
): readonly MappingWarning[] {
  const count = mapping?.skippedRows?.length ?? 0
  if (skipRows || skipped.length >= count) return []

  return [
    {
      code: 'rows-of-another-file',
      message: say.mapping.otherFile({ count }),
      option: 'skipRows',
      remedy: 'skip-rows-again',
      isBlocking: true,
    },
  ]
}

/** A mapping without weights says nothing about a column of numbers that its own file lacked. */
function warnOfNewColumns(
  table: ProfiledTable,
  { mapping, weightColumn }: MappingOptions,
): readonly MappingWarning[] {
  const { weight = [], ...stated } = table.stated
  if (weight.length > 0 || weightColumn !== undefined) return []
  const profiles = table.profiles.map((profile, i) =>
    mapping?.headings?.includes(table.headings[i]!) ? profileColumn([], i) : profile,
  )
  return checkColumns({ ...table, profiles, stated }, stated, {})
}
