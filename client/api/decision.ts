/**
 * The types of a decision for programs: `--json` and the HTTP API share them. Releases may
 * add fields and values, but never remove one. docs/reference/http.md is generated from these comments.
 */
import type { VerdictGap } from './verdict-gap.ts'

/**
 * The decision of a tallied election, or of all electorates of a poll together. With `--json`, the commands
 * `election result`, `election show`, `records`, `verify` and `audit` give it as `decision`. It is missing
 * before the tally, in an exchange of credentials, and in an audit with a failed check. It includes paper
 * ballots even if `verify` says `lacksPaperBallots` of its own checks and `votes`.
 */
export interface ElectionDecision {
  /** The verdict on each question, in the order of the draft. */
  readonly questions: readonly QuestionDecision[]
  /** If set, all votes and weights are multiplied by this number, except in sentences. */
  readonly weightScale?: number
  /** Missing if the rules have no quorum, or if the verdict is withheld. */
  readonly quorum?: {
    readonly counts: 'people' | 'weights'
    readonly needed: number
    readonly reached: number
    readonly isReached: boolean
  }
  /** The numbers of people. `voted` includes `onPaper`. */
  readonly turnout: {
    readonly eligible?: number
    readonly voted: number
    readonly onPaper: number
    /** The voters on paper who are not on the roll. With them, `voted` can exceed `eligible`. */
    readonly offRoll: number
    readonly sentences: readonly string[]
  }
  /** True for an archive, unless its draft rules out paper. The decision then holds only without paper ballots. */
  readonly mayLackPaper: boolean
  /** A declared result never changes. Missing for an archive, and before protocol version 5. */
  readonly finality?: 'provisional' | 'declared'
  /** The time of the declaration, in ISO 8601. */
  readonly declaredAt?: string
  /** The registrars' remark in their declaration. May be empty. */
  readonly remark?: string
  /** Missing if no ballot is uncertain, and in a final result from before protocol version 6. */
  readonly uncertain?: Uncertainty
  /**
   * Only for a series: each ballot paper or motion, with its own decision. Only these have `quorum`, `uncertain`,
   * `declaredAt` and `remark`. `questions` then has the questions of the members that have a result, and `turnout`
   * is that of the member with most voters.
   */
  readonly members?: readonly MemberDecision[]
}

/** A ballot paper or a motion, or its corrected copy. */
export interface MemberDecision {
  /** The uuid of its election. */
  readonly election: string
  /** The name that voters see. */
  readonly name: string
  /** Missing if it has no result. */
  readonly decision?: ElectionDecision
}

/** The ballots that a result may have too many or too few. A poll adds up those of its electorates. */
export interface Uncertainty {
  /** The number of paper ballots without a struck-off voter. */
  readonly surplus: number
  /** The number of struck-off voters without a paper ballot. */
  readonly missing: number
  /** The number of electronic ballots that stay sealed, because they are too few to count in secret. */
  readonly sealed: number
  /** The number of paper ballots that stay sealed for that reason. `missing` leaves them out. Missing if it is 0. */
  readonly sealedPaper?: number
  /** Set if the registrars can still open the sealed ballots, and have not. */
  readonly canOpen?: true
  /**
   * The maximum number of counted ballots whose codes were revoked on the meeting's roster or on another ballot
   * paper. Missing if it is 0, and once the result is declared.
   */
  readonly revoked?: number
  /** Whether paper ballots and struck-off voters differ in weight, and their numbers do not explain it. */
  readonly hasOtherWeight: boolean
  /** Whether the registrars accept the difference in their declaration. `remark` has their reason. */
  readonly isAccepted: boolean
}

/** An answer, list or candidate. Numbers begin at 0 in the draft's order, and the blank vote has none. */
export interface NamedAnswer {
  /** Its place in the draft, from 0. */
  readonly number: number
  /** Its name on the ballot. */
  readonly name: string
}

