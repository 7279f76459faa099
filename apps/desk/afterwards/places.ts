/**
 * What must be destroyed after an election. Each room of the desk that stores something about voters has a
 * line in {@link PLACES}, and a text of the same name in `apps/locales/en/desk/afterwards.json`, which says
 * what is lost with it.
 */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { codesIn, registersIn } from '../../office/voters/forget.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { attendanceUntil, deleteAttendance } from '../polling/attendance-file.ts'

/** Files that are destroyed together. */
export interface Place {
  /** Finds the files and folders that exist, as paths. `folder` is the one of the election. */
  readonly find: (folder: string) => Promise<readonly string[]>
  /**
   * Whether somebody who contests the election may still need it. If not, it can go as soon as the voting is
   * over.
   */
  readonly isEvidence: boolean
  /** The day on which it must go, such as `2027-06-14`, if it has one of its own. */
  readonly until?: (folder: ElectionFolder) => Promise<string | undefined>
  /** Deletes it, if there is more to do than to delete its files. */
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

/** Finds files and folders by their names in the folder of the election. */
function named(pattern: RegExp): Place['find'] {
  return async (folder) => {
    const names = await readdir(folder).catch(() => [])
    return names.filter((name) => pattern.test(name)).map((name) => join(folder, name))
  }
}

/** A temporary file that has not changed for so many milliseconds is a leftover of a killed desk. */
const LEFT_MS = 3_600_000

/**
 * The lists, what enrolment desks have told, and drafts of any file that a desk leaves that is killed while
 * it writes. They can have names, too.
 */
async function lists(folder: string): Promise<readonly string[]> {
  const drafts = await named(/^\.[0-9a-f-]{36}$/)(folder)
  const ages = await Promise.all(drafts.map((path) => stat(path).catch(() => undefined)))
  const left = drafts.filter((_, i) => (ages[i]?.mtimeMs ?? Infinity) < Date.now() - LEFT_MS)
  return [...(await named(/^voters-\d+\.|^enrolment(?:\.json)?$/)(folder)), ...left]
}

/** The register of this desk's codes, and those that it has kept of other registrars' rolls. */
async function registers(folder: string): Promise<readonly string[]> {
  return [...(await registersIn(join(folder, 'credentials'))), ...(await named(/^register-/)(folder))]
}

/** The codes, any letters beside them, and what a desk leaves that is killed while it makes codes. */
async function codes(folder: string): Promise<readonly string[]> {
  return [
    ...(await codesIn(join(folder, 'credentials'))),
    ...(await named(/^credentials\.(new|roll)-/)(folder)),
  ]
}
