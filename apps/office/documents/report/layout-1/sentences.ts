/** Writes the verdict on a question as the sentences of layout 1. */
import type { CountedNumbers } from '../../../../../client/counting/count-numbers.ts'
import { answerNames, type QuestionAnswers } from '../../../../../client/rules/lines.ts'
import { candidateNames } from '../../../../../client/verdict/rows.ts'
import type { DecidedVotes } from '../../../../../client/verdict/types.ts'
import { assert } from '../../../../../core/base/assert.ts'
import type { BudgetRule, MotionRule, QuestionRule } from '../../../../../core/election/rules/types.ts'
import type { BudgetVerdict } from '../../../../../core/election/verdict/budget-types.ts'
import type { ListsVerdict } from '../../../../../core/election/verdict/lists.ts'
import type { MotionVerdict } from '../../../../../core/election/verdict/motion.ts'
import type { SeatsVerdict } from '../../../../../core/election/verdict/seats.ts'
import type { SeatTie } from '../../../../../core/election/verdict/ties.ts'
import { amountText, type Layout1Locale, weightText } from './locale.ts'
import { majorityText } from './rules.ts'

export interface Layout1Sentences {
  readonly headline: readonly string[]
  readonly reasons: readonly string[]
}

/** Joins the names of answers or candidates. */
type Names = (numbers: readonly number[]) => string

/** Writes a verdict that follows from `rule`. */
export function verdictSentences(
  question: QuestionAnswers,
  rule: QuestionRule,
  verdict: DecidedVotes['verdict'],
  locale: Layout1Locale,
): Layout1Sentences {
  const { verdict: t } = locale
  const names = namesAmong(answerNames(question), locale)

  switch (verdict.kind) {
    case 'withheld':
      assert(verdict.gap !== 'uncertain' && verdict.gap !== 'voided', 'layout 1 draws no later gap')
      return { headline: [t.gaps[verdict.gap]], reasons: [] }
    case 'no-quorum':
      return { headline: [t.noQuorum], reasons: [] }
    case 'none':
      return {
        headline: [],
        reasons: verdict.equal.map(({ answers, votes }) =>
          t.equalVotes({ names: names(answers), votes: weightText(votes, locale) }),
        ),
      }
    case 'motion':
      assert(rule.kind === 'motion', 'a verdict has the kind of its rule')
      return motionSentences(rule, verdict, names, locale)
    case 'seats': {
      const { elected } = verdict
      const won = elected.length === 0 ? [] : [t.elected({ count: elected.length, names: names(elected) })]
      return seatSentences(won, verdict, names, locale)
    }
    case 'lists':
      return listSentences(question, verdict, names, locale)
    case 'budget':
      assert(rule.kind === 'budget', 'a verdict has the kind of its rule')
      return budgetSentences(rule, verdict, names, locale)
  }
}

function namesAmong(all: readonly string[], { format, name }: Layout1Locale): Names {
  return (numbers) => format.all(numbers.map((number) => name(all[number]!)))
}

function motionSentences(
  rule: MotionRule,
  verdict: MotionVerdict,
  names: Names,
  locale: Layout1Locale,
): Layout1Sentences {
  const { verdict: t } = locale
  const { yes, no, status } = verdict
  const reasons = [
    t.sides({
      yesName: names([rule.yes]),
      yes: weightText(yes, locale),
      noName: names([rule.no]),
      no: weightText(no, locale),
    }),
    ...hurdleLines(verdict, locale),
  ]
  if (yes === no && yes > 0n)
    reasons.push(t.equalVotes({ names: names([rule.yes, rule.no]), votes: weightText(yes, locale) }))
  return { headline: [t[status]], reasons }
}

/** Adds ties, empty seats and majorities to the sentences that name the winners. */
function seatSentences(
  won: readonly string[],
  verdict: SeatsVerdict | ListsVerdict,
  names: Names,
  locale: Layout1Locale,
): Layout1Sentences {
  const { verdict: t } = locale
  const { status, tie, emptySeats } = verdict
  const headline = status === 'nobody' ? [t.nobody] : [...won]
  const reasons = [...brokenTieLines(tie, names, locale)]
  if (status === 'tied' && tie !== undefined) {
    headline.push(t.tied({ names: names(tie.answers), count: tie.seats }))
    reasons.push(t.tieOpen)
  }
  if (emptySeats > 0) reasons.push(t.emptySeats({ count: emptySeats }))
  return { headline, reasons: [...reasons, ...hurdleLines(verdict, locale)] }
}

