/** The state of a key ceremony. */

/** The step that the ceremony waits for; `done` if nothing is missing any more. */
export type CeremonyStep = 'certificates' | 'commitments' | 'dealings' | 'keys' | 'done'

/**
 * A member was silent or convicted by a complaint, or a mandatory trustee was so late (`late-...`) that no
 * time remained for the other steps.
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
  /** The place of the other party to a complaint. */
  readonly other?: number
}

export interface CeremonyMember {
  readonly place: number
  readonly certificate?: Uint8Array
  readonly commitment?: Uint8Array
  readonly dealing?: {
    /** From `encodePublicPolynomial`. */
    readonly polynomial: Uint8Array
    /** SSZ root of the list of the SHA-256 of the encrypted shares, in the order of the members. */
    readonly sharesRoot: Uint8Array
    /** Id of the transaction that contains the shares themselves. */
    readonly transaction: Uint8Array
  }
  readonly key?: Uint8Array
}

export interface MandatoryPart {
  readonly commitment?: Uint8Array
  /** From `encodeTrusteeKey`. */
  readonly key?: Uint8Array
}

/**
 * The immutable state of the ceremony that makes an election's key. The election's record contains its root.
 */
export interface Ceremony {
  /** From 1. Each time the ceremony leaves out a trustee, a new attempt begins. */
  readonly attempt: number
  readonly step: CeremonyStep
  /**
   * Block time by which the step must be complete. Members whose part is missing then are left out. 0 if
   * `step` is `done`.
   */
  readonly deadline: number
  /** In the order of the draft. The Belenios index of a member is its number in this list, from 1. */
  readonly members: readonly CeremonyMember[]
  /** The trustees that were left out, with the reason, oldest first. */
  readonly faults: readonly CeremonyFault[]
  /** By place: the draft's mandatory trustees, which cannot be left out. */
  readonly mandatory: readonly MandatoryPart[]
}
