/**
 * Deletes the private files in a directory once the voters' letters have been mailed. The private files are
 * the letters themselves and the files that `credentials.ts` and `matches.ts` write. The public roll and all
 * other files are kept. The register, the spare codes and their letters stay while they are needed (`register-need.ts`).
 * So do the codes that an e-mail has not delivered.
 */

import type { Dirent } from 'node:fs'
import { open, readdir, readFile, rm, rmdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { setOf } from '../../../../core/base/collections.ts'
import { compact, flatMapAsync, includesAny, mapAsync, without } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { Refusal, type Remedy } from '../../base/diagnostics/refusal.ts'
import { OfficeError } from '../../base/error.ts'
import { changeFile } from '../../base/files/change-file.ts'
import { clearReadCaches } from '../../base/files/read-cache.ts'
import { readBytesAs, unreadable } from '../../base/files/read-write.ts'
import { csvChunks, encodeWorkbook } from '../../base/files/spreadsheet.ts'
import { tableFormatOf } from '../../base/files/table-format.ts'
import { indent } from '../../base/format/text.ts'
import { CREDENTIALS_BYTES_MAX } from '../../base/limits.ts'
import { joinLines } from '../../base/lists.ts'
import { MAPPING_FILE } from '../../importing/voters/mapping.ts'
import { ADDED_FILE } from './changes/added.ts'
import { labelOf, quotedNames } from './compare.ts'
import {
  type CredentialHolder,
  credentialsIn,
  RETURN_SECRET_FILE,
  readCredentials,
} from './credentials-file.ts'
import { MATCHES_FILES } from './matches.ts'
import { readSpareCodes } from './register.ts'
import { SPARE_CODES_FILE } from './spare-lines.ts'

const CREDENTIALS: readonly string[] = [
  'credentials.csv',
  'credentials.xlsx',
  SPARE_CODES_FILE,
  RETURN_SECRET_FILE,
]
const REGISTERS: readonly string[] = [
  'register.csv',
  'register.xlsx',
  'reserve-register.csv',
  'reserve-register.xlsx',
  'register-for-mails.csv',
  'registers.zip',
  ADDED_FILE,
]
/** The log of e-mails. Its corrected and refused addresses belong to the register. */
export const MAIL_LOG_FILE = 'mail.jsonl'
/** The registers, and the files that are deleted with them. */
export const REGISTER_FILES: readonly string[] = [...REGISTERS, MAPPING_FILE, MAIL_LOG_FILE]
const CODE_FORM = /\b\w{5}-\w{6}-\w{5}-\w{6}\b/g
const LOST_CODES = "No voter's letter can be printed again."
const LOST_DELIVERED = 'No delivered code can be sent or printed again.'
const LOST_REGISTER =
  'Nobody can tell any more which entry of the roll is whose, as for a list of who has voted.'
const KEPT =
  "What is not deleted: roll.json, which is public; copies in other places, such as backups, a printer's " +
  'memory, or letters that were written to another directory; and traces of deleted files that the disk may keep.'

/**
 * Finds the files in a directory that contain voting codes, including letters. If the subdirectory `voters/`
 * contains only such files, the result lists `voters/` itself instead of its files.
 */
export async function codesIn(directory: string): Promise<readonly string[]> {
  if (!(await pathExists(directory))) return []
  const { lists, single } = await findPrivateFiles(directory, true)
  const voters = join(directory, 'voters')
  const hasOthers = (await readdir(voters).catch(() => [])).length > single.length
  const codes = lists.filter((path) => !MATCHES_FILES.includes(basename(path)))
  return [...(hasOthers || single.length === 0 ? single : [voters]), ...codes]
}

/** Finds the files that say which voter has which credential. */
export function registersIn(directory: string): Promise<readonly string[]> {
  return findExisting(directory, REGISTERS)
}

/** Finds the registers and their mapping. */
export function registerFilesIn(directory: string): Promise<readonly string[]> {
  return findExisting(directory, REGISTER_FILES)
}

/** Returns the paths of those of the named files that a directory has. */
export async function findExisting(directory: string, names: readonly string[]): Promise<readonly string[]> {
  const paths = names.map((name) => join(directory, name))
  const existence = await mapAsync(paths, pathExists)
  return paths.filter((_, i) => existence[i])
}

interface KeptCodes {
  readonly path: string
  readonly holders: readonly CredentialHolder[]
  /** The number of codes that the list loses. */
  readonly deleted: number
}

/** The private files of a directory, and a text that says what is lost with them. */
interface Forgetting {
  readonly places: readonly string[]
  readonly files: readonly string[]
  /** The list of codes, if it is only cut down to the undelivered ones. */
  readonly kept: KeptCodes | undefined
  readonly text: string
  /** Says how to delete the register later, if one stays. */
  readonly remedy: Remedy | undefined
}

/** Finds the files to delete. Call `requireKeysSent` first, and `requireRegisterUnneeded` or `requireMotionsFile`. */
export async function planForgetting(
  directory: string,
  keepRegister: boolean,
  isUndelivered?: (code: string) => boolean,
): Promise<Forgetting> {
  const folders = await codeDirectories(directory)
  const kept = isUndelivered && (await findKeptCodes(directory, isUndelivered))
  const folderFiles = await mapAsync(folders, async (folder) => {
    const { lists, single } = await findPrivateFiles(folder, keepRegister)
    const spares = keepRegister ? await findSpareFiles(folder, lists) : []
    return { lists: without(lists, compact([...spares, kept?.path])), single }
  })
  // Delete the per-voter files first and the lists last. If the deletion is interrupted, the next run finds
  // the remaining files.
  const files = [...folderFiles.flatMap(({ single }) => single), ...folderFiles.flatMap(({ lists }) => lists)]
  const registers = keepRegister ? await flatMapAsync(folders, registersIn) : []
  const remedy = kept ? 'forget-undelivered' : registers.length === 0 ? undefined : 'forget-register'
  const staying =
    kept &&
    `${kept.path} keeps the codes that no e-mail has delivered (${kept.holders.length}): ` +
      `${quotedNames(kept.holders.map(labelOf))}.`
  if (files.length === 0 && !kept?.deleted) {
    const why = staying ?? `there are no private credentials in ${directory}`
    throw new Refusal('nothing-to-forget', why, remedy, { directory })
  }

  const names = folderFiles.flatMap(({ lists, single }, i) =>
    compact([
      ...lists.map((path) => `  ${path}`),
      single.length > 0 && `  ${join(folders[i]!, 'voters')}/  ${single.length} files, one per voter`,
    ]),
  )

  const text = joinLines(
    'These files will be deleted:',
    ...names,
    kept && `  ${kept.deleted} codes in ${kept.path}`,
    '',
    'What is lost for good:',
    indent(joinLines(kept ? LOST_DELIVERED : LOST_CODES, !keepRegister && LOST_REGISTER)),
    KEPT,
    staying,
  )
  return { places: folders, files, kept, text, remedy }
}

async function findKeptCodes(
  directory: string,
  isUndelivered: (code: string) => boolean,
): Promise<KeptCodes | undefined> {
  const path = await credentialsIn(directory)
  if (!(await pathExists(path))) return undefined
  const all = await readBytesAs(path, CREDENTIALS_BYTES_MAX, readCredentials)
  const holders = all.filter(({ credential }) => isUndelivered(credential))
  return holders.length === 0 ? undefined : { path, holders, deleted: all.length - holders.length }
}

/**
 * Finds the spare codes and their letters among a folder's private files. Fails if the letters are missing, and
 * need the secret of the check numbers. That secret cannot stay, because it gives all voters' numbers.
 */
async function findSpareFiles(folder: string, paths: readonly string[]): Promise<readonly string[]> {
  const list = join(folder, SPARE_CODES_FILE)
  if (!paths.includes(list)) return []

  const codes = setOf(await readSpareCodes(folder), ({ credential }) => credential)
  const letters: string[] = []
  for (const path of paths.filter((name) => name.endsWith('.html'))) {
    const words = (await readFile(path, 'latin1')).match(CODE_FORM) ?? []
    if (includesAny(codes, words)) letters.push(path)
  }

  if (letters.length > 0 || !paths.includes(join(folder, RETURN_SECRET_FILE))) return [list, ...letters]
  throw new Refusal(
    'codes-needed',
    `nothing was deleted, because the spare letters need ${RETURN_SECRET_FILE} for their check numbers`,
    'write-spare-letters',
    { file: join(folder, 'spares.html') },
  )
}

export async function forgetCredentials({ places: folders, files, kept }: Forgetting): Promise<void> {
  await deletePrivate(files)
  if (kept) {
    const heading = Object.keys(kept.holders[0]!.columns)
    const rows = kept.holders.map(({ columns }) => Object.values(columns))
    await changeFile(kept.path, async () =>
      tableFormatOf(kept.path) === 'csv' ? csvChunks(heading, rows) : encodeWorkbook(heading, rows),
    )
  }
  // `voters/` stays if it contains other files.
  for (const folder of folders) await rmdir(join(folder, 'voters')).catch(ignoreError)
}

/** Returns `directory` and its subdirectories for exchanges or ballot papers. */
export async function codeDirectories(directory: string): Promise<readonly string[]> {
  const entries = await readEntries(directory)
  const exchanges = entries.filter((entry) => entry.isDirectory() && isUuid(entry.name))
  return [directory, ...exchanges.map(({ name }) => join(directory, name))]
}

function readEntries(directory: string): Promise<readonly Dirent[]> {
  return readdir(directory, { withFileTypes: true }).catch((error: unknown) => {
    throw unreadable(directory, error)
  })
}

/** Deletes private files and directories, in the order of `paths`. */
export async function deletePrivate(paths: readonly string[]): Promise<void> {
  clearReadCaches()
  for (const path of paths)
    await rm(path, { recursive: true, force: true }).catch((error: unknown) => {
      throw new OfficeError(
        'file-unwritable',
        `${path} could not be deleted. The files that are left are private: delete them yourself`,
        error,
      )
    })
}

/**
 * Finds the private files in a directory. `lists` has the CSV files, workbooks and letters, with
 * `credentials.csv` or `credentials.xlsx` last. `single` has the per-voter files in `voters/`.
 */
async function findPrivateFiles(
  directory: string,
  keepRegister: boolean,
): Promise<{ readonly lists: readonly string[]; readonly single: readonly string[] }> {
  const entries = await readEntries(directory)

  const lists: string[] = []
  for (const entry of entries) {
    const path = join(directory, entry.name)
    if (!entry.isFile()) continue
    const isList = [...CREDENTIALS, ...MATCHES_FILES, ...(keepRegister ? [] : REGISTER_FILES)].includes(
      entry.name,
    )
    if (isList || (entry.name.endsWith('.html') && (await isLetters(path)))) lists.push(path)
  }

  const voters = join(directory, 'voters')
  const hasVoters = entries.some((entry) => entry.name === 'voters' && entry.isDirectory())
  const single = hasVoters ? await readdir(voters, { withFileTypes: true }) : []
  const isLast = (path: string): number => Number(CREDENTIALS.includes(basename(path)))
  return {
    lists: lists.sort((a, b) => isLast(a) - isLast(b)),
    single: single
      .filter((entry) => entry.isFile() && /^\d+-.*\.txt$/.test(entry.name))
      .map((entry) => join(voters, entry.name)),
  }
}

/** Whether an HTML file contains letters that psephos generated. */
async function isLetters(path: string): Promise<boolean> {
  await using file = await open(path, 'r').catch((error: unknown) => {
    throw unreadable(path, error)
  })

  const { buffer, bytesRead } = await file.read(Buffer.alloc(LETTERS_HEAD_BYTES))
  return buffer.toString('utf8', 0, bytesRead).includes(LETTERS_MARK)
}

/**
 * A marker that identifies a file as containing letters. It occurs within the first {@link
 * LETTERS_HEAD_BYTES} bytes.
 */
export const LETTERS_MARK = '<body class="letters">'

/** Maximum size of the HTML head, including its style sheet and the longest possible election name. */
export const LETTERS_HEAD_BYTES = 16_384
