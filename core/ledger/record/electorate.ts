/** Tells a poll's electorate from an ordinary election. This file loads no ledger, so an audit can use it. */
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import { pollIdIn, SEPARATOR } from './poll-id.ts'

/** Whether an election has the uuid of an electorate, and a name of the form "POLL: ELECTORATE". */
export function hasElectorateIdentity({ uuid, name }: Pick<ElectionDraft, 'uuid' | 'name'>): boolean {
  return pollIdIn(uuid) !== undefined && name.includes(SEPARATOR)
}

/** Whether an election of protocol version 5 or later is an electorate of a poll that is not complete. */
export function isInIncompletePoll({ draft, ending }: Pick<ElectionRecord, 'draft' | 'ending'>): boolean {
  return hasElectorateIdentity(draft) && ending !== undefined && ending.electorates === undefined
}
