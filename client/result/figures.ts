/**
 * Defines the input of the result model (`model.ts`): the raw numbers of votes, voters and ballots. They come
 * from an election's record or archive.
 */

import type { AnyQuestion } from '../../core/election/question-types.ts'
import type { ElectionOrganiser } from '../../core/election/rules/appearance.ts'
import type { ElectionRules, TurnoutQuorum } from '../../core/election/rules/types.ts'
import type { Counts } from '../../core/election/types.ts'
import type { UncertainBallots } from '../../core/ledger/paper/uncertain.ts'
import type { Lot, PaperTotals, Withdrawal } from '../../core/ledger/types.ts'
import type { VerdictGap } from '../api/verdict-gap.ts'
import type { DecryptedNumbers } from '../counting/count-numbers.ts'

/** The figures of an election, or the sum of several elections with the same questions. */
export interface ElectionFigures {
  readonly uuid: string
  readonly name: string
  readonly description: string
  readonly organiser?: ElectionOrganiser
  readonly questions: readonly AnyQuestion[]
  /** The vote totals, one row per question. The row of a ranked or graded question is empty. */
  readonly result?: Counts
  /**
   * The decrypted ballots of each ranked or graded question, and an empty row for each other question.
   * Missing if there is no result yet, or no ranked or graded question.
   */
  readonly numbers?: readonly DecryptedNumbers[]
  /** The people on the roll. Figures from a record leave out unused spares and revoked credentials. */
  readonly roll?: { readonly voters: number; readonly totalWeight: bigint; readonly isWeighted: boolean }
  readonly ballots: number
  readonly voted: number
  /** The total weight of the electronic ballots that count; missing if it is not known yet. */
  readonly votedWeight?: bigint
  /** Undefined if no voter was struck off and no paper ballot was counted. */
  readonly paper?: PaperFigures
  /** The rules that decide the election, if its draft has any. */
  readonly rules?: ElectionRules
  /** Set if the figures come from an archive, which does not show whether a lot has decided a tie. */
  readonly isArchived?: true
  /** Set if the figures come from an archive, and the draft does not rule out paper ballots. */
  readonly mayLackPaper?: true
  /** Set if `roll` comes from an archive and may include spare codes, so that the turnout is unknown. */
  readonly mayHaveSpares?: true
  /** The candidates that have withdrawn, in the order of the ballot. Missing if there are none. */
  readonly withdrawn?: readonly Withdrawal[]
  /** Set if these figures must not lead to a verdict. */
  readonly gap?: VerdictGap
  /** The indexes of the questions whose verdict depends on changes that an archive does not show. */
  readonly openQuestions?: readonly number[]
  /** Set if the rules are those of a poll, but the figures lack some of its electorates. */
  readonly isPart?: true
  /** The lots of the declaration. Set them to see what a declaration would decide. */
  readonly lots?: readonly Lot[]
  /** Missing without a result, in an archive's figures, and before protocol version 5. */
  readonly finality?: ResultFinality
  /** Missing if there are none, in a sum, and in a final result from before protocol version 6. */
  readonly uncertain?: UncertainBallots & { readonly revoked?: RevokedBallots; readonly canOpen?: true }
  /** In a poll's sum, the figures of the electorates that have uncertain ballots. */
  readonly uncertainParts?: readonly ElectionFigures[]
  /** Set if the declaration accepts the uncertain ballots. Set it to see what that would decide. */
  readonly isAccepted?: true
  /** Set for a result of protocol version 6 or later, to which `former-rule.ts` does not apply. */
  readonly isReconciled?: true
  /**
   * Repeats a fault of the releases up to 0.7, whose quorum of people counts strikes instead of paper ballots.
   * Set it only to verify a declaration that they printed.
   */
  readonly hasQuorumByStrikes?: true
}

/** The maximum number and weight of the counted ballots whose codes were revoked elsewhere in a series. */
export interface RevokedBallots {
  readonly ballots: number
  readonly weight: bigint
}

