/**
 * The ballots and results of all counting methods. Answers are numbered from 0 in the order of the question.
 */

/**
 * A ballot: a number for each answer, as in the result of a Belenios `NonHomomorphic` question.
 * The method says what the number means: a place (1 is the first), a grade (1 is the best) or points. 0 means
 * that the voter gave this answer no place, grade or point.
 */
export type Ballot = readonly number[]

/** An exact number of votes or points. It need not be reduced. */
export interface Fraction {
  readonly numerator: bigint
  readonly denominator: bigint
}

export interface Settings {
  /** How many answers the question has. */
  readonly answers: number
  /** Number of answers that can win. Default: 1. */
  readonly seats?: number
  /**
   * All answers in the order in which they win ties, such as one drawn by lot. Default: the order of the
   * question.
   */
  readonly tieOrder?: readonly number[]
}

/** A tie that had to be broken: the tied answers, and those that were chosen. */
export interface Tie {
  readonly answers: readonly number[]
  readonly chosen: readonly number[]
  /** The subject of the tie: the last seats, the order of transfers, or an exclusion. */
  readonly about: 'seat' | 'turn' | 'exclusion'
  /** The rule that broke the tie: the votes in an earlier round (from 1), or {@link Settings.tieOrder}. */
  readonly by: 'order' | { readonly round: number }
}

export interface Outcome {
  readonly seats: number
  /** Number of ballots that the method can count. Every ballot is either valid, blank or invalid. */
  readonly valid: number
  /** Number of ballots with only zeros. */
  readonly blank: number
  /** The places of invalid ballots in the list of all ballots, from 0. */
  readonly invalid: readonly number[]
  /**
   * The answers that win the seats, in the order of winning. Seats stay empty if voters ranked too few
   * answers.
   */
  readonly winners: readonly number[]
  readonly ties: readonly Tie[]
}

/** The outcome of a method that puts all answers in an order. */
export interface RankedOutcome extends Outcome {
  /** Groups of equal answers, best first. */
  readonly ranking: readonly (readonly number[])[]
}
