/** Keeps track of what clerks must do after an act: hand out a spare letter, or tell the voters. */

import { setOf } from '../../../core/base/collections.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { isBeforeCount } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { lastSpareLetters, requestsOf } from '../../office/network/queries/requests.ts'
import { keepsCodes } from '../../office/register/codes/changes/copy.ts'
import { ElectionFolder } from '../store/election.ts'
import { followUpsFile, markFollowUp } from '../store/follow-ups.ts'
import type { Desk } from './desk.ts'
import { originalsIn, ownRecord, type PublishedElection, recordsOf, resolveElection } from './members.ts'
import { loadSpareLetters, type SpareLetter } from './spares.ts'
import { groupOf } from './tasks/requests.ts'
import { type DeskFiles, type ElectionSnapshot, requestsIn } from './tasks/task.ts'

export async function readFollowUps(
  desk: Desk,
  election: PublishedElection,
): Promise<Pick<DeskFiles, 'followedUp' | 'spareLetters' | 'inherited'>> {
  const { folder, network, now } = desk
  const originals = await findCodeSharers(desk, election)
  const inherited = originals.flatMap((record) => lastSpareLetters(record, now))

  const followedUp: Record<string, readonly string[]> = {}
  for (const { draft } of [...recordsOf(election), ...originals])
    followedUp[draft.uuid] = (await followUpsFile(folder, draft.uuid).read()).done
  const due = [...requestsOf(recordsOf(election), now), ...inherited].filter(
    ({ id, record, follows }) => follows === 'spare-letter' && !followedUp[record.draft.uuid]!.includes(id),
  )

  const spareLetters = new Map<string, SpareLetter>()
  for (const record of setOf(due, (request) => request.record)) {
    const home = originals.includes(record)
      ? await resolveElection(network!, new ElectionFolder(folder, record.draft.uuid))
      : election
    // A damaged register must not hide the task. The page of the spare codes reports the fault.
    for (const [id, letter] of await loadSpareLetters(home).catch(() => [])) spareLetters.set(id, letter)
  }
  return { followedUp, spareLetters, inherited }
}

/** Returns the corrected elections whose letters can still vote in a copy. */
async function findCodeSharers(
  { folder }: Desk,
  election: PublishedElection,
): Promise<readonly ElectionRecord[]> {
  const copy = ownRecord(election)
  if (copy === undefined || !isBeforeCount(copy)) return []

  const originals = originalsIn(election, copy)
  const folders = [copy, ...originals].map(({ draft }) => new ElectionFolder(folder, draft.uuid))
  const successors = await mapAsync(folders, ({ progress }) => progress.read())
  const end = originals.findIndex((original, i) => successors[i]!.needsLetters || !keepsCodes(original, copy))
  return end < 0 ? originals : originals.slice(0, end)
}

/** Marks a follow-up as done at this desk. Ignores an act that is not made yet. */
export async function finishFollowUp(
  { folder }: Desk,
  snapshot: ElectionSnapshot,
  group: string,
): Promise<void> {
  const made = requestsIn(snapshot).filter(
    (request) => request.missing === 0 && groupOf(request, snapshot) === group,
  )
  for (const { id, record } of made) await markFollowUp(folder, record.draft.uuid, id)
}
