/** Reads what the last tasks of an election depend on: its poll, its ties, and the seats that lack a holder. */

import { currentRecords, type ElectionGroup, haveSameQuestions } from '../../../client/index.ts'
import { type ElectionRecord, pollIdIn, seriesIdIn, statusOf } from '../../../core/ledger/index.ts'
import { versionIn } from '../../office/diagnostics/protocol-risks.ts'
import type { ElectionFamily } from '../../office/plans/changes/scope.ts'
import { narrowGroup, readGroupForActs } from '../../office/plans/changes/subjects.ts'
import { contestsOf, isDeclarable } from '../../office/plans/ending/declaration.ts'
import type { ValidatorDecisions } from '../../office/plans/ending/succession.ts'
import type { Desk } from './desk.ts'
import { originalsOf, type PublishedElection } from './members.ts'
import type { NetworkCache } from './network-cache.ts'

/** Reads all elections that one request can name with this one. Throws if one cannot be read. */
export async function readGroupAt(
  { network }: Desk,
  { uuid }: { readonly uuid: string },
): Promise<ElectionGroup> {
  return readGroupForActs((await network!.connection()).client, uuid)
}

/** Returns the id of the poll that is counted and declared with this election or its original, if any. */
export async function pollOfMember(
  network: NetworkCache,
  record: ElectionRecord,
): Promise<string | undefined> {
  if (record.ending === undefined) return undefined
  const origin = (await originalsOf(network, record)).at(-1) ?? record
  return origin.ending?.electorates === undefined ? undefined : pollIdIn(origin.draft.uuid)
}

/** Returns the id under which the declaration of an election is printed: that of its poll or series, if any. */
export async function declarationId(
  network: NetworkCache,
  { folder, slowest }: PublishedElection,
): Promise<string> {
  return (await pollOfMember(network, slowest!.record)) ?? seriesIdIn(folder.uuid) ?? folder.uuid
}

/** Whether a provisional result has a tie that only a lot can decide. */
export function hasOpenTie(given: ElectionGroup | ElectionFamily): boolean {
  // OLD-91: take only a group.
  const group =
    'all' in given
      ? ({
          kind: given.isPoll ? 'poll' : 'papers',
          members: given.all.map((record) => ({ read: { record }, corrected: [] })),
        } as unknown as ElectionGroup)
      : given
  const all = currentRecords(group)
  const provisional = all.filter((record) => isDeclarable(record) && statusOf(record) === 'tallied')
  const isPoll = group.kind === 'poll'
  if (provisional.length === 0 || (isPoll && !haveSameQuestions(all))) return false
  return contestsOf(isPoll ? group : narrowGroup(group, provisional)).some(({ ties }) => ties.length > 0)
}

/** Returns the time of the latest declaration among these elections; 0 if there is none. */
export function declaredAt(records: readonly ElectionRecord[]): number {
  return Math.max(0, ...records.map(({ ending }) => ending?.declaration?.time ?? 0))
}

/** Reads the validators' decisions; undefined if the network has never answered. */
export async function decisionsOf(network: NetworkCache): Promise<ValidatorDecisions | undefined> {
  const { value } = await network.governance()
  const { genesis } = network.trust
  return value && { genesis, inside: { amendments: value.amendments }, version: versionIn(value) }
}
