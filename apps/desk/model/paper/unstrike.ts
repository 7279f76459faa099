/** Takes back strikes that enough registrars have signed. */

import type { Member } from '../../../../client/group/member.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { strikesOf } from '../../../office/acts/strike/standing.ts'
import { findRequestVoters } from '../../../office/acts/strike/unstrike.ts'
import { isFailure } from '../../../office/base/error.ts'
import { LockedError } from '../../../office/base/files/encryption.ts'
import type { AnyRequested } from '../../../office/network/queries/request-status.ts'
import { fetchUnseenUnstrikes } from '../../../office/register/turnout/double-votes.ts'
import { changePaperFile, type KnownVoter, loadPaperFile, type PaperFile } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../desk-election.ts'
import { loadRegisterElections } from './boxes.ts'
import { fetchStrikeLookup } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { tickOf, unsigned } from './ticks.ts'

/** Returns the people of this desk's register, and the other voters whose strike it has signed. */
export async function loadKnownVoters(election: DeskElection): Promise<readonly KnownVoter[]> {
  const { sent } = await loadPaperFile(election)
  return [...indexBy([...sent, ...((await loadPaperPeople(election)) ?? [])], tickOf).values()]
}

/** Finds the voters of a request. Returns undefined if one of them is unknown to this desk. */
export async function votersOfRequest(
  election: DeskElection,
  asked: AnyRequested,
): Promise<readonly KnownVoter[] | undefined> {
  return findRequestVoters(asked, await loadRegisterElections(election), await loadKnownVoters(election))
}

export function hasUnstrikes(member: Member): boolean {
  return strikesOf(member).unstrikes.length > 0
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
  desk: Desk,
  election: DeskElection,
  settles: boolean,
): Promise<readonly KnownVoter[]> {
  const { members } = election
  if (election.reading.problem || !members.some(hasUnstrikes)) return []

  const file = await loadPaperFile(election)
  if (file.sent.length === 0 || withUnstrikesSeen(file, members) === file) return []

  try {
    const lookUp = await fetchStrikeLookup(desk, election, undefined, (client, member) =>
      fetchUnseenUnstrikes(client, member, file.unstrikes),
    )
    const voters = file.sent.filter((voter) => lookUp(voter).some(({ isStruck }) => isStruck))
    if (settles)
      await changePaperFile(election, (before) => withUnstrikesSeen(unsigned(before, voters), members))
    return voters
  } catch (error) {
    // The next page tries again.
    if (isFailure(error) || (error instanceof LockedError && !settles)) return []
    throw error
  }
}
