/** The state of an election's votes on paper. */
import type { Counts } from '../../election/index.ts'

export interface PaperTotals {
  /** Number of ballots in the box, including invalid ones. */
  readonly ballots: number
  /** The number of paper votes by question and answer, arranged like the election's result. */
  readonly counts: Counts
}

export interface Paper {
  /**
   * SSZ root of a list with a bit mask for each place on the roll. Bit n is set if registrar n of the draft
   * has struck off the voter.
   */
  readonly strikesRoot: Uint8Array
  /** Number of lists of voters that each registrar has submitted, in the order of the draft. */
  readonly lists: readonly number[]
  /**
   * `named` counts the voters that at least one registrar has listed. `struck` counts those that enough
   * registrars have listed; only these are struck off.
   */
  readonly named: number
  readonly struck: number
  /** Number of voters whose ballot was subtracted from the tally because they were struck off. */
  readonly withdrawn: number
  /**
   * Number of ballots removed from the board at the closing because their voters are struck off. Includes
   * ballots that these voters had replaced.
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
   * The number of each registrar's latest statement at the time of the agreement, or 0. Only later statements
   * can replace the agreed totals.
   */
  readonly numbers: readonly number[]
}
