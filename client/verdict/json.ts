/** Turns a decision into data for programs. */

import { isoTime } from '../../core/base/iso-time.ts'
import { compact, sortBy } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import type { BudgetRule } from '../../core/election/rules/types.ts'
import type { ProjectOutcome } from '../../core/election/verdict/budget-types.ts'
import type { ListsVerdict } from '../../core/election/verdict/lists.ts'
import type { SeatsVerdict } from '../../core/election/verdict/seats.ts'
import type { MajorityHurdle } from '../../core/election/verdict/shares.ts'
import type {
  DecidedList,
  DecidedProject,
  DecidedTie,
  ElectionDecision,
  NamedAnswer,
  QuestionDecision,
} from '../api/decision.ts'
import { blankIn, type CountedNumbers, isByLot } from '../counting/count-numbers.ts'
import { countView } from '../counting/view.ts'
import type { CountJson } from '../counting/view-types.ts'
import { answerNames, namedBase } from '../rules/lines.ts'
import { localeForRules } from '../rules/texts.ts'
import { countByRule, withoutWinners } from './count.ts'
import { answerRows, candidateNames, withdrawnNames } from './rows.ts'
import { ENGLISH_VERDICTS } from './texts.ts'
import type { DecidedElection, DecidedNumbers, DecidedQuestion, DecidedVotes } from './types.ts'
import { explainVerdict, listSentences, turnoutLines } from './view.ts'

type Fields = Partial<QuestionDecision>

interface NumberedTie extends Pick<DecidedTie, 'seats' | 'about' | 'isByLot'> {
  readonly answers: readonly number[]
  readonly chosen?: readonly number[]
}

/** Returns the decision of a tallied election as plain data. */
export function decisionJson(decision: DecidedElection): ElectionDecision {
  const { quorum, turnout, mayLackPaper, finality } = decision
  const locale = localeForRules(decision.rules, ENGLISH_VERDICTS)

  return present({
    questions: decision.questions.map((decided): QuestionDecision => {
      const sentences = listSentences(explainVerdict(decided, decision, locale))
      return {
        question: decided.question.question,
        status: decided.verdict.status,
        sentences,
        winners: [],
        ties: [],
        ...(decided.kind === 'votes' && votesFields(decided)),
        ...(decided.withdrawn.length > 0 && {
          withdrawn: withdrawnNames(decided.question, decided.withdrawn),
        }),
        ...(decided.isUncertain && { isUncertain: true }),
        ...(decided.isInconclusive && { isInconclusive: true }),
        ...verdictFields(decided),
      }
    }),
    weightScale: decision.rules?.weightScale,
    quorum: quorum && {
      counts: quorum.counts,
      needed: Number(quorum.needed),
      reached: Number(quorum.reached),
      isReached: quorum.reached >= quorum.needed,
    },
    turnout: present({
      eligible: turnout.eligible,
      voted: Number(turnout.voters.sum),
      onPaper: Number(turnout.voters.paper ?? 0n),
      offRoll: Number(decision.offRoll),
      sentences: turnoutLines(decision, ENGLISH_VERDICTS),
    }),
    mayLackPaper,
    finality: finality?.status,
    ...(finality?.status === 'declared' && { declaredAt: isoTime(finality.time), remark: finality.remark }),
    uncertain: decision.uncertain,
  })
}

export interface DecisionField {
  readonly decision?: ElectionDecision
}

/** Returns the field `decision`. An exchange has none, and neither has an election before its tally. */
export function decisionField(decision: DecidedElection): DecisionField {
  return decision.isTallied && !isExchange(decision) ? { decision: decisionJson(decision) } : {}
}

/** Whether the figures are those of an exchange of credentials, in which nobody votes. */
export function isExchange({ questions }: DecidedElection): boolean {
  return exchangeIn(questions.map(({ question }) => question)) !== undefined
}

function votesFields(decided: DecidedVotes): Fields {
  const { question, rule, verdict, base } = decided
  const names = answerNames(question)
  const answers = answerRows(decided).map(({ sum }, number) => ({
    number,
    name: names[number]!,
    votes: Number(sum),
  }))

  const hurdles: readonly MajorityHurdle[] = 'hurdles' in verdict ? verdict.hurdles : []
  const needed = hurdles.map((hurdle) => {
    const { name, ...parts } = namedBase(hurdle.base, rule.kind)
    return { votes: Number(hurdle.needed), base: name, ...parts, of: Number(hurdle.of) / hurdle.per }
  })

  return {
    answers: sortBy(answers, ({ votes }) => -votes),
    ...(base && { base: { ...base, votes: Number(base.votes) } }),
    ...('cannotWin' in rule && { cannotWin: nameAnswers(rule.cannotWin, names) }),
    ...(needed.length > 0 && { needed }),
    ...(decided.faulty && { invalid: Number(decided.invalid) }),
  }
}

