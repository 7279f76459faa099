/** Chooses the one figure of each answer that the table of a vote shows as a bar. */
import { decimalText, type Fraction, remainingAnswers } from '../../core/election/counting/index.ts'
import type { CountedNumbers } from '../counting/count-numbers.ts'
import { votesText } from '../counting/parts.ts'
import { countLocaleOf, type VerdictLocale } from './texts.ts'
import type { DecidedElection, DecidedQuestion } from './types.ts'
import type { QuestionView, VotesTable } from './view-types.ts'

export interface VerdictChart {
  /** Says what the figures are, unless they are plain votes, and how many answers are left out. */
  readonly captions: readonly string[]
  readonly bars: readonly ChartBar[]
  /** The majorities that a bar had to reach. */
  readonly lines: VotesTable['lines']
}

export interface ChartBar {
  readonly name: string
  readonly value: string
  readonly share?: string | undefined
  /** From 0 to 100. Missing if the answer has no share. */
  readonly length?: number | undefined
  readonly isWinner: boolean
  readonly isTied: boolean
}

/** Returns a question's chart. Rankings and grades without a verdict have none, which would name winners. */
export function chartOf(
  { verdict }: DecidedQuestion,
  { table }: QuestionView,
  decision: DecidedElection,
  locale: VerdictLocale,
  maxBars: number,
): VerdictChart | undefined {
  const chart =
    verdict.kind === 'count'
      ? countChart(verdict.counted, locale)
      : table && votesChart(table, decision, maxBars === Infinity, locale)
  if (chart === undefined) return undefined
  if (verdict.kind === 'count' && maxBars === Infinity)
    return { ...chart, captions: [...chart.captions, ...restLines(verdict.counted, locale)] }
  const needed = chart.bars.findLastIndex(({ isWinner, isTied }) => isWinner || isTied) + 2
  const bars = chart.bars.slice(0, Math.max(maxBars, needed))
  const count = chart.bars.length - bars.length
  if (count < 2) return chart
  return { ...chart, bars, captions: [...chart.captions, locale.verdict.overview.more({ count })] }
}

function votesChart(
  { rows, columns, lines }: VotesTable,
  decision: DecidedElection,
  isComplete: boolean,
  { verdict: t, name: named }: VerdictLocale,
): VerdictChart {
  const bars = rows.flatMap(({ kind, name, mark, cells, bar, isWinner }): ChartBar | never[] => {
    const isChoice = kind === 'answer' || kind === 'list'
    if (kind === 'candidate' || (!isChoice && !isComplete && bar === undefined)) return []
    const label = isChoice ? named(name) : name
    const isOut = mark === t.marks.withdrawn || mark === t.marks.cannotWin || mark === t.marks.tooCostly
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

/** Names the answers that dropped out before the round of a chart, and counts the invalid ballots. */
function restLines(
  { answers, outcome }: CountedNumbers,
  { verdict, counting, format, name }: VerdictLocale,
): readonly string[] {
  const earlier = outcome.kind === 'rounds' && outcome.seats === 1 ? outcome.rounds.slice(0, -1) : []
  const out = earlier.flatMap(({ excluded }, i) =>
    excluded === undefined ? [] : `${name(answers[excluded]!)}: ${counting.outInRound({ round: i + 1 })}`,
  )
  const { length } = outcome.invalid
  return length === 0 ? out : [...out, `${verdict.invalid}: ${format.number(length)}`]
}

function countChart(counted: CountedNumbers, locale: VerdictLocale): VerdictChart | undefined {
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
  const amounts = (all: readonly (Fraction | undefined)[]): ChartBar[] => {
    const sizes = all.map((one) => (one ? Number(decimalText(one, 3)) : 0))
    const sum = sizes.reduce((total, size) => total + size, 0)
    return remainingAnswers(settings)
      .filter((i) => all[i] !== undefined)
      .map((i) => ({
        ...bar(i, votesText(all[i]!, countLocaleOf(locale)), sizes[i]!, sum),
        share: outcome.kind === 'rounds' && sizes.every(Number.isInteger) ? format.share(sizes[i]!, sum) : '',
      }))
      .sort((one, other) => Number(other.isWinner) - Number(one.isWinner) || other.length! - one.length!)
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
      const against = (one: number, other: number): ChartBar => {
        const votes = outcome.pairs[one]![other]!
        return bar(one, format.number(votes), votes, outcome.valid)
      }
      return chart(locale.verdict.overview.headToHead, [against(first, second), against(second, first)])
    }
  }
}
