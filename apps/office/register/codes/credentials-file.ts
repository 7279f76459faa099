/**
 * Reads the files that say who has which credential: `credentials.csv` with private credentials, and
 * `register.csv` with public credentials. A file might have been opened and saved in a spreadsheet program,
 * so columns are found by their headings. If there is no heading row, the first two columns are the name and
 * the credential.
 */

import { join } from 'node:path'
import { compact, flatMapAsync } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { ok, type Result } from '../../../../core/base/result.ts'
import { isCredential } from '../../../../core/election/voters/credentials.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { CREDENTIALS_BYTES_MAX } from '../../base/limits.ts'
import { headingKey, kindOf } from '../../importing/tables/headings.ts'
import { readList } from '../../importing/tables/read.ts'
import type { TableRow, TableSheet } from '../../importing/tables/table.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { cleanName, voterNameError } from '../../importing/voters/names.ts'
import { withPlainNumbers } from '../../importing/voters/whole-numbers.ts'
import { findSeriesFolder } from './shared-codes.ts'
import { SPARE_CODES_FILE } from './spare-lines.ts'
import { credentialsOf, proofsOf, type ReadEntry, unreadLineError, unreadText } from './unread.ts'

/** The secret of the check numbers (`return-secret.ts`). */
export const RETURN_SECRET_FILE = 'return-secret.json'

/** One line of `credentials.csv` or `register.csv`. */
export interface CredentialHolder extends ListedPerson {
  readonly line: number
  readonly credential: string
  /** The cells of all columns by their headings, for filling in the letters to voters. */
  readonly columns: Readonly<Record<string, string>>
}

/** A voter with a private credential. */
export type PrivateCredential = Pick<CredentialHolder, 'name' | 'credential'> &
  Partial<Pick<CredentialHolder, 'columns'>> & {
    /** The voter's number, if another voter has the same name. */
    readonly namesakeId?: string | undefined
  }

type CredentialsRefusal = RefusalData<'credentials-invalid'>

/**
 * Reads a table of names and their private or public credentials. An error gives the line number but never
 * quotes the line, because it may contain a private credential.
 */
export function readHolders(bytes: Uint8Array): Result<readonly CredentialHolder[], CredentialsRefusal> {
  // The columns are computed on demand, because a wide heading and many short rows could exhaust memory. All
  // holders share this getter: with one of its own, a holder would take a kilobyte.
  const rows = new Map<object, ShownRow>()
  const columns: PropertyDescriptor = {
    enumerable: true,
    get(this: object) {
      const row = rows.get(this)
      return Object.fromEntries(row?.heading.map((column, i) => [column, row.cells[i] ?? '']) ?? [])
    },
  }
  return convertHolders(bytes, (holder, row) => {
    rows.set(holder, row)
    return Object.defineProperty(holder, 'columns', columns) as CredentialHolder
  })
}

type ShownRow = Readonly<Record<'heading' | 'cells', readonly string[]>>
export type HolderConverter<T> = (holder: Omit<CredentialHolder, 'columns'>, row: ShownRow) => T

/** Like {@link readHolders}, but keeps only what `convert` returns for each line. */
export function convertHolders<T>(
  bytes: Uint8Array,
  convert: HolderConverter<T>,
  list: ReturnType<typeof readList> = readList(bytes),
): Result<readonly T[], CredentialsRefusal> {
  if (!list.ok) return refusal('credentials-invalid', list.error.words!)

  const { rows, heading, nameAt, credentialAt } = findLayout(list.value.sheets.map(withPlainNumbers))
  const findColumn = (kind: 'id' | 'email'): number =>
    heading.findIndex((cell, i) => i !== nameAt && i !== credentialAt && kindOf(cell) === kind)
  const id = findColumn('id')
  const email = findColumn('email')

  let isWhole = true
  const holders: T[] = []
  const read: ReadEntry[] = []
  const width = Math.max(heading.length, credentialAt + 1)
  for (const { number, cells } of rows) {
    if (cells.slice(width).some(hasCredential)) return refusal('credentials-invalid', unreadText(number))
    const credential = cells[credentialAt] ?? ''
    const text = cells.join()
    // `unreadLineError` reports a row as missed if the row seems to have a public credential that is not in
    // `read`. A voter number can look like a public credential. So if the row has a private credential, add
    // such a look-alike from any of its cells to `read`.
    const [visible = ''] = credentialsOf(isCredential(credential) ? text : credential)
    read.push({ credential: visible, proof: proofsOf(text)[0] })
    isWhole &&= isCredential(credential) || visible !== ''

    const name = cleanName(cells[nameAt] ?? '')
    const fault = voterNameError(name)
    if (fault !== undefined) return refuseLine(number, fault)
    const holder: Omit<CredentialHolder, 'columns'> = {
      line: number,
      name,
      credential,
      ...present({ id: cells[id], email: cells[email] }),
    }
    holders.push(convert(holder, { heading, cells }))
  }

  // If a row has no credential, skip the check for missed rows. The caller reports that row with its line
  // number.
  const fault = isWhole ? unreadLineError(bytes, read) : undefined
  return fault === undefined ? ok(holders) : refusal('credentials-invalid', fault)
}

