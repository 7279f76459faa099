/**
 * Applies an election's rules to its figures. It withholds the verdict while any figure that could change the
 * verdict is missing.
 *
 * A poll compares only the sums of paper ballots and struck-off voters, so differences can cancel out. The
 * result of each electorate shows its own.
 */

import {
  abstentionsOf,
  baseOf,
  majoritiesOf,
  type QuestionRule,
  type Quorum,
} from '../../core/election/rules/index.ts'
import {
  apportionSeats,
  decideMotion,
  electAnswers,
  fundProjects,
  groupsByVotes,
  hurdlesOf,
  type ListVotes,
  neededFor,
  sizeOf,
  type Totals,
} from '../../core/election/verdict/index.ts'
import type { Withdrawal } from '../../core/ledger/index.ts'
import { type Counted, countNumbers } from '../counting/counted.ts'
import {
  type ElectionResult,
  type Figures,
  type Gap,
  hasExcessBallots,
  lacksPaperDetails,
  mayCountTwice,
  type NumbersResult,
  resultModel,
  statedEligible,
  type VotesResult,
} from '../result/index.ts'
import { dependsOnEligible, namedBase } from '../rules/index.ts'
import { answerRows, candidateRows, withdrawnAnswers, withdrawnCandidates } from './rows.ts'
import type { DecidedNumbers, DecidedVotes, Decision, NoDecision, NoVerdict, QuorumFigures } from './types.ts'

const NO_VERDICT: NoVerdict = { kind: 'none', status: 'none', equal: [] }

/** The facts about a question that its own votes do not show. A number is undefined if it is unknown. */
interface Setting {
  readonly rule: QuestionRule
  readonly withdrawn: readonly Withdrawal[]
  readonly lot: readonly number[] | undefined
  /** Replaces the question's verdict. */
  readonly obstacle: NoDecision | NoVerdict | undefined
  /** The total weight of all ballots, of the invalid ballots, and of the eligible voters. */
  readonly ballots: bigint | undefined
  readonly invalid: bigint | undefined
  readonly eligible: bigint
}

/** Decides an election or a poll. Pass `archive` as `source` if the figures come from an archive. */
export function decide(figures: Figures, source: 'network' | 'archive' = 'network'): Decision {
  const result = resultModel(figures, source)
  const { rules, paper } = figures
  const quorum = rules?.quorum && quorumFigures(rules.quorum, figures, result)
  const gap = gapOf(figures, result, quorum)
  const obstacle = result.isTallied ? obstacleOf(gap, quorum) : NO_VERDICT
  const hasPaperVotes = (paper?.totals?.ballots ?? 0) > 0
  const questions = result.questions.map((question, i) => {
    const setting: Setting = {
      rule: rules?.questions[i] ?? { kind: 'none' },
      withdrawn: (figures.withdrawn ?? []).filter((one) => one.question === i),
      lot: figures.lots?.find((one) => one.question === i)?.order,
      obstacle,
      ballots: result.base?.votes,
      invalid: hasPaperVotes ? paper?.totals?.details?.invalid[i] : 0n,
      eligible: eligibleWeight(figures),
    }
    return question.kind === 'votes' ? decideVotes(question, setting) : decideNumbers(question, setting)
  })
  return {
    ...result,
    questions,
    ...(rules && { rules }),
    ...(result.isTallied && gap === undefined && quorum && { quorum }),
    ...(figures.finality && { finality: figures.finality }),
    mayLackPaper: source === 'archive',
    isPaperUnfinished: paper?.isUnfinished === true,
    isPaperRestated: paper?.isRestated === true,
    undecidedStrikes: paper?.undecided ?? 0,
    offRoll: BigInt(paper?.offRoll ?? 0),
    isWeightUnderstated: gap === undefined && (isWeightUnderstated(figures) || hasUncountedVoters(figures)),
  }
}

