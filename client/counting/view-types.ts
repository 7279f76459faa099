/** The type of a count for programs: `--json` and the HTTP API share it. */

import type { CountingMethod } from '../../core/election/counting/count.ts'
import type { MistakeRule } from '../../core/election/counting/preferences.ts'
import type { DefeatStrength } from '../../core/election/counting/schulze.ts'
import type { BrokenTie } from '../../core/election/counting/types.ts'

/**
 * The count of rankings or grades, which `election result` and `election show` give as `counts`. It includes
 * paper ballots, and follows the rule for mistakes. Lists of numbers are in the order of `answers`.
 */
export interface CountJson {
  /** The counting method. If it is unknown, the count has only `answers` and `ballots`. */
  readonly method?: CountingMethod
  /** The answers that have not withdrawn. */
  readonly answers?: readonly string[]
  /** The answers that have withdrawn. */
  readonly withdrawn?: readonly string[]
  /** How a ranking with a mistake counts. */
  readonly mistakes?: MistakeRule
  /** The numbers of ballots. */
  readonly ballots?: {
    readonly all: number
    readonly valid?: number
    readonly blank: number
    readonly invalid?: number
  }
  /** The number of seats. */
  readonly seats?: number
  /**
   * The elected answers. Empty without a verdict, also in `audit` and `verify`; the tables then decide
   * nothing.
   */
  readonly winners?: readonly string[]
  /** The ties that the count had to break. */
  readonly ties?: readonly CountedTie[]
  /** All answers, best first. Equal answers share a list. */
  readonly ranking?: readonly (readonly string[])[]
  /** The votes that elect an answer. */
  readonly quota?: number | undefined
  /** The rounds of instant runoff or STV. */
  readonly rounds?: readonly CountedRound[]
  /** For Schulze, the ballots that prefer the row's answer to the column's. */
  readonly pairs?: readonly (readonly number[])[]
  /**
   * For Schulze, the weakest defeat in the strongest chain from the row's answer to the column's, as the
   * votes for and against.
   */
  readonly chains?: readonly (readonly DefeatStrength[])[]
  /** The grades, best first. */
  readonly grades?: readonly string[]
  /** How often each answer got each grade. */
  readonly counts?: readonly (readonly number[])[]
  /** The median grade of each answer. */
  readonly middles?: readonly (string | null)[]
  /** The points of each answer. @fraction */
  readonly points?: readonly number[]
  /** The count lacks the rankings on paper. */
  readonly lacksPaperBallots?: true
  /** The number of ballots in an exchange of credentials, which has no other field. */
  readonly exchanged?: number
}

interface CountedTie extends Pick<BrokenTie, 'about' | 'by'> {
  /** The tied answers. */
  readonly answers: readonly string[]
  /** The answers that the rule chose. */
  readonly chosen: readonly string[]
}

interface CountedRound {
  /** The votes of each answer, or null if it has left the count. @fraction */
  readonly votes: readonly (number | null)[]
  /** The votes `needed` to win this round, and the votes `of` which that is a majority. */
  readonly majority?: { readonly needed: number; readonly of: number }
  /** The answers that this round elects. Empty without a verdict. */
  readonly elected: readonly string[]
  /** The answer that drops out. */
  readonly excluded?: string | undefined
  /**
   * The `votes` that pass `from` an answer to each other one, and those that `ended` without a next choice.
   * @fraction
   */
  readonly transfer?: {
    readonly from: string | undefined
    readonly votes: readonly number[]
    readonly ended: number
  }
}
