/**
 * Computes everything that is shown of a result: the rows of each question, the base of their shares, and the
 * turnout. The model contains no language and no layout. Drawers add both, and compute nothing themselves.
 */

import type { Question } from '../../core/election/index.ts'
import type { ListsQuestion, NumbersQuestion } from '../../core/election/internal.ts'
import type { Numbers } from '../counting/counted.ts'
import { type Figures, hasPaperBallots, lacksPaperTotals } from './figures.ts'
import { type Amounts, amountsOf, type ResultRow, voteRows } from './rows.ts'

/** The result of an election, or the sum of a poll. */
export interface ElectionResult {
  /**
   * Whether the votes are decrypted. Until then, rows only name the answers, and their votes mean nothing.
   */
  readonly isTallied: boolean
  readonly questions: readonly QuestionResult[]
  /** The columns of votes in each question's table. `rowCells` returns a row's numbers for them. */
  readonly columns: readonly VoteColumn[]
  /** Missing if no shares can be given. */
  readonly base?: ShareBase
  /** Whether people voted on paper, but the registrars have not agreed on the totals. */
  readonly lacksPaperTotals: boolean
  readonly turnout: ResultTurnout
}

/** Without paper totals there is one column: `votes`, or `weightedVotes` if voters have weights. */
export type VoteColumn = 'votes' | 'weightedVotes' | keyof Amounts

export type QuestionResult = VotesResult | NumbersResult

/** The result of a question whose votes are added up. */
export interface VotesResult {
  readonly kind: 'votes'
  readonly question: Question | ListsQuestion
  readonly rows: readonly ResultRow[]
}

/** The ballots for a ranked or graded question. `client/counting/` counts and explains them on demand. */
export interface NumbersResult {
  readonly kind: 'numbers'
  readonly question: NumbersQuestion
  /** The electronic ballots; none before the tally. */
  readonly ballots: Numbers
  /** Whether people also voted on paper. Undefined if only an archive is known, which does not say so. */
  readonly hasPaper: boolean | undefined
}

/** The denominator of shares: a row's share is its `sum` divided by `votes`. */
export interface ShareBase {
  /** The total weight of the voters in `scope`. */
  readonly votes: bigint
  /** `electronic` if votes on paper are missing or unknown. */
  readonly scope: 'all' | 'electronic'
}

/** The numbers of voters and ballots. */
export interface ResultTurnout {
  /** Voters on the roll; missing until the roll is accepted. */
  readonly roll?: number
  /** Voters who voted. A voter who is struck off counts only on paper. */
  readonly voters: Amounts
  /** Ballots, including replaced ones, but not the electronic ballots of voters who are struck off. */
  readonly ballots: Amounts
  /** All electronic ballots that were cast. */
  readonly cast: number
  /** Electronic ballots that a later ballot of the same voter replaced. */
  readonly replaced: number
  /** The weights of the roll and of those who voted electronically. Missing if voters have no weights. */
  readonly weights?: { readonly roll: bigint; readonly voted: bigint }
}

/** Computes the result from figures. Figures of an archive do not show whether people voted on paper. */
export function resultModel(figures: Figures, source: 'network' | 'archive' = 'network'): ElectionResult {
  const { result, numbers, paper } = figures
  const hasPaper = source === 'archive' ? undefined : hasPaperBallots(figures)
  const paperCounts = paper?.totals?.counts
  const questions = figures.questions.map((question, i): QuestionResult => {
    if ('type' in question && question.type === 'NonHomomorphic')
      return { kind: 'numbers', question, ballots: numbers?.[i] ?? [], hasPaper }
    const rows = voteRows(question, result?.[i], paperCounts && (paperCounts[i] ?? []))
    return { kind: 'votes', question, rows }
  })
  const votes = baseVotes(figures)
  const scope = source === 'archive' || lacksPaperTotals(figures) ? 'electronic' : 'all'
  return {
    isTallied: result !== undefined,
    questions,
    columns: columnsOf(figures),
    ...(votes !== undefined && { base: { votes, scope } }),
    lacksPaperTotals: lacksPaperTotals(figures),
    turnout: turnoutOf(figures),
  }
}

function columnsOf({ roll, paper }: Figures): readonly VoteColumn[] {
  if (paper?.totals !== undefined) return ['electronic', 'paper', 'sum']
  return [roll?.isWeighted === true ? 'weightedVotes' : 'votes']
}

/** Returns the weight of all who voted. It is unknown if voters with weights voted on paper. */
function baseVotes({ voted, votedWeight, roll, paper }: Figures): bigint | undefined {
  if (paper?.totals === undefined) return votedWeight
  return roll?.isWeighted === true ? undefined : BigInt(voted + paper.totals.ballots)
}

/** Computes the turnout, at any phase of an election. */
export function turnoutOf({ roll, ballots, voted, votedWeight, paper }: Figures): ResultTurnout {
  const { struck = 0, leftOut = 0, totals } = paper ?? {}
  const hasWeights = roll?.isWeighted === true && votedWeight !== undefined
  return {
    ...(roll && { roll: roll.voters }),
    voters: amountsOf(voted, struck > 0 || totals !== undefined ? struck : undefined),
    ballots: amountsOf(ballots - leftOut, totals?.ballots),
    cast: ballots,
    replaced: ballots - leftOut - voted,
    ...(hasWeights && { weights: { roll: roll.totalWeight, voted: votedWeight } }),
  }
}
