/**
 * Applies an election's rules to its figures. It withholds the verdict while any figure that could change the
 * verdict is missing, or uncertain (uncertain.ts).
 */

import { memoize } from '../../core/base/memoize.ts'
import { present } from '../../core/base/present.ts'
import { testMargin } from '../../core/election/counting/margins.ts'
import { abstentionsOf, baseOf, majoritiesOf } from '../../core/election/rules/base.ts'
import type { QuestionRule, TurnoutQuorum } from '../../core/election/rules/types.ts'
import { decideBudget } from '../../core/election/verdict/budget.ts'
import { isBudgetFirm } from '../../core/election/verdict/budget-margins.ts'
import type { BudgetVotes } from '../../core/election/verdict/budget-types.ts'
import { apportionSeats } from '../../core/election/verdict/lists.ts'
import { type SummedVotes, verdictStands } from '../../core/election/verdict/margins.ts'
import { decideMotion } from '../../core/election/verdict/motion.ts'
import { electAnswers } from '../../core/election/verdict/seats.ts'
import {
  type BaseTotals,
  hurdlesOf,
  type MajorityHurdle,
  sizeOf,
} from '../../core/election/verdict/shares.ts'
import { groupByVotes } from '../../core/election/verdict/ties.ts'
import type { Withdrawal } from '../../core/ledger/types.ts'
import type { VerdictGap } from '../api/verdict-gap.ts'
import { type ElectionFigures, lacksPaperDetails, type QuorumFigures } from '../result/figures.ts'
import { formerPaperGap, isQuorumUncertain } from '../result/former-rule.ts'
import {
  type NumbersResult,
  offRollOf,
  type ResultModel,
  resultModel,
  type VotesResult,
} from '../result/model.ts'
import { dependsOnEligible, namedBase } from '../rules/lines.ts'
import { countByRule, countVerdict } from './count.ts'
import { countEligible, countNeeded } from './eligible.ts'
import { answerRows, candidateRows, withdrawnAnswers, withdrawnCandidates } from './rows.ts'
import type {
  DecidedElection,
  DecidedNumbers,
  DecidedQuestion,
  DecidedVotes,
  NoDecision,
  NoVerdict,
} from './types.ts'
import { boundsOf, canChangeQuorum, type FiguresWithRows, type UncertaintyBounds } from './uncertain.ts'

const NO_VERDICT: NoVerdict = { kind: 'none', status: 'none', equal: [] }

/** The facts about a question that its own votes do not show. */
interface Setting {
  readonly index: number
  readonly rule: QuestionRule
  readonly withdrawn: readonly Withdrawal[]
  readonly lot: readonly number[] | undefined
  /** Replaces the question's verdict. */
  readonly obstacle: NoDecision | NoVerdict | undefined
  readonly whole: FiguresWithRows
  /** Missing if no ballot is uncertain. */
  readonly doubt: UncertaintyBounds | undefined
}

/** Decides an election or a poll. It remembers the decision, because a count of many ballots takes seconds. */
export const decide: (figures: ElectionFigures) => DecidedElection = /* @__PURE__ */ memoize(applyRules)

function applyRules(figures: ElectionFigures): DecidedElection {
  const result = resultModel(figures)
  const { rules, paper } = figures
  const bounds = boundsOf(figures)
  const quorum = rules?.quorum && quorumFigures(rules.quorum, figures, result, bounds)
  const gap = findGap(figures, result, quorum)
  const obstacle = result.isTallied ? findObstacle(gap, quorum) : NO_VERDICT
  const isAccepted = bounds?.uncertainty.isAccepted
  const isQuorumUncertain = gap === undefined && quorum && bounds && canChangeQuorum(quorum, bounds, figures)

  const questions = result.questions.map((question, i): DecidedQuestion => {
    const setting: Setting = {
      index: i,
      rule: rules?.questions[i] ?? { kind: 'none' },
      withdrawn: (figures.withdrawn ?? []).filter((withdrawal) => withdrawal.question === i),
      lot: figures.lots?.find((lot) => lot.question === i)?.order,
      obstacle: obstacle ?? (figures.openQuestions?.includes(i) ? withheld('changes') : undefined),
      whole: { figures, result },
      doubt: bounds,
    }

    const decided =
      question.kind === 'votes' ? decideVotes(question, setting) : decideNumbers(question, setting)
    if (figures.isArchived && decided.verdict.status === 'tied')
      return { ...decided, verdict: withheld('changes') }
    if (!isQuorumUncertain && !decided.isUncertain) return decided
    const isInconclusive = decided.isInconclusive === true && !isQuorumUncertain
    return {
      ...decided,
      isUncertain: true,
      isInconclusive,
      ...(!isAccepted && { verdict: withheld('uncertain') }),
    }
  })

  return present({
    ...result,
    questions,
    rules,
    quorum: result.isTallied && gap === undefined && (!isQuorumUncertain || isAccepted) ? quorum : undefined,
    uncertain: bounds?.uncertainty,
    finality: figures.finality,
    mayLackPaper: figures.mayLackPaper === true,
    isPaperUnfinished: paper?.isUnfinished === true,
    isPaperRestated: paper?.isRestated === true,
    undecidedStrikes: paper?.undecided ?? 0,
    offRoll: offRollOf(figures, result.turnout),
    isWeightUnderstated: gap === undefined && (isWeightUnderstated(figures) || hasUncountedVoters(figures)),
  })
}

