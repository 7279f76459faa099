/** Writes the verdict on a question as the sentences of layout 1. */
import type { Counted } from '../../../../../client/counting/index.ts'
import { type Answers, answerNames } from '../../../../../client/rules/index.ts'
import { candidateNames, type DecidedVotes } from '../../../../../client/verdict/index.ts'
import { assert } from '../../../../../core/base/index.ts'
import type { BudgetRule, MotionRule, QuestionRule } from '../../../../../core/election/rules/index.ts'
import type {
  BudgetVerdict,
  ListsVerdict,
  MotionVerdict,
  SeatsVerdict,
  SeatTie,
} from '../../../../../core/election/verdict/index.ts'
import { majorityText } from './rules.ts'
import { amountText, type Words, weightText } from './words.ts'

export interface Sentences {
  readonly headline: readonly string[]
  readonly reasons: readonly string[]
}

/** Joins the names of answers or candidates. */
type Names = (numbers: readonly number[]) => string

/** Writes a verdict that follows from `rule`. */
export function verdictSentences(
  question: Answers,
  rule: QuestionRule,
  verdict: DecidedVotes['verdict'],
  words: Words,
): Sentences {
  const { verdict: t } = words
  const names = namesAmong(answerNames(question), words)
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
          t.equalVotes({ names: names(answers), votes: weightText(votes, words) }),
        ),
      }
    case 'motion':
      assert(rule.kind === 'motion', 'a verdict has the kind of its rule')
      return motionSentences(rule, verdict, names, words)
    case 'seats': {
      const { elected } = verdict
      const won = elected.length === 0 ? [] : [t.elected({ count: elected.length, names: names(elected) })]
      return seatSentences(won, verdict, names, words)
    }
    case 'lists':
      return listSentences(question, verdict, names, words)
    case 'budget':
      assert(rule.kind === 'budget', 'a verdict has the kind of its rule')
      return budgetSentences(rule, verdict, names, words)
  }
}

function namesAmong(all: readonly string[], { format, name }: Words): Names {
  return (numbers) => format.all(numbers.map((number) => name(all[number]!)))
}

function motionSentences(rule: MotionRule, verdict: MotionVerdict, names: Names, words: Words): Sentences {
  const { verdict: t } = words
  const { yes, no, status } = verdict
  const reasons = [
    t.sides({
      yesName: names([rule.yes]),
      yes: weightText(yes, words),
      noName: names([rule.no]),
      no: weightText(no, words),
    }),
    ...hurdleLines(verdict, words),
  ]
  if (yes === no && yes > 0n)
    reasons.push(t.equalVotes({ names: names([rule.yes, rule.no]), votes: weightText(yes, words) }))
  return { headline: [t[status]], reasons }
}

/** Adds ties, empty seats and majorities to the sentences that name the winners. */
function seatSentences(
  won: readonly string[],
  verdict: SeatsVerdict | ListsVerdict,
  names: Names,
  words: Words,
): Sentences {
  const { verdict: t } = words
  const { status, tie, emptySeats } = verdict
  const headline = status === 'nobody' ? [t.nobody] : [...won]
  const reasons = [...brokenTieLines(tie, names, words)]
  if (status === 'tied' && tie !== undefined) {
    headline.push(t.tied({ names: names(tie.answers), count: tie.seats }))
    reasons.push(t.tieOpen)
  }
  if (emptySeats > 0) reasons.push(t.emptySeats({ count: emptySeats }))
  return { headline, reasons: [...reasons, ...hurdleLines(verdict, words)] }
}

function listSentences(question: Answers, verdict: ListsVerdict, names: Names, words: Words): Sentences {
  const { verdict: t } = words
  const winners = [...verdict.lists.entries()].filter(([, { seats }]) => seats > 0)
  winners.sort(([, one], [, other]) => other.seats - one.seats)
  const won = winners.map(([list, { seats }]) => t.listSeats({ list: names([list]), count: seats }))
  const { headline, reasons } = seatSentences(won, verdict, names, words)
  const people = winners.flatMap(([list, { elected, tie }]) => {
    if (elected.length === 0) return []
    const candidates = namesAmong(candidateNames(question, list), words)
    return [
      t.electedFrom({ list: names([list]), names: candidates(elected) }),
      ...brokenTieLines(tie, candidates, words),
    ]
  })
  return { headline, reasons: [...reasons, ...people] }
}

function brokenTieLines(tie: SeatTie | undefined, names: Names, { verdict: t }: Words): readonly string[] {
  if (tie?.chosen === undefined) return []
  const decided = tie.isByLot ? t.lotDecided : t.tieDecided
  return [t.tied({ names: names(tie.answers), count: tie.seats }), decided({ names: names(tie.chosen) })]
}

function hurdleLines(
  { kind, hurdles }: MotionVerdict | SeatsVerdict | ListsVerdict,
  words: Words,
): readonly string[] {
  const { verdict: t, format } = words
  return hurdles.map((hurdle) =>
    t.needed({
      needed: weightText(hurdle.needed, words),
      portion: majorityText(hurdle, kind, words),
      of: [weightText(hurdle.of, words), ...(hurdle.per > 1 ? [format.number(hurdle.per)] : [])].join(' ÷ '),
    }),
  )
}

function budgetSentences(rule: BudgetRule, verdict: BudgetVerdict, names: Names, words: Words): Sentences {
  const { verdict: t } = words
  const { status, funded, spent, left, ties } = verdict
  const money = (amount: number): string => amountText(amount, rule, words)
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
    else reasons.push(tied, ...(isByLot ? [t.lotTooCostly] : []), words.rules.tooCostly.stop)
  }
  return {
    headline,
    reasons: [...reasons, t.money({ amount: money(rule.amount), spent: money(spent), left: money(left) })],
  }
}

/** Names the winners of a ranked or graded question, and says what decided each tie. */
export function countSentences({ answers, method, settings, outcome }: Counted, words: Words): Sentences {
  const { counting: t, format, name } = words
  const { winners, seats, ties } = outcome
  const names = namesAmong(answers, words)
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