function listSentences(
  question: QuestionAnswers,
  verdict: ListsVerdict,
  names: Names,
  locale: Layout1Locale,
): Layout1Sentences {
  const { verdict: t } = locale
  const winners = [...verdict.lists.entries()].filter(([, { seats }]) => seats > 0)
  winners.sort(([, a], [, b]) => b.seats - a.seats)
  const won = winners.map(([list, { seats }]) => t.listSeats({ list: names([list]), count: seats }))
  const { headline, reasons } = seatSentences(won, verdict, names, locale)

  const people = winners.flatMap(([list, { elected, tie }]) => {
    if (elected.length === 0) return []
    const candidates = namesAmong(candidateNames(question, list), locale)
    return [
      t.electedFrom({ list: names([list]), names: candidates(elected) }),
      ...brokenTieLines(tie, candidates, locale),
    ]
  })
  return { headline, reasons: [...reasons, ...people] }
}

function brokenTieLines(
  tie: SeatTie | undefined,
  names: Names,
  { verdict: t }: Layout1Locale,
): readonly string[] {
  if (tie?.chosen === undefined) return []
  const decided = tie.isByLot ? t.lotDecided : t.tieDecided
  return [t.tied({ names: names(tie.answers), count: tie.seats }), decided({ names: names(tie.chosen) })]
}

function hurdleLines(
  { kind, hurdles }: MotionVerdict | SeatsVerdict | ListsVerdict,
  locale: Layout1Locale,
): readonly string[] {
  const { verdict: t, format } = locale
  return hurdles.map((hurdle) =>
    t.needed({
      needed: weightText(hurdle.needed, locale),
      portion: majorityText(hurdle, kind, locale),
      of: [weightText(hurdle.of, locale), ...(hurdle.per > 1 ? [format.number(hurdle.per)] : [])].join(' ÷ '),
    }),
  )
}

function budgetSentences(
  rule: BudgetRule,
  verdict: BudgetVerdict,
  names: Names,
  locale: Layout1Locale,
): Layout1Sentences {
  const { verdict: t } = locale
  const { status, funded, spent, left, ties } = verdict
  const money = (amount: number): string => amountText(amount, rule, locale)
  const headline = funded.length === 0 ? [] : [t.funded({ names: names(funded) })]
  if (status === 'nobody') headline.push(t.noneFunded)

  const reasons: string[] = []
  for (const { answers, chosen, isByLot } of ties) {
    const tied = t.projectsTied({ names: names(answers) })
    if (chosen === undefined) {
      headline.push(tied)
      reasons.push(t.tieOpen)
    } else if (chosen.length > 0)
      reasons.push(tied, (isByLot ? t.lotDecided : t.tieDecided)({ names: names(chosen) }))
    else reasons.push(tied, ...(isByLot ? [t.lotTooCostly] : []), locale.rules.tooCostly.stop)
  }

  return {
    headline,
    reasons: [...reasons, t.money({ amount: money(rule.amount), spent: money(spent), left: money(left) })],
  }
}

/** Names the winners of a ranked or graded question, and says what decided each tie. */
export function countSentences(
  { answers, method, settings, outcome }: CountedNumbers,
  locale: Layout1Locale,
): Layout1Sentences {
  const { counting: t, format, name } = locale
  const { winners, seats, ties } = outcome
  const names = namesAmong(answers, locale)

  const won =
    winners.length === 1
      ? t.winner({ name: name(answers[winners[0]!]!) })
      : t.winners({ names: names(winners) })
  const empty =
    seats === winners.length ? [] : [t.emptySeats({ seats: format.number(seats - winners.length) })]

  const hasRounds = method === 'stv' || method === 'instant-runoff'
  const looksBack = method === 'scottish-stv' || (hasRounds && settings.looksBack === true)
  const order = settings.tieOrder === undefined ? t.orderOfAnswers : t.givenOrder
  const reasons = ties.map(({ answers: tied, chosen, about, by }) => {
    const rule = by === 'order' ? order : t.votesInRound({ round: format.number(by.round) })
    const text = t.ties[about]({ tied: names(tied), chosen: names(chosen), rule })
    return by === 'order' && tied.length > 2 && looksBack ? `${text} ${t.earlierRounds}` : text
  })
  return { headline: winners.length === 0 ? [t.nobodyWins] : [won, ...empty], reasons }
}
