/** Loads a whole vote by any of its ids: that of the series, of a ballot paper, or of a corrected copy. */

import { compact, mapAsync } from '../../../core/base/lists.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import { fetchPendingCopies, loadOwnCopies } from './changes/copies.ts'
import { type Desk, folderOf } from './desk.ts'
import { type DeskElection, loadElection } from './load-election.ts'
import { liveAmong, readPlace, resolveElection } from './members.ts'
import { isUnfinished, type PendingCorrection } from './tasks/correction.ts'
import { hasDigits } from './tasks/return-codes.ts'
import type { CurrentElection } from './tasks/vote.ts'

/** Returns undefined if neither the desk nor the network has the vote. */
export async function loadVote(desk: Desk, anyId: string): Promise<CurrentElection | undefined> {
  if (!isUuid(anyId)) return undefined
  const network = desk.network!
  const { voteId } = await resolveElection(network, folderOf(desk, anyId))
  // A ballot paper stands alone until its series is complete.
  for (const id of new Set([voteId, anyId])) {
    const placed = await loadElection(desk, (await readPlace(network, id)).value?.holderId ?? id)
    if (placed === undefined) continue
    const corrections = await loadCorrections(desk, placed)
    const current = (placed.single && corrections[0]?.copy) || placed
    return { ...current, voteId: id, corrections, reissued: await loadReissued(desk, placed) }
  }
  return undefined
}

async function loadCorrections(desk: Desk, election: DeskElection): Promise<readonly PendingCorrection[]> {
  const members = election.members.filter(({ isVotedOn }) => isVotedOn)
  if (members.length === 0) return []

  const copies = await loadOwnCopies(desk, [election.uuid, ...uuidsOf(members)])
  const corrections = await mapAsync(members, async (original, i) => {
    // The first paper stands for a series that is drafted anew as a whole.
    const ofOriginal = copies.filter(
      ({ corrects }) => corrects === original.uuid || (i === 0 && corrects === election.uuid),
    )
    const [pending] = await fetchPendingCopies(desk, original)

    return {
      original,
      edit: ofOriginal.find(({ member }) => member === undefined)?.uuid,
      copy: pending && (await loadElection(desk, pending.uuid)),
      hasLapsed: ofOriginal[0]?.member?.status === 'abandoned',
    }
  })
  return corrections.filter((correction) => isUnfinished(correction, election.snapshot))
}

async function loadReissued(desk: Desk, election: DeskElection): Promise<readonly DeskElection[]> {
  const copies = election.papers ? liveAmong(election.members).filter(({ corrects }) => corrects) : []
  const loaded = await mapAsync(copies, ({ uuid }) => loadElection(desk, uuid))

  const hasNewCodes = ({ progress, snapshot }: DeskElection): boolean =>
    progress.needsLetters === true ||
    (progress.codesFrom ?? election.uuid) !== election.uuid ||
    hasDigits(snapshot)
  return compact(loaded).filter(hasNewCodes)
}