function refuseLine(line: number, text: TranslatableMessage): Result<never, CredentialsRefusal> {
  return refusal('credentials-invalid', say.lists.atLine({ line, text }))
}

function hasCredential(cell: string): boolean {
  return isCredential(cell) || credentialsOf(cell).length > 0
}

interface Layout {
  /** The rows below the heading. */
  readonly rows: readonly TableRow[]
  readonly heading: readonly string[]
  readonly nameAt: number
  readonly credentialAt: number
}

/** Maximum number of rows that are searched for the heading. Rows above the heading are titles. */
export const HEADING_ROWS_MAX = 10

/**
 * Finds the columns by their headings, because people insert and move columns. Without a heading, uses the
 * first two columns.
 */
function findLayout(sheets: readonly TableSheet[]): Layout {
  for (const { rows } of sheets)
    for (const [i, { cells: heading }] of rows.slice(0, HEADING_ROWS_MAX).entries()) {
      // Stop at the first row that contains a credential. That row describes a voter, even if the voter's
      // name is "credential", and the heading cannot come after it.
      if (heading.some(hasCredential)) break
      const credentialAt = heading.findIndex((cell) => headingKey(cell) === 'credential')
      if (credentialAt === -1) continue
      const named = heading.findIndex((cell) => kindOf(cell) === 'name')
      const nameAt = named === -1 ? heading.findIndex((_, k) => k !== credentialAt) : named
      if (nameAt !== -1) return { rows: rows.slice(i + 1), heading, nameAt, credentialAt }
    }
  return { rows: sheets[0]?.rows ?? [], heading: [], nameAt: 0, credentialAt: 1 }
}

/** Reads private credentials, and refuses a file in which a credential occurs twice. */
export function readCredentials(bytes: Uint8Array): Result<readonly CredentialHolder[], CredentialsRefusal> {
  const holders = readHolders(bytes)
  if (!holders.ok) return holders

  const lineOf = new Map<string, number>()
  for (const { credential, line } of holders.value) {
    if (!isCredential(credential)) return refuseLine(line, say.codesFile.invalid)
    const earlier = lineOf.get(credential)
    if (earlier !== undefined) return refuseLine(line, say.codesFile.repeated({ earlier }))
    lineOf.set(credential, line)
  }
  return holders.value.length === 0 ? refusal('credentials-invalid', say.codesFile.empty) : holders
}

/** Returns the path of the private credentials file in a directory that `credentials generate` wrote. */
export function credentialsIn(directory: string): Promise<string> {
  return tableIn(directory, 'credentials')
}

/** Returns the path of the register in such a directory. */
export function registerIn(directory: string): Promise<string> {
  return tableIn(directory, 'register')
}

async function tableIn(directory: string, name: string): Promise<string> {
  const workbook = join(directory, `${name}.xlsx`)
  return (await pathExists(workbook)) ? workbook : join(directory, `${name}.csv`)
}

/** Returns the private codes of the voters and the spares in a directory, or else in that of its series. */
export async function loadAllCodes(folder: string): Promise<readonly string[]> {
  const directory = (await pathExists(await credentialsIn(folder)))
    ? folder
    : (findSeriesFolder(folder) ?? folder)
  const spares = join(directory, SPARE_CODES_FILE)
  const paths = compact([await credentialsIn(directory), (await pathExists(spares)) && spares])
  return (await flatMapAsync(paths, loadCredentials)).map(({ credential }) => credential)
}

/** Loads a file of private credentials. */
export function loadCredentials(path: string): Promise<readonly CredentialHolder[]> {
  return readBytesAs(path, CREDENTIALS_BYTES_MAX, readCredentials)
}

/** Loads the voters' codes in a directory. The spare codes outlast them, so `mayBeForgotten` accepts their lack. */
export async function loadVotersCodes(
  directory: string,
  mayBeForgotten = false,
): Promise<readonly CredentialHolder[]> {
  const path = await credentialsIn(directory)
  return mayBeForgotten && !(await pathExists(path)) ? [] : loadCredentials(path)
}
