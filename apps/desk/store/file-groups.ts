/**
 * Lists the files that must be destroyed after an election. Each kind of voter data has an entry in {@link
 * FILE_GROUPS}. For each key, there is a translated text that explains to the clerk what deleting that data means.
 */

import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { flatMapAsync, mapAsync } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { findClaims } from '../../office/base/files/change-file.ts'
import { codeDirectories, codesIn, registerFilesIn } from '../../office/register/codes/forget.ts'
import { attendancePath, deleteAttendance, loadDeletionDay } from './attendance.ts'
import type { ElectionFolder } from './election.ts'
import { type FileGroupId, groupOfFile } from './files.ts'
import { listDeskFolder } from './small-files.ts'

/** Files that are destroyed together. */
export interface FileGroup {
  /** Returns the paths of the existing files and folders. `folder` is the election's folder. */
  readonly find: (folder: string) => Promise<readonly string[]>
  /**
   * Whether the files are needed if the election is contested. If not, they can be deleted when voting ends.
   */
  readonly isEvidence: boolean
  /**
   * Returns the day on which the files must be deleted, such as `2027-06-14`, if they have a deadline of
   * their own.
   */
  readonly until?: (folder: ElectionFolder) => Promise<string | undefined>
  /** Destroys the data. Only defined if simply deleting the files is not enough. */
  readonly destroy?: (folder: ElectionFolder, now: number) => Promise<void>
}

export const FILE_GROUPS: Readonly<Record<FileGroupId, FileGroup>> = {
  codes: { find: createFinder('codes', inCredentials(codesIn, 'credentials.csv')), isEvidence: false },
  register: {
    find: createFinder('register', inCredentials(registerFilesIn, 'register-for-mails.csv')),
    isEvidence: true,
  },
  lists: { find: createFinder('lists', findLeftovers), isEvidence: true, destroy: forgetMappings },
  mails: { find: createFinder('mails'), isEvidence: false },
  paper: { find: createFinder('paper'), isEvidence: true },
  attendance: {
    find: createFinder('attendance', (path) => findClaims(attendancePath({ path }))),
    isEvidence: true,
    until: loadDeletionDay,
    destroy: deleteAttendance,
  },
}

export const FILE_GROUP_IDS = Object.keys(FILE_GROUPS) as readonly FileGroupId[]

/**
 * How long a temporary file must be unchanged before the desk assumes that a killed process left it behind.
 */
const LEFT_MS = 3_600_000

/** Returns a function that finds the declared files of a group, after those that `findMore` finds. */
function createFinder(id: FileGroupId, findMore?: FileGroup['find']): FileGroup['find'] {
  const findIn: FileGroup['find'] = async (folder) => [
    ...((await findMore?.(folder)) ?? []),
    ...pathsIn(folder, (name) => groupOfFile(name) === id),
  ]
  return (folder) =>
    flatMapAsync([...pathsIn(folder, (name) => groupOfFile(name) === 'aside'), folder], findIn)
}

function pathsIn(folder: string, fits: (name: string) => boolean): readonly string[] {
  return listDeskFolder(folder)
    .filter(fits)
    .map((name) => join(folder, name))
}

/** Removes the mappings of the lists from the progress file. Their headings can be a voter's line. */
async function forgetMappings({ progress }: ElectionFolder): Promise<void> {
  await progress.change((stored) =>
    JSON.parse(JSON.stringify(stored, (key, value) => (key === 'options' ? {} : value))),
  )
}

/** Finds the temporary files of a desk that was killed. They can contain names. */
async function findLeftovers(folder: string): Promise<readonly string[]> {
  const drafts = pathsIn(folder, (name) => /^\.[0-9a-f-]{36}$/.test(name))
  const ages = await mapAsync(drafts, (path) => stat(path).catch(ignoreError))
  return drafts.filter((_, i) => (ages[i]?.mtimeMs ?? Infinity) < Date.now() - LEFT_MS)
}

/**
 * Searches the directory of the codes, and those of its ballot papers. Also finds what a killed desk has left of
 * its change of the file `changed`.
 */
function inCredentials(find: FileGroup['find'], changed: string): FileGroup['find'] {
  return async (folder) => {
    const directory = join(folder, 'credentials')
    const folders = existsSync(directory) ? await codeDirectories(directory) : []
    const claims = folders.map((parent) => findClaims(join(parent, changed)))
    return (await Promise.all([...claims, ...folders.map(find)])).flat()
  }
}
