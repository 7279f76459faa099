/** Finds the work that is left, or needless, once a corrected copy has taken its place. */

import { setOf } from '../../../../core/base/collections.ts'
import { includesAny } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { closingOf, openingOf } from '../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import { isBeforeCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { requestId, waitingRequests } from '../../../office/network/queries/request-status.ts'
import { ElectionFolder } from '../../store/election.ts'
import type { Desk } from '../desk.ts'
import { originalsIn, type PublishedElection, recordsOf } from '../members.ts'
import { namedIn } from '../paper/copies.ts'
import { loadChangedRegister } from '../spares.ts'
import type { DeskFiles } from '../tasks/task.ts'

export async function afterCorrections(
  desk: Desk,
  election: PublishedElection,
): Promise<Pick<DeskFiles, 'unnoticed' | 'lagging'>> {
  const copies = recordsOf(election).filter(
    (record) => isCorrectedElectionCopy(record) && isBeforeCount(record),
  )
  const unnoticed: string[] = []
  for (const copy of copies) if (await isUnnoticed(desk, election, copy)) unnoticed.push(copy.draft.uuid)
  return {
    unnoticed,
    lagging: election.papers && copies.length > 0 ? await findLagging(election, desk.now) : [],
  }
}

/** Whether no voter could vote before the correction, and the letters are still right. */
async function isUnnoticed(
  { folder }: Desk,
  election: PublishedElection,
  copy: ElectionRecord,
): Promise<boolean> {
  const originals = originalsIn(election, copy)
  for (const [i, original] of originals.entries()) {
    if (original.roll === undefined) continue
    const { progress } = new ElectionFolder(folder, (originals[i - 1] ?? copy).draft.uuid)
    const keepsTimes = openingOf(original) === openingOf(copy) && original.draft.closesAt === closingOf(copy)
    if (!keepsTimes || namedIn(original) > 0 || (await progress.read()).needsLetters) return false
  }
  return originals.length > 0
}

/** A code that is revoked between the making and the signing of a copy's roll stays valid in the copy. */
async function findLagging(election: PublishedElection, now: number): Promise<readonly string[]> {
  // The page of the spare codes reports a damaged register.
  const register = await loadChangedRegister(election).catch(ignoreError)
  const asked = setOf(waitingRequests(recordsOf(election), now), ({ request }) => requestId(request))
  return (register?.changes ?? [])
    .filter(({ state, requests }) => state === 'waiting' && !includesAny(asked, requests))
    .map(({ requests }) => requests[0]!)
}
