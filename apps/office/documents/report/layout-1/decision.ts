/** Draws the questions of a decision in layout 1, and writes its turnout and its time. */

import { withdrawnNames } from '../../../../../client/verdict/rows.ts'
import type { DecidedElection, DecidedNumbers, DecidedQuestion } from '../../../../../client/verdict/types.ts'
import { exchangeIn } from '../../../../../core/election/exchange/exchange.ts'
import type { Layout1Locale } from './locale.ts'
import { html, type Layout1Html, linesHtml, userText } from './markup.ts'
import { quorumLines, ruleLines } from './rules.ts'
import { countSentences, type Layout1Sentences, verdictSentences } from './sentences.ts'
import { tableHtml, tableNotes } from './table.ts'

/** Returns the section of a question, and the reasons that it gives. `lot` is the sentence about its lot. */
export function drawQuestion(
  decided: DecidedQuestion,
  { headline, reasons: own }: Layout1Sentences,
  lot: readonly string[],
  decision: DecidedElection,
  locale: Layout1Locale,
  figures?: Layout1Html,
): { readonly section: Layout1Html; readonly reasons: readonly string[] } {
  const { kind } = decided.verdict
  const reasons = [...own, ...(headline.length > 0 ? paperDoubts(decision, locale) : [])]
  const withdrawn = withdrawnNames(decided.question, decided.withdrawn).map(locale.name)
  if (withdrawn.length > 0) reasons.unshift(locale.verdict.withdrawn({ names: locale.format.all(withdrawn) }))
  if (kind === 'no-quorum') reasons.push(...quorumFigureLines(decision, locale))
  if (decision.isWeightUnderstated && kind !== 'none') reasons.push(locale.verdict.weightUnderstated)

  const notes = decided.kind === 'votes' ? tableNotes(decided, decision, locale) : [locale.page.countInAnnex]
  const section = html`<section><h2>${userText(decided.question.question)}</h2>
<div class="headline">${linesHtml(headline)}</div>${linesHtml([...reasons, ...lot])}
${decided.kind === 'votes' ? tableHtml(decided, decision, locale) : ''}${figures}
<div class="note">${linesHtml([...notes, ...ruleLines(decided.question, decided.rule, locale)])}</div></section>
`
  return { section, reasons }
}

/** Writes the verdict on a question. */
export function questionSentences(
  decided: DecidedQuestion,
  decision: DecidedElection,
  locale: Layout1Locale,
): Layout1Sentences {
  return decided.kind === 'votes'
    ? verdictSentences(decided.question, decided.rule, decided.verdict, locale)
    : numbersSentences(decided, decision, locale)
}

/** Says how many paper ballots a count of rankings or grades includes. */
export function sourceLines(
  { turnout }: DecidedElection,
  { verdict: t, format }: Layout1Locale,
): readonly string[] {
  const { paper = 0n } = turnout.ballots
  return paper > 0n ? [t.withPaper({ ballots: format.number(paper) })] : []
}

function numbersSentences(
  decided: DecidedNumbers,
  decision: DecidedElection,
  locale: Layout1Locale,
): Layout1Sentences {
  const { question, rule, verdict, ballots } = decided
  const { counting, format } = locale
  if (verdict.kind === 'withheld' || verdict.kind === 'no-quorum')
    return verdictSentences(question, rule, verdict, locale)
  const sources = sourceLines(decision, locale)
  if (verdict.kind === 'count') {
    const { headline, reasons } = countSentences(verdict.counted, locale)
    return { headline, reasons: [...reasons, ...sources] }
  }
  const exchanged = counting.exchanged({ count: format.number(ballots.length) })
  return { headline: exchangeIn([question]) === undefined ? [] : [exchanged], reasons: sources }
}

/** Says when a result was declared, and quotes the registrars' remark. */
export function finalityLines(
  { finality }: Pick<DecidedElection, 'finality'>,
  { verdict: t, name, time: timeText }: Layout1Locale,
): readonly string[] {
  if (finality === undefined) return []
  if (finality.status === 'provisional') return [t.provisional]
  const { time, remark } = finality
  const declared = t.declared({ time: timeText(time) })
  return remark === '' ? [declared] : [declared, t.remark({ remark: name(remark) })]
}

/** Returns the sentences about the turnout and the quorum. */
export function turnoutLines(decision: DecidedElection, locale: Layout1Locale): readonly string[] {
  const { verdict: t, format } = locale
  const { roll, eligible, voters } = decision.turnout
  const quorum = [...quorumLines(decision.rules, locale), ...quorumFigureLines(decision, locale)]
  if (eligible === undefined) return []

  const needs = decision.rules?.quorum?.needs
  const offRoll = eligible === roll ? decision.offRoll : 0n
  const share = format.share(voters.sum - offRoll, eligible, typeof needs === 'object' ? [needs] : [])
  const lines = [
    t.turnout({
      voted: format.number(voters.sum - offRoll),
      eligible: format.number(eligible),
      isStated: eligible !== roll,
      share,
    }),
  ]

  const paper = (voters.paper ?? 0n) - offRoll
  if (paper > 0n) lines.push(t.ofWhomOnPaper({ voters: format.number(paper) }))
  if (offRoll > 0n) lines.push(t.offRoll({ voters: format.number(offRoll) }))
  return [...lines, ...paperDoubts(decision, locale), ...quorum]
}

function quorumFigureLines(
  { quorum, rules }: DecidedElection,
  { verdict: t, format }: Layout1Locale,
): readonly string[] {
  if (quorum === undefined) return []
  const text = (number: bigint): string =>
    format.votes(number, quorum.counts === 'weights' ? rules?.weightScale : 1)
  return [t.quorum[quorum.counts]({ needed: text(quorum.needed), reached: text(quorum.reached) })]
}

/** Says so if strikes are unfinished, or if the paper count was restated or does not fit the strikes. */
function paperDoubts(
  { turnout, isPaperUnfinished, isPaperRestated, undecidedStrikes }: DecidedElection,
  { verdict: t, format }: Layout1Locale,
): readonly string[] {
  const ballots = turnout.ballots.paper
  const voters = turnout.struck
  const others = isPaperRestated ? [t.paperRestated] : []
  if (undecidedStrikes > 0) others.push(t.undecidedStrikes({ voters: format.number(undecidedStrikes) }))
  if (ballots === undefined || ballots === voters || isPaperUnfinished) return others
  return [t.paperDiffers({ ballots: format.number(ballots), voters: format.number(voters) }), ...others]
}
