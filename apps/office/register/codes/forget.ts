/**
 * Finds and deletes the private files in a directory: the letters, and the files that `credentials.ts` and
 * `matches.ts` write.
 */

import type { Dirent } from 'node:fs'
import { open, readdir, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { mapAsync, sortBy } from '../../../../core/base/lists.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { clearReadCaches } from '../../base/files/read-cache.ts'
import { unreadable } from '../../base/files/read-write.ts'
import { MAPPING_FILE } from '../../importing/voters/mapping.ts'
import { ADDED_FILE } from './changes/added.ts'
import { RETURN_SECRET_FILE } from './credentials-file.ts'
import { MATCHES_FILES } from './matches.ts'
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
      throw new Refusal('file-unwritable', say.register.undeleted({ file: path })).causedBy(error)
    })
}

/**
 * Finds the private files in a directory. `lists` has the CSV files, workbooks and letters, with
 * `credentials.csv` or `credentials.xlsx` last. `single` has the per-voter files in `voters/`.
 */
export async function findPrivateFiles(
  directory: string,
  keepRegister: boolean,
): Promise<{ readonly lists: readonly string[]; readonly single: readonly string[] }> {
  const entries = await readEntries(directory)

  const names = [...CREDENTIALS, ...MATCHES_FILES, ...(keepRegister ? [] : REGISTER_FILES)]
  const lists: string[] = []
  for (const entry of entries) {
    const path = join(directory, entry.name)
    if (!entry.isFile()) continue
    if (names.includes(entry.name) || (entry.name.endsWith('.html') && (await isLetters(path))))
      lists.push(path)
  }

  const voters = join(directory, 'voters')
  const hasVoters = entries.some((entry) => entry.name === 'voters' && entry.isDirectory())
  const single = hasVoters ? await readdir(voters, { withFileTypes: true }) : []
  return {
    lists: sortBy(lists, (path) => Number(CREDENTIALS.includes(basename(path)))),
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
const LETTERS_HEAD_BYTES = 16_384
