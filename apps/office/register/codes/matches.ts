/**
 * Reports which voter was matched to each enrolment entry. An entry does not prove who made it, so a clerk
 * checks that the matched voter is the person who sent the file. The report takes all names from the
 * registrar's list of voters, because a voter's file can be crafted to display one name while it contains
 * another.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { groupBy } from '../../../../core/base/collections.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { writeTable } from '../../base/files/spreadsheet.ts'
import { TABLE_FORMATS, type TableFormat } from '../../base/files/table-format.ts'
import { printable } from '../../base/format/text.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'

/** A voter on the registrar's list, with the file and position of the entry that matches this voter. */
export interface EnrolmentMatch extends ListedPerson {
  readonly file: string
  /** The position as text, such as `line 3`, or `entry 3` if the file is a JSON array. */
  readonly place: string
}

const TABLE_NAME = 'entries-matched'

/** The file names that the table of matches can have, one for each format. */
export const MATCHES_FILES: readonly string[] = TABLE_FORMATS.map((format) => `${TABLE_NAME}.${format}`)

/** Maximum number of voters that are named on the screen. The saved table lists all of them. */
export const MATCHES_SHOWN_MAX = 50

/** Returns the table of matches: a header row, then one row for each entry. */
export function matchRows(matches: readonly EnrolmentMatch[]): readonly (readonly string[])[] {
  const kinds = (['id', 'email'] as const).filter((kind) => matches.some((match) => match[kind]))
  return [
    ['name', ...kinds.map((kind) => (kind === 'id' ? 'number' : kind)), 'place', 'file'],
    // Put the file name last. The sender may have chosen that name, and it must not be able to push the other
    // columns out of place.
    ...matches.map((match) => [
      match.name,
      ...kinds.map((kind) => match[kind] ?? ''),
      match.place,
      fileText(match.file),
    ]),
  ]
}

function fileText(file: string): string {
  return printable(file).replace(/\s+/g, ' ')
}

/** Writes the table of matches into the roll's directory, replacing any earlier table. Returns its path. */
export async function writeMatches(
  directory: string,
  matches: readonly EnrolmentMatch[],
  format: TableFormat = 'csv',
): Promise<string> {
  for (const name of MATCHES_FILES) await rm(join(directory, name), { force: true })
  const path = join(directory, `${TABLE_NAME}.${format}`)
  const rows = matchRows(matches)
  await writeTable(path, rows[0]!, rows.slice(1), 0o600)
  return path
}

/**
 * Warns about each file with more than one entry. Does not warn if all entries are in one file, because the
 * clerk has then collected them into that file.
 */
export function warnOfSharedFiles(
  matches: readonly EnrolmentMatch[],
  reporter: Pick<Reporter, 'warn'>,
): void {
  const files = groupBy(matches, ({ file }) => file)
  if (files.size < 2) return

  for (const [file, voters] of files) {
    if (voters.length < 2) continue
    const names = voters.slice(0, MATCHES_SHOWN_MAX).map(voterText)
    const more = voters.length > names.length ? ` and ${voters.length - names.length} more` : ''
    reporter.warn(
      `one file enrols ${voters.length} voters: ${names.join(', ')}${more}. ` +
        `If one voter sent it, leave it out and collect again. The file is ${fileText(file)}`,
    )
  }
}

function voterText({ name, id, email }: ListedPerson): string {
  const detail = id ?? email
  return detail === undefined ? `"${name}"` : `"${name}" (${detail})`
}
