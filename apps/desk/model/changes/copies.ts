/** Finds the corrected copies that hold no place yet, and the work that is left once a copy has taken its place. */

import { type Member, originalsOf } from '../../../../client/group/member.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { includesAny, sortBy, sortDescending } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { hasEndedWithoutResult, isBeforeCount, isDraft } from '../../../../core/ledger/record/status.ts'
import { namedIn } from '../../../office/acts/strike/standing.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { requestId, waitingRequests } from '../../../office/network/queries/request-status.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import { type Desk, folderOf } from '../desk.ts'
import { fetchPublishedPoll } from '../groups.ts'
import { liveAmong, type PublishedElection } from '../members.ts'
import { loadChangedRegister } from '../spares.ts'
import type { DeskFiles } from '../tasks/task.ts'

export interface OwnCopy {
  readonly uuid: string
  /** The id of the election or series that it corrects. */
  readonly corrects: string
  /** Undefined until it is published. */
  readonly member: Member | undefined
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
    copies.push({ uuid, corrects, member: await network!.member(uuid) })
  }

  return sortBy(copies, ({ member }) => (member ? -member.draftedAt : 0))
}

/** Returns the published copies of an election that wait for their roll, the newest first. */
export async function fetchPendingCopies({ network }: Desk, original: Member): Promise<readonly Member[]> {
  if (!hasEndedWithoutResult(original) || original.successor !== undefined) return []

  const drafts = await network!.knownMembers(
    uuidsOf(((await network!.elections()).value ?? []).filter(isDraft)),
  )
  const copies = liveAmong(drafts).filter(({ corrects }) => corrects === original.uuid)
  return sortDescending(copies, ({ draftedAt }) => draftedAt)
}

export async function afterCorrections(
  desk: Desk,
  election: PublishedElection,
): Promise<Pick<DeskFiles, 'unnoticed' | 'lagging'>> {
  const copies = election.members.filter((member) => member.corrects && isBeforeCount(member))
  const unnoticed: string[] = []
  for (const copy of copies) if (await isUnnoticed(desk, election, copy)) unnoticed.push(copy.uuid)
  return {
    unnoticed,
    lagging: election.papers && copies.length > 0 ? await findLagging(election, desk.now) : [],
  }
}

/** Whether no voter could vote before the correction, and the letters are still right. */
async function isUnnoticed(desk: Desk, election: PublishedElection, copy: Member): Promise<boolean> {
  const originals = originalsOf(copy, election.versions)
  for (const [i, original] of originals.entries()) {
    if (original.roll === undefined) continue
    const { progress } = folderOf(desk, (originals[i - 1] ?? copy).uuid)
    const keepsTimes = original.opensAt === copy.opensAt && original.planned.closesAt === copy.closesAt
    if (!keepsTimes || namedIn(original) > 0 || (await progress.read()).needsLetters) return false
  }
  return originals.length > 0
}

/** A code that is revoked between the making and the signing of a copy's roll stays valid in the copy. */
async function findLagging(election: PublishedElection, now: number): Promise<readonly string[]> {
  // The page of the spare codes reports a damaged register.
  const register = await loadChangedRegister(election).catch(ignoreError)
  const asked = setOf(waitingRequests(election.members, now), ({ request }) => requestId(request))
  return (register?.changes ?? [])
    .filter(({ state, requests }) => state === 'waiting' && !includesAny(asked, requests))
    .map(({ requests }) => requests[0]!)
}
