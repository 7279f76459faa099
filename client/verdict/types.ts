/** The types of a decision: an election's result with the verdict on each question. */

import type { BasePart, ElectionRules, Majority, QuestionRule } from '../../core/election/rules/types.ts'
import type { BudgetVerdict } from '../../core/election/verdict/budget-types.ts'
import type { ListsVerdict } from '../../core/election/verdict/lists.ts'
import type { MotionVerdict } from '../../core/election/verdict/motion.ts'
import type { SeatsVerdict } from '../../core/election/verdict/seats.ts'
import type { Withdrawal } from '../../core/ledger/types.ts'
import type { Uncertainty } from '../api/decision.ts'
import type { VerdictGap } from '../api/verdict-gap.ts'
import type { CountedNumbers } from '../counting/count-numbers.ts'
import type { QuorumFigures, ResultFinality } from '../result/figures.ts'
import type { NumbersResult, ResultModel, VotesResult } from '../result/model.ts'
import type { NamedBase } from '../rules/lines.ts'

export interface DecidedElection extends ResultModel {
  readonly questions: readonly DecidedQuestion[]
  readonly rules?: ElectionRules
  /** Missing if the rules have no quorum, or if the verdict is withheld. */
  readonly quorum?: QuorumFigures
  /** Missing without a result, for an archive, and before protocol version 5. */
  readonly finality?: ResultFinality
  readonly uncertain?: Uncertainty
  /** Whether the figures come from an archive, and the draft does not rule out paper ballots. */
  readonly mayLackPaper: boolean
  /** Whether a poll's sum has the paper ballots of only some electorates. */
  readonly isPaperUnfinished: boolean
  /** Whether registrars have stated paper totals more than once, so that the result may have changed. */
  readonly isPaperRestated: boolean
  /** Number of voters whom too few registrars have struck off, so that their electronic ballots count. */
  readonly undecidedStrikes: number
  /** The voters on paper who are not on the roll. */
  readonly offRoll: bigint
  /**
   * Whether the verdict relies on a stated number or weight of eligible voters that the record contradicts.
   */
  readonly isWeightUnderstated: boolean
}

export type DecidedQuestion = DecidedVotes | DecidedNumbers

export interface DecidedVotes extends VotesResult {
  readonly withdrawn: readonly Withdrawal[]
  readonly rule: QuestionRule
  /** Set if uncertain ballots could change the verdict. It is then withheld until they are accepted. */
  readonly isUncertain?: true
  /** Whether it is uncertain only because psephos could not tell what these ballots change. */
  readonly isInconclusive?: boolean
  readonly verdict: NoDecision | NoVerdict | MotionVerdict | SeatsVerdict | ListsVerdict | BudgetVerdict
  /** The order of the lot, if it has decided a tie in a budget. */
  readonly lot?: readonly number[]
  /** The votes of which the answers' percentages are shares. Missing if their number is unknown. */
  readonly base?: NamedBase & { readonly votes: bigint }
  /** What that base counts beside the valid votes, and the majority that is a share of it. */
  readonly shown: { readonly parts: readonly BasePart[]; readonly majority?: Majority }
  /** The total weight of the paper ballots that registrars have stated as invalid, and of `faulty`. */
  readonly invalid: bigint
}

export interface DecidedNumbers extends NumbersResult {
  readonly withdrawn: readonly Withdrawal[]
  readonly rule: QuestionRule
  /** Set if uncertain ballots could change the verdict. It is then withheld until they are accepted. */
  readonly isUncertain?: true
  /** Whether it is uncertain only because psephos could not tell what these ballots change. */
  readonly isInconclusive?: boolean
  readonly verdict: NoDecision | NoVerdict | CountVerdict
}

export type QuestionVerdict = DecidedQuestion['verdict']

/** The reason why the votes decide nothing. */
export type NoDecision =
  | { readonly kind: 'withheld'; readonly status: 'withheld'; readonly gap: VerdictGap }
  | { readonly kind: 'no-quorum'; readonly status: 'no-quorum' }

/** Stands for the verdict on a question that has no rule, or whose votes are not decrypted yet. */
export interface NoVerdict {
  readonly kind: 'none'
  readonly status: 'none'
  /** The groups of answers or lists that have equal votes, apart from those without a vote. */
  readonly equal: readonly { readonly answers: readonly number[]; readonly votes: bigint }[]
}

/** The verdict on a ranked or graded question. It can be `tied` only if a lot decides its ties. */
export interface CountVerdict {
  readonly kind: 'count'
  readonly status: 'elected' | 'tied' | 'nobody'
  readonly counted: CountedNumbers
}