function eligibleWeight(figures: Figures): bigint {
  const onRoll = figures.roll?.totalWeight ?? 0n
  const stated = BigInt(statedEligible(figures)?.weight ?? 0)
  return stated > onRoll ? stated : onRoll
}

function isWeightUnderstated({ roll, rules }: Figures): boolean {
  if (roll === undefined || rules?.eligible === undefined) return false
  const { quorum, questions, eligible } = rules
  const isNeeded = dependsOnEligible({ questions, ...(quorum?.counts === 'weights' && { quorum }) })
  // Each eligible voter who is not on the roll weighs at least 1.
  const others = BigInt(eligible.people - roll.voters)
  return isNeeded && others > 0n && BigInt(eligible.weight) < roll.totalWeight + others
}

/** Whether a rule needs the eligible voters, and voters on paper show that there are more of them. */
function hasUncountedVoters({ roll, rules, paper }: Figures): boolean {
  if (roll === undefined || rules === undefined || paper?.offRoll === undefined) return false
  return dependsOnEligible(rules) && roll.voters + paper.offRoll > (rules.eligible?.people ?? 0)
}

function quorumFigures(
  { counts, needs }: Quorum,
  figures: Figures,
  { turnout, base }: ElectionResult,
): QuorumFigures {
  const eligible = counts === 'people' ? BigInt(turnout.eligible ?? 0) : eligibleWeight(figures)
  return {
    counts,
    needed: typeof needs === 'number' ? BigInt(needs) : neededFor(needs, eligible),
    reached: counts === 'people' ? turnout.voters.sum : (base?.votes ?? 0n),
  }
}

function gapOf(figures: Figures, result: ElectionResult, quorum: QuorumFigures | undefined): Gap | undefined {
  if (figures.gap !== undefined) return figures.gap
  if (result.lacksPaperTotals) return 'paper'
  if (hasExcessBallots([figures])) return 'paper-weight'
  if (mayCountTwice(figures)) return 'strikes'
  if (figures.rules === undefined) return undefined
  if (lacksPaperDetails(figures)) return 'paper'
  if (figures.roll === undefined || result.base === undefined) return 'unverified'
  return quorum !== undefined && isQuorumInDoubt(quorum, figures) ? 'paper-turnout' : undefined
}

/** Whether the quorum depends on counting either the paper ballots or the struck-off voters. */
function isQuorumInDoubt({ counts, needed, reached }: QuorumFigures, { paper }: Figures): boolean {
  if (paper?.totals === undefined) return false
  const { ballots, details } = paper.totals
  const surplus = BigInt(ballots - paper.struck)
  // The record lacks the weight of struck-off voters, but each surplus or missing ballot weighs at least 1.
  const surplusWeight = paper.struck === 0 ? (details?.weight ?? 0n) : surplus
  const other = counts === 'people' ? reached + surplus : reached - surplusWeight
  const isReached = reached >= needed
  return isReached ? other < needed : other >= needed
}

function obstacleOf(gap: Gap | undefined, quorum: QuorumFigures | undefined): NoDecision | undefined {
  if (gap !== undefined) return withheld(gap)
  const isMissed = quorum !== undefined && quorum.reached < quorum.needed
  return isMissed ? { kind: 'no-quorum', status: 'no-quorum' } : undefined
}

function withheld(gap: Gap): NoDecision {
  return { kind: 'withheld', status: 'withheld', gap }
}

function decideVotes(result: VotesResult, setting: Setting): DecidedVotes {
  const { rule, obstacle, ballots, invalid, eligible } = setting
  const votes = answerRows(result).map(({ sum }) => sum)
  const blank = result.rows.find(({ kind }) => kind === 'blank')?.sum ?? 0n
  const totals: Totals = { question: result.question, votes, blank, invalid, ballots, eligible }
  return {
    ...result,
    rule,
    withdrawn: setting.withdrawn,
    verdict: obstacle ?? verdictOn(result, setting, totals),
    ...shownBase(rule, totals),
    invalid: invalid ?? 0n,
  }
}

