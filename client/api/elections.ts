/** The types of `psephos/client` for elections, polls and their results. */
import type { Companion } from '../../core/election/rules/companion.ts'
import type { ElectionStatus } from '../../core/ledger/record/status.ts'
import type { CountAwaits, Lot } from '../../core/ledger/types.ts'
import type { ElectionDecision } from './decision.ts'
import type { ElectionDisposal } from './disposal.ts'
import type { ReadAt } from './light-client.ts'

/** A question on the ballot. */
export interface Question {
  readonly question: string
  readonly answers: readonly string[]
  /** Whether the voter may vote blank instead of choosing answers. */
  readonly blank: boolean
  /** The voter chooses at least this many answers. */
  readonly min: number
  /** The voter chooses at most this many answers. */
  readonly max: number
  /**
   * How voters answer the question. Absent for an ordinary question. With `lists`, voters choose one list and
   * at least one candidate on it. With `numbers`, they give each answer a number, such as a rank or a grade.
   */
  readonly kind?: 'lists' | 'numbers'
  /**
   * For kind `lists`: how many entries of `answers` belong to each list. The first entry of each list is the
   * list's name.
   */
  readonly lists?: readonly number[]
  /** For kind `numbers`: the counting method, in the JSON format that Belenios defines. */
  readonly extra?: string
}

export type { ElectionStatus }

/**
 * The ledger's phases. `open`, `tallied` and `abandoned` each have several meanings, so show the `status`.
 */
export type Phase = 'draft' | 'frozen' | 'open' | 'sorting' | 'decrypting' | 'tallied' | 'abandoned'

/** An entry in the certified list of all elections. */
export interface ListedElection {
  readonly uuid: string
  readonly name: string
  readonly phase: string
  readonly status: ElectionStatus
  /** The id of the poll that the election claims to belong to. `Voter.poll` verifies the claim. */
  readonly poll?: string
  /**
   * Set if this election claims to be an exchange of credentials. It is the id of the election that the
   * exchange is for. `Voter.exchanges` verifies the claim.
   */
  readonly exchangeFor?: string
  /** The id of the series that the election, or the original that it corrects, belongs to. */
  readonly seriesId?: string
  /** When the registrars cancelled the election. Absent if it never had a roll. */
  readonly cancelledAt?: number
  /** The id of the corrected copy that replaces this election. */
  readonly successor?: string
}

/** A candidate or list that has withdrawn. Ballots that choose it stay valid, but it cannot be elected. */
export interface WithdrawnAnswer {
  /** The index in `Election.questions`. */
  readonly question: number
  /** The index in `Question.answers`. */
  readonly answer: number
  /** Empty if the withdrawal was made in the poll before this copy of an electorate existed. */
  readonly reason: string
}

/** How an election differs from its draft. Show these facts to voters. */
export interface ChangedPlans {
  /** Set until the registrars open an election that opens by hand. `opensAt` means nothing until then. */
  readonly awaitsOpening?: true
  /** The closing that the draft planned, and the reason for the latest move. */
  readonly moved?: { readonly from: number; readonly reason: string }
  /** The deadline of a count that is `closed` or `on-hold`. Missing if only a release can begin it. */
  readonly heldUntil?: number
  /** Set in the status `cancelled`, in which no ballot counts. */
  readonly cancelled?: { readonly time: number; readonly reason: string }
  /** The id of the corrected copy that replaces this election. */
  readonly successor?: string
  /** Why the election that this one corrects has ended. Absent in the electorates of a `Poll`. */
  readonly correction?: {
    readonly reason: string
    /** Set if ballots were cast before the correction. Their voters must vote again. */
    readonly hasLostBallots?: true
  }
  readonly withdrawn?: readonly WithdrawnAnswer[]
  /** Set if the draft or the registrars say that every ballot is counted, even if that shows a vote. */
  readonly countsEveryBallot?: true
}

/**
 * The number of votes for each answer of each question. If a question allows a blank vote, the number of
 * blank votes comes first.
 */
export type Votes = readonly (readonly number[])[]

/** The votes of the electronic ballots alone. Paper ballots can give another winner, so show the `decision`. */
export type ElectronicVotes = Votes

/**
 * The result of counting the paper ballots. The required number of registrars agree on it, but the network
 * cannot verify it.
 */
export interface PaperCount {
  /** Number of ballots in the box, including invalid ones. */
  readonly ballots: number
  readonly votes: Votes
}

