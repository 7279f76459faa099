/** Reads what the last tasks of an election depend on: its group, and the validators' decisions. */

import type { Member } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { maxOf } from '../../../core/base/collections.ts'
import type { ValidatorDecisions } from '../../office/acts/offer.ts'
import { readGroupForActs } from '../../office/acts/requests/subjects.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import { afterwardsFile, type ClosingSteps } from '../store/afterwards.ts'
import { type Desk, folderOf } from './desk.ts'
import type { PublishedElection } from './members.ts'
import type { NetworkCache } from './network-cache.ts'

/** Reads all elections that one request can name with this one. Throws if one cannot be read. */
export async function readGroupAt(
  { network }: Desk,
  { uuid }: { readonly uuid: string },
): Promise<GroupModel> {
  return readGroupForActs(await network!.client(), uuid)
}

/** Returns the ids of the folders that one declaration ends. Each electorate of a poll has a folder of its own. */
export function folderIdsOf({ joint, folder }: PublishedElection): readonly string[] {
  return joint?.addsUp ? uuidsOf(joint.members) : [folder.uuid]
}

/** Notes steps after the count in each of those folders, which share one declaration and dossier. */
export async function noteForWholeVote(
  desk: Desk,
  election: PublishedElection,
  steps: Partial<ClosingSteps>,
): Promise<undefined> {
  for (const id of folderIdsOf(election)) await afterwardsFile(folderOf(desk, id)).set(steps)
}

/** Returns the time of the latest declaration among these elections; 0 if there is none. */
export function declaredAt(members: readonly Member[]): number {
  return maxOf(members, (member) => member.declaredAt ?? 0, 0)
}

/** Reads the validators' decisions; undefined if the network has never answered. */
export async function fetchDecisions(network: NetworkCache): Promise<ValidatorDecisions | undefined> {
  const { value } = await network.governance()
  const { genesis } = network.trust
  return value && { genesis, inside: { amendments: value.amendments } }
}
