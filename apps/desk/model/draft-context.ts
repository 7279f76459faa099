/** Collects what the office needs to read and plan a draft. */

import { createUuid } from '../../../core/election/setup/election.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { afterCancelling } from '../../office/acts/draft/correction.ts'
import type { PlanContext } from '../../office/acts/draft/plan.ts'
import { lookUpIn } from '../../office/acts/draft/publish.ts'
import type { Problem } from '../../office/base/diagnostics/problem.ts'
import { loadDraftFiles } from '../../office/importing/drafts/appearance/load.ts'
import type { DraftFileContext } from '../../office/importing/drafts/draft-file.ts'
import { versionIn } from '../../office/network/require-version.ts'
import { type DraftContent, fieldsIn } from '../store/draft.ts'
import { heldKey } from '../store/keys.ts'
import type { Desk } from './desk.ts'
import { draftProblems } from './draft.ts'

/** Returns what the desk needs to read a draft as `psephos election draft` does. */
export async function fetchDraftContext({ network, now }: Desk): Promise<DraftFileContext> {
  const { next: genesis, renewTrustee } = await network!.knownOffices()
  return { genesis, renewTrustee, now, newUuid: () => createUuid(systemRandom) }
}

/** Returns the problems of a draft, including those with the network's officers. */
export async function fetchDraftProblems(desk: Desk, draft: DraftContent): Promise<readonly Problem[]> {
  return draftProblems(draft, desk.now, (await fetchDraftContext(desk)).genesis)
}

/** Returns what the office needs to plan a publication. A desk without an administrator can only preview it. */
export async function planContext(desk: Desk, file: unknown, directory: string): Promise<PlanContext> {
  const network = desk.network!
  const held = await heldKey(desk.folder, 'administrator')
  const { value: governance } = await network.governance()
  return {
    ...(await fetchDraftContext(desk)),
    version: governance && versionIn(governance),
    networkId: network.trust.networkId,
    administrator: held ?? network.members.administrators[0]!.publicKey,
    offices: await network.knownOffices(),
    files: await loadDraftFiles(file, directory),
    ...lookUpIn(
      () => network.client(),
      async (uuid) => {
        const member = await network.member(uuid)
        // A correction is checked in full before its original is cancelled.
        return member && uuid === fieldsIn(file).corrects ? afterCancelling(member, desk.now) : member
      },
    ),
  }
}
