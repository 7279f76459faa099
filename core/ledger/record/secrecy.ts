/**
 * Applies the rule of secrecy (`core/election/voters/secrecy.ts`) to an election's record. From protocol version
 * 7 on, the ledger enforces it:
 *
 *   S1  Online ballots whose count would be a disclosure stay sealed, unless that is accepted.
 *   S2  A draft without `leastBallots` accepts all disclosures, and so does a roll whose signers all say so.
 *   S3  A `release` or `close` with an accepting reason accepts the count of the online ballots, and
 *       of the paper ballots that are known by then. It opens sealed ballots until the declaration.
 *
 * Remaining risks (docs/security/risks.md):
 * - Enough registrars can strike off all voters but one, and then accept the disclosure. They do so in public.
 */
import { isDisclosure, type WeightGroup } from '../../election/voters/secrecy.ts'
import { MAX_TOTALS_MS } from '../limits.ts'
import type { ElectionRecord } from '../types.ts'
import type { WithCompanion } from './companion.ts'
import { closingOf, countFullySignedStrikes, provisionsOf } from './course.ts'
import { statusOf } from './status.ts'

/** Begins the reason of a request whose signers accept a disclosure. */
export const DISCLOSURE_ACCEPTED = 'Disclosure accepted: '

/** Whether a request's reason accepts a disclosure. */
export function isDisclosureReason(reason = ''): boolean {
  return reason.startsWith(DISCLOSURE_ACCEPTED)
}

/** Whether the draft or the roll has accepted all disclosures [S2]. Voters must be told so. */
export function countsEveryBallot(election: WithCompanion & Pick<ElectionRecord, 'secrecy'>): boolean {
  return provisionsOf(election).leastBallots === undefined || election.secrecy?.isAcceptedWithRoll === true
}

/** Whether the registrars have accepted the count of the online ballots, with the roll or later. */
export function isOnlineCountAccepted({ secrecy }: Pick<ElectionRecord, 'secrecy'>): boolean {
  return secrecy?.isAcceptedWithRoll === true || secrecy?.acceptedPaper !== undefined
}

/** Whether an election is one of several districts of a poll. */
export function isDistrict({ ending }: Pick<ElectionRecord, 'ending'>): boolean {
  return (ending?.electorates ?? 0) > 1
}

/**
 * Returns the fewest online ballots of a whole result. `leastVoters` also holds after an early closing, because
 * registrars could otherwise close early, and then remove ballots.
 */
export function leastToDecrypt(record: ElectionRecord): number {
  if (isOnlineCountAccepted(record)) return 0
  const { leastBallots = 0, closing } = provisionsOf(record)
  const isShortened = closingOf(record) < record.draft.closesAt || record.course?.openedAt !== undefined
  return Math.max(leastBallots, isShortened ? (closing?.leastVoters ?? 0) : 0)
}

/** Whether the count of the online ballots of these voters is a disclosure that is not accepted [S1]. */
export function mustStaySealed(record: ElectionRecord, voters: readonly WeightGroup[]): boolean {
  if (record.voted === 0 || isOnlineCountAccepted(record)) return false
  if (record.voted < leastToDecrypt(record)) return true
  return !countsEveryBallot(record) && isDisclosure(voters, !isDistrict(record) && !hasPaperBallots(record))
}

/** Whether paper ballots add to the result. Totals that come after the count's start do not change the answer. */
function hasPaperBallots(record: ElectionRecord): boolean {
  if (countFullySignedStrikes(record) > 0) return true
  const { totals, count } = record.ending ?? {}
  if (totals === undefined) return provisionsOf(record).paper === true
  return totals.time < (count?.begunAt ?? Number.POSITIVE_INFINITY) && countKnownPaper(record) > 0
}

/** Counts the paper ballots that the agreed totals know of, with the sealed ones. */
export function countKnownPaper({ safeguards, secrecy }: ElectionRecord): number {
  return (safeguards?.agreement?.totals.ballots ?? 0) + (secrecy?.sealedPaper?.ballots ?? 0)
}

/** Whether a provisional result leaves out sealed online ballots that the registrars can open at `time` [S3]. */
export function canOpenOnlineBallots(record: ElectionRecord, time: number): boolean {
  return record.secrecy?.sealedCount !== undefined && isResultOpen(record, time)
}

/** Whether a provisional result leaves out sealed ballots, online or on paper, that can be counted at `time`. */
export function canOpenSealedBallots(record: ElectionRecord, time: number): boolean {
  const { sealedCount, sealedPaper } = record.secrecy ?? {}
  return (sealedCount ?? sealedPaper) !== undefined && isResultOpen(record, time)
}

function isResultOpen(record: ElectionRecord, time: number): boolean {
  return statusOf(record) === 'tallied' && time < (record.ending?.count?.begunAt ?? 0) + MAX_TOTALS_MS
}
