/** How an election's ballots, rolls and files end, from protocol version 7 on. disposal/disposal.ts has the rules. */

/** The SHA-256 of the saved dossier that a signer has just verified, or the statement that it keeps none. */
export type DossierEvidence = Uint8Array | 'none'

/** Schedules the disposal of an election group. */
export interface DisposalAct {
  readonly kind: 'dispose'
  /** The `disposalFigures` of the record that the signer has seen. */
  readonly figures: Uint8Array
  /** Each signature needs its own. It is no part of the request's id, and a waiting request lacks it. */
  readonly evidence?: DossierEvidence
}

/** One registrar's signature under a request to dispose. */
export interface DisposalSignature {
  /** The `requestId` of the request. */
  readonly request: Uint8Array
  readonly registrar: Uint8Array
  readonly time: number
  readonly evidence: DossierEvidence
}

/** An act `dispose` that was made. */
export interface DisposalSchedule {
  readonly time: number
  readonly reason: string
  /** An exchange and the original of a copy have the signatures of the member that they go with. */
  readonly signatures: readonly DisposalSignature[]
  /** The earliest time at which it takes effect. An outage moves it. */
  readonly dueAt: number
}

export type HolderOffice = 'registrar' | 'administrator' | 'validator'

/** Forbids a disposal until it is lifted. */
export interface DisposalHold {
  readonly holder: Uint8Array
  readonly office: HolderOffice
  readonly reason: string
  readonly time: number
  /** The disposal that was scheduled when this hold was placed. */
  readonly stopped?: DisposalSchedule
  readonly lifted?: { readonly time: number; readonly by: 'holder' | 'validators'; readonly reason: string }
}

export interface Disposal {
  /** The signatures under requests that wait. Some may be retracted or expired: use `listDisposalSignatures`. */
  readonly signatures: readonly DisposalSignature[]
  /** All holds so far, the oldest first. */
  readonly holds: readonly DisposalHold[]
  /** Present from the act on, also after it has taken effect. A hold takes it away. */
  readonly scheduled?: DisposalSchedule
  /** The time of the block in which it took effect. */
  readonly doneAt?: number
}
