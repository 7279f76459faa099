/** What the count of a participatory budget takes and gives. Amounts are in units of the currency, with two decimal places. */
import type { ProjectMarks } from '../budgets/marks.ts'
import type { SeatTie } from './ties.ts'

/** What was cast. If it has both totals and ballots, they are added. Equal Shares takes only ballots. */
export interface BudgetVotes {
  /** The votes or points of each project. */
  readonly votes?: readonly bigint[]
  /** Valid ballots, which are read once. A place gives the votes that the rule's `ballot.values` state. */
  readonly ballots?: Iterable<ProjectMarks>
  readonly withdrawn?: readonly number[]
  /** Tied projects, in the order in which they win. It decides a tie only if it names all projects of that tie. */
  readonly lot?: readonly number[] | undefined
}

export interface BudgetVerdict {
  readonly kind: 'budget'
  /** `tied` if an open tie stopped the count, even if it funded other projects before. */
  readonly status: 'funded' | 'tied' | 'nobody'
  /** The projects that get money, in the order of the count. The last one may get only a part of its cost. */
  readonly funded: readonly number[]
  readonly spent: number
  readonly left: number
  /** Projects with equal claims that could not all be funded. An open tie is the last one, and has no `chosen`. */
  readonly ties: readonly Omit<SeatTie, 'seats'>[]
  /** Further projects that depend on an open tie. */
  readonly undecided: readonly number[]
  /** Every project, the most votes first. Those that are withdrawn or cannot win come last. */
  readonly projects: readonly ProjectOutcome[]
  /** Present if Equal Shares has decided, and had to divide the money. */
  readonly shares?: {
    /** Each voter's share, rounded down to a cent. With Add1, all shares together exceed the budget. */
    readonly share: number
    /** The projects with equal claims to a turn, and the one that went first. */
    readonly turns: readonly Omit<SeatTie, 'seats'>[]
    /** Set if Add1 took too many counts, and halved its way to a share that fits while the next one does not. */
    readonly isBisected?: true
  }
  /** How many ballots get more of their projects by Equal Shares, and how many by votes. Votes decide if they have more. */
  readonly comparison?: { readonly forShares: number; readonly forVotes: number }
}

/**
 * Why a project is funded or not.
 * - `part-funded`: it gets `left`, which is less than its cost.
 * - `too-costly`: it costs more than `left`.
 * - `category-spent`: it costs more than `left` of its `category`.
 * - `stopped`: the count had stopped at `rival`, for all projects or for its `category`.
 * - `excluded`: `rival` is funded, and excludes it.
 * - `too-few-votes`: it has fewer votes than `minimum`, which is at least 1.
 * - `supporters-spent`: under Equal Shares, its supporters have only `left`.
 * - `tied`, `undecided`: it is in an open tie, or depends on one.
 */
export type ProjectReason =
  | 'funded'
  | 'part-funded'
  | 'too-costly'
  | 'category-spent'
  | 'stopped'
  | 'excluded'
  | 'too-few-votes'
  | 'supporters-spent'
  | 'tied'
  | 'undecided'
  | 'withdrawn'
  | 'cannot-win'

export interface ProjectOutcome {
  readonly project: number
  /** Its votes or points, also if it is withdrawn. */
  readonly votes: bigint
  readonly reason: ProjectReason
  /**
   * The money left at its turn; missing if it had no turn. If `category` is set, this is the category's money. Under
   * Equal Shares, it is its supporters' money, at its turn or at the end.
   */
  readonly left?: number
  /** The index of the category that had less money left than the whole budget, or whose count had stopped. */
  readonly category?: number
  readonly rival?: number
  readonly minimum?: bigint
  /** Its cost minus `left`, if that is positive. */
  readonly lacksMoney?: number
  /**
   * Further votes with which it would be funded in full, if all others kept theirs. One fewer is not enough, but in
   * rare cases a still smaller number is. Missing if the first place is not enough,
   * or if its result is open. Equal Shares has no such number.
   */
  readonly lacksVotes?: bigint
  /** Set if the rule's order or a lot put another project of its tie first, and it is not funded. */
  readonly hasLostTie?: true
  /** Set if its turn was in the second round, which spends the money that the categories left. */
  readonly isLeftover?: true
  /** Under Equal Shares: its supporters' shares together, and what they paid for each winner before, the most first. */
  readonly supporters?: {
    readonly had: number
    readonly paid: readonly { readonly project: number; readonly amount: number }[]
  }
}
