/** Takes back strikes that enough registrars have signed. */

import type { Member } from '../../../../client/group/member.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { strikesOf } from '../../../office/acts/strike/standing.ts'
import { findRequestVoters } from '../../../office/acts/strike/unstrike.ts'
import { isFailure } from '../../../office/base/error.ts'
import { LockedError } from '../../../office/base/files/encryption.ts'
import type { AnyRequested } from '../../../office/network/queries/request-status.ts'
import { fetchUnseenUnstrikes } from '../../../office/register/turnout/double-votes.ts'
import { type KnownVoter, loadPaperFile, type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../desk-election.ts'
import { loadRegisterElections } from './boxes.ts'
import { isAmongIn } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { tickOf, unsigned } from './ticks.ts'

/** Returns the people of this desk's register, and the other voters whose strike it has signed. */
export async function loadKnownVoters(election: DeskElection): Promise<readonly KnownVoter[]> {
  const { sent } = await loadPaperFile(election)
  const voters = [...sent, ...((await loadPaperPeople(election)) ?? [])]
  return [...indexBy(voters, tickOf).values()]
}

/** Finds the voters of a request. Returns undefined if one of them is unknown to this desk. */
export async function votersOfRequest(
  election: DeskElection,
  asked: AnyRequested,
): Promise<readonly KnownVoter[] | undefined> {
  return findRequestVoters(asked, await loadRegisterElections(election), await loadKnownVoters(election))
}

/** Notes that the acts by which these elections have taken strikes back concern no line in `sent`. */
export function withUnstrikesSeen(file: PaperFile, members: readonly Member[]): PaperFile {
  const ids = members.flatMap((member) => strikesOf(member).unstrikes)
  const unseen = ids.filter((id) => !file.unstrikes?.includes(id))
  return unseen.length === 0 ? file : { ...file, unstrikes: [...(file.unstrikes ?? []), ...unseen] }
}

/**
 * Finds the signed ticks whose strikes were taken back without this desk. They would look like lapsed ones,
 * which the desk signs again and carries into copies. With `settles`, also removes them from `paper.json`.
 */
export async function findTakenBack(
  { network }: Desk,
  election: DeskElection,
  settles: boolean,
): Promise<readonly KnownVoter[]> {
  const { members } = election
  if (election.reading.problem || !members.some((member) => strikesOf(member).unstrikes.length > 0)) return []

  const paper = paperFileOf(election.folder)
  const file = await paper.read()
  if (file.sent.length === 0 || withUnstrikesSeen(file, members) === file) return []

  try {
    const client = await network!.client()
    const matched = new Set<KnownVoter>()
    for (const box of await loadRegisterElections(election)) {
      const keys = await fetchUnseenUnstrikes(client, box.read, file.unstrikes ?? [])
      for (const voter of file.sent) if (isAmongIn(box, keys, voter)) matched.add(voter)
    }
    const voters = [...matched]
    if (settles) await paper.change((before) => withUnstrikesSeen(unsigned(before, voters), members))
    return voters
  } catch (error) {
    // The next page tries again.
    if (isFailure(error) || (error instanceof LockedError && !settles)) return []
    throw error
  }
}
