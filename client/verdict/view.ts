/** Turns a decision into the sentences, tables and pictures that every screen draws. */

import { compact, sortBy } from '../../core/base/lists.ts'
import {
  explainDetails,
  explainNumbers,
  tabulateNumbers,
  tieLines,
  winnersPart,
} from '../counting/explain.ts'
import { type CountPart, textPart, winnerLines } from '../counting/parts.ts'
import { votesText } from '../format/votes.ts'
import { answerNames, quorumLines, ruleLines } from '../rules/lines.ts'
import { localeForRules } from '../rules/texts.ts'
import { listDecidingTies } from './count.ts'
import { withdrawnNames } from './rows.ts'
import { decidedTieLines, verdictSentences } from './sentences.ts'
import { buildVotesTable } from './table.ts'
import { countLocaleOf, type VerdictLocale } from './texts.ts'
import type { DecidedElection, DecidedNumbers, DecidedQuestion, DecidedVotes } from './types.ts'
import type { QuestionView, ResultView, SeatGroup } from './view-types.ts'

type Content = Pick<QuestionView, 'headline' | 'winners' | 'reasons' | 'details'>

/** Returns a tallied election's result, ready to be drawn in the language of `locale`. */
export function resultView(decision: DecidedElection, locale: VerdictLocale): ResultView {
  return {
    finality: finalityLines(decision, locale),
    questions: decision.questions.map((question) =>
      questionView(question, decision, localeForRules(decision.rules, locale)),
    ),
    turnout: turnoutLines(decision, locale),
  }
}

/**
 * Says that a result is provisional, or when it was declared. The registrars' remark has a line of its own.
 */
export function finalityLines(
  { finality }: Pick<DecidedElection, 'finality'>,
  { verdict: t, format, name, timeZone }: VerdictLocale,
): readonly string[] {
  if (finality === undefined) return []
  if (finality.status === 'provisional') return [t.provisional]
  const { time, remark } = finality
  const declared = t.declared({ time: format.timeWithZone(time, timeZone) })
  return remark === '' ? [declared] : [declared, t.remark({ remark: name(remark) })]
}

function questionView(
  decided: DecidedQuestion,
  decision: DecidedElection,
  locale: VerdictLocale,
): QuestionView {
  const view = {
    question: decided.question.question,
    ...explainVerdict(decided, decision, locale),
    rule: ruleLines(decided.question, decided.rule, locale),
  }
  if (decided.kind !== 'votes') return { ...view, seats: [] }
  return { ...view, seats: seatGroups(decided, locale), table: buildVotesTable(decided, decision, locale) }
}

/** Returns the sentences about a question's verdict, without its table, its seats and its rule. */
export function explainVerdict(
  decided: DecidedQuestion,
  decision: DecidedElection,
  locale: VerdictLocale,
): Content {
  const content: Content =
    decided.kind === 'votes'
      ? { ...verdictSentences(decided.question, decided.rule, decided.verdict, locale), details: [] }
      : numbersContent(decided, decision, locale)

  const { kind } = decided.verdict
  const withdrawn = withdrawnNames(decided.question, decided.withdrawn).map(locale.name)
  const isConditional = decision.mayLackPaper && kind !== 'none' && kind !== 'withheld'
  const reasons = compact([
    isConditional && locale.counting.paperUnknown,
    withdrawn.length > 0 && locale.verdict.withdrawn({ names: locale.format.all(withdrawn) }),
    ...content.reasons,
    ...(content.headline.length > 0 ? paperWarnings(decision, locale) : []),
    ...certaintyLines(decided, decision, locale),
    ...(kind === 'no-quorum' ? quorumFigureLines(decision, locale) : []),
    decision.isWeightUnderstated && kind !== 'none' && locale.verdict.weightUnderstated,
  ])

  const headline = withheldLines(decided, decision, locale) ?? content.headline
  return { ...content, headline: isConditional ? byElectronic(headline, locale) : headline, reasons }
}

