/** The state of an election's votes on paper. */
import type { Counts } from '../../election/types.ts'

export interface SealedBallots {
  readonly ballots: number
  readonly weight: bigint
}

export interface PaperTotals {
  /** Number of paper ballots in the ballot box, including invalid ones. */
  readonly ballots: number
  /** The number of paper votes by question and answer, arranged like the election's result. */
  readonly counts: Counts
  /** Further figures that a verdict needs. Registrars can state them from protocol version 4 on. */
  readonly details?: PaperDetails
  /** Further ballots, which are left out because they are too few. Needs protocol version 7. */
  readonly sealed?: SealedBallots
}

export interface PaperDetails {
  /** The total weight of the paper ballots. It equals their number if voters have no weights. */
  readonly weight: bigint
  /** For each question, the total weight of the paper ballots that are invalid in that question. */
  readonly invalid: readonly bigint[]
  /**
   * For each ranked or graded question, the paper ballots that are not among the invalid ones. Other
   * questions have an empty row.
   */
  readonly numbers: readonly (readonly PaperPile[])[]
}

/** Equal paper ballots of a ranked or graded question. */
export interface PaperPile {
  /** The rank, grade or points of each answer; 0 for none. */
  readonly numbers: readonly number[]
  readonly count: number
}

export interface Paper {
  /**
   * SSZ root of a list with a bit mask for each index on the roll. Bit n is set if registrar n of the draft
   * has struck off the voter.
   */
  readonly strikesRoot: Uint8Array
  /**
   * Number of lists of voters to strike off that each registrar has submitted. Registrars are in the same
   * order as in the draft.
   */
  readonly lists: readonly number[]
  /**
   * `named` counts the voters that at least one registrar has listed. `struck` counts those that enough
   * registrars have listed; only these are struck off. From protocol version 5 on both are equal, and
   * `requests.strikes` counts the others.
   */
  readonly named: number
  readonly struck: number
  /** Number of ballots subtracted from the tally because their credential was struck off or revoked. */
  readonly withdrawn: number
  /**
   * Number of ballots that were removed from the board when the election closed, because their credentials
   * are struck off or revoked. This includes earlier ballots that were replaced by voting again.
   */
  readonly leftOut: number
  /** The latest totals from each registrar, in the order of the draft. */
  readonly totals: readonly {
    readonly registrar: number
    readonly number: number
    readonly totals: PaperTotals
  }[]
}

/** Paper totals on which enough registrars have agreed; see paper-totals.ts. */
export interface PaperAgreement {
  readonly totals: PaperTotals
  /**
   * For each registrar, the sequence number of its latest statement at the time of the agreement, or 0 if it
   * had made none. Only later statements can replace the agreed totals.
   */
  readonly numbers: readonly number[]
}
