/** The state of an election's votes on paper. */
import type { Counts } from '../../election/index.ts'

export interface PaperTotals {
  /** Number of ballots in the box, including invalid ones. */
  readonly ballots: number
  /** By question and choice, as in the election's result. */
  readonly counts: Counts
}

export interface Paper {
  /**
   * SSZ root of the list of the registrars that have struck off each voter, by place on the roll: bit n is
   * registrar n of the draft.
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
  /** Number of voters struck off whose ballot had counted until then. */
  readonly withdrawn: number
  /**
   * Number of ballots that the closing removed from the board because their voters are struck off, including
   * replaced ballots.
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
   * The number of each registrar's latest statement at that moment, or 0. Only later statements can replace
   * the totals.
   */
  readonly numbers: readonly number[]
}
