/**
 * The types for the ballots and results of all counting methods. Answers are numbered from 0, in the order in
 * which the question lists them.
 */

/**
 * A ballot: a number for each answer, as in the result of a Belenios `NonHomomorphic` question. Depending on
 * the counting method, the number is a rank (1 is the first), a grade (1 is the best) or points. 0 means that
 * the voter gave this answer no rank, grade or points.
 */
export type NumbersBallot = readonly number[]

/** An exact number of votes or points. The fraction need not be in lowest terms. */
export interface Fraction {
  readonly numerator: bigint
  readonly denominator: bigint
}

export interface MethodSettings {
  /** How many answers the question has. */
  readonly answers: number
  /** Number of answers that can win. Default: 1. */
  readonly seats?: number
  /**
   * All answers, in the order in which they win ties; for example an order drawn by lot. Default: the
   * answers' order in the question.
   */
  readonly tieOrder?: readonly number[]
  /**
   * The answers that are left out of the count, as if they were not on the ballot. The other answers keep
   * their numbers. A ballot that marks only withdrawn answers is blank.
   */
  readonly withdrawn?: readonly number[]
}

/** A tie that had to be broken: `answers` were tied, and the rule in `by` picked the answers in `chosen`. */
export interface BrokenTie {
  readonly answers: readonly number[]
  readonly chosen: readonly number[]
  /**
   * What the tie decided: which answers get the last seats (`seat`), which answer's surplus is transferred
   * first (`turn`), or which answer drops out (`exclusion`).
   */
  readonly about: 'seat' | 'turn' | 'exclusion'
  /**
   * The rule that broke the tie: either the votes in an earlier round, or {@link MethodSettings.tieOrder}.
   * Rounds are numbered from 1.
   */
  readonly by: 'order' | { readonly round: number }
  /** The answers among which the order chose, if earlier rounds left only some of `answers` tied. */
  readonly narrowed?: readonly number[]
}

/** The maximum numbers of ballots that a count should not have, and that it lacks. */
export interface BallotUncertainty {
  readonly tooMany: number
  readonly tooFew: number
}

export interface CountOutcome {
  readonly seats: number
  /** Number of ballots that the method can count. Every ballot is either valid, blank or invalid. */
  readonly valid: number
  /** Number of ballots that mark no answer. */
  readonly blank: number
  /** The indexes of the invalid ballots in the list of all ballots. */
  readonly invalid: readonly number[]
  /**
   * The answers that win seats, in the order in which they won. An answer that no valid ballot supports
   * never wins, so seats can stay empty.
   */
  readonly winners: readonly number[]
  readonly ties: readonly BrokenTie[]
}

/** The outcome of a method that puts all answers in an order. */
export interface RankedOutcome extends CountOutcome {
  /** Groups of equally ranked answers, best first, without the withdrawn answers. */
  readonly ranking: readonly (readonly number[])[]
}

/**
 * Whether uncertain ballots leave the winners of a count as they are: `firm` if they do, `close` if they could
 * change them, and `unknown` if the test could not tell.
 */
export type CountMargin = 'firm' | 'close' | 'unknown'
