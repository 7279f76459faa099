/**
 * Says when the trustees decrypt only with their operators' permission: if the ballots are too few, or if their
 * weights would show a vote and the registrars have not accepted that. The trustees enforce these rules. Plans
 * and status texts announce them.
 *
 * The ledger checks `leastVoters` only when it brings the closing forward. Without this rule, registrars could
 * close early, and then remove ballots until the result shows how the remaining voters voted.
 */
import { weightsEndangerVotes } from '../../core/election/index.ts'
import {
  closingOf,
  type ElectionRecord,
  madeChanges,
  provisionsOf,
  type WithCompanion,
} from '../../core/ledger/index.ts'

/** Begins the reason of a request whose signers accept that its figures can show a vote. */
export const DISCLOSURE_ACCEPTED = 'Disclosure accepted: '

/** What decides whether the weights of a tally hold up its decryption. */
export interface WeightFacts {
  /** The weights of the ballots that count. */
  readonly weights: readonly number[]
  /** The reason of the release, which the record does not keep. */
  readonly releaseReason: string | undefined
}

/** Whether a request's reason accepts a disclosure. */
export function isDisclosureReason(reason = ''): boolean {
  return reason.startsWith(DISCLOSURE_ACCEPTED)
}

/** Whether the figures of an election must not show a vote. A draft that lets a lone ballot be counted waives that. */
export function guardsSecrecy(election: WithCompanion): boolean {
  return provisionsOf(election).leastBallots !== undefined
}

/** Whether the record alone leaves it open that the weights hold up the decryption. */
export function mayHoldForWeights(record: ElectionRecord): boolean {
  const last = madeChanges(record).findLast(({ request }) => ['close', 'move'].includes(request.change.kind))
  const isAccepted = last?.request.change.kind === 'close' && isDisclosureReason(last.request.reason)
  return guardsSecrecy(record) && record.roll?.isWeighted === true && !isAccepted
}

/** Whether the result could show a voter by weight, and the registrars have not accepted that. */
export function isHeldForWeights(record: ElectionRecord, { weights, releaseReason }: WeightFacts): boolean {
  return mayHoldForWeights(record) && !isDisclosureReason(releaseReason) && weightsEndangerVotes(weights)
}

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
