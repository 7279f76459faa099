/**
 * Writes the list of people who have voted, for jurisdictions that require one. The list shows each name and
 * whether the person voted electronically or on paper, but not when. It could be used to put pressure on
 * people who have not voted, so it is only made on request.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { compact, countWhere } from '../../../../core/base/lists.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { requireFree } from '../../base/files/read-write.ts'
import { encodeWorkbook, writeTable } from '../../base/files/spreadsheet.ts'
import { tableFormatOf } from '../../base/files/table-format.ts'
import { type Participant, readParticipation } from './participation.ts'

export interface AttendanceOptions {
  /** The path of the register, which says which voter has which credential. */
  readonly register: string
  /** The paths of the registers of corrected ballot papers. */
  readonly otherRegisters?: readonly string[]
  /** The path of the new list. It must end in .csv or .xlsx. */
  readonly out: string
}

/** The column headings of the list, and the labels for electronic and paper voting. */
export interface AttendanceTexts {
  readonly name: string
  readonly number: string
  readonly email: string
  readonly way: string
  readonly ways: Readonly<Record<'electronic' | 'paper', string>>
}

const ENGLISH: AttendanceTexts = {
  name: 'name',
  number: 'number',
  email: 'email',
  way: 'voted',
  ways: { electronic: 'electronically', paper: 'on paper' },
}

/** How many people voted, and how. */
export interface AttendanceCounts {
  /** The number of people in the register. */
  readonly voters: number
  readonly electronic: number
  readonly paper: number
}

/** Writes the list of people who have voted so far to a new file that only its owner can read. */
export async function writeAttendance(
  client: Client,
  uuid: string,
  { register, otherRegisters, out }: AttendanceOptions,
  reporter: Reporter,
): Promise<AttendanceCounts> {
  tableFormatOf(out)
  await requireFree(out)

  const voters = await readParticipation(client, uuid, register, reporter, otherRegisters)
  await writeTable(out, ...attendanceTable(voters, ENGLISH), 0o600)

  const count = (wanted: Participant['way']): number => countWhere(voters, ({ way }) => way === wanted)
  return { voters: voters.length, electronic: count('electronic'), paper: count('paper') }
}

/** Returns the list as an .xlsx file, for voters whose participation is known. */
export function attendanceWorkbook(
  voters: readonly Participant[],
  texts: AttendanceTexts,
): Promise<Uint8Array> {
  return encodeWorkbook(...attendanceTable(voters, texts))
}

/**
 * Returns a table of the people who voted. A column of voter numbers or e-mail addresses distinguishes people
 * with the same name.
 */
function attendanceTable(
  voters: readonly Participant[],
  { name, number, email, way, ways }: AttendanceTexts,
): [heading: readonly string[], rows: readonly (readonly string[])[]] {
  const mark = (['id', 'email'] as const).find((kind) => voters.some((voter) => voter[kind]))
  const heading = compact([name, mark && (mark === 'id' ? number : email), way])
  const rows = voters.flatMap((voter) =>
    voter.way === 'none' ? [] : [compact([voter.name, mark && (voter[mark] ?? ''), ways[voter.way]])],
  )
  return [heading, rows]
}
