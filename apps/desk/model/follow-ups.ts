/** Keeps track of what clerks must do after an act: hand out a spare letter, or tell the voters. */

import { type Member, originalsOf } from '../../../client/group/member.ts'
import { setOf } from '../../../core/base/collections.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { isBeforeCount } from '../../../core/ledger/record/status.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import { lastSpareLetters, requestsOf } from '../../office/network/queries/requests.ts'
import { keepsCodes } from '../../office/register/codes/changes/copy.ts'
import { followUpsFile, markFollowUp } from '../store/follow-ups.ts'
import { type Desk, folderOf } from './desk.ts'
import { type PublishedElection, resolveElection } from './members.ts'
import { loadSpareLetters, type SpareLetter } from './spares.ts'
import { groupOf } from './tasks/requests.ts'
import { type DeskFiles, type ElectionSnapshot, requestsIn } from './tasks/task.ts'

export async function readFollowUps(
  desk: Desk,
  election: PublishedElection,
): Promise<Pick<DeskFiles, 'followedUp' | 'spareLetters' | 'inherited'>> {
  const { folder, network, now } = desk
  const originals = await findCodeSharers(desk, election)
  const inherited = originals.flatMap((original) => lastSpareLetters(original, now))

  const followedUp: Record<string, readonly string[]> = {}
  for (const { uuid } of [...election.members, ...originals])
    followedUp[uuid] = (await followUpsFile(folder, uuid).read()).done
  const due = [...requestsOf(election.members, now), ...inherited].filter(
    ({ id, member, follows }) => follows === 'spare-letter' && !followedUp[member.uuid]!.includes(id),
  )

  const spareLetters = new Map<string, SpareLetter>()
  for (const uuid of setOf(due, ({ member }) => member.uuid)) {
    const home = uuidsOf(originals).includes(uuid)
      ? await resolveElection(network!, folderOf(desk, uuid))
      : election
    // A damaged register must not hide the task. The page of the spare codes reports the fault.
    for (const [id, letter] of await loadSpareLetters(home).catch(() => [])) spareLetters.set(id, letter)
  }
  return { followedUp, spareLetters, inherited }
}

/** Returns the corrected elections whose letters can still vote in a copy. */
async function findCodeSharers(desk: Desk, election: PublishedElection): Promise<readonly Member[]> {
  const copy = election.single
  if (copy === undefined || !isBeforeCount(copy)) return []

  const originals = originalsOf(copy, election.versions)
  const successors = await mapAsync([copy, ...originals], ({ uuid }) => folderOf(desk, uuid).progress.read())
  const end = originals.findIndex((original, i) => successors[i]!.needsLetters || !keepsCodes(original, copy))
  return end < 0 ? originals : originals.slice(0, end)
}

/** Marks a follow-up as done at this desk. Ignores an act that is not made yet. */
export async function finishFollowUp(
  { folder }: Desk,
  snapshot: ElectionSnapshot,
  group: string,
): Promise<void> {
  for (const request of requestsIn(snapshot))
    if (request.missing === 0 && groupOf(request, snapshot) === group)
      await markFollowUp(folder, request.member.uuid, request.id)
}
