/**
 * The rules that turn an election's votes into a verdict. Answers and lists are numbered from 0 in the order
 * of the question. The blank vote has no number.
 */
import type { MistakeRule } from '../counting/preferences.ts'
import type { APPORTIONMENTS, BASE_PARTS, BASES, COMPARISONS } from './keywords.ts'

/** An exact share that must be reached, such as "at least 2/3". */
export interface RequiredShare {
  readonly comparison: (typeof COMPARISONS)[number]
  readonly numerator: number
  readonly denominator: number
}

/** Votes for answers that cannot win, ballots without any answer, or invalid paper ballots. */
export type BasePart = (typeof BASE_PARTS)[number]

/** The votes of which a majority or threshold is a share. If voters have weights, it is a sum of weights. */
export interface MajorityBase {
  /**
   * - `ballots`: the valid ballots, each once.
   * - `votes`: the valid votes, of which a ballot can have several.
   * - `votes-per-seat`: these votes, divided by the number of seats.
   * - `eligible`: all voters who may vote.
   */
  readonly counts: 'ballots' | 'votes' | 'votes-per-seat' | 'eligible'
  /** What counts as well. Abstentions count like valid votes, and each blank or invalid ballot adds one. */
  readonly plus: readonly BasePart[]
}

/**
 * A base as a rule states it. Three bases have names, and the others need protocol version 5.
 * - `valid`: without abstentions, blank and invalid ballots. For lists it counts votes, otherwise ballots.
 * - `ballots`: all ballots that count, including blank and invalid ones.
 * - `eligible`: all voters who may vote.
 */
export type StatedBase = (typeof BASES)[number] | MajorityBase

export interface Majority extends RequiredShare {
  readonly base: StatedBase
}

/** The turnout below which an election decides nothing. */
export interface TurnoutQuorum {
  readonly counts: 'people' | 'weights'
  /** A share of the eligible people or of their weight, or a fixed minimum. */
  readonly needs: RequiredShare | number
}

export interface ElectionRules {
  /** The rule of each question. */
  readonly questions: readonly QuestionRule[]
  readonly quorum?: TurnoutQuorum
  /**
   * The number of people who may vote, and their total weight. A draft states them if the roll will only have
   * the voters who enrol or exchange a ticket. If the roll turns out larger, the roll counts.
   */
  readonly eligible?: { readonly people: number; readonly weight: number }
  /**
   * The weight of one vote, if the list of voters has decimals or fractions: with 100, a weight of 12550 is
   * 125.50 votes. All weights in rules, rolls and totals are whole. It needs protocol version 5.
   */
  readonly weightScale?: number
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
  /** One to three majorities with different bases. */
  readonly majorities: readonly Majority[]
}

/** A rule that can break ties. */
export interface TieRule {
  /** All answers or lists, in the order in which they win ties. Without it, the verdict leaves ties open. */
  readonly tieOrder?: readonly number[]
}

/** A rule under which answers compete for seats or money. */
export interface ContestRule extends TieRule {
  /** The answers that never win, such as "Abstain", in ascending order. Their votes are abstentions. */
  readonly cannotWin?: readonly number[]
}

/** The answers with the most votes take the seats. */
export interface SeatsRule extends ContestRule {
  readonly kind: 'seats'
  readonly seats: number
  /** A majority that each winner must reach. */
  readonly majority?: Majority
}

/** Lists share the seats in proportion. In a plain question, each answer is a list without candidates. */
export interface ListsRule extends ContestRule {
  readonly kind: 'lists'
  readonly seats: number
  readonly method: (typeof APPORTIONMENTS)[number]
  /** The share that a list needs to get any seat. Without a base, it is a share of all lists' votes. */
  readonly threshold?: RequiredShare | Majority
  /** Who takes a list's seats. The order of the list decides between equal personal votes. */
  readonly candidates: 'list-order' | 'personal-votes'
  /** What happens to the seats for which a list has no candidate. */
  readonly unfilled: 'stay-empty' | 'pass-on'
}

/**
 * Projects are funded in the order of their votes, or by Equal Shares. They are the question's answers, unless
 * `ballot` lists them. Amounts have at most two decimal places.
 */
export interface BudgetRule extends ContestRule {
  readonly kind: 'budget'
  /** The money that the projects can get. @fraction */
  readonly amount: number
  readonly currency: string
  /** The cost of each answer. @fraction */
  readonly costs: readonly number[]
  /**
   * Whether the count skips a project that costs more than is left, or stops there. Each category with an amount
   * stops by itself, and so do all other projects together.
   */
  readonly tooCostly: 'skip' | 'stop'
  readonly minimumVotes?: number
  /** The percentage of all projects' votes that a project needs. @fraction */
  readonly minimumPercent?: number
  /** The same, but only for a project with fewer votes than one that the count has skipped. @fraction */
  readonly minimumAfterSkip?: number
  /** Set if voters give points or ranks, or if their ballots become public. */
  readonly ballot?: BudgetBallot
  /** What the projects on one ballot may cost together. */
  readonly spending?: BallotRange
  readonly categories?: readonly ProjectCategory[]
  /** Groups of projects, each ascending. At most one project of a group is funded. */
  readonly exclusive?: readonly (readonly number[])[]
  /** The money that the categories leave goes to the other projects by their votes, whatever their category. */
  readonly poolLeftover?: true
  /**
   * Poznań's rule: the first project that does not fit gets the rest, if that is at least this percentage of its
   * cost. With 0, any rest is enough.
   */
  readonly partFunding?: number
  readonly equalShares?: EqualSharesRule
}

/** A range with at least one end. */
export interface BallotRange {
  /** @fraction */
  readonly min?: number
  /** @fraction */
  readonly max?: number
}

/** A category of projects. A project can be in several. */
export interface ProjectCategory {
  readonly name: string
  /** Its projects, ascending. */
  readonly projects: readonly number[]
  /** The most money that these projects can get. @fraction */
  readonly amount?: number
  /** What these projects on one ballot may cost together. */
  readonly spending?: BallotRange
  /** How many of these projects one ballot may have. */
  readonly choices?: BallotRange
}

/** The Method of Equal Shares. It needs a ballot of the kind `approvals`. */
export interface EqualSharesRule {
  /** `add1` raises each voter's share by one unit of the currency, for as long as the result fits the budget. */
  readonly completion: 'none' | 'add1'
  /** Funding by votes applies instead if more voters prefer its result. */
  readonly comparison?: true
}

/**
 * A ballot whose Belenios question encodes the projects.
 * - `points`: voters divide points. Only sums become public.
 * - `ranks`, `approvals`: the ballot is packed into one ciphertext, and becomes public without a name.
 */
export interface BudgetBallot {
  readonly kind: 'points' | 'ranks' | 'approvals'
  /** The names of the projects. */
  readonly projects: readonly string[]
  /** The fewest and the most points or projects on a ballot that is not blank. */
  readonly min: number
  readonly max: number
  /** Whether voters are offered a blank vote. */
  readonly blank?: true
  /** For `points`: the most points for one project. */
  readonly most?: number
  /** For `ranks`: the votes that each of the `max` places gives. */
  readonly values?: readonly number[]
}

/** Says how a method with rounds treats a ranking with a mistake. The question itself states the method. */
export interface RankedRule {
  readonly kind: 'ranked'
  readonly mistakes: MistakeRule
}
