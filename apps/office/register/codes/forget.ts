/**
 * Deletes the private files in a directory once the voters' letters have been mailed. The private files are
 * the letters themselves and the files that `credentials.ts` and `matches.ts` write. The public roll and all
 * other files are kept. The register, the spare codes and their letters stay while they are needed (`register-need.ts`).
 */

import type { Dirent } from 'node:fs'
import { open, readdir, readFile, rm, rmdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import {
  compact,
  flatMapAsync,
  ignoreError,
  includesAny,
  mapAsync,
  setOf,
  without,
} from '../../../../core/base/index.ts'
import { isUuid } from '../../../../core/election/index.ts'
import { pathExists } from '../../../../node/home/index.ts'
import { Refusal, type Remedy } from '../../base/diagnostics/refusal.ts'
import { OfficeError } from '../../base/error.ts'
import { clearReadCaches } from '../../base/files/read-cache.ts'
import { unreadable } from '../../base/files/read-write.ts'
import { indent } from '../../base/format/text.ts'
import { joinLines } from '../../base/lists.ts'
import { MAPPING_FILE } from '../../importing/voters/mapping.ts'
import { ADDED_FILE } from './changes/added.ts'
import { RETURN_SECRET_FILE } from './credentials-file.ts'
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

/** The private files of a directory, and a text that says what is lost with them. */
interface Forgetting {
  readonly places: readonly string[]
  readonly files: readonly string[]
  readonly text: string
  /** Says how to delete the register later, if one stays. */
  readonly remedy: Remedy | undefined
}

/** Finds the files to delete. Call `requireKeysSent` first, and `requireRegisterUnneeded` or `requireMotionsFile`. */
export async function planForgetting(directory: string, keepRegister: boolean): Promise<Forgetting> {
  const folders = await codeDirectories(directory)
  const folderFiles = await mapAsync(folders, async (folder) => {
    const { lists, single } = await findPrivateFiles(folder, keepRegister)
    const spares = keepRegister ? await findSpareFiles(folder, lists) : []
    return { lists: without(lists, spares), single }
  })
  // Delete the per-voter files first and the lists last. If the deletion is interrupted, the next run finds
  // the remaining files.
  const files = [...folderFiles.flatMap(({ single }) => single), ...folderFiles.flatMap(({ lists }) => lists)]
  const registers = keepRegister ? await flatMapAsync(folders, registersIn) : []
  const remedy = registers.length === 0 ? undefined : 'forget-register'
  if (files.length === 0)
    throw new Refusal('nothing-to-forget', `there are no private credentials in ${directory}`, remedy, {
      directory,
    })

  const names = folderFiles.flatMap(({ lists, single }, i) =>
    compact([
      ...lists.map((path) => `  ${path}`),
      single.length > 0 && `  ${join(folders[i]!, 'voters')}/  ${single.length} files, one per voter`,
    ]),
  )

  const text = joinLines(
    'These files will be deleted:',
    ...names,
    '',
    'What is lost for good:',
    indent(joinLines(LOST_CODES, !keepRegister && LOST_REGISTER)),
    KEPT,
  )
  return { places: folders, files, text, remedy }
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

export async function forgetCredentials({ places: folders, files }: Forgetting): Promise<void> {
  await deletePrivate(files)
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