function isWeightUnderstated({ roll, rules, mayHaveSpares }: ElectionFigures): boolean {
  if (roll === undefined || mayHaveSpares || rules?.eligible === undefined) return false

  const { quorum, questions, eligible } = rules
  const isNeeded = dependsOnEligible({ questions, ...(quorum?.counts === 'weights' && { quorum }) })
  // Each eligible voter who is not on the roll weighs at least 1.
  const others = BigInt(eligible.people - roll.voters)
  return isNeeded && others > 0n && BigInt(eligible.weight) < roll.totalWeight + others
}

/** Whether a rule needs the eligible voters, and voters on paper show that there are more of them. */
function hasUncountedVoters({ roll, rules, paper }: ElectionFigures): boolean {
  if (roll === undefined || rules === undefined || paper?.offRoll === undefined) return false
  return dependsOnEligible(rules) && roll.voters + paper.offRoll > (rules.eligible?.people ?? 0)
}

/** Counts sealed ballots, too, because only their content is unknown. */
function quorumFigures(
  quorum: TurnoutQuorum,
  figures: ElectionFigures,
  { turnout, base }: ResultModel,
  bounds: UncertaintyBounds | undefined,
): QuorumFigures {
  const { counts } = quorum
  return {
    counts,
    needed: countNeeded(quorum, figures),
    reached: counts === 'people' ? turnout.voters.sum : (base?.votes ?? 0n) + (bounds?.sealedWeight ?? 0n),
  }
}

function findGap(
  figures: ElectionFigures,
  result: ResultModel,
  quorum: QuorumFigures | undefined,
): VerdictGap | undefined {
  if (figures.gap !== undefined) return figures.gap
  if (result.lacksPaperTotals) return 'paper'
  const former = formerPaperGap([figures])
  if (former !== undefined || figures.rules === undefined) return former
  if (lacksPaperDetails(figures)) return 'paper'
  if (figures.roll === undefined || result.base === undefined) return 'unverified'
  return quorum !== undefined && isQuorumUncertain(quorum, figures) ? 'paper-turnout' : undefined
}

function findObstacle(
  gap: VerdictGap | undefined,
  quorum: QuorumFigures | undefined,
): NoDecision | undefined {
  if (gap !== undefined) return withheld(gap)
  const isMissed = quorum !== undefined && quorum.reached < quorum.needed
  return isMissed ? { kind: 'no-quorum', status: 'no-quorum' } : undefined
}

function withheld(gap: VerdictGap): NoDecision {
  return { kind: 'withheld', status: 'withheld', gap }
}

function decideVotes(result: VotesResult, setting: Setting): DecidedVotes {
  const { rule, withdrawn, obstacle, whole, doubt } = setting
  // These answers cannot win or tie, just like one without votes.
  const out = [...withdrawnAnswers(withdrawn), ...abstentionsOf(rule, result.question)]
  const votes = sumVotes(whole, out, setting)
  const { totals } = votes
  const shown = {
    ...result,
    rule,
    withdrawn,
    ...chooseShownBase(rule, totals),
    invalid: totals.invalid ?? 0n,
  }

  const hurdles = hurdlesOf(rule, totals)
  if (obstacle !== undefined || hurdles === undefined)
    return { ...shown, verdict: obstacle ?? withheld('unverified') }
  const cast: BudgetVotes = {
    ...(rule.kind === 'budget' && rule.equalShares ? { ballots: result.marks! } : { votes: totals.votes }),
    withdrawn: withdrawnAnswers(withdrawn),
  }
  const verdict = applyRule(votes, cast, hurdles, setting)
  const lot = verdict.kind === 'budget' && verdict.ties.some(({ isByLot }) => isByLot) && setting.lot
  const decided = { ...shown, verdict, ...(lot && { lot }) }

  if (doubt === undefined) return decided
  const surpluses = doubt.surpluses.map((part) => ({
    ...sumVotes(part, out, setting),
    tooMany: part.tooMany,
  }))
  const { tooFew } = doubt
  const stands =
    rule.kind === 'budget'
      ? isBudgetFirm(rule, cast, {
          surpluses: surpluses.map(({ tooMany, lists }) => ({
            tooMany,
            votes: lists.map(({ votes }) => votes),
          })),
          tooFew,
        })
      : verdictStands(rule, { ...votes, hurdles, out, surpluses, tooFew })
  return stands ? decided : { ...decided, isUncertain: true }
}

