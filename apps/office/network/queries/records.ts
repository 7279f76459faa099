/** Picks the records of elections out of what holds them. */

import type { Client } from '../../../../client/connection/client.ts'
import type { Member } from '../../../../client/group/member.ts'
import { hasEndedWithoutResult, type WithStatus } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { fetchExchangesOf, type MemberExchange } from './members.ts'

/** An election as a screen has it, or as a plan does. */
export type MemberOrRecord = Member | ElectionRecord

export function toRecord(election: MemberOrRecord): ElectionRecord {
  return 'record' in election ? election.record : election
}

export function recordsIn(holders: readonly { readonly record: ElectionRecord }[] = []): ElectionRecord[] {
  return holders.map(({ record }) => record)
}

export function uuidsOf(
  elections: readonly (Pick<Member, 'uuid'> | Pick<ElectionRecord, 'draft'>)[],
): string[] {
  return elections.map((election) => ('draft' in election ? election.draft : election).uuid)
}

export function draftNames(records: readonly Pick<ElectionRecord, 'draft'>[]): string[] {
  return records.map(({ draft }) => draft.name)
}

/** Whether an election has a result, or can still get one. */
export function canHaveResult(record: WithStatus): boolean {
  return !hasEndedWithoutResult(record)
}

/** Reads the exchanges of the election with this uuid. */
export async function fetchExchanges(client: Client, uuid: string): Promise<readonly MemberExchange[]> {
  return fetchExchangesOf(client, await client.election(uuid))
}

/** Returns the records of exchanges, or of the members of a group. */
export function recordsRead<T>(holders: readonly { readonly read: { readonly record: T } }[]): T[] {
  return holders.map(({ read }) => read.record)
}
