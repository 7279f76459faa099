/**
 * Counts rankings and grades with the counting method that their question specifies. This module loads all
 * counting methods, so an audit imports it only if the election has rankings or grades.
 */
import {
  blankIn,
  type Counted,
  countNumbers,
  explainResult,
  type Numbers,
  PLAIN_ENGLISH,
} from '../../../client/counting/index.ts'
import type { Method } from '../../../core/election/counting/index.ts'
import { exchangeIn, type NumbersQuestion } from '../../../core/election/internal.ts'
import { partsText } from '../counting/parts-text.ts'

/** The JSON output for a question with rankings or grades, apart from the question itself. */
export interface NumbersResult {
  readonly ballots?: {
    readonly all: number
    readonly blank: number
    readonly valid?: number
    readonly invalid?: number
  }
  /** The number of credentials that came out of an exchange. */
  readonly exchanged?: number
  readonly method?: Method
  readonly winners?: readonly string[]
  /**
   * Set if people also voted on paper. The paper ballots are not included here, so `winners` might differ
   * from the election's real winners.
   */
  readonly lacksPaperBallots?: true
}

/** Explains the count of rankings or grades. `hasPaper` says whether people also voted on paper, if known. */
export function numbersText(question: NumbersQuestion, ballots: Numbers, hasPaper?: boolean): string {
  return partsText(explainResult({ kind: 'numbers', question, ballots, hasPaper }, PLAIN_ENGLISH))
}

export function numbersJson(question: NumbersQuestion, votes: Numbers, hasPaper = false): NumbersResult {
  if (exchangeIn([question]) !== undefined) return { exchanged: votes.length }
  const counted = countNumbers(question, votes)
  return { ...countedJson(question, votes, counted), ...(counted && hasPaper && { lacksPaperBallots: true }) }
}

/** Returns the numbers of ballots and, if they were counted, the method and the winners. */
export function countedJson(
  question: NumbersQuestion,
  votes: Numbers,
  counted: Counted | undefined,
): NumbersResult {
  const ballots = { all: votes.length, blank: blankIn(votes) }
  if (counted === undefined) return { ballots }
  const { valid, invalid, winners } = counted.outcome
  return {
    ballots: { ...ballots, valid, invalid: invalid.length },
    method: counted.method,
    winners: winners.map((answer) => question.answers[answer]!),
  }
}
