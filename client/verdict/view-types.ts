/** The types of a result that is ready to be drawn. Their fields are in reading order. */
import type { CountPart } from '../counting/parts.ts'

export interface ResultView {
  /** Says that the result is provisional, or when it was declared. Empty before protocol version 5. */
  readonly finality: readonly string[]
  readonly questions: readonly QuestionView[]
  /** Sentences about the turnout and the quorum. */
  readonly turnout: readonly string[]
}

export interface QuestionView {
  /** The question, as the draft has it. */
  readonly question: string
  /** The verdict, or why there is none. Empty if the question has no rule. */
  readonly headline: readonly string[]
  /** Sentences that belong directly below the headline: ties, the votes needed, the money left. */
  readonly reasons: readonly string[]
  /** Names the winners of a budget, whose headline only counts them. It is for outputs without the table. */
  readonly winners?: readonly string[]
  /** The picture of the seats: one group for each list or winner, then the undecided and empty seats. */
  readonly seats: readonly SeatGroup[]
  /** The votes of a plain question or of a question with lists. */
  readonly table?: VotesTable
  /** The count of a ranked or graded question. */
  readonly details: readonly CountPart[]
  /** The rule that the draft fixed. */
  readonly rule: readonly string[]
}

export interface SeatGroup {
  readonly kind: 'won' | 'undecided' | 'empty'
  readonly name: string
  readonly seats: number
}

export interface VotesTable {
  /** Set if the rows are the projects of a budget. */
  readonly isBudget?: true
  /** The heading of the names. */
  readonly heading: string
  /** The heading of each of a row's `cells`. */
  readonly columns: readonly string[]
  /** The answers in the order of their votes, each list with its candidates; then blank and invalid votes. */
  readonly rows: readonly VotesRow[]
  /** The lines that a bar had to reach, on the scale of the bars. */
  readonly lines: readonly { readonly percent: number; readonly label: string }[]
  /** Sentences that name the base of the shares. */
  readonly notes: readonly string[]
}

export interface VotesRow {
  readonly kind: 'answer' | 'list' | 'candidate' | 'blank' | 'invalid'
  /** The draft's own text, or the word for a blank or invalid vote. */
  readonly name: string
  /** The row's outcome in a word, such as `elected` or `tied`. */
  readonly mark?: string
  /** Says what a project lacked. */
  readonly reason?: string
  /** By Equal Shares, the winners that took the money of a project's supporters. */
  readonly payments?: {
    readonly heading: string
    readonly items: readonly (readonly [name: string, amount: string])[]
  }
  readonly isWinner: boolean
  readonly cells: readonly string[]
  /** The length of the row's bar, from 0 to 100. Missing if the row has no share. */
  readonly bar?: number
}
