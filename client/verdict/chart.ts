/** Chooses the one figure of each answer that the table of a vote shows as a bar. */

import { sumBigInts, sumOf } from '../../core/base/collections.ts'
import { compact } from '../../core/base/lists.ts'
import { remainingAnswers } from '../../core/election/counting/ballots.ts'
import { decimalText } from '../../core/election/counting/fraction.ts'
import type { Fraction } from '../../core/election/counting/types.ts'
import { compareVotes } from '../../core/election/verdict/ties.ts'
import type { CountedNumbers } from '../counting/count-numbers.ts'
import { votesText } from '../counting/parts.ts'
import { localeForRules, weightText } from '../rules/texts.ts'
import { answerRows } from './rows.ts'
import { countLocaleOf, type VerdictLocale } from './texts.ts'
import type { DecidedElection, DecidedQuestion, DecidedVotes } from './types.ts'
import type { QuestionView, VotesRow, VotesTable } from './view-types.ts'

export interface VerdictChart {
  /** Says what the figures are, unless they are plain votes, and what the bars leave out. */
  readonly captions: readonly string[]
  readonly bars: readonly ChartBar[]
  /** The majorities that a bar had to reach. */
  readonly lines: VotesTable['lines']
}

/** How a page shortens its charts. It brings the words, so that programs do not load them. */
export interface ChartLimit {
  /** Maximum number of bars, unless the winners, ties and runner-up need more. Default: all answers are named. */
  readonly maxBars?: number
  readonly texts: Readonly<Record<'noChoice' | 'noPreference' | 'valid', string>> & {
    readonly amount: (values: { readonly name: string; readonly votes: string }) => string
    readonly others: (values: { readonly count: number; readonly votes: string }) => string
    readonly more: (values: { readonly count: number }) => string
    readonly choices: (values: { readonly max: number }) => string
  }
}

export interface ChartBar {
  readonly name: string
  readonly value: string
  readonly share?: string | undefined
  /** From 0 to 100. Missing if the answer has no share. */
  readonly length?: number | undefined
  /** The ballots behind a bar of rankings. Missing if it shows points or a grade. */
  readonly ballots?: number | undefined
  readonly isWinner: boolean
  readonly isTied: boolean
}

/**
 * Returns a question's chart. Rankings and grades without a verdict have none, which would name winners. With a
 * `limit`, the captions have all votes that the bars leave out, so that the figures add up.
 */
export function buildChart(
  question: DecidedQuestion,
  { table }: QuestionView,
  decision: DecidedElection,
  locale: VerdictLocale,
  limit?: ChartLimit,
): VerdictChart | undefined {
  const { verdict } = question
  const isComplete = limit?.maxBars === undefined
  if (verdict.kind === 'count') {
    const { counted } = verdict
    const chart = chartCount(counted, locale)
    if (chart === undefined) return undefined
    const captions = [...chart.captions, ...(isComplete ? excludedLines(counted, locale) : [])]
    if (limit !== undefined) return shortenCountChart({ ...chart, captions }, counted, limit, locale)

    // Reports count only the invalid ballots here, because their bytes are released.
    const { length } = counted.outcome.invalid
    if (length > 0) captions.push(`${locale.verdict.invalid}: ${locale.format.number(length)}`)
    return { ...chart, captions }
  }

  if (table === undefined || question.kind !== 'votes') return undefined
  const chart = chartVotes(table, decision, isComplete, locale)
  return isComplete ? chart : shortenVotesChart(chart, question, table, decision, limit, locale)
}

/** Returns how many of the answers' bars a short chart keeps. It never leaves out only one. */
function countShown(bars: readonly ChartBar[], maxBars = bars.length): number {
  const needed = bars.findLastIndex(({ isWinner, isTied }) => isWinner || isTied) + 2
  const shown = Math.max(maxBars, needed)
  return bars.length - shown < 2 ? bars.length : shown
}

function shortenVotesChart(
  chart: VerdictChart,
  decided: DecidedVotes,
  { rows }: VotesTable,
  decision: DecidedElection,
  { maxBars, texts }: ChartLimit,
  locale: VerdictLocale,
): VerdictChart {
  const { verdict: t } = locale
  const { question, invalid } = decided
  const inUnit = localeForRules(decision.rules, locale)
  const amount = (name: string, votes: bigint) =>
    votes > 0n && texts.amount({ name, votes: weightText(votes, inUnit) })

  // The bars are sorted by their votes. Blank and invalid votes follow if they have a share.
  const votes = answerRows(decided)
    .map(({ sum }) => sum)
    .sort(compareVotes)
  const shown = countShown(chart.bars.slice(0, votes.length), maxBars)
  const hidden = weightText(sumBigInts(votes.slice(shown)), inUnit)
  const lacksBar = (kind: VotesRow['kind']): boolean =>
    rows.find((row) => row.kind === kind)?.bar === undefined
  const blank = decided.rows.find(({ kind }) => kind === 'blank')?.sum ?? 0n
  const { min, max } = 'type' in question ? { min: 1, max: 1 } : question
  // Without a minimum, a ballot can choose nothing and yet not be blank.
  const empty = min > 0 ? 0n : (decision.base?.votes ?? 0n) - sumBigInts([...votes, blank, invalid])
  const captions = compact([
    ...chart.captions,
    shown < votes.length && texts.others({ count: votes.length - shown, votes: hidden }),
    lacksBar('blank') && amount(t.blank, blank),
    lacksBar('invalid') && amount(t.invalid, invalid),
    max > 1 ? texts.choices({ max }) : amount(texts.noChoice, empty),
  ])
  return { ...chart, bars: [...chart.bars.slice(0, shown), ...chart.bars.slice(votes.length)], captions }
}

