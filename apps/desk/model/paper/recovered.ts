/** Brings a restored desk's ticks back from the network, so that it gives no voter a second paper ballot. */

import { mapAsync } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import { namedIn } from '../../../office/acts/strike/standing.ts'
import { struckKeys } from '../../../office/register/turnout/double-votes.ts'
import { changePaperFile, type KnownVoter } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { type DeskElection, loadElection } from '../load-election.ts'
import { readPlace } from '../members.ts'
import { registerFor } from '../spares.ts'
import { loadRegisterElections } from './boxes.ts'
import { confirmCopies, refusedIn } from './copies.ts'
import { isAmongIn } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { tickedIn, withStrikesSent } from './ticks.ts'
import { withUnstrikesSeen } from './unstrike.ts'

/** Ticks off the voters whose strikes are made. Does nothing while a ballot paper's register is missing. */
export async function recoverTicks(desk: Desk, voteId: string): Promise<void> {
  const { value: position } = await readPlace(desk.network!, voteId)
  const election = await loadElection(desk, position?.holderId ?? voteId, true)
  const members = election?.members ?? []
  if (!election || !members.some((member) => canStrikeVotersOff(member) && namedIn(member) > 0)) return
  for (const member of election.papers ? members : [])
    if (member.roll && !(await registerFor(election, member))) return

  const struck = await fetchStruckVoters(desk, election)
  await changePaperFile(election, (file) => {
    const isTicked = tickedIn(file)
    const refused = Object.fromEntries(refusedIn(file))
    const lost = struck
      .filter((voter) => !isTicked(voter))
      .map(({ copies, ...voter }) =>
        election.papers ? { ...voter, copies: { ...refused, ...copies } } : voter,
      )
    return withUnstrikesSeen(withStrikesSent(file, lost), members)
  })
}

/** A line says nothing about a corrected paper that lacks the voter's strike, so the clerk decides on it. */
async function fetchStruckVoters({ network }: Desk, election: DeskElection): Promise<readonly KnownVoter[]> {
  const client = await network!.client()
  const boxes = await loadRegisterElections(election)
  const keys = await mapAsync(boxes, ({ read }) => struckKeys(client, read.uuid))
  return ((await loadPaperPeople(election)) ?? []).flatMap(({ name, about, credential, isTicket }) => {
    const voter = { name, about, credential, ...(isTicket && { isTicket }) }
    const isStruck = boxes.map((box, i) => isAmongIn(box, keys[i]!, voter))
    if (!isStruck.includes(true)) return []
    const settled = boxes.filter((_, i) => isStruck[i] !== false).map(({ read }) => read)
    return { ...voter, copies: confirmCopies(settled) }
  })
}