/** Returns all sentences of a verdict, for an output without its table. */
export function listSentences({
  headline,
  winners = [],
  reasons,
}: Omit<Content, 'details'>): readonly string[] {
  return [...headline, ...winners, ...reasons]
}

/** Says why a verdict is withheld, if the usual sentence for its gap would mislead. */
function withheldLines(
  { verdict, isInconclusive }: DecidedQuestion,
  { mayLackPaper }: DecidedElection,
  { verdict: t }: VerdictLocale,
): readonly string[] | undefined {
  if (verdict.kind !== 'withheld') return undefined
  if (isInconclusive) return [t.uncertain.inconclusive]
  return verdict.gap === 'paper' && mayLackPaper ? [t.paperNotArchived] : undefined
}

/** Starts the first sentence with its condition, so that nobody quotes the one without the other. */
function byElectronic(sentences: readonly string[], { verdict: t }: VerdictLocale): readonly string[] {
  return sentences.map((sentence, i) => (i === 0 ? t.byElectronic({ sentence }) : sentence))
}

function numbersContent(
  decided: DecidedNumbers,
  { turnout }: DecidedElection,
  locale: VerdictLocale,
): Content {
  const { question, rule, verdict, ballots, lacksPaper } = decided
  const { verdict: t, format } = locale
  const countWords = countLocaleOf(locale)
  const { paper = 0n } = turnout.ballots
  const withPaper = paper > 0n ? [t.withPaper({ ballots: format.number(paper) })] : []
  const sources = lacksPaper ? [t.onlyElectronic] : withPaper

  if (verdict.kind === 'withheld' || verdict.kind === 'no-quorum') {
    // The rounds or the ranking would name winners.
    const details = [...tabulateNumbers(question, ballots, countWords), ...textPart(...sources)]
    return { ...verdictSentences(question, rule, verdict, locale), details }
  }
  if (verdict.kind === 'count')
    return {
      headline: winnersPart(verdict.counted, countWords).lines,
      reasons: [...tieCaveats(decided, locale), ...sources],
      details: explainDetails(verdict.counted, countWords),
    }
  const parts = explainNumbers(question, ballots, countWords)
  return { headline: winnerLines(parts), reasons: sources, details: parts.filter(isDetail) }
}

function isDetail(part: CountPart): boolean {
  return part.kind !== 'text' || part.isResult !== true
}

/** Returns the picture of the seats. A single seat needs none. */
function seatGroups(
  { question, rule, verdict }: DecidedVotes,
  { verdict: t }: VerdictLocale,
): readonly SeatGroup[] {
  if (!('emptySeats' in verdict) || !('seats' in rule) || rule.seats === 1) return []
  const names = answerNames(question)
  const won = (answer: number, seats: number): SeatGroup => ({ kind: 'won', name: names[answer]!, seats })
  const winners =
    verdict.kind === 'seats'
      ? verdict.elected.map((answer) => won(answer, 1))
      : verdict.lists.map(({ seats, elected }, list) =>
          won(list, 'type' in question ? elected.length : seats),
        )

  const groups: readonly SeatGroup[] = [
    ...sortBy(winners, ({ seats }) => -seats),
    { kind: 'undecided', name: t.marks.undecided, seats: verdict.status === 'tied' ? verdict.tie!.seats : 0 },
    { kind: 'empty', name: t.marks.empty, seats: verdict.emptySeats },
  ]
  return groups.filter(({ seats }) => seats > 0)
}

/** Returns the turnout as a percentage. A share of the roll leaves out the `offRoll` voters on paper. */
export function turnoutShare(
  decision: DecidedElection,
  format: VerdictLocale['format'],
): { readonly share: string; readonly offRoll: bigint } {
  const { roll, eligible = 0, voters } = decision.turnout
  const needs = decision.rules?.quorum?.needs
  const offRoll = eligible === roll ? decision.offRoll : 0n
  return {
    share: format.share(voters.sum - offRoll, eligible, typeof needs === 'object' ? [needs] : []),
    offRoll,
  }
}