function shortenCountChart(
  chart: VerdictChart,
  { outcome }: CountedNumbers,
  { maxBars, texts }: ChartLimit,
  { verdict: t, counting, format }: VerdictLocale,
): VerdictChart {
  const amount = (name: string, votes: number) =>
    votes > 0 && texts.amount({ name, votes: format.number(votes) })
  const countBallots = (bars: readonly ChartBar[]): number =>
    Math.round(sumOf(bars, ({ ballots = 0 }) => ballots))

  const shown = countShown(chart.bars, maxBars)
  const hidden = chart.bars.slice(shown)
  const areBallots = chart.bars.every(({ ballots }) => ballots !== undefined)
  const others = areBallots
    ? texts.others({ count: hidden.length, votes: format.number(countBallots(hidden)) })
    : texts.more({ count: hidden.length })
  const rest = outcome.kind === 'rounds' ? counting.exhausted : texts.noPreference
  const captions = compact([
    ...chart.captions,
    hidden.length > 0 && others,
    areBallots ? amount(rest, outcome.valid - countBallots(chart.bars)) : amount(texts.valid, outcome.valid),
    amount(t.blank, outcome.blank),
    amount(t.invalid, outcome.invalid.length),
  ])
  return { ...chart, bars: chart.bars.slice(0, shown), captions }
}

function chartVotes(
  { rows, columns, lines }: VotesTable,
  decision: DecidedElection,
  isComplete: boolean,
  { verdict: t, name: named }: VerdictLocale,
): VerdictChart {
  const bars = rows.flatMap(({ kind, name, mark, cells, bar, isWinner }): ChartBar | never[] => {
    const isChoice = kind === 'answer' || kind === 'list'
    if (kind === 'candidate' || (!isChoice && !isComplete && bar === undefined)) return []
    const label = isChoice ? named(name) : name
    const isOut = mark === t.marks.withdrawn || mark === t.marks.cannotWin
    return {
      name: isOut ? `${label} (${mark})` : label,
      value: cells[decision.columns.length - 1]!,
      share: cells[columns.indexOf(t.columns.share)],
      length: bar,
      isWinner,
      isTied: mark === t.marks.tied,
    }
  })
  return { captions: decision.turnout.weights ? [t.columns.weightedVotes] : [], bars, lines }
}

/** Names the answers that dropped out before the round of a chart. */
function excludedLines(
  { answers, outcome }: CountedNumbers,
  { counting, name }: VerdictLocale,
): readonly string[] {
  const earlier = outcome.kind === 'rounds' && outcome.seats === 1 ? outcome.rounds.slice(0, -1) : []
  return earlier.flatMap(({ excluded }, i) =>
    excluded === undefined ? [] : `${name(answers[excluded]!)}: ${counting.outInRound({ round: i + 1 })}`,
  )
}

function chartCount(counted: CountedNumbers, locale: VerdictLocale): VerdictChart | undefined {
  const { answers, outcome, settings, grades, openTie } = counted
  const { counting: t, format, name } = locale
  if (outcome.valid === 0) return undefined

  const bar = (answer: number, value: string, part: number, whole: number): ChartBar => ({
    name: name(answers[answer]!),
    value,
    length: whole === 0 ? 0 : (100 * part) / whole,
    isWinner: outcome.winners.includes(answer),
    isTied: openTie?.answers.includes(answer) ?? false,
  })
  const chart = (caption: string, bars: readonly ChartBar[]): VerdictChart => ({
    captions: [caption],
    bars,
    lines: [],
  })
  const amounts = (fractions: readonly (Fraction | undefined)[]): ChartBar[] => {
    const sizes = fractions.map((fraction) => (fraction ? Number(decimalText(fraction, 3)) : 0))
    const sum = sumOf(sizes)
    return remainingAnswers(settings)
      .filter((i) => fractions[i] !== undefined)
      .map((i) => ({
        ...bar(i, votesText(fractions[i]!, countLocaleOf(locale)), sizes[i]!, sum),
        ballots: outcome.kind === 'rounds' ? sizes[i] : undefined,
        share: outcome.kind === 'rounds' && sizes.every(Number.isInteger) ? format.share(sizes[i]!, sum) : '',
      }))
      .sort((a, b) => Number(b.isWinner) - Number(a.isWinner) || b.length! - a.length!)
  }

  switch (outcome.kind) {
    case 'rounds': {
      // The last round decides a single seat. Only the first has the votes of all of several winners.
      const round = outcome.seats === 1 ? outcome.rounds.length : 1
      const caption = locale.verdict.overview.round({ round, rounds: outcome.rounds.length })
      return chart(caption, amounts(outcome.rounds[round - 1]?.votes ?? []))
    }
    case 'points':
      return chart(t.points, amounts(outcome.points))
    case 'grades': {
      const bars = outcome.ranking.flat().map((answer) => {
        const grade = outcome.middles[answer]! - 1
        return bar(answer, name(grades[grade] ?? ''), grades.length - grade, grades.length)
      })
      return chart(t.middleGrade, bars)
    }
    case 'pairs': {
      const [first, second] = new Set([...outcome.winners, ...outcome.ranking.flat()])
      if (first === undefined || second === undefined) return undefined
      const against = (answer: number, rival: number): ChartBar => {
        const votes = outcome.pairs[answer]![rival]!
        return { ...bar(answer, format.number(votes), votes, outcome.valid), ballots: votes }
      }
      return chart(locale.verdict.overview.headToHead, [against(first, second), against(second, first)])
    }
  }
}
