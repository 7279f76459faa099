/** The state of an election's mixnet. */

/** A trustee's fault in the mixnet: it published nothing in its turn, or a proof that does not verify. */
export type MixingFaultKind = 'silent' | 'false-shuffle' | 'false-decryption'

/**
 * The mixnet of an election with rankings or grades, from its opening on; see mixing.ts. Trustees are named
 * by their owner numbers.
 */
export interface Mixing {
  /**
   * SSZ root of a list with one hash for each place on the roll: the SHA-256 of the voter's encrypted
   * rankings and grades, or zeros if the voter has no ballot.
   */
  readonly numbersRoot: Uint8Array
  /** The trustee that has to shuffle next; 0 before the closing, and once enough trustees have shuffled. */
  readonly turn: number
  /** Block time at which the turn ends; 0 without a turn. */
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
   * The decrypted votes, once there is a result: a byte for each answer of each ballot, question by question,
   * in the order of the last shuffle.
   */
  readonly votes?: Uint8Array
}

export interface AcceptedShuffle {
  readonly owner: number
  /** SHA-256 of the compact form. */
  readonly hash: Uint8Array
  /**
   * The trustee's signature on the shuffle's last part, which proves who made the shuffle (mixing-work.ts).
   */
  readonly signature: Uint8Array
}

/** The first parts of a shuffle or a decryption that is too large for one transaction. */
export interface Publication {
  readonly owner: number
  /** SHA-256 of the whole shuffle or decryption. */
  readonly hash: Uint8Array
  readonly parts: number
  /** Hash chain over the parts so far; see `nextDigest` in mixing.ts. */
  readonly digest: Uint8Array
}
