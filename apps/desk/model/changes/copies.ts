/** Finds the corrected copies that hold no place yet: on the network, and among the drafts of this desk. */

import { sortBy, sortDescending } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { draftedAt } from '../../../../core/ledger/protocol-version.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { hasEndedWithoutResult, isDraft } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import type { Desk } from '../desk.ts'
import { fetchPublishedPoll } from '../groups.ts'
import { liveAmong } from '../members.ts'

export interface OwnCopy {
  readonly uuid: string
  /** The id of the election or series that it corrects. */
  readonly corrects: string
  /** Undefined until it is published. */
  readonly record: ElectionRecord | undefined
}

/** Returns the id of the election or series that a folder's draft corrects, if any. */
export async function correctedBy({ draft, progress }: ElectionFolder): Promise<string | undefined> {
  return (await draft.read()).corrects ?? (await progress.read()).replaces
}

/** Returns this desk's copies of these elections or series, the last published first. */
export async function loadOwnCopies(
  { folder: desk, network }: Desk,
  ids: readonly string[],
): Promise<readonly OwnCopy[]> {
  const copies: OwnCopy[] = []
  for (const uuid of await electionsIn(desk)) {
    const folder = new ElectionFolder(desk, uuid)
    // Another election's damaged files must not hide this one. Its own page reports the fault.
    const corrects = await correctedBy(folder).catch(ignoreError)
    if (corrects === undefined || !ids.includes(corrects) || (await fetchPublishedPoll(folder, network!)))
      continue
    copies.push({ uuid, corrects, record: await network!.record(uuid) })
  }

  return sortBy(copies, ({ record }) => (record ? -draftedAt(record) : 0))
}

/** Returns the published copies of an election that wait for their roll, the newest first. */
export async function fetchPendingCopies(
  { network }: Desk,
  original: ElectionRecord,
): Promise<readonly ElectionRecord[]> {
  if (!hasEndedWithoutResult(original) || original.course?.successor !== undefined) return []

  const drafts = ((await network!.elections()).value ?? []).filter(isDraft)
  const records = await network!.records(drafts.map(({ uuid }) => uuid))
  return sortDescending(
    liveAmong(records).filter((record) => companionOf(record).corrects === original.draft.uuid),
    draftedAt,
  )
}
