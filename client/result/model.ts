/**
 * Computes all data needed to display a result: the rows of each question, the denominator for their
 * percentages, and the turnout. The model does not depend on any language or layout. The display code adds
 * those, and computes nothing itself.
 */

import { sumBigInts, sumOf } from '../../core/base/collections.ts'
import { collect, tabulate } from '../../core/base/lists.ts'
import type { ListsQuestion, NumbersQuestion } from '../../core/election/question-types.ts'
import type { Question } from '../../core/election/types.ts'
import type { DecryptedNumbers } from '../counting/count-numbers.ts'
import {
  type ElectionFigures,
  isTurnoutByBallots,
  lacksPaperDetails,
  lacksPaperTotals,
  statedEligible,
} from './figures.ts'
import { countProjects, type ProjectVotes } from './projects.ts'
import { amountsOf, type ResultRow, type VoteAmounts, voteRows } from './rows.ts'

/** The result of an election, or the summed result of a poll's electorates. */
export interface ResultModel {
  /**
   * Whether the votes have been decrypted. Until then, the rows only list the answers, and their vote counts
   * are meaningless.
   */
  readonly isTallied: boolean
  readonly questions: readonly QuestionResult[]
  /** The vote columns of each question's table. `rowCells` returns a row's values for these columns. */
  readonly columns: readonly VoteColumn[]
  /** The denominator of the rows' percentages. Missing if it is unknown; no percentages can be shown then. */
  readonly base?: ShareBase
  /** Whether people voted on paper, but the registrars have not agreed on the totals of the paper ballots. */
  readonly lacksPaperTotals: boolean
  readonly turnout: ResultTurnout
}

/**
 * A column of votes in a result table. Without paper totals there is only one column: `votes`, or
 * `weightedVotes` if voters have weights.
 */
export type VoteColumn = 'votes' | 'weightedVotes' | keyof VoteAmounts

export type QuestionResult = VotesResult | NumbersResult

/** The result of a question whose votes are added up. The answers of a budget are its projects. */
export interface VotesResult extends Pick<ProjectVotes, 'marks' | 'faulty'> {
  readonly kind: 'votes'
  readonly question: Question | ListsQuestion
  readonly rows: readonly ResultRow[]
}

/** The ballots for a ranked or graded question. `client/counting/` counts and explains them on demand. */
export interface NumbersResult {
  readonly kind: 'numbers'
  readonly question: NumbersQuestion
  /** The electronic ballots, then the paper ballots that registrars have stated. */
  readonly ballots: DecryptedNumbers
  /** Whether paper ballots are known to exist that `ballots` lacks. */
  readonly lacksPaper: boolean
}

/** The denominator of percentages: a row's percentage is its `sum` divided by `votes`. */
export interface ShareBase {
  /** The total weight of the voters in `scope`. */
  readonly votes: bigint
  /**
   * The voters that `votes` covers: `electronic` if the paper votes are missing or unknown, otherwise `all`.
   */
  readonly scope: 'all' | 'electronic'
}

/** The numbers of voters and ballots. */
export interface ResultTurnout {
  /** Voters on the roll; missing until the roll is accepted. */
  readonly roll?: number
  /** Set instead of `roll`, `eligible` and `weights` if an archive's roll may include spare codes. */
  readonly mayHaveSpares?: true
  /** The base of the turnout: the voters on the roll, or the greater number that the rules state. */
  readonly eligible?: number
  /**
   * Voters who voted, also by a sealed ballot. Those on paper are the struck-off voters, or the paper ballots
   * if {@link isTurnoutByBallots}.
   */
  readonly voters: VoteAmounts
  /** Voters who are struck off because they voted on paper. */
  readonly struck: bigint
  /** Whether `voters` counts the paper ballots. */
  readonly isByBallots: boolean
  /** Ballots, including replaced ones, but not the electronic ballots of voters who are struck off. */
  readonly ballots: VoteAmounts
  /** All electronic ballots that were cast. */
  readonly cast: number
  /** Electronic ballots that a later ballot of the same voter replaced. */
  readonly replaced: number
  /**
   * The total weight of the roll, and of the voters who voted electronically. Missing if voters have no
   * weights.
   */
  readonly weights?: { readonly roll: bigint; readonly voted: bigint }
}