export function turnoutLines(decision: DecidedElection, locale: VerdictLocale): readonly string[] {
  const { verdict: t, format } = locale
  const { roll, eligible, voters } = decision.turnout
  const quorum = [...quorumLines(decision.rules, locale), ...quorumFigureLines(decision, locale)]
  if (decision.turnout.mayHaveSpares) return [t.turnoutUnknown, ...quorum]
  if (eligible === undefined) return []

  const { share, offRoll } = turnoutShare(decision, format)
  const paper = (voters.paper ?? 0n) - offRoll
  const lines = compact([
    t.turnout({
      voted: format.number(voters.sum - offRoll),
      eligible: format.number(eligible),
      isStated: eligible !== roll,
      share,
    }),
    paper > 0n && t.ofWhomOnPaper({ voters: format.number(paper) }),
    offRoll > 0n && t.offRoll({ voters: format.number(offRoll) }),
    ...paperWarnings(decision, locale),
    ...quorum,
  ])
  return decision.mayLackPaper ? byElectronic(lines, locale) : lines
}

function quorumFigureLines(
  { quorum, rules }: DecidedElection,
  { verdict: t, format }: VerdictLocale,
): readonly string[] {
  if (quorum === undefined) return []
  const text = (number: bigint): string =>
    votesText(number, quorum.counts === 'weights' ? rules?.weightScale : 1, format)
  return [t.quorum[quorum.counts]({ needed: text(quorum.needed), reached: text(quorum.reached) })]
}

/** Says which ties have decided a question. A signer must know these beside the winners. */
export function tieCaveats(decided: DecidedQuestion, locale: VerdictLocale): readonly string[] {
  if (decided.kind === 'votes') return decidedTieLines(decided, locale)
  if (decided.verdict.kind !== 'count') return []
  return tieLines(decided.verdict.counted, countLocaleOf(locale), listDecidingTies(decided))
}

/** Says how many ballots are uncertain, and why. */
export function uncertainLines(
  { uncertain }: DecidedElection,
  { verdict, format }: VerdictLocale,
): readonly string[] {
  if (uncertain === undefined) return []
  const lines = (['surplus', 'missing', 'sealed', 'sealedPaper', 'revoked'] as const).flatMap((kind) => {
    const count = uncertain[kind]
    return count ? [verdict.uncertain[kind]({ number: format.number(count) })] : []
  })
  return uncertain.hasOtherWeight ? [...lines, verdict.uncertain.weight] : lines
}

/** Says why a verdict stands although some ballots are uncertain. */
function certaintyLines(
  { verdict, isUncertain, isInconclusive }: DecidedQuestion,
  { uncertain }: DecidedElection,
  { verdict: t }: VerdictLocale,
): readonly string[] {
  if (uncertain === undefined || verdict.kind === 'withheld') return []
  if (isUncertain) return [t.uncertain[isInconclusive ? 'acceptedInconclusive' : 'accepted']]
  return verdict.kind === 'none' ? [] : [t.uncertain.harmless]
}

/** Says so if strikes are unfinished, if the paper count was restated, or if ballots are uncertain. */
export function paperWarnings(decision: DecidedElection, locale: VerdictLocale): readonly string[] {
  const { turnout, isPaperUnfinished, isPaperRestated, undecidedStrikes } = decision
  const { verdict: t, format } = locale
  const ballots = turnout.ballots.paper
  const voters = turnout.struck
  const others = compact([
    isPaperRestated && t.paperRestated,
    undecidedStrikes > 0 && t.undecidedStrikes({ voters: format.number(undecidedStrikes) }),
  ])
  if (decision.uncertain !== undefined) return [...others, ...uncertainLines(decision, locale)]
  if (ballots === undefined || ballots === voters || isPaperUnfinished) return others
  return [t.paperDiffers({ ballots: format.number(ballots), voters: format.number(voters) }), ...others]
}
