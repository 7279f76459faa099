/** The state of an election's mixnet. */
import type { Counts } from '../../election/types.ts'

/** A trustee's fault in the mixnet: the trustee missed its turn, or it published an invalid proof. */
export type MixingFaultKind = 'silent' | 'false-shuffle' | 'false-decryption'

/**
 * The state of the shuffles in an election with rankings or grades; see mixing.ts. Trustees are identified by
 * their Belenios owner numbers (trustees.ts).
 */
export interface Mixing {
  /**
   * SSZ root of a list with one hash for each index on the roll: the SHA-256 of the voter's encrypted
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
  /** Hash chain over the parts so far; see `extendPartsHash` in mixing.ts. */
  readonly digest: Uint8Array
}

/** The state of a count that validators review outside of blocks; see review.ts. */
export interface Review {
  /** Work whose pieces are not all on the chain yet. */
  readonly arriving: readonly ReviewedWork[]
  /** Work that waits for the validators' findings, the oldest first. */
  readonly waiting: readonly ReviewedWork[]
  /** The encrypted tally, the shuffles, the decryptions and the result, in the order of the board. */
  readonly accepted: readonly ReviewedWork[]
  /** The findings about the first waiting work. `outcome` is the root of a {@link WorkOutcome}, or zeros. */
  readonly findings: readonly {
    readonly validator: Uint8Array
    readonly subject: Uint8Array
    readonly outcome: Uint8Array
  }[]
  /** Each trustee's announcements of shuffles, or later of decryptions; see attempts.ts. */
  readonly attempts: readonly {
    readonly owner: number
    readonly times: number
    /** Block time at which the trustee's pause ends; 0 if it has none. */
    readonly pausedUntil: number
  }[]
  /** Like `Mixing.votes`, but not part of the encoded record. A client adds them from the result's pieces. */
  readonly votes?: Uint8Array
}

export interface ReviewedWork {
  readonly kind: 'tally' | 'shuffle' | 'decryption' | 'result'
  /** The trustee's owner number and its step (steps.ts). Both are 0 for the tally and the result. */
  readonly owner: number
  readonly step: number
  /** The ids of the `mixingPiece` transactions, and the indexes of those that are not final yet. */
  readonly pieces: readonly Uint8Array[]
  readonly missing: readonly number[]
  /** The fields of the `mixingPart` with which the trustee announced the work. */
  readonly announced?: {
    readonly hash: Uint8Array
    readonly signature: Uint8Array
    readonly factorProof?: Uint8Array
  }
  readonly outcome?: WorkOutcome
}

/** What a validator computes from valid work. */
export interface WorkOutcome {
  /** SHA-256 and size of the work's JSON file in the Belenios archive. */
  readonly hash: Uint8Array
  readonly length: number
  /** The result's counts, and the ids of the pieces of its votes. Both are empty for other work. */
  readonly counts: Counts
  readonly pieces: readonly Uint8Array[]
}
