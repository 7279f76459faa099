/** Writes the verdict on a question as sentences. */

import { assert } from '../../core/base/assert.ts'
import { compact, itemsAt, sortBy } from '../../core/base/lists.ts'
import type { MotionRule, QuestionRule } from '../../core/election/rules/types.ts'
import type { ListsVerdict } from '../../core/election/verdict/lists.ts'
import type { MotionVerdict } from '../../core/election/verdict/motion.ts'
import type { SeatsVerdict } from '../../core/election/verdict/seats.ts'
import type { SeatTie } from '../../core/election/verdict/ties.ts'
import { answerNames, majorityText, type QuestionAnswers } from '../rules/lines.ts'
import { weightText } from '../rules/texts.ts'
import { budgetSentences, tieLine } from './projects.ts'
import { candidateNames } from './rows.ts'
import type { VerdictLocale } from './texts.ts'
import type { DecidedVotes } from './types.ts'
import type { QuestionView } from './view-types.ts'

export type VerdictSentences = Pick<QuestionView, 'headline' | 'winners' | 'reasons'>

/** Joins the names of answers or candidates. */
type Names = (numbers: readonly number[]) => string

/** Writes a verdict that follows from `rule`. `client/counting/` explains counts of rankings and grades. */
export function verdictSentences(
  question: QuestionAnswers,
  rule: QuestionRule,
  verdict: DecidedVotes['verdict'],
  locale: VerdictLocale,
): VerdictSentences {
  const { verdict: t } = locale
  const names = namesAmong(answerNames(question), locale)

  switch (verdict.kind) {
    case 'withheld':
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
      return budgetSentences({ rule, names: answerNames(question), verdict }, locale)
  }
}

/** Returns only the sentences about the ties of answers or lists that a rule or a lot has decided. */
export function decidedTieLines(
  { question, rule, verdict }: DecidedVotes,
  locale: VerdictLocale,
): readonly string[] {
  const names = namesAmong(answerNames(question), locale)
  if (verdict.kind !== 'budget') return 'tie' in verdict ? brokenTieLines(verdict.tie, names, locale) : []
  return verdict.ties.flatMap(({ answers, chosen }) =>
    chosen && rule.kind === 'budget' ? tieLine(rule, names(answers), locale) : [],
  )
}

function namesAmong(names: readonly string[], { format, name }: VerdictLocale): Names {
  return (numbers) => format.all(itemsAt(names, numbers).map(name))
}

function motionSentences(
  rule: MotionRule,
  verdict: MotionVerdict,
  names: Names,
  locale: VerdictLocale,
): VerdictSentences {
  const { verdict: t } = locale
  const { yes, no, status } = verdict
  const reasons = compact([
    t.sides({
      yesName: names([rule.yes]),
      yes: weightText(yes, locale),
      noName: names([rule.no]),
      no: weightText(no, locale),
    }),
    ...hurdleLines(verdict, locale),
    yes === no &&
      yes > 0n &&
      t.equalVotes({ names: names([rule.yes, rule.no]), votes: weightText(yes, locale) }),
  ])
  return { headline: [t[status]], reasons }
}

/** Adds ties, empty seats and majorities to the sentences that name the winners. */
function seatSentences(
  won: readonly string[],
  verdict: SeatsVerdict | ListsVerdict,
  names: Names,
  locale: VerdictLocale,
): VerdictSentences {
  const { verdict: t } = locale
  const { status, tie, emptySeats } = verdict
  const open = status === 'tied' && tie
  return {
    headline: compact([
      ...(status === 'nobody' ? [t.nobody] : won),
      open && t.tied({ names: names(open.answers), count: open.seats }),
    ]),
    reasons: compact([
      ...brokenTieLines(tie, names, locale),
      open && t.tieOpen,
      emptySeats > 0 && t.emptySeats({ count: emptySeats }),
      ...hurdleLines(verdict, locale),
    ]),
  }
}

function listSentences(
  question: QuestionAnswers,
  verdict: ListsVerdict,
  names: Names,
  locale: VerdictLocale,
): VerdictSentences {
  const { verdict: t } = locale
  const winners = sortBy(verdict.lists.entries(), ([, { seats }]) => -seats).filter(
    ([, { seats }]) => seats > 0,
  )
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
  { verdict: t }: VerdictLocale,
): readonly string[] {
  if (tie?.chosen === undefined) return []
  const decided = tie.isByLot ? t.lotDecided : t.tieDecided
  return [t.tied({ names: names(tie.answers), count: tie.seats }), decided({ names: names(tie.chosen) })]
}

function hurdleLines(
  { kind, hurdles }: MotionVerdict | SeatsVerdict | ListsVerdict,
  locale: VerdictLocale,
): readonly string[] {
  const { verdict: t, format } = locale
  return hurdles.map((hurdle) =>
    t.needed({
      needed: weightText(hurdle.needed, locale),
      portion: majorityText(hurdle, kind, locale),
      of: compact([weightText(hurdle.of, locale), hurdle.per > 1 && format.number(hurdle.per)]).join(' ÷ '),
    }),
  )
}
