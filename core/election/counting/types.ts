/**
 * The ballots and results of all counting methods. Answers are numbered from 0 in the order of the question.
 */

/**
 * A ballot: a number for each answer, as the result of a question of Belenios' type `NonHomomorphic` has it.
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
  /** How many answers can win; 1 without it. */
  readonly seats?: number
  /**
   * All answers in the order in which they win ties, such as one drawn by lot. Without it, the order of the
   * question.
   */
  readonly tieOrder?: readonly number[]
}

/** Answers that were equal although only some of them could go on. */
export interface Tie {
  readonly answers: readonly number[]
  readonly chosen: readonly number[]
  /** What the chosen answers got: the last seats, their turn before the others, or their exclusion. */
  readonly about: 'seat' | 'turn' | 'exclusion'
  /**
   * What decided: the votes in an earlier round (numbered from 1), or the order of {@link Settings.tieOrder}.
   */
  readonly by: 'order' | { readonly round: number }
}

export interface Outcome {
  readonly seats: number
  /** Ballots that say something the method can use. All ballots are either valid, blank or invalid. */
  readonly valid: number
  /** Ballots of zeros. */
  readonly blank: number
  /** The places of invalid ballots in the list of all ballots, from 0. */
  readonly invalid: readonly number[]
  /**
   * The answers that win the seats, in the order of winning. There are fewer than seats if voters ranked
   * fewer answers.
   */
  readonly winners: readonly number[]
  readonly ties: readonly Tie[]
}

/** The outcome of a method that puts all answers in an order. */
export interface RankedOutcome extends Outcome {
  /** Groups of equal answers, best first. */
  readonly ranking: readonly (readonly number[])[]
}
