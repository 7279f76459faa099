/**
 * Knows how several elections share one set of codes: the ballot papers of a series, and the motions of a meeting.
 * The questions about an id are for commands without a network.
 */

import { basename, dirname } from 'node:path'
import type { Client } from '../../../../client/connection/client.ts'
import type { Member } from '../../../../client/group/member.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import {
  firstUuidOf,
  type Membership,
  memberUuid,
  seriesIdIn,
} from '../../../../core/ledger/record/series.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { fetchMember } from '../../network/queries/members.ts'

/** Whether a letter for the election or series `linked` has the code for this election. */
export function isLetterFor(linked: string, uuid: string): boolean {
  return linked === uuid || linked === seriesIdIn(uuid)
}

/** Returns the folder of a series' codes, if `folder` is that of one of its ballot papers. */
export function findSeriesFolder(folder: string): string | undefined {
  return seriesIdIn(basename(folder)) && dirname(folder)
}

/** Returns the meeting whose codes are made under this id. No other single member of a series gets codes. */
export function findMeetingOf(codesId: string): string | undefined {
  const meeting = seriesIdIn(codesId)
  return meeting && codesId === memberUuid(meeting, 0) ? meeting : undefined
}

/** Whether voters may have logged in for a corrected paper. Such a paper has no spare letters. */
export function isLogInCopy({ read: { record } }: PaperRegister): boolean {
  return isCorrectedElectionCopy(record) && !provisionsOf(record).spares
}

/** Returns the series and the number of a ballot paper; undefined for a member of a meeting. */
export function asPaper({ series, number }: PaperPlace): { series: PaperSeries; number: number } | undefined {
  return series.kind === 'papers' ? { series, number } : undefined
}

export type PaperPlace = Pick<Membership, 'series' | 'number'>

/** Reads the election with this id, or the first ballot paper of this series. */
export function fetchFirstMember(client: Pick<Client, 'election'>, id: string): Promise<Member> {
  return fetchMember(client, firstUuidOf(id))
}

export interface PaperRegister {
  readonly read: { readonly record: ElectionRecord }
  readonly register: string
}
