/** The state of an election's mixnet. */

/** A trustee's fault in the mixnet: the trustee missed its turn, or it published an invalid proof. */
export type MixingFaultKind = 'silent' | 'false-shuffle' | 'false-decryption'

/**
 * The state of the shuffles in an election with rankings or grades; see mixing.ts. Trustees are identified by
 * their Belenios owner numbers (trustees.ts).
 */
export interface Mixing {
  /**
   * SSZ root of a list with one hash for each place on the roll: the SHA-256 of the voter's encrypted
   * rankings and grades, or zeros if the voter has no ballot.
   */
  readonly numbersRoot: Uint8Array
  /**
   * Owner number of the trustee that shuffles next. It is 0 before the election closes, and again once enough
   * trustees have shuffled.
   */
  readonly turn: number
  /** Block time at which the current trustee's turn to shuffle ends; 0 if `turn` is 0. */
  readonly deadline: number
  /** The accepted shuffles, in order. */
  readonly shuffles: readonly AcceptedShuffle[]
  readonly faults: readonly {
    readonly owner: number
    readonly kind: MixingFaultKind
    readonly times: number
  }[]
  /** Incomplete shuffles and decryptions, by trustee. */
  readonly publications: readonly Publication[]
  /**
   * The decrypted votes, once there is a result. They are grouped by question. Within a question, the ballots
   * are in the order of the last shuffle, and each ballot has one byte for each answer.
   */
  readonly votes?: Uint8Array
}

export interface AcceptedShuffle {
  readonly owner: number
  /** SHA-256 of the shuffle in compact form. */
  readonly hash: Uint8Array
  /**
   * The trustee's signature on the shuffle's last part, which proves who made the shuffle (mixing-work.ts).
   */
  readonly signature: Uint8Array
}

/** The progress of a shuffle or decryption that is sent in several parts and is not complete yet. */
export interface Publication {
  readonly owner: number
  /** SHA-256 of the whole shuffle or decryption. */
  readonly hash: Uint8Array
  readonly parts: number
  /** Hash chain over the parts so far; see `nextDigest` in mixing.ts. */
  readonly digest: Uint8Array
}