/** Whether a result can still change. `remark` is the registrars' own text, and may be empty. */
export type ResultFinality =
  | { readonly status: 'provisional' }
  | { readonly status: 'declared'; readonly time: number; readonly remark: string }

export interface QuorumFigures {
  readonly counts: TurnoutQuorum['counts']
  readonly needed: bigint
  readonly reached: bigint
}

/** The figures of voting on paper. */
export interface PaperFigures {
  /** Voters who voted on paper. */
  readonly struck: number
  /** Those of them who are not on the roll, because they never exchanged their tickets. Missing if 0. */
  readonly offRoll?: number
  /**
   * Number of voters whom some registrars have struck off, but not enough registrars to reach the threshold.
   * These voters' electronic ballots count.
   */
  readonly undecided: number
  /**
   * Electronic ballots that do not count because their voters voted on paper. After the closing, these
   * ballots are left out of the board.
   */
  readonly leftOut: number
  /** The totals of the paper ballots, once enough registrars agree on them. */
  readonly totals?: PaperTotals
  /** Set if `totals` add up a poll in which an electorate's totals are still missing. */
  readonly isUnfinished?: true
  /** Set if `totals` may have replaced others: a registrar has stated totals again, or different ones. */
  readonly isRestated?: true
  /**
   * Set if the draft says that there are paper ballots. A verdict then needs totals, even if they are zero.
   */
  readonly isExpected?: true
  /** Set if the deadline began the count while the `undecided` strikes were missing. */
  readonly isCutOff?: true
}

type WithPaper = { readonly paper?: Pick<PaperFigures, 'struck' | 'totals' | 'isExpected'> }

/** Whether people voted on paper. */
export function hasPaperBallots({ paper }: WithPaper): boolean {
  return paper !== undefined && (paper.struck > 0 || (paper.totals?.ballots ?? 0) > 0)
}

/** Whether there are or may be paper ballots, but the registrars have not agreed on their totals. */
export function lacksPaperTotals(figures: WithPaper): boolean {
  const { isExpected = false, totals } = figures.paper ?? {}
  return (isExpected || hasPaperBallots(figures)) && totals === undefined
}

/**
 * Whether the turnout counts the paper ballots, and not the struck-off voters. A quorum of people is measured
 * against the turnout, and must count the same ballots as the votes do. A result from before protocol version
 * 6 keeps its turnout, because it has no verdict if the difference decides the quorum (`former-rule.ts`).
 */
export function isTurnoutByBallots(figures: ElectionFigures): boolean {
  const { rules, paper, isReconciled = false, hasQuorumByStrikes } = figures
  const isCounted = isReconciled && paper?.totals !== undefined && !paper.isUnfinished
  return isCounted && rules?.quorum?.counts === 'people' && !hasQuorumByStrikes
}

/** Says what a poll's sum lacks of one electorate; undefined if it has all its votes. */
export function gapInSum(figures: WithPaper & { readonly result?: unknown }): 'result' | 'paper' | undefined {
  if (figures.result === undefined) return 'result'
  return lacksPaperTotals(figures) ? 'paper' : undefined
}

/** Whether the paper totals are missing, or have no rankings, invalid ballots and weight. */
export function lacksPaperDetails(figures: Pick<ElectionFigures, 'paper'>): boolean {
  return (
    lacksPaperTotals(figures) || (hasPaperBallots(figures) && figures.paper?.totals?.details === undefined)
  )
}

/**
 * Returns the eligible voters that the rules state. Undefined for a part of a poll, because its rules state
 * those of all electorates together.
 */
export function statedEligible({
  rules,
  isPart,
}: Pick<ElectionFigures, 'rules' | 'isPart'>): ElectionRules['eligible'] {
  return isPart ? undefined : rules?.eligible
}

/**
 * Returns an electorate's figures as if it stood alone, unless its poll has rules. Its rankings then have a
 * winner of their own. Use it only for the released files that have this count: tables, ballots, declarations.
 */
export function asStandalone(figures: ElectionFigures): ElectionFigures {
  const { gap, ...alone } = figures
  return gap === 'part-of-poll' && figures.rules === undefined ? alone : figures
}
