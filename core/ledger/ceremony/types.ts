/** The state of a key ceremony. */

/** The step that the ceremony waits for; `done` if nothing is missing any more. */
export type CeremonyStep = 'certificates' | 'commitments' | 'dealings' | 'keys' | 'done'

/**
 * The kinds of fault in a key ceremony. `no-...`: a member stayed silent. `bad-share`, `false-complaint`: a
 * complaint convicted a member. `late-...`: a mandatory trustee was so late that no time remained for the
 * later steps.
 */
export type CeremonyFaultKind =
  | 'no-certificate'
  | 'no-commitment'
  | 'no-dealing'
  | 'no-key'
  | 'bad-share'
  | 'false-complaint'
  | 'late-commitment'
  | 'late-key'

export interface CeremonyFault {
  readonly place: number
  readonly attempt: number
  readonly kind: CeremonyFaultKind
  /**
   * After a complaint: the place of the other trustee involved, that is, the accuser or the accused dealer.
   */
  readonly other?: number
}

export interface CeremonyMember {
  readonly place: number
  readonly certificate?: Uint8Array
  readonly commitment?: Uint8Array
  readonly dealing?: {
    /** The member's public polynomial, encoded by `encodePublicPolynomial`. */
    readonly polynomial: Uint8Array
    /** SSZ root of the encrypted shares' SHA-256 hashes, in the order of the members. */
    readonly sharesRoot: Uint8Array
    /** Id of the transaction that contains the shares themselves. */
    readonly transaction: Uint8Array
  }
  readonly key?: Uint8Array
}

export interface MandatoryPart {
  readonly commitment?: Uint8Array
  /** The trustee's public key with its proof, encoded by `encodeTrusteeKey`. */
  readonly key?: Uint8Array
}

/**
 * The immutable state of the ceremony that makes an election's key. The election's record contains its root.
 */
export interface Ceremony {
  /** The number of the attempt, from 1. A new attempt begins each time the ceremony leaves out a trustee. */
  readonly attempt: number
  readonly step: CeremonyStep
  /**
   * Block time by which the step must be complete; 0 if `step` is `done`. Members that miss the deadline are
   * left out.
   */
  readonly deadline: number
  /**
   * The members of this attempt, in the order of the draft. A member's Belenios index is its position in this
   * list, from 1.
   */
  readonly members: readonly CeremonyMember[]
  /** The trustees that were left out, with the reason, oldest first. */
  readonly faults: readonly CeremonyFault[]
  /** The publications of the draft's mandatory trustees, by place. These trustees cannot be left out. */
  readonly mandatory: readonly MandatoryPart[]
}
