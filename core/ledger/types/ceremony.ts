/** The state of a key ceremony. */

/** The step that is in progress, or `done` once all steps are complete. */
export type CeremonyStep = 'certificates' | 'commitments' | 'dealings' | 'keys' | 'done'

/**
 * The kinds of fault in a key ceremony.
 * - `no-...`: a member stayed silent.
 * - `bad-share`, `false-complaint`: a complaint proved that the dealer or the accuser, respectively, cheated.
 * - `late-...`: a mandatory trustee was so late that no time remained for the later steps.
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
   * For a fault that a complaint revealed: the other trustee involved (the accuser or the accused dealer), as
   * an index into `allTrustees`.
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
 * The immutable state of the ceremony that generates an election's key. The election's record contains the
 * SSZ root of this state.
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
  /**
   * What each mandatory trustee has published, in the order of the draft. These trustees cannot be left out.
   */
  readonly mandatory: readonly MandatoryPart[]
}
