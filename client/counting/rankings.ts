/**
 * Explains the results of the counting methods that produce a ranking of all answers: pairwise comparison,
 * grades and points.
 */

import { itemsAt, sortNumbers, without } from '../../core/base/lists.ts'
import type { GradesOutcome } from '../../core/election/counting/majority-judgment.ts'
import type { PointsOutcome } from '../../core/election/counting/points.ts'
import type { PairsOutcome } from '../../core/election/counting/schulze.ts'
import { gradeLabels, numberInName } from './grade-labels.ts'
import { type CountPart, decimalsFor, ranksIn, tablePart, textPart, votesText } from './parts.ts'
import type { CountLocale } from './texts.ts'

/**
 * Explains a pairwise comparison with two tables: the ranking and the head-to-head results. If the winner
 * lost head to head against another answer, also describes the chains of wins that decided the result.
 */
export function explainPairs(
  outcome: PairsOutcome,
  answers: readonly string[],
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number } = locale
  const ranking = ranksIn(outcome.ranking).map(({ place, answer }) => [number(place), answers[answer]!])
  const order = outcome.ranking.flat()
  const rowsIn = (indexes: readonly number[]): readonly (readonly string[])[] =>
    indexes.map((row, i) => [
      `${number(i + 1)} ${answers[row]}`,
      ...indexes.map((column) => (row === column ? '–' : number(outcome.pairs[row]![column]!))),
    ])
  const unsortedRows = rowsIn(sortNumbers(order))
  const head = [texts.answer, ...order.map((_, i) => number(i + 1))]

  return [
    ...textPart(...reasonLines(outcome, answers, locale)),
    tablePart(texts.ranking, [texts.place, texts.answer], ranking, 2),
    { ...tablePart(texts.pairs, head, rowsIn(order), 1), unsortedRows },
  ]
}

function reasonLines(
  { pairs, chains, ranking }: PairsOutcome,
  answers: readonly string[],
  { texts, number, all }: CountLocale,
): readonly string[] {
  const best = ranking[0]!
  const [first] = best as [number]
  const beats = (a: number, b: number): boolean => pairs[a]![b]! > pairs[b]![a]!
  const others = without(ranking.flat(), [first])
  if (best.length === 1 && others.every((rival) => beats(first, rival)))
    return [texts.beatsAll({ name: answers[first]! })]

  const votes = (won: number, lost: number): string => texts.toVotes({ won: number(won), lost: number(lost) })
  const lines = best.flatMap((leader) =>
    answers.flatMap((name, rival) =>
      beats(rival, leader)
        ? [
            texts.beaten({
              winner: name,
              loser: answers[leader]!,
              votes: votes(pairs[rival]![leader]!, pairs[leader]![rival]!),
              weakest: votes(...chains[leader]![rival]!),
            }),
          ]
        : [],
    ),
  )

  return lines.length === 0
    ? [texts.unbeaten({ names: all(itemsAt(answers, best)) })]
    : [texts.chainsDecide, ...lines]
}

/**
 * Explains the result of a graded question. Shows each answer's median grade, and how many ballots gave each
 * grade, both as a table and as a chart.
 */
export function explainGrades(
  { ranking, grades, middles }: GradesOutcome,
  answers: readonly string[],
  names: readonly string[],
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number } = locale
  const order = ranksIn(ranking)
  const { heads, legend } = gradeColumns(names, locale)

  const rows = order.map(({ answer, place }) => [
    number(place),
    answers[answer]!,
    names[middles[answer]! - 1] ?? '',
    ...grades[answer]!.map((count) => number(count)),
  ])
  const head = [texts.place, texts.answer, texts.middleGrade, ...heads]

  const pictures = order.map(({ answer }) => ({
    answer: answers[answer]!,
    counts: grades[answer]!,
    middle: middles[answer]!,
  }))

  return [
    ...textPart(legend),
    tablePart(texts.gradesGiven, head, rows, 3),
    { kind: 'picture', caption: texts.gradesPicture, labels: gradeLabels(names), rows: pictures },
  ]
}

/** Returns the headings of a column for each grade, and a sentence that explains them. */
export function gradeColumns(
  names: readonly string[],
  { texts, number, name }: CountLocale,
): { readonly heads: readonly string[]; readonly legend: string } {
  const labels = gradeLabels(names)
  const heads = labels.map((label) => (/^\d+$/.test(label) ? number(Number(label)) : name(label)))
  const list = names.map((grade, i) => (numberInName(grade) === labels[i] ? grade : `${heads[i]} ${grade}`))
  return { heads, legend: texts.grades({ grades: list.join(', ') }) }
}

/** Shows the sum of each answer's points. */
export function explainPoints(
  { ranking, points }: PointsOutcome,
  answers: readonly string[],
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number } = locale
  // Only the Borda count gives fractions, and only halves, so one decimal place is enough.
  const decimals = Math.min(1, decimalsFor(points))
  const rows = ranksIn(ranking).map(({ place, answer }) => [
    number(place),
    answers[answer]!,
    votesText(points[answer]!, locale, decimals),
  ])
  return [tablePart(texts.ranking, [texts.place, texts.answer, texts.points], rows, 2)]
}
