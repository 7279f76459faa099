/**
 * Stores the list of people who have voted, in two files. `who-voted.xlsx` holds the names. `attendance.json`
 * holds the reason for making the list, and the day on which the list must be deleted.
 */

import { existsSync } from 'node:fs'
import type * as z from 'zod'
import { changeFile, findClaims } from '../../office/base/files/change-file.ts'
import { deletePrivate } from '../../office/register/codes/forget.ts'
import { type ElectionFolder, listFolders } from './election.ts'
import { fileIn } from './files.ts'
import type { DeskFolder } from './folder.ts'
import { electionFile, fileSchema, OPTIONAL_INT, STRING_OR_EMPTY } from './json-file.ts'

/** The content of `attendance.json`. This file contains no names, and is kept when the list is deleted. */
const SCHEMA = fileSchema({
  /** The law or rule that requires the list. */
  reason: STRING_OR_EMPTY,
  /** The day on which the list must be deleted, such as `2027-06-14`. Empty if no list has been made yet. */
  until: STRING_OR_EMPTY,
  /** When the clerk deleted the list, in milliseconds since 1970. */
  deletedAt: OPTIONAL_INT,
})

type Attendance = Readonly<z.infer<typeof SCHEMA>>

type Folder = Pick<ElectionFolder, 'path'>

export const attendanceFile = electionFile('attendance.json', SCHEMA)

/** Returns the path of `who-voted.xlsx`, whether or not the file exists. */
export function attendancePath({ path }: Folder): string {
  return fileIn(path, 'who-voted.xlsx')
}

/** Returns the day on which the list must be deleted; undefined if there is no list. */
export async function loadDeletionDay(folder: Folder): Promise<string | undefined> {
  if (!existsSync(attendancePath(folder))) return undefined
  return (await attendanceFile(folder).read()).until
}

/** Creates the list. `make` returns its workbook. */
export async function makeAttendance(
  folder: Folder,
  about: Pick<Attendance, 'reason' | 'until'>,
  make: () => Promise<Uint8Array>,
): Promise<void> {
  // Store the day of deletion first, because a list without that day would never be deleted.
  await attendanceFile(folder).set({ ...about, deletedAt: undefined })
  const list = await make()
  await changeFile(attendancePath(folder), async () => list)
}

export async function deleteAttendance(folder: Folder, now: number): Promise<void> {
  await deletePrivate([...(await findClaims(attendancePath(folder))), attendancePath(folder)])
  await attendanceFile(folder).set({ deletedAt: now })
}

/** Whether a list is due for deletion. `until` is the day on which it must be deleted. */
export function isDue(until: string, now: number): boolean {
  return now >= Date.parse(until)
}

/** Returns the uuids of the elections whose attendance list (`who-voted.xlsx`) is due for deletion. */
export async function findDueLists(desk: DeskFolder, now: number): Promise<readonly string[]> {
  const due: string[] = []
  for (const folder of await listFolders(desk)) {
    const day = await loadDeletionDay(folder)
    if (day !== undefined && isDue(day, now)) due.push(folder.uuid)
  }
  return due
}