/** Computes the result from figures. */
export function resultModel(figures: ElectionFigures): ResultModel {
  const { result, paper } = figures
  const lacksPaper = lacksPaperDetails(figures)
  const paperCounts = paper?.totals?.counts
  const questions = figures.questions.map((question, i): QuestionResult => {
    const projects = countProjects(figures, i)
    if (projects !== undefined) return { kind: 'votes', ...projects }
    if ('type' in question && question.type === 'NonHomomorphic')
      return { kind: 'numbers', question, ballots: allNumbers(figures, i), lacksPaper }
    const rows = voteRows(question, result?.[i], paperCounts && (paperCounts[i] ?? []))
    return { kind: 'votes', question, rows }
  })

  const votes = baseVotes(figures)
  const scope = figures.mayLackPaper || lacksPaperTotals(figures) ? 'electronic' : 'all'
  return {
    isTallied: result !== undefined,
    questions,
    columns: columnsOf(figures),
    ...(votes !== undefined && { base: { votes, scope } }),
    lacksPaperTotals: lacksPaperTotals(figures),
    turnout: turnoutOf(figures),
  }
}

function allNumbers({ numbers, paper }: ElectionFigures, question: number): DecryptedNumbers {
  const piles = paper?.totals?.details?.numbers[question] ?? []
  const onPaper = piles.flatMap((pile) => tabulate(pile.count, () => pile.numbers))
  return [...(numbers?.[question] ?? []), ...onPaper]
}

function columnsOf({ roll, paper }: ElectionFigures): readonly VoteColumn[] {
  if (paper?.totals !== undefined) return ['electronic', 'paper', 'sum']
  return [roll?.isWeighted === true ? 'weightedVotes' : 'votes']
}

/**
 * Returns the total weight of all voters who voted. Undefined if voters have weights, and the paper
 * totals do not state the weight of the paper ballots.
 */
function baseVotes({ voted, votedWeight, roll, paper }: ElectionFigures): bigint | undefined {
  if (paper?.totals === undefined) return votedWeight
  const { ballots, details } = paper.totals
  if (roll?.isWeighted !== true) return BigInt(voted + ballots)
  if (ballots === 0) return votedWeight
  return details === undefined || votedWeight === undefined ? undefined : votedWeight + details.weight
}

/** Computes the turnout, at any phase of an election. */
export function turnoutOf(figures: ElectionFigures): ResultTurnout {
  const { ballots, voted, votedWeight, paper, mayHaveSpares } = figures
  const roll = mayHaveSpares ? undefined : figures.roll
  const stated = statedEligible(figures)?.people ?? 0
  const { struck = 0, leftOut = 0, totals } = paper ?? {}

  const parts = collect(figures.uncertainParts ?? [figures], ({ uncertain }) => uncertain)
  const sealed = sumOf(parts, (part) => part.sealed)
  const sealedWeight = sumBigInts(parts, (part) => part.sealedWeight)
  const hasWeights = roll?.isWeighted === true && votedWeight !== undefined
  const isByBallots = isTurnoutByBallots(figures)
  const onPaper = isByBallots ? totals?.ballots : struck

  return {
    ...(roll && { roll: roll.voters, eligible: Math.max(roll.voters, stated) }),
    ...(mayHaveSpares && { mayHaveSpares }),
    voters: amountsOf(voted + sealed, struck > 0 || totals !== undefined ? onPaper : undefined),
    struck: BigInt(struck),
    isByBallots,
    ballots: amountsOf(ballots - leftOut, totals?.ballots),
    cast: ballots,
    replaced: ballots - leftOut - voted - sealed,
    ...(hasWeights && { weights: { roll: roll.totalWeight, voted: votedWeight + sealedWeight } }),
  }
}

/** Returns the voters on paper in a turnout who are not on the roll. A share of the roll leaves them out. */
export function offRollOf({ paper, rules }: ElectionFigures, turnout: ResultTurnout): bigint {
  const { roll = 0, voters, struck, isByBallots } = turnout
  const byTickets = BigInt(paper?.offRoll ?? 0)
  if (!isByBallots) return byTickets

  const ballots = voters.paper ?? 0n
  // With log-ins, a voter who never enrolled votes on paper without a strike.
  const isRollTooSmall = (rules?.eligible?.people ?? 0) > roll && voters.sum - byTickets > roll
  const offRoll = isRollTooSmall && ballots > struck ? byTickets + ballots - struck : byTickets
  return offRoll < ballots ? offRoll : ballots
}