export interface QuestionDecision {
  /** In the decision of a series, the uuid of the ballot paper or motion that asks the question. */
  readonly election?: string
  /** The names of the answers, lists or candidates that have withdrawn, if any have. */
  readonly withdrawn?: readonly string[]
  /** The text of the question. */
  readonly question: string
  /** `none` if the question has no rule. `tied` if a tie leaves a seat or a project undecided. */
  readonly status:
    | 'carried'
    | 'failed'
    | 'elected'
    | 'funded'
    | 'tied'
    | 'nobody'
    | 'no-quorum'
    | 'withheld'
    | 'none'
  /** The reason for the status `withheld`. */
  readonly reason?: VerdictGap
  /** Set if uncertain ballots could change the verdict. It is then withheld until they are accepted. */
  readonly isUncertain?: true
  /** Set if psephos could not tell whether the uncertain ballots, or the open tie, change who wins. */
  readonly isInconclusive?: true
  /** The verdict and its reasons in English. The wording may change. */
  readonly sentences: readonly string[]
  /**
   * The elected answers, the funded projects, the lists with seats, or the "yes" of a carried motion. With
   * `tied`, those that are certain.
   */
  readonly winners: readonly NamedAnswer[]
  /** The ties, both open and settled. */
  readonly ties: readonly DecidedTie[]
  /** The votes of each answer or list, paper included, most first. Missing for rankings and grades. */
  readonly answers?: readonly (NamedAnswer & { readonly votes: number })[]
  /** The answers that the rule keeps from winning. Their votes are abstentions. */
  readonly cannotWin?: readonly NamedAnswer[]
  /** The votes of which shares are computed, if their number is known. */
  readonly base?: {
    /** `valid`, `forAndAgainst`, `lists`, `perSeat`, `ballots` or `eligible`. */
    readonly name: string
    /** What the base counts beyond its name: some of `abstentions`, `blank` and `invalid`. */
    readonly plus?: readonly string[]
    readonly votes: number
  }
  /** For each majority or threshold, the fewest `votes` that reach it, and the votes `of` its base. */
  readonly needed?: readonly {
    readonly votes: number
    readonly base: string
    /** What the base counts beyond its name: some of `abstentions`, `blank` and `invalid`. */
    readonly plus?: readonly string[]
    /** Can be a fraction if the base is `perSeat`. @fraction */
    readonly of: number
  }[]
  /** The number of all seats, of those that a tie leaves undecided, and of those that stay empty. */
  readonly seats?: { readonly all: number; readonly undecided: number; readonly empty: number }
  /** The seats and candidates of each list. */
  readonly lists?: readonly DecidedList[]
  /** The amounts of a budget, in units of the currency, with at most two decimal places. @fraction */
  readonly money?: {
    readonly currency: string
    readonly budget: number
    readonly spent: number
    readonly left: number
    /** Each voter's share, if Equal Shares has decided. */
    readonly share?: number
  }
  /** Each project of a budget, in the order of the count. */
  readonly projects?: readonly DecidedProject[]
  /** Set if Add1 took too many counts, and searched for its share by halving. */
  readonly isBisected?: true
  /** How many ballots get more of their projects by Equal Shares, and how many by votes. */
  readonly comparison?: { readonly forShares: number; readonly forVotes: number }
  /** The number of invalid ballots, in a budget whose ballots are public. */
  readonly invalid?: number
  /** The projects that the count has not reached, because an open tie stopped it. */
  readonly undecided?: readonly NamedAnswer[]
}

/** A project, and why it is funded or not. */
export interface DecidedProject extends NamedAnswer {
  /** In units of the currency. @fraction */
  readonly cost: number
  /** Its votes or points. */
  readonly votes: number
  /** With `part-funded`, it gets `left`. With `stopped`, the count had ended at `rival`. */
  readonly outcome:
    | 'funded'
    | 'part-funded'
    | 'too-costly'
    | 'category-spent'
    | 'supporters-spent'
    | 'stopped'
    | 'excluded'
    | 'too-few-votes'
    | 'tied'
    | 'undecided'
    | 'withdrawn'
    | 'cannot-win'
  /** The money at its turn: of the budget, of its `category`, or by Equal Shares of its supporters. @fraction */
  readonly left?: number
  /** Its cost minus `left`, if that is positive. @fraction */
  readonly lacksMoney?: number
  /** The further votes or points that would have funded it. */
  readonly lacksVotes?: number
  /** The votes that it needed at least. */
  readonly minimum?: number
  /** The category whose money was the limit. */
  readonly category?: string
  /** The winner that excludes it, or the project at which the count stopped. */
  readonly rival?: NamedAnswer
  /** By Equal Shares, what its supporters paid for each winner, the most first. @fraction */
  readonly paid?: readonly (NamedAnswer & { readonly amount: number })[]
}

export interface DecidedTie {
  /** The tied answers. */
  readonly answers: readonly NamedAnswer[]
  /** The number of seats for which the answers are tied. */
  readonly seats?: number
  /** For rankings and grades, what the tie decided: a `seat`, the `turn` of a surplus, or an `exclusion`. */
  readonly about?: string
  /** The answers that the rule or a lot chose; in an exclusion they drop out. Missing in an open tie. */
  readonly chosen?: readonly NamedAnswer[]
  /** Set if the lot in the declaration chose them. */
  readonly isByLot?: true
}

/** The seats of a list. Its candidates are numbered within the list. */
export interface DecidedList extends NamedAnswer {
  /** The number of its seats. */
  readonly seats: number
  /** The candidates who take them. */
  readonly elected: readonly NamedAnswer[]
  /** The other candidates, in the order in which they move up. */
  readonly substitutes: readonly NamedAnswer[]
  /** The ties between its candidates. */
  readonly ties: readonly DecidedTie[]
}
