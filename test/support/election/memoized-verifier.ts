/**
 * Verifies each ballot of an election only once and remembers the verdict, because tests audit the same
 * ballots often. The verdict depends only on the election and the ballot.
 */
import { toHex } from '../../../core/base/bytes.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { verifyBallot, type verifyBallots } from '../../../core/election/ballots/verify-ballot.ts'

export function memoizedVerifier(): typeof verifyBallots {
  const known = new Map<string, ReturnType<typeof verifyBallot>>()
  return (election, ballots) =>
    ballots.map((ballot) => {
      const key = `${toHex(election.hash)} ${toHex(ballotId(ballot))}`
      const verdict = known.get(key) ?? verifyBallot(election, ballot)
      known.set(key, verdict)
      return verdict
    })
}
