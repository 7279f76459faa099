/**
 * The rules that turn an election's votes into a verdict. Answers and lists are numbered from 0 in the order
 * of the question. The blank vote has no number.
 */
import type { Mistakes } from '../counting/index.ts'

export const COMPARISONS = ['more-than', 'at-least'] as const
export const BASES = ['valid', 'ballots', 'eligible'] as const
export const APPORTIONMENTS = ['dhondt', 'sainte-lague', 'largest-remainder'] as const

/** An exact share that must be reached, such as "at least 2/3". */
export interface Share {
  readonly comparison: (typeof COMPARISONS)[number]
  readonly numerator: number
  readonly denominator: number
}

/**
 * The votes of which a majority is a share. If voters have weights, each base is a sum of weights.
 * - `valid`: the ballots that are neither blank nor invalid. For a motion, only the votes for and against.
 * - `ballots`: all ballots that count, including blank and invalid ones.
 * - `eligible`: all voters who may vote.
 */
export type Base = (typeof BASES)[number]

export interface Majority extends Share {
  readonly base: Base
}

/** The turnout below which an election decides nothing. */
export interface Quorum {
  readonly counts: 'people' | 'weights'
  /** A share of the eligible people or of their weight, or a fixed minimum. */
  readonly needs: Share | number
}

export interface Rules {
  /** The rule of each question. */
  readonly questions: readonly QuestionRule[]
  readonly quorum?: Quorum
  /**
   * The number of people who may vote, and their total weight. A draft states them if the roll will only have
   * the voters who enrol or exchange a ticket. If the roll turns out larger, the roll counts.
   */
  readonly eligible?: { readonly people: number; readonly weight: number }
}

export type QuestionRule = NoRule | MotionRule | SeatsRule | ListsRule | BudgetRule | RankedRule

/** No rule. A plain question then decides nothing, and a ranked one follows the method that it states. */
export interface NoRule {
  readonly kind: 'none'
}

/** A motion is carried if its `yes` answer reaches all majorities. Further answers are abstentions. */
export interface MotionRule {
  readonly kind: 'motion'
  readonly yes: number
  readonly no: number
  /** At most one majority for each base. */
  readonly majorities: readonly Majority[]
}

/** A rule that can break ties. */
export interface TieRule {
  /** All answers or lists, in the order in which they win ties. Without it, the verdict leaves ties open. */
  readonly tieOrder?: readonly number[]
}

/** The answers with the most votes take the seats. */
export interface SeatsRule extends TieRule {
  readonly kind: 'seats'
  readonly seats: number
  /** A majority that each winner must reach. */
  readonly majority?: Majority
}

/** Lists share the seats in proportion. In a plain question, each answer is a list without candidates. */
export interface ListsRule extends TieRule {
  readonly kind: 'lists'
  readonly seats: number
  readonly method: (typeof APPORTIONMENTS)[number]
  /** The share of all lists' votes that a list needs to get any seat. */
  readonly threshold?: Share
  /** Who takes a list's seats. The order of the list decides between equal personal votes. */
  readonly candidates: 'list-order' | 'personal-votes'
  /** What happens to the seats for which a list has no candidate. */
  readonly unfilled: 'stay-empty' | 'pass-on'
}

/** Projects are funded in the order of their votes. Amounts are whole units of the currency. */
export interface BudgetRule extends TieRule {
  readonly kind: 'budget'
  readonly amount: number
  readonly currency: string
  /** The cost of each answer. */
  readonly costs: readonly number[]
  /** Whether the count skips a project that costs more than is left, or stops there. */
  readonly tooCostly: 'skip' | 'stop'
  readonly minimumVotes?: number
}

/** Says how a method with rounds treats a ranking with a mistake. The question itself states the method. */
export interface RankedRule {
  readonly kind: 'ranked'
  readonly mistakes: Mistakes
}
