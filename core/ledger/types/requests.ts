/** The acts that several registrars sign from protocol version 5 on, and the state of their requests. */
import type { PlanChange } from './changes.ts'
import type { DisposalAct } from './disposal.ts'
import type { PaperTotals } from './paper.ts'

/** An act of an election's registrars. */
export type Act = WholeAct | Strike | RollAct

/** An act that is made as a whole, once enough registrars have signed one request for it. */
export type WholeAct =
  | PlanChange
  | TotalsAct
  | HiddenTotalsAct
  | CountRelease
  | DeclarationAct
  | SuccessionAct
  | Unstrike
  | DisposalAct

/** Strikes off voters who voted on paper. The signatures add up for each voter, whichever list has them. */
export interface Strike {
  /** `ticketStrike` names voters by their tickets, and `strike` by their credentials. */
  readonly kind: 'strike' | 'ticketStrike'
  /** Strictly ascending, like a roll. */
  readonly voters: readonly Uint8Array[]
  /** Counts the signer's retractions and all acts `unstrike` so far, so that no old list works again. */
  readonly step: number
}

/** Takes back strikes that are made. */
export interface Unstrike {
  readonly kind: 'unstrike'
  /** Credentials. Any of a voter's credentials names that voter. */
  readonly voters: readonly Uint8Array[]
  readonly tickets: readonly Uint8Array[]
  /** The length of the record's `unstrikes` at the first signature. */
  readonly step: number
}

/** The signature under a roll. `rollSignature` gives it, and a request can only retract it. */
export interface RollAct {
  readonly kind: 'roll'
  /** The step that the signer's next `rollSignature` would name. */
  readonly step: number
}

export interface TotalsAct {
  readonly kind: 'totals'
  readonly totals: PaperTotals
  /** From protocol version 7 on, only the signature that makes the act has totals. This ties them to its request. */
  readonly opening?: { readonly salt: Uint8Array; readonly envelopeHash: Uint8Array }
}

/** Paper totals that too few registrars have signed, from protocol version 7 on. */
export interface HiddenTotalsAct {
  readonly kind: 'totals'
  readonly totals?: undefined
  /** The salted hash of the totals. */
  readonly hash: Uint8Array
  /** The totals, encrypted for the registrars. The ledger does not read it. */
  readonly envelope: Uint8Array
}

/** Lets the count of a closed election begin. */
export interface CountRelease {
  readonly kind: 'release'
  /** The `releaseFigures` of the record that the signer has seen. */
  readonly figures: Uint8Array
}

/** Makes a result final. */
export interface DeclarationAct {
  readonly kind: 'declare'
  /** The `resultFigures` of the record that the signer has seen. */
  readonly figures: Uint8Array
  /** Ascending by question. */
  readonly lots: readonly Lot[]
  /** The result shall stand although some ballots are uncertain. Needs a reason and protocol version 6. */
  readonly acceptsDifference?: true
}

/** A lot that was drawn for a tie which the election's rules leave open. All numbers count from 0. */
export interface Lot {
  readonly question: number
  /** The tied answers or lists, in the order in which they win. */
  readonly order: readonly number[]
}

export type ElectionOffice = 'administrator' | 'registrar' | 'trustee'

/** Gives the seat of a key that the validators have removed to another key. */
export interface SuccessionAct {
  readonly kind: 'succeed'
  readonly office: ElectionOffice
  readonly leaving: Uint8Array
  readonly joining: Uint8Array
}

export interface Succession extends Omit<SuccessionAct, 'kind'> {
  /** The name under which the network knows the successor. */
  readonly name: string
  readonly time: number
  /** The seats of the registrars that agreed. A seat is an index in the draft's list of registrars. */
  readonly signers: readonly number[]
}

/** The statement that each registrar signs. Signatures add up only if all of it is the same. */
export interface Request {
  /** One kind of act for members of one poll or series, ascending by uuid. It is made in all or in none. */
  readonly parts: readonly RequestPart[]
  /** The public reason, in one line. `needsPublicReason` says which acts need one. */
  readonly reason: string
  /** The block time from which the signatures are void, so that no registrar can save them for later. */
  readonly expiresAt: number
}

export interface RequestPart {
  readonly uuid: string
  readonly act: Act
}

/** One election's part of a request that lacks signatures, here or in another election. */
export interface WaitingRequest {
  /** The `requestId` of the whole request. */
  readonly id: Uint8Array
  readonly act: WholeAct
  readonly reason: string
  readonly expiresAt: number
  /** The number of elections that the request names. */
  readonly elections: number
  /** The key that signed first. It may have its seat in another member of the poll. */
  readonly asker: Uint8Array
  /** The seats that have signed, in order. */
  readonly signers: readonly number[]
  /** Those of the signers that have taken their signature back, or whose signature became void. */
  readonly retracted: readonly number[]
}

/** The signatures under the strike of one voter, while they are too few. */
export interface WaitingStrike {
  /** Bit n is set if seat n has signed. */
  readonly seats: number
  readonly lapsesAt: number
  /** The number of successions at the last signature. A later one voids the signature of its seat. */
  readonly successions: number
}

export interface Requests {
  /** Some may have expired or become impossible: use `waitingRequestsOf`. */
  readonly waiting: readonly WaitingRequest[]
  /** The requests that were made or given up. They stay until they expire, so that none is used twice. */
  readonly spent: readonly { readonly id: Uint8Array; readonly expiresAt: number }[]
  /**
   * The number of voters whose strike lacks signatures, ascending by the time of its lapse, or 0 after it.
   */
  readonly strikes: readonly { readonly lapsesAt: number; readonly voters: number }[]
  /** For each seat, the `step` that its next strike must name. */
  readonly strikeSteps: readonly number[]
  readonly successions: readonly Succession[]
}
