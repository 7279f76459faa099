/**
 * Says when the trustees decrypt only with their operators' permission: if the count is a disclosure that the
 * registrars have not accepted. From protocol version 7 on, the ledger seals such ballots, so only a faulty quorum
 * brings them before a trustee. Before that version, the ledger does not read the registrars' acceptance.
 */
import { equalVoters, weightGroups } from '../../election/voters/secrecy.ts'
import { applies } from '../protocol-version.ts'
import { madeChanges } from '../record/course.ts'
import {
  countsEveryBallot,
  isDisclosureReason,
  isOnlineCountAccepted,
  mustStaySealed,
} from '../record/secrecy.ts'
import type { ElectionRecord } from '../types.ts'

/** What decides, beside its record, whether a tally is a disclosure. */
export interface WeightFacts {
  /** The weights of the ballots that count; none if all voters have one weight. */
  readonly weights: readonly number[]
  /** The reason of the release, which the record does not keep. */
  readonly releaseReason: string | undefined
}

/** Whether the record alone leaves it open that the trustees hold its count. */
export function mayHoldCount(record: ElectionRecord): boolean {
  const last = madeChanges(record).findLast(({ request }) => ['close', 'move'].includes(request.change.kind))
  const isAcceptedAtClosing = last?.request.change.kind === 'close' && isDisclosureReason(last.request.reason)
  if (isAcceptedAtClosing || isOnlineCountAccepted(record) || record.voted === 0) return false
  const hasWeights = record.roll?.isWeighted === true && !countsEveryBallot(record)
  return hasWeights || mustStaySealed(record, equalVoters(record.voted))
}

/** Whether an honest network may leave this count to the trustees' operators. */
export function mayNeedOperators(record: ElectionRecord): boolean {
  return !applies('secrecy', record) && mayHoldCount(record)
}

/** Whether the count of the online ballots with these weights is a disclosure that is not accepted. */
export function isCountHeld(record: ElectionRecord, { weights, releaseReason }: WeightFacts): boolean {
  const voters = weights.length > 0 ? weightGroups(weights) : equalVoters(record.voted)
  return mayHoldCount(record) && !isDisclosureReason(releaseReason) && mustStaySealed(record, voters)
}

/** Whether a tally of so many ballots is below a minimum. An empty tally reveals no vote. */
export function revealsVotes(ballots: number, least: number): boolean {
  return ballots > 0 && ballots < least
}
