/** How an election of protocol version 5 comes to its end. */
import type { BoardHead } from '../../election/types.ts'
import type { Cause } from '../reasons.ts'
import type { Withdrawal } from './changes.ts'
import type { SealedBallots } from './paper.ts'
import type { Lot } from './requests.ts'

/** Why the count of a closed election has not begun. */
export type CountAwaits =
  /** Another member of its poll or series can still get ballots. */
  | 'voting'
  /** Fewer ballots count than the draft's minimum. At the deadline they are sealed, or the count fails. */
  | 'ballots'
  /** The draft asks for the registrars' release. */
  | 'release'
  /** A strike lacks signatures, or a copy lacks strikes of its original. */
  | 'strikes'
  /** Another request lacks signatures. */
  | 'request'
  /** The network stood still, and the registrars get time to react. */
  | 'standstill'
  /** Another member was just cancelled, and may get a copy. */
  | 'copy'
  /** This election is ready, but another member is not. */
  | 'others'

/** An act that registrars made: when, and with the signatures of which seats. */
export interface MadeAct {
  readonly time: number
  readonly signers: readonly number[]
}

export interface MadeUnstrike extends MadeAct {
  /** The `requestId` of the request, which names the voters and the reason. */
  readonly id: Uint8Array
}

export interface Declaration extends MadeAct {
  readonly lots: readonly Lot[]
  /** A public remark, such as an explanation of the paper ballots. May be empty. */
  readonly reason: string
}

/** This part of a record is small, so summaries of elections include it. */
export interface Ending {
  /** The number of electorates, if the election is one of a completely drafted poll, or its accepted copy. */
  readonly electorates?: number
  /** Counts the acts that void a release. A release names it. */
  readonly revision: number
  /** Set while the election is closed. `latestCountStartOf` then gives its deadline. */
  readonly awaits?: CountAwaits
  /** The time until which the count waits because of a standstill. */
  readonly calmAt?: number
  /** Dropped when `revision` changes, or when another member is cancelled. */
  readonly release?: MadeAct
  /** Set when the count begins. `failsAt` moves if the network stalls. */
  readonly count?: { readonly begunAt: number; readonly failsAt: number }
  /**
   * The number of strikes that were missing when the deadline began the count. Their voters may count twice.
   */
  readonly unfinishedStrikes?: number
  /** The act that made the present paper totals. */
  readonly totals?: MadeAct
  readonly declaration?: Declaration
  /** The phase in which the count failed. `open` means that it never began. */
  readonly failedIn?: 'open' | 'sorting' | 'decrypting'
  /** Why the election has no result. */
  readonly cause?: Cause
  /** The withdrawals of a poll that the copy of an electorate has taken over. */
  readonly withdrawals?: readonly Withdrawal[]
}

/** The figures from which a verdict learns how many votes are uncertain. Summaries include them. */
export interface Reconciliation {
  /** The total weight of the struck-off voters, and of the struck-off tickets that have no credential. */
  readonly struckWeight: bigint
  /** Set if only a release begins the count: by the provision `reconcile`, or in a copy with earlier paper voters. */
  readonly hasNoDeadline?: true
  /** Set if the declaration accepts the uncertain ballots. */
  readonly isAccepted?: true
  /** The voters' last online ballots, if the count leaves them out because they are too few. */
  readonly sealed?: SealedBallots
}

/** What the registrars have accepted, and what is sealed; see record/secrecy.ts. */
export interface Secrecy {
  /** The seats whose last signature under a roll accepts disclosures. */
  readonly acceptingSeats: readonly number[]
  readonly isAcceptedWithRoll?: true
  /** Set by a later acceptance: the number of paper ballots that it covers, beside all online ballots. */
  readonly acceptedPaper?: number
  /** The paper ballots that the agreed totals leave out. */
  readonly sealedPaper?: SealedBallots
  /** The tally and the board of the sealed online ballots, from which their count can begin. */
  readonly sealedCount?: { readonly tally: Uint8Array; readonly board: BoardHead }
  /** The time of the result that left out sealed online ballots. It stays if they are opened. */
  readonly emptyResultAt?: number
  /** The last release that opened sealed ballots after the count. */
  readonly opened?: MadeAct
}
