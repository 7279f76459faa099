/**
 * Lists the files that must be destroyed after an election. Each kind of voter data has an entry in {@link
 * PLACES}. For each key, there is a translated text that explains to the clerk what deleting that data means.
 */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { exists } from '../../../node/home/home.ts'
import { codesIn, placesIn, registersIn } from '../../office/voters/forget.ts'
import { attendanceUntil, deleteAttendance } from './attendance.ts'
import type { ElectionFolder } from './election.ts'

/** Files that are destroyed together. */
export interface Place {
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

export type PlaceId = 'codes' | 'register' | 'lists' | 'mails' | 'paper' | 'attendance'

export const PLACES: Readonly<Record<PlaceId, Place>> = {
  codes: { find: codes, isEvidence: false },
  register: { find: registers, isEvidence: true },
  lists: { find: lists, isEvidence: true },
  mails: { find: named(/^mail\.jsonl$/), isEvidence: false },
  paper: { find: named(/^paper[.-]/), isEvidence: true },
  attendance: {
    find: named(/^who-voted\./),
    isEvidence: true,
    until: attendanceUntil,
    destroy: deleteAttendance,
  },
}

/**
 * Returns a function that finds the files and subfolders in an election's folder whose names match `pattern`.
 */
function named(pattern: RegExp): Place['find'] {
  return async (folder) => {
    const names = await readdir(folder).catch(() => [])
    return names.filter((name) => pattern.test(name)).map((name) => join(folder, name))
  }
}

/**
 * How long a temporary file must be unchanged before the desk assumes that a killed process left it behind.
 */
const LEFT_MS = 3_600_000

/**
 * Finds the lists of voters, the evidence files exported by enrolment desks, and temporary files left behind
 * when the desk was killed. All these files can contain names.
 */
async function lists(folder: string): Promise<readonly string[]> {
  const drafts = await named(/^\.[0-9a-f-]{36}$/)(folder)
  const ages = await Promise.all(drafts.map((path) => stat(path).catch(() => undefined)))
  const left = drafts.filter((_, i) => (ages[i]?.mtimeMs ?? Infinity) < Date.now() - LEFT_MS)
  return [...(await named(/^voters-\d+\.|^enrolment(?:\.json)?$/)(folder)), ...left]
}

/**
 * Finds the register for the voting codes that this desk made, and the registers that belong to other
 * registrars' rolls.
 */
async function registers(folder: string): Promise<readonly string[]> {
  return [...(await inCredentials(folder, registersIn)), ...(await named(/^register-/)(folder))]
}

/**
 * Finds the voting codes and the letters that contain them. Includes sets of codes that are unfinished or not
 * in use.
 */
async function codes(folder: string): Promise<readonly string[]> {
  return [...(await inCredentials(folder, codesIn)), ...(await named(/^credentials\.(new|roll)-/)(folder))]
}

/** Searches the directory of the codes, and those of its ballot papers. */
async function inCredentials(folder: string, find: Place['find']): Promise<readonly string[]> {
  const directory = join(folder, 'credentials')
  const places = (await exists(directory)) ? await placesIn(directory) : []
  return (await Promise.all(places.map(find))).flat()
}
