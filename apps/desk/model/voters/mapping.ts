/**
 * Turns a clerk's answers about a list into options for reading it. Until the list is imported, the office still
 * examines the rows that the clerk has not decided on, because a sum may show only once the votes have a column.
 */

import { without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { listHeadings, type RoleColumns } from '../../../office/importing/tables/mapping.ts'
import type { TableRow } from '../../../office/importing/tables/table.ts'
import type { VoterListLayout } from '../../../office/importing/voters/layout.ts'
import type { VoterRole } from '../../../office/importing/voters/mapping.ts'
import type { VoterOptions } from '../../../office/importing/voters/voter-list.ts'
import { HEADING_ROWS_MAX, KNOWN_LISTS_MAX } from '../../limits.ts'
import type { OfferedList } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { versionOf } from '../../store/json-file.ts'
import { type KnownColumns, knownColumnsFile, type ListKind } from '../../store/known-columns.ts'
import type { DeskElection } from '../load-election.ts'
import { viewIfKept, viewList } from './list.ts'

/** Returns the options that say how a file becomes cells. */
export function fileOptionsOf({ sheet, encoding, separator, hiddenRows }: VoterOptions): VoterOptions {
  return present({ sheet, encoding, separator, hiddenRows })
}

/** States the role of every column. */
export function withRoles(options: VoterOptions, roles: RoleColumns<VoterRole>): VoterOptions {
  const { headingRow, skipRows, keepRows, only } = options
  const columns = Object.entries(roles)
    .filter(([, indexes]) => indexes.length > 0)
    .map(([role, indexes]) => [role, indexes.map((column) => column + 1)])
  return {
    ...fileOptionsOf(options),
    ...present({ headingRow, skipRows, keepRows, only }),
    mapping: { columns: Object.fromEntries(columns) },
  }
}

/** Leaves out these rows and keeps the others. A doubtful row stays undecided, because it needs its own answer. */
export function withRows(
  options: VoterOptions,
  { mapping, doubts }: VoterListLayout,
  skipped: ReadonlySet<number>,
): VoterOptions {
  const doubtful = new Set(doubts.flatMap(({ lines = [] }) => lines))
  const decided = new Set([...(options.keepRows ?? []), ...(mapping.skippedRows ?? [])])
  return {
    ...options,
    skipRows: without([...skipped], doubtful),
    keepRows: [...decided].filter((line) => !skipped.has(line) && !doubtful.has(line)),
  }
}

function keyOf(kind: ListKind, heading: TableRow): string {
  return versionOf([kind, heading.cells])
}

function knownOf(kind: ListKind, layout: VoterListLayout | undefined): readonly KnownColumns[] {
  return layout?.heading === undefined ? [] : [{ key: keyOf(kind, layout.heading), roles: layout.roles }]
}

/** Remembers the roles of a list's columns for the next file with the same headings. */
export async function rememberColumns(
  desk: DeskFolder,
  kind: ListKind,
  layout: VoterListLayout,
): Promise<void> {
  for (const known of knownOf(kind, layout))
    await knownColumnsFile(desk).change((before) => ({
      ...before,
      lists: [known, ...before.lists.filter(({ key }) => key !== known.key)].slice(0, KNOWN_LISTS_MAX),
    }))
}

/** Proposes the columns of the election's own list, or else remembered ones, if the file has their headings. */
export async function proposeColumns(
  desk: DeskFolder,
  { folder, progress: { voters } }: Pick<DeskElection, 'folder' | 'progress'>,
  kind: ListKind,
  { file, options: stated }: OfferedList,
): Promise<OfferedList> {
  const accepted = (await viewIfKept(folder, voters))?.layout
  const known = [...knownOf(kind, accepted), ...(await knownColumnsFile(desk).read()).lists]
  // A station's names must be read like those of the register, which may have been made without a mapping.
  const options = { ...stated, ...(kind === 'paper' && !voters?.options.mapping && { isByWords: true }) }
  const { layout } = await viewList(folder, { file, options })

  for (const row of layout?.sheet.rows.slice(0, HEADING_ROWS_MAX) ?? []) {
    const key = keyOf(kind, row)
    const roles = known.find((list) => list.key === key)?.roles
    if (roles === undefined) continue

    // A newer list of voters keeps the selection. A station's list is asked about each time.
    const only =
      kind === 'voters' && accepted?.heading && keyOf(kind, accepted.heading) === key
        ? accepted.mapping.only
        : undefined
    const width = listHeadings(
      row,
      layout!.rows.filter(({ number }) => number > row.number),
    ).length
    if (
      Object.values(roles)
        .flat()
        .every((column) => column < width)
    )
      return { file, options: withRoles({ ...options, ...present({ only }), headingRow: row.number }, roles) }
  }
  return { file, options }
}
