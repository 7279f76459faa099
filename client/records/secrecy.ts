/**
 * Says when a draft lets the trustees decrypt only with their operators' permission. The trustees enforce this
 * rule. Plans and status texts announce it.
 *
 * The ledger checks `leastVoters` only when it brings the closing forward. Without this rule, registrars could
 * close early, and then remove ballots until the result shows how the remaining voters voted.
 */
import { closingOf, type ElectionRecord, provisionsOf } from '../../core/ledger/index.ts'

/** Returns the fewest ballots that the draft lets a trustee decrypt without its operator. */
export function leastToDecrypt(record: ElectionRecord): number {
  const { leastBallots = 0, closing } = provisionsOf(record)
  const isShortened = closingOf(record) < record.draft.closesAt || record.course?.openedAt !== undefined
  // The ledger applies `leastBallots` itself, but a faulty quorum can certify any state.
  return Math.max(leastBallots, isShortened ? (closing?.leastVoters ?? 0) : 0)
}

/** Whether a tally of so many ballots is below a minimum. An empty tally reveals no vote. */
export function revealsVotes(ballots: number, least: number): boolean {
  return ballots > 0 && ballots < least
}
