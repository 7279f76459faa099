/**
 * Refuses a station's list that has an open column (`importing/voters/open-columns.ts`), if a vote is at stake.
 * Only scripts get here with such a list, because desk and terminal ask. Other open columns cause a warning.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import type { VoterListLayout } from '../../importing/voters/layout.ts'
import { openColumns, openColumnWarning, type ValueColumn } from '../../importing/voters/open-columns.ts'
import { quotedNames } from '../../register/codes/compare.ts'
import { lookUpVoters } from '../../register/turnout/double-votes.ts'
import type { StrikePlan } from './strike.ts'

/** A station's list, as it was read. */
export interface MarkedList {
  readonly path: string
  readonly layout: VoterListLayout
}

/** Fails if an open column looks like a mark. */
export function requireNoOpenMarks(list: MarkedList): void {
  const mark = openColumns(list.layout).find(({ isMark }) => isMark)
  if (mark) throw unclearRowsError(list, mark, 'nothing was signed')
}

/**
 * Fails if a column is open, and the strikes would discard an electronic ballot. A ticket does not show
 * whether its voter has voted, so any ballot of its election could be that voter's.
 */
export async function requireNoLostBallots(
  { client, reporter }: { readonly client: Client; readonly reporter: Reporter },
  list: MarkedList,
  { members, content }: StrikePlan,
): Promise<void> {
  const [first] = openColumns(list.layout)
  if (first === undefined) return

  for (const [i, { record }] of members.entries()) {
    if (record.voted === 0) continue

    const { credentials, tickets } = content[i]!
    const keys = credentials.map(({ key }) => key)
    const standings = await lookUpVoters(client, record, keys, reporter)
    const online = credentials.filter((_, at) => standings[at]!.tracker !== undefined)
    const strikes = online.length > 0 ? online : tickets
    if (strikes.length === 0) continue

    const verb = online.length > 0 ? 'would' : 'could'
    const names = quotedNames(strikes.map(({ voter }) => voter.name))
    const stake = `no voter was struck off, because the strike ${verb} discard an electronic ballot of ${names}`
    throw unclearRowsError(list, first, stake)
  }
}

/** Returns the error for an open column. `outcome` says what was not done. */
export function unclearRowsError(
  { path, layout }: MarkedList,
  column: ValueColumn,
  outcome: string,
): OfficeError {
  const { message, remedy, values } = openColumnWarning(column, layout)
  const text = oneLine(`${outcome}. ${textOf(message)}`)
  return new OfficeError('voters-invalid', `${path}: ${text}`).withRemedy(remedy, values)
}
