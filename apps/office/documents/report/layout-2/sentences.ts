/** Adds sentences about uncertain ballots, and about lots in rankings and grades, to those of layout 1. */
import { type CountedNumbers, isByLot } from '../../../../../client/counting/count-numbers.ts'
import type { DecidedElection, DecidedQuestion } from '../../../../../client/verdict/types.ts'
import { questionSentences, sourceLines } from '../layout-1/decision.ts'
import type { Layout1Locale } from '../layout-1/locale.ts'
import { countSentences, type Layout1Sentences } from '../layout-1/sentences.ts'
import { MESSAGES, SEALED_PAPER } from './messages.ts'

export function sentencesOf(
  decided: DecidedQuestion,
  decision: DecidedElection,
  locale: Layout1Locale,
): Layout1Sentences {
  const { headline, reasons } = verdictSentences(decided, decision, locale)
  return { headline, reasons: [...reasons, ...uncertainLines(decided, decision, locale)] }
}

function verdictSentences(
  decided: DecidedQuestion,
  decision: DecidedElection,
  locale: Layout1Locale,
): Layout1Sentences {
  const { verdict } = decided
  if (verdict.kind === 'withheld' && verdict.gap === 'uncertain')
    return { headline: [MESSAGES[locale.language].withheld], reasons: [] }
  if (verdict.kind !== 'count' || verdict.counted.lot === undefined)
    return questionSentences(decided, decision, locale)
  const { headline, reasons } = lotSentences(verdict.counted, locale)
  return { headline, reasons: [...reasons, ...sourceLines(decision, locale)] }
}

function lotSentences(counted: CountedNumbers, locale: Layout1Locale): Layout1Sentences {
  const t = MESSAGES[locale.language]
  const { answers, outcome, lot, openTie } = counted
  const names = (numbers: readonly number[]): string =>
    locale.format.all(numbers.map((answer) => locale.name(answers[answer]!)))
  const usual = countSentences(counted, { ...locale, counting: { ...locale.counting, givenOrder: t.lot } })
  const won = outcome.winners.length === 0 ? [] : usual.headline.slice(0, 1)
  return {
    headline: openTie === undefined ? usual.headline : [...won, t.openTie(names(openTie.answers))],
    reasons: outcome.ties.map((tie, i) =>
      tie.by === 'order' && !isByLot(tie, lot) ? t.idleTie(names(tie.answers)) : usual.reasons[i]!,
    ),
  }
}

function uncertainLines(
  { verdict, isUncertain }: DecidedQuestion,
  { uncertain }: DecidedElection,
  { language, format }: Layout1Locale,
): readonly string[] {
  if (uncertain === undefined) return []
  const t = { ...MESSAGES[language], sealedPaper: SEALED_PAPER[language] }
  const lines = (['surplus', 'missing', 'sealed', 'sealedPaper'] as const).flatMap((kind) =>
    uncertain[kind] ? t[kind](format.number(uncertain[kind])) : [],
  )
  if (uncertain.hasOtherWeight) lines.push(t.weight)
  if (verdict.kind === 'withheld' || (verdict.kind === 'none' && !isUncertain)) return lines
  return [...lines, isUncertain ? t.accepted : t.harmless]
}