/** Chooses the base of the percentages. It is never the votes per seat, which an answer's votes can exceed. */
function shownBase(rule: QuestionRule, totals: Totals): Pick<DecidedVotes, 'base' | 'shown'> {
  const majority = majoritiesOf(rule).find(({ base }) => baseOf(base, rule.kind).counts !== 'votes-per-seat')
  const base = majority?.base ?? (sizeOf('valid', rule, totals) === undefined ? 'ballots' : 'valid')
  const size = sizeOf(base, rule, totals)
  return {
    ...(size && { base: { ...namedBase(base, rule.kind), votes: size.of } }),
    shown: { parts: baseOf(base, rule.kind).plus, ...(majority && { majority }) },
  }
}

function verdictOn(
  result: VotesResult,
  { rule, withdrawn, lot }: Setting,
  totals: Totals,
): DecidedVotes['verdict'] {
  const hurdles = hurdlesOf(rule, totals)
  if (hurdles === undefined) return withheld('unverified')
  // These answers cannot win or tie, just like one without votes.
  const out = [...withdrawnAnswers(withdrawn), ...abstentionsOf(rule, result.question)]
  const votes = totals.votes.map((sum, answer) => (out.includes(answer) ? 0n : sum))
  switch (rule.kind) {
    case 'motion':
      return decideMotion(rule, votes, hurdles)
    case 'seats':
      return electAnswers({ ...rule, lot }, votes, hurdles)
    case 'lists':
      return apportionSeats({ ...rule, lot }, listVotes(result, votes, withdrawn), hurdles)
    case 'budget':
      return fundProjects({ ...rule, lot }, votes)
    case 'none':
    case 'ranked': {
      const groups = groupsByVotes(votes, 1n).filter(({ length }) => length > 1)
      return { ...NO_VERDICT, equal: groups.map((answers) => ({ answers, votes: votes[answers[0]!]! })) }
    }
  }
}

function listVotes(
  result: VotesResult,
  votes: readonly bigint[],
  withdrawn: readonly Withdrawal[],
): readonly ListVotes[] {
  return answerRows(result).map((row, list) => ({
    votes: votes[list]!,
    withdrawn: withdrawnCandidates(withdrawn, list),
    ...(row.kind === 'list' && { candidates: candidateRows(result, row).map(({ sum }) => sum) }),
  }))
}

function decideNumbers(result: NumbersResult, setting: Setting): DecidedNumbers {
  const { rule, withdrawn, obstacle, invalid = 0n } = setting
  const ruled = { ...result, rule, withdrawn }
  return { ...ruled, verdict: obstacle ?? countVerdict(ruled, invalid) }
}

type RuledNumbers = Omit<DecidedNumbers, 'verdict'>

/** Counts a ranked or graded question by its rule, without the withdrawn answers. */
export function countByRule({ question, ballots, rule, withdrawn }: RuledNumbers): Counted | undefined {
  return countNumbers(question, ballots, {
    ...(rule.kind === 'ranked' && { mistakes: rule.mistakes }),
    ...(withdrawn.length > 0 && { withdrawn: withdrawnAnswers(withdrawn) }),
  })
}

function countVerdict(ruled: RuledNumbers, invalid: bigint): DecidedNumbers['verdict'] {
  const { ballots, lacksPaper } = ruled
  if (lacksPaper) return withheld('paper')
  const counted = countByRule(ruled)
  if (counted === undefined) return NO_VERDICT
  // Paper ballots that registrars stated as invalid have no content. They are numbered after all others.
  const onPaper = Array.from({ length: Number(invalid) }, (_, i) => ballots.length + i)
  const outcome = { ...counted.outcome, invalid: [...counted.outcome.invalid, ...onPaper] }
  return {
    kind: 'count',
    status: outcome.winners.length === 0 ? 'nobody' : 'elected',
    counted: { ...counted, outcome },
  }
}
