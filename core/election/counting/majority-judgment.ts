/**
 * Counts ballots by majority judgment (M. Balinski and R. Laraki, "Majority Judgment", 2011). Voters give
 * each answer a grade, and the answer with the best middle (median) grade wins.
 *
 * To break a tie, one middle grade is removed from each tied answer, repeatedly, until their middle grades
 * differ. With an even number of ballots there are two middle grades. Balinski and Laraki take the worse one.
 * Belenios takes the better one, which can lead to a different winner.
 */

import { sumOf } from '../../base/collections.ts'
import { remainingAnswers, sortBallots } from './ballots.ts'
import { fillSeats, groupByRank } from './ties.ts'
import type { MethodSettings, NumbersBallot, RankedOutcome } from './types.ts'

export interface GradeSettings extends MethodSettings {
  /** Number of grades. Grade 1 is the best. */
  readonly grades: number
  /**
   * Which of the two middle grades counts if the number of ballots is even. Balinski and Laraki use the worse
   * grade; Belenios uses the better one.
   */
  readonly middle: 'worse' | 'better'
}

export interface GradesOutcome extends RankedOutcome {
  /** For each answer, the number of ballots that give it grade 1, grade 2, and so on. */
  readonly grades: readonly (readonly number[])[]
  /** The median grade of each answer, where 1 is the best. It is 0 if there are no valid ballots. */
  readonly middles: readonly number[]
}

/**
 * Counts grades. A valid ballot grades every answer. An answer that every ballot gives the worst grade takes
 * no seat.
 */
export function countMajorityJudgment(
  ballots: readonly NumbersBallot[],
  settings: GradeSettings,
): GradesOutcome {
  const { answers, middle } = settings
  const remaining = remainingAnswers(settings)
  const { groups, ...sorted } = sortBallots(ballots, settings, (ballot) =>
    remaining.every((answer) => ballot[answer]! >= 1 && ballot[answer]! <= settings.grades)
      ? ballot
      : undefined,
  )

  const grades = Array.from({ length: answers }, () => Array.from({ length: settings.grades }, () => 0))
  for (const { content, count } of groups)
    for (const answer of remaining) grades[answer]![content[answer]! - 1]! += count

  const ranking = groupByRank(remaining, (a, b) => compareGrades(grades[a]!, grades[b]!, middle))
  const middles = grades.map((row) => iterateMiddles(row, middle).next().value ?? 0)
  // If there is only one grade, it is also the best one.
  const worst = Math.max(settings.grades, 2)
  const hasSupport = (answer: number): boolean => groups.some(({ content }) => content[answer]! < worst)
  return { ...sorted, grades, middles, ...fillSeats(ranking, settings, hasSupport) }
}

/** Compares how often two answers got each grade. Negative if the first answer is the better one. */
export function compareGrades(
  a: readonly number[],
  b: readonly number[],
  middle: GradeSettings['middle'],
): number {
  if (a.every((count, grade) => count === b[grade])) return 0
  const middlesOfB = iterateMiddles(b, middle)
  for (const grade of iterateMiddles(a, middle)) {
    const difference = grade - (middlesOfB.next().value ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}

/** Yields the middle grade, removes one ballot with that grade, and repeats. */
function* iterateMiddles(
  counts: readonly number[],
  middle: GradeSettings['middle'],
): Generator<number, undefined> {
  const left = [...counts]
  for (let ballots = sumOf(counts); ballots > 0; ballots--) {
    let before = middle === 'worse' ? Math.floor(ballots / 2) : Math.ceil(ballots / 2) - 1
    const index = left.findIndex((count) => {
      before -= count
      return before < 0
    })
    left[index]!--
    yield index + 1
  }
  return undefined
}
