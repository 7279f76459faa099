/** The changes that registrars make to a published election, and the state that they leave. */

/** A change of plans. Credentials are public ones. */
export type PlanChange = { readonly kind: 'cancel' } | TimeChange | VoterChange | Withdrawal

export type TimeChange =
  /** Opens an election that opens by hand. */
  | { readonly kind: 'open' }
  /** Closes the election now. If its count is on hold, gives up the right to reopen it. */
  | { readonly kind: 'close' }
  /** Moves the closing. If the count is on hold, this reopens the election. */
  | { readonly kind: 'move'; readonly from: number; readonly to: number }

export type VoterChange = Replacement | Addition | Removal

/** Revokes a credential and gives a spare of the same weight to its voter, or to the voter's proxy. */
export interface Replacement {
  readonly kind: 'replace' | 'proxy'
  readonly credential: Uint8Array
  readonly spare: Uint8Array
}

export interface Addition {
  readonly kind: 'add'
  readonly spare: Uint8Array
  /** A 32-byte tag of the person, which only holders of the register can compute. No tag is added twice. */
  readonly person: Uint8Array
}

export interface Removal {
  readonly kind: 'remove'
  readonly credential: Uint8Array
}

/** A candidate withdraws. All numbers count from 0, and the blank vote has none. */
export interface Withdrawal {
  readonly kind: 'withdraw'
  readonly question: number
  /** The answer, or the list in a question with lists. */
  readonly answer: number
  /** The candidate on that list. Without it, the whole list withdraws. */
  readonly candidate?: number
}

/** The statement that each registrar signs. Signatures add up only if all three fields are the same. */
export interface ChangeRequest {
  readonly change: PlanChange
  /** The public reason, in one line. */
  readonly reason: string
  /** The block time from which the signatures are void, so that no registrar can save them for later. */
  readonly expiresAt: number
}

export interface PendingChange {
  readonly request: ChangeRequest
  /** The registrars that have signed, by their index in the draft. The first one made the request. */
  readonly signers: readonly number[]
  /** Those of the signers that have taken their signature back, or whose signature became void. */
  readonly retracted: readonly number[]
}

export interface MadeChange {
  readonly request: ChangeRequest
  /** The registrars whose signatures made the change. Empty if the administrator withdrew the draft. */
  readonly signers: readonly number[]
  readonly time: number
  /** Number of ballots that had been cast before the change. */
  readonly ballots: number
  /** The weight of the voter that the change is about; 0 for other changes. */
  readonly weight: bigint
  /** Whether the change took a ballot out of the tally. */
  readonly hadBallot: boolean
}

/** The times of two successive blocks between which the network stood still. */
export interface Standstill {
  readonly from: number
  readonly to: number
}

/** The public history of an election's changes. */
export interface Changes {
  readonly made: readonly MadeChange[]
  /** Requests that lack signatures. Some may have expired: use `openRequests`. */
  readonly pending: readonly PendingChange[]
  /** Number of each registrar's signatures under requests, including retractions, but no strikes. */
  readonly acts: readonly number[]
  /** For each registrar, the hash of the spares and any fingerprint in its last roll signature, or zeros. */
  readonly signedSpares: readonly Uint8Array[]
  /** The indexes on the roll of the spares that are not given out, ascending. */
  readonly unusedSpares: readonly number[]
  /** The part of `paper.leftOut` that was cast with revoked credentials, and so not by voters on paper. */
  readonly leftOut: number
  /** The standstills during the voting. If there were more than MAX_STANDSTILLS, the longest ones. */
  readonly standstills: readonly Standstill[]
  readonly unlistedStandstills: number
}

/** How an election now differs from its draft and roll. It is small, so summaries of elections include it. */
export interface Course {
  /** Set while an election that opens by hand has not been opened. */
  readonly awaitsOpening?: true
  readonly openedAt?: number
  readonly closesAt?: number
  /** The time until which the last standstill lets registrars reopen the election. */
  readonly reopenUntil?: number
  /**
   * Set while the election is `closed`, or `on-hold` before protocol version 5: ballots are refused, but the
   * phase is still `open`. The count begins by this time unless plans change again.
   */
  readonly heldUntil?: number
  /** The people who may vote: the roll without unused spares and revoked credentials. */
  readonly eligible?: { readonly voters: number; readonly totalWeight: bigint }
  /** The time of the cancellation. The phase is then `abandoned`. */
  readonly cancelledAt?: number
  /** The uuid of the corrected copy. It is set when registrars accept the copy's roll. */
  readonly successor?: string
}
