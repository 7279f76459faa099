/**
 * Searches several elections for a ballot, because a voter who comes back later might open the page of a
 * different election than the one they voted in.
 */
import type { ListedElection } from '../../../client/pages.ts'
import { hasCountBegun, isOpenOrAwaitingCount } from '../../../core/ledger/record/status.ts'
import { codeOf } from '../parts/errors.ts'
import type { VoterSession, VotersClient } from './session.ts'

/** Maximum number of other elections to search. Each election takes one or two requests to the network. */
const SEARCHED_MAX = 20
/** Number of newest elections to list for the search. Some of them have no ballots. */
const LISTED_NEWEST = 2 * SEARCHED_MAX

/** Whether an election can have ballots. A listed one has `cancelledAt` only if it had a roll. */
function mayHaveBallots(election: ListedElection): boolean {
  return isOpenOrAwaitingCount(election) || hasCountBegun(election) || election.cancelledAt !== undefined
}

/**
 * Calls `ask` for the current election, then for the other elections from newest to oldest. Returns the first
 * result that is not undefined.
 */
export async function searchVotes<T>(
  session: Pick<VoterSession, 'election' | 'voter'>,
  ask: (voter: VotersClient, election: string) => Promise<T | undefined>,
): Promise<T | undefined> {
  const voter = await session.voter()
  const chosen = session.election?.uuid
  const found = chosen === undefined ? undefined : await ask(voter, chosen)
  if (found !== undefined) return found

  const others = (await voter.currentElections(LISTED_NEWEST))
    .filter((listed) => listed.uuid !== chosen && listed.exchangeFor === undefined && mayHaveBallots(listed))
    .reverse()
  for (const { uuid } of others.slice(0, SEARCHED_MAX)) {
    // The list does not say which elections have lost their ballots.
    const answer = await ask(voter, uuid).catch((error: unknown) => {
      if (codeOf(error) !== 'disposed') throw error
      return undefined
    })
    if (answer !== undefined) return answer
  }
  return undefined
}
