/** Brings a restored desk's ticks back from the network, so that it gives no voter a second paper ballot. */

import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import { namedIn } from '../../../office/acts/strike/standing.ts'
import { changePaperFile } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { loadElection } from '../load-election.ts'
import { readPlace } from '../members.ts'
import { registerFor } from '../spares.ts'
import { confirmCopies, withRefusals } from './copies.ts'
import { fetchStrikeLookup } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { tickedIn, withStrikesSent } from './ticks.ts'
import { withUnstrikesSeen } from './unstrike.ts'

/** Ticks off the voters whose strikes are made. Does nothing while a ballot paper's register is missing. */
export async function recoverTicks(desk: Desk, voteId: string): Promise<void> {
  const { value: position } = await readPlace(desk.network!, voteId)
  const election = await loadElection(desk, position?.holderId ?? voteId, true)
  if (election === undefined) return
  const { members, papers } = election
  if (!members.some((member) => canStrikeVotersOff(member) && namedIn(member) > 0)) return
  for (const member of members) if (papers && member.roll && !(await registerFor(election, member))) return

  const lookUp = await fetchStrikeLookup(desk, election)
  const struck = ((await loadPaperPeople(election)) ?? []).flatMap(
    ({ name, about, credential, isTicket }) => {
      const voter = { name, about, credential, ...(isTicket && { isTicket }) }
      const strikes = lookUp(voter)
      if (!strikes.some(({ isStruck }) => isStruck)) return []
      // A line says nothing about a corrected paper that lacks the voter's strike, so the clerk decides on it.
      const settled = strikes.flatMap(({ member, isStruck }) => (isStruck === false ? [] : member))
      return papers ? { ...voter, copies: confirmCopies(settled) } : voter
    },
  )

  await changePaperFile(election, (file) => {
    const isTicked = tickedIn(file)
    const lost = struck.filter((voter) => !isTicked(voter))
    return withUnstrikesSeen(withStrikesSent(file, papers ? withRefusals(file, lost) : lost), members)
  })
}
