/** Collects the figures that registrars compare with their own lists before they release a count. */

import { present } from '../../core/base/present.ts'
import { equalVoters } from '../../core/election/voters/secrecy.ts'
import { agreedTotals, lacksRequiredPaperTotals } from '../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import {
  eligibleOf,
  latestCountStartOf,
  provisionsOf,
  votersOnPaper,
} from '../../core/ledger/record/course.ts'
import { findBallotShortage, findFatalBallotShortage } from '../../core/ledger/record/preconditions.ts'
import { countKnownPaper, mustStaySealed } from '../../core/ledger/record/secrecy.ts'
import { awaitsCount } from '../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../core/ledger/tickets/tickets.ts'
import type { CountAwaits, ElectionRecord } from '../../core/ledger/types.ts'

export interface ReconciliationFigures {
  /** The people who may vote; missing until the roll is accepted. */
  readonly eligible?: number
  /** All electronic ballots that were cast. */
  readonly cast: number
  /** The ballots that count: the last one of each voter who is neither struck off nor has a revoked code. */
  readonly counting: number
  /** The draft's minimum of `counting`, if it has one. */
  readonly leastBallots?: number
  /** The ballots of a closed election that are fewer than the minimum, and that its count would seal. */
  readonly toBeSealed?: number
  /** The ballots that would count, but stay sealed because they are too few. */
  readonly sealed?: number
  /** The voters who are struck off, including `waitingTickets`. */
  readonly struckOff: number
  /**
   * The struck-off voters whose tickets the trustees have yet to decrypt. Their ballots are still `counting`.
   */
  readonly waitingTickets: number
  /** The voters whose strike lacks signatures. */
  readonly halfSigned: number
  /** The number of strikes that were missing when the deadline began the count. */
  readonly cutOffStrikes: number
  /** The number of paper ballots with any sealed ones, once the registrars agree on it. */
  readonly paperBallots?: number
  /** Whether a declaration must wait for paper totals. */
  readonly lacksPaperTotals: boolean
  /** Why the count has not begun. Set while the election is `closed`. */
  readonly awaits?: CountAwaits
  /** The time at which the wait ends at the latest. Missing if only the release can end it. */
  readonly deadline?: number
  readonly isReleased: boolean
  readonly releasedAt?: number
}

/** Returns the reconciliation of an election in any status. */
export function reconciliationOf(record: ElectionRecord): ReconciliationFigures {
  const { ending, tickets } = record
  const { awaits, release, unfinishedStrikes: cutOffStrikes = 0 } = ending ?? {}

  const waitingTickets = tickets?.waiting ?? 0

  // The record does not show the weights, so a plan may find further ballots to seal.
  const isFew = applies('secrecy', record)
    ? mustStaySealed(record, equalVoters(record.voted))
    : findBallotShortage(record) !== undefined
  const staysUndecrypted = awaitsCount(record) && isFew && findFatalBallotShortage(record) === undefined

  return present({
    eligible: eligibleOf(record)?.voters,
    cast: record.ballots,
    counting: record.voted,
    leastBallots: provisionsOf(record).leastBallots,
    sealed: record.reconciliation?.sealed?.ballots,
    ...(staysUndecrypted && { toBeSealed: record.voted }),
    struckOff: votersOnPaper(record) + waitingTickets,
    waitingTickets,
    halfSigned: undecidedStrikes(record),
    cutOffStrikes,
    paperBallots: agreedTotals(record) && countKnownPaper(record),
    lacksPaperTotals: lacksRequiredPaperTotals(record),
    awaits,
    deadline: latestCountStartOf(record),
    isReleased: release !== undefined,
    releasedAt: release?.time,
  })
}