/** An election, certified by a quorum of the validators, with any rules, translations and time zone. */
export interface Election extends ReadAt, Companion, ChangedPlans {
  readonly uuid: string
  /** The id of the series that the election belongs to. */
  readonly seriesId?: string
  readonly name: string
  readonly description: string
  /** The number that voters can call for help, if the draft has one. `description` is without its line. */
  readonly telephone?: string
  readonly phase: Phase
  readonly status: ElectionStatus
  /** Why the election was abandoned, or its count has failed. */
  readonly reason?: string
  /**
   * Why the count has not begun, in the status `closed`. It waits for `voting` elsewhere in its poll or
   * series, more `ballots`, the `release`, `strikes`, a `request`, the time after a `standstill`, a `copy`,
   * or the `others`. Later releases may add values.
   */
  readonly awaits?: CountAwaits
  /** When the registrars released the count, if they did. */
  readonly releasedAt?: number
  /** Set with the result, from protocol version 5 on. A declared result never changes. */
  readonly finality?: 'provisional' | 'declared'
  /** Set in the status `declared`. `remark` may be empty. A lot numbers answers or lists as `rules` do. */
  readonly declaration?: { readonly time: number; readonly remark: string; readonly lots: readonly Lot[] }
  /** Set once the registrars have decided to delete the ballots, rolls and files, or a hold was placed. */
  readonly disposal?: ElectionDisposal
  readonly questions: readonly Question[]
  /** When voting begins, in milliseconds since 1970. */
  readonly opensAt: number
  /** When voting ends, after any move, in milliseconds since 1970. */
  readonly closesAt: number
  /** Number of people who may vote; 0 until the roll is complete. */
  readonly voters: number
  /** Number of voters who have an electronic ballot that counts. */
  readonly voted: number
  /** Number of ballots on the board, including replaced ones. */
  readonly ballots: number
  /**
   * The result of the electronic ballots, once the election is tallied. Questions of kind `numbers` have an
   * empty row. A budget has the votes or points of its projects.
   */
  readonly result?: ElectronicVotes
  /**
   * The decrypted ballots of each question of kind `numbers`, in random order. Other questions have an empty
   * row. Present only if the election is tallied and has a question of kind `numbers`. A budget with public
   * ballots has the marks of each valid one.
   */
  readonly numbers?: readonly Votes[]
  /** The verified verdict at this height, once there is a result. Only `Voter.follow` sets it. */
  readonly decision?: ElectionDecision
  /** Number of voters struck off the roll after voting on paper. */
  readonly struckOff: number
  /**
   * The result of counting the paper ballots, set once enough registrars agree on it. To get the totals, add
   * its votes to those in `result`.
   */
  readonly paper?: PaperCount
  /** The id of the poll that the election claims to belong to. `Voter.poll` verifies the claim. */
  readonly poll?: string
  /**
   * Set if this election is an exchange of credentials. It is the id of the election that the exchange is
   * for. Nobody votes in an exchange.
   */
  readonly exchangeFor?: string
}

/** How far an election, a poll or a series has come on the way to its verdict. */
export interface DecisionProgress {
  /** The id that is followed. */
  readonly id: string
  readonly name: string
  readonly kind: 'election' | 'poll' | 'papers' | 'meeting'
  /**
   * The election, or else the electorates, ballot papers or motions that are drafted. A corrected copy takes the
   * place of its original as soon as it has a roll.
   */
  readonly elections: readonly Election[]
  /** The verified verdict, as `Voter.decision` gives it. Missing until there is a result. */
  readonly decision?: ElectionDecision
  /** Whether the verdict can no longer change. The loop then ends. */
  readonly isFinal: boolean
}

/** One electorate of a poll: an election, or its corrected copy, with its own voters and its own result. */
export interface Electorate {
  readonly name: string
  readonly election: Election
}

/**
 * A poll: several electorates that answer the same questions. The client has verified that no electorate is
 * missing.
 */
export interface Poll {
  readonly id: string
  readonly name: string
  /** The electorates are read one by one, so they may be certified at different block heights. */
  readonly electorates: readonly Electorate[]
  /** The sum of the electorates' results that are available so far, excluding paper ballots. */
  readonly result?: ElectronicVotes
  /** The sum of the electorates' paper counts that are available so far. */
  readonly paper?: PaperCount
  /** The names of the electorates whose description or translations differ from the first electorate's. */
  readonly otherDescriptions?: readonly string[]
  /** The electorates whose copy has other questions, rules or order of answers. Then the poll has no sum. */
  readonly otherQuestions?: readonly string[]
  /**
   * Whether the sums `result` and `paper` are complete. Each electorate needs a result, and an electorate
   * with struck-off voters or announced paper ballots also needs a count of its paper ballots.
   */
  readonly isComplete: boolean
}