function verdictFields(decided: DecidedQuestion): Fields {
  const { rule, verdict } = decided
  const names = answerNames(decided.question)

  switch (verdict.kind) {
    case 'withheld':
      return { reason: verdict.gap }
    case 'no-quorum':
      return {}
    case 'none':
      return { ties: nameTies(verdict.equal, names) }
    case 'motion':
      return verdict.status === 'carried' && rule.kind === 'motion'
        ? { winners: nameAnswers([rule.yes], names) }
        : {}
    case 'seats':
      return { winners: nameAnswers(verdict.elected, names), ...seatFields(decided, verdict) }
    case 'lists': {
      const lists = describeLists(decided, verdict)
      const winners = lists.filter(({ seats }) => seats > 0).map(({ number, name }) => ({ number, name }))
      return { winners, ...seatFields(decided, verdict), lists }
    }
    case 'budget': {
      const { funded, ties, spent, left, undecided } = verdict
      return {
        winners: nameAnswers(funded, names),
        ties: nameTies(ties, names),
        ...(rule.kind === 'budget' && {
          money: present({
            currency: rule.currency,
            budget: rule.amount,
            spent,
            left,
            share: verdict.shares?.share,
          }),
          projects: verdict.projects.map((outcome) => describeProject(outcome, rule, names)),
        }),
        undecided: nameAnswers(undecided, names),
        ...(verdict.shares?.isBisected && { isBisected: true }),
        ...(verdict.comparison && { comparison: verdict.comparison }),
      }
    }
    case 'count': {
      const { outcome, openTie, lot } = verdict.counted
      const { winners, seats } = outcome
      const ties = outcome.ties.map(
        (tie): NumberedTie => (isByLot(tie, lot) ? { ...tie, isByLot: true } : tie),
      )
      const undecided = openTie?.seats ?? 0
      return {
        winners: nameAnswers(winners, names),
        ...(openTie?.isInconclusive && { isInconclusive: true }),
        ties: nameTies(openTie ? [...ties, openTie] : ties, names),
        seats: { all: seats, undecided, empty: seats - winners.length - undecided },
      }
    }
  }
}

function describeProject(
  outcome: ProjectOutcome,
  rule: BudgetRule,
  names: readonly string[],
): DecidedProject {
  const { project, votes, reason, left, lacksMoney, lacksVotes, minimum, category, rival, supporters } =
    outcome
  const named = (number: number): NamedAnswer => ({ number, name: names[number]! })
  return present({
    ...named(project),
    cost: rule.costs[project]!,
    votes: Number(votes),
    outcome: reason,
    left,
    lacksMoney,
    lacksVotes: lacksVotes === undefined ? undefined : Number(lacksVotes),
    minimum: minimum === undefined ? undefined : Number(minimum),
    category: category === undefined ? undefined : rule.categories![category]!.name,
    rival: rival === undefined ? undefined : named(rival),
    paid: supporters?.paid.map(({ project, amount }) => ({ ...named(project), amount })),
  })
}

function seatFields({ question, rule }: DecidedQuestion, verdict: SeatsVerdict | ListsVerdict): Fields {
  const { status, tie, emptySeats } = verdict
  const undecided = status === 'tied' ? tie!.seats : 0
  return {
    ties: nameTies(compact([tie]), answerNames(question)),
    ...('seats' in rule && { seats: { all: rule.seats, undecided, empty: emptySeats } }),
  }
}

function describeLists({ question }: DecidedQuestion, { lists }: ListsVerdict): readonly DecidedList[] {
  return answerNames(question).map((name, number) => {
    const { seats, elected, substitutes, tie } = lists[number]!
    const candidates = candidateNames(question, number)
    return {
      number,
      name,
      seats,
      elected: nameAnswers(elected, candidates),
      substitutes: nameAnswers(substitutes, candidates),
      ties: nameTies(compact([tie]), candidates),
    }
  })
}

function nameAnswers(numbers: readonly number[], names: readonly string[]): readonly NamedAnswer[] {
  return numbers.map((number) => ({ number, name: names[number]! }))
}

function nameTies(ties: readonly NumberedTie[], names: readonly string[]): readonly DecidedTie[] {
  return ties.map(({ answers, seats, about, chosen, isByLot }) =>
    present({
      answers: nameAnswers(answers, names),
      seats,
      about,
      chosen: chosen && nameAnswers(chosen, names),
      isByLot,
    }),
  )
}

/**
 * Returns the count of a ranked or graded question; undefined if its method is unknown. Without a verdict,
 * the count elects nobody, but keeps the tables that programs expect.
 */
export function publishedCount(decided: DecidedNumbers): CountedNumbers | undefined {
  if (decided.verdict.kind === 'count') return decided.verdict.counted
  const counted = countByRule(decided)
  return counted && withoutWinners(counted)
}

/** Returns {@link publishedCount} as JSON. An exchange or an unknown method has only numbers of ballots. */
export function countJson(decided: DecidedNumbers): CountJson {
  const { question, ballots } = decided
  if (exchangeIn([question]) !== undefined) return { exchanged: ballots.length }
  const counted = publishedCount(decided)
  const view =
    counted === undefined
      ? { answers: question.answers, ballots: { all: ballots.length, blank: blankIn(ballots) } }
      : countView(counted)
  return decided.lacksPaper ? { ...view, lacksPaperBallots: true } : view
}