function sumVotes(
  { figures, result }: FiguresWithRows,
  out: readonly number[],
  { index, withdrawn }: Setting,
): SummedVotes {
  const asked = result.questions[index] as VotesResult
  const rows = answerRows(asked)
  const stated = invalidIn(figures, index)
  return {
    totals: {
      question: asked.question,
      votes: rows.map(({ sum }) => sum),
      blank: asked.rows.find(({ kind }) => kind === 'blank')?.sum ?? 0n,
      invalid: stated === undefined ? undefined : stated + (asked.faulty?.sum ?? 0n),
      ballots: result.base?.votes,
      eligible: countEligible(figures, 'weights'),
    },
    lists: rows.map((row, list) => ({
      votes: out.includes(list) ? 0n : row.sum,
      withdrawn: withdrawnCandidates(withdrawn, list),
      ...(row.kind === 'list' && { candidates: candidateRows(asked, row).map(({ sum }) => sum) }),
    })),
  }
}

/** Returns the weight of the paper ballots that are invalid in a question; undefined if it is unknown. */
function invalidIn({ paper }: ElectionFigures, question: number): bigint | undefined {
  return paper?.totals?.ballots ? paper.totals.details?.invalid[question] : 0n
}

/**
 * Chooses the base of the percentages. It is never the votes per seat, which an answer's votes can exceed.
 */
function chooseShownBase(rule: QuestionRule, totals: BaseTotals): Pick<DecidedVotes, 'base' | 'shown'> {
  const majority = majoritiesOf(rule).find(({ base }) => baseOf(base, rule.kind).counts !== 'votes-per-seat')
  const base = majority?.base ?? (sizeOf('valid', rule, totals) === undefined ? 'ballots' : 'valid')
  // Points are no part of the ballots.
  const hasPoints = rule.kind === 'budget' && (rule.ballot?.most ?? rule.ballot?.values) !== undefined
  const size = hasPoints ? undefined : sizeOf(base, rule, totals)
  return {
    ...(size && { base: { ...namedBase(base, rule.kind), votes: size.of } }),
    shown: { parts: baseOf(base, rule.kind).plus, ...(majority && { majority }) },
  }
}

function applyRule(
  { lists }: SummedVotes,
  cast: BudgetVotes,
  hurdles: readonly MajorityHurdle[],
  { rule, lot }: Setting,
): DecidedVotes['verdict'] {
  const votes = lists.map((list) => list.votes)
  switch (rule.kind) {
    case 'motion':
      return decideMotion(rule, votes, hurdles)
    case 'seats':
      return electAnswers({ ...rule, lot }, votes, hurdles)
    case 'lists':
      return apportionSeats({ ...rule, lot }, lists, hurdles)
    case 'budget':
      return decideBudget(rule, { ...cast, lot })
    case 'none':
    case 'ranked': {
      const groups = groupByVotes(votes, 1n).filter(({ length }) => length > 1)
      return { ...NO_VERDICT, equal: groups.map((answers) => ({ answers, votes: votes[answers[0]!]! })) }
    }
  }
}

function decideNumbers(result: NumbersResult, setting: Setting): DecidedNumbers {
  const { index, rule, withdrawn, lot, obstacle, whole, doubt } = setting
  const ruled = { ...result, rule, withdrawn }
  if (obstacle !== undefined || result.lacksPaper) return { ...ruled, verdict: obstacle ?? withheld('paper') }

  const counted = countByRule(ruled)
  if (counted === undefined) return { ...ruled, verdict: NO_VERDICT }
  const verdict = countVerdict(ruled, counted, invalidIn(whole.figures, index) ?? 0n, lot)
  if (doubt === undefined) return { ...ruled, verdict }

  const uncertainty = { tooMany: Number(doubt.tooMany), tooFew: Number(doubt.tooFew) }
  const margin = testMargin(counted, result.ballots, uncertainty)
  if (margin === 'firm') return { ...ruled, verdict }
  return { ...ruled, verdict, isUncertain: true, isInconclusive: margin === 'unknown' }
}
