/** Finds out what the network allows a new draft to have. */

import { createUuid } from '../../../core/election/index.ts'
import { type ElectionRecord, NEWEST_VERSION } from '../../../core/ledger/index.ts'
import { systemRandom } from '../../../node/system/index.ts'
import { isChangeable, type PlanContext } from '../../office/acts/index.ts'
import { versionIn } from '../../office/base/index.ts'
import { type DraftFileContext, draftFeatures, loadDraftFiles } from '../../office/importing/index.ts'
import { fieldsIn } from '../store/draft.ts'
import { heldKey } from '../store/keys.ts'
import type { Desk } from './desk.ts'

/** Returns what the desk needs to read a draft as `psephos election draft` does. */
export async function fetchDraftContext(
  desk: Desk,
): Promise<DraftFileContext & { readonly version: number }> {
  const { network, now } = desk
  const [offices, version] = await Promise.all([network!.offices(), fetchVersion(desk)])
  const genesis = offices.value?.next ?? network!.trust.genesis
  return { genesis, version, now, newUuid: () => createUuid(systemRandom) }
}

/** Whether the network can certify an election's rules. */
export async function takesRules(desk: Desk): Promise<boolean> {
  return draftFeatures(await fetchVersion(desk)).hasCompanion
}

/** Whether the network keeps a draft's terms for the count, such as its minimum of ballots. */
export async function takesEndings(desk: Desk): Promise<boolean> {
  return draftFeatures(await fetchVersion(desk)).hasEndings
}

/** Whether a lot can decide the ties of rankings and grades in this network. */
export async function takesLots(desk: Desk): Promise<boolean> {
  return draftFeatures(await fetchVersion(desk)).hasReconciliation
}

/** Assumes the newest version while the network is silent, so that no draft loses its rules then. */
async function fetchVersion({ network }: Desk): Promise<number> {
  const governance = (await network?.governance())?.value
  return governance === undefined ? NEWEST_VERSION : versionIn(governance)
}

/** Returns the record as a cancellation would leave it; unchanged if the registrars cannot cancel it. */
export function asIfCancelled(record: ElectionRecord, now: number): ElectionRecord {
  if (!isChangeable(record, now)) return record
  // Without the time, an abandoned election with a board looks like one that has reached its count.
  return { ...record, phase: 'abandoned', course: { ...record.course, cancelledAt: now } }
}

/** Returns what the office needs to plan a publication. A desk without an administrator can only preview it. */
export async function planContext(desk: Desk, file: unknown, directory: string): Promise<PlanContext> {
  const network = desk.network!
  const held = await heldKey(desk.folder, 'administrator')
  return {
    ...(await fetchDraftContext(desk)),
    networkId: network.trust.networkId,
    administrator: held ?? network.members.administrators[0]!.publicKey,
    offices: await network.knownOffices(),
    files: await loadDraftFiles(file, directory),
    findRecord: async (uuid) => {
      const record = await network.record(uuid)
      // A correction is checked in full before its original is cancelled.
      return record && uuid === fieldsIn(file).corrects ? asIfCancelled(record, desk.now) : record
    },
  }
}
