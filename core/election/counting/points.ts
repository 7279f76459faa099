/** The methods that add up points: Borda, score and approval. */
import { ranksOf, remainingAnswers, sortBallots } from './ballots.ts'
import { fillSeats, groupByRank } from './ties.ts'
import type { Fraction, MethodSettings, NumbersBallot, RankedOutcome } from './types.ts'

export interface ScoreSettings extends MethodSettings {
  /** Maximum points that a ballot can give to an answer. */
  readonly most: number
}

export interface PointsOutcome extends RankedOutcome {
  readonly points: readonly Fraction[]
}

/**
 * Counts rankings by Borda's method: on each ballot, an answer gets a point for each answer ranked below it,
 * and half a point for each answer with the same rank. Unranked answers share the last rank. So each ballot
 * gives the same number of points, however many answers it ranks.
 */
export function countBorda(ballots: readonly NumbersBallot[], settings: MethodSettings): PointsOutcome {
  return countPoints(ballots, settings, 2, (ballot) => {
    const ranks = ranksOf(ballot)
    return ranks.map(
      (rank) =>
        2 * ranks.filter((otherRank) => rank < otherRank).length +
        ranks.filter((otherRank) => otherRank === rank).length -
        1,
    )
  })
}

/**
 * Adds up the points that ballots give. A ballot that exceeds the maximum for an answer is invalid. With a
 * maximum of 1, this is approval voting.
 */
export function countScore(ballots: readonly NumbersBallot[], settings: ScoreSettings): PointsOutcome {
  return countPoints(ballots, settings, 1, (ballot) =>
    ballot.every((points) => points <= settings.most) ? ballot : undefined,
  )
}

/** Adds up points. `pointsOf` gets a ballot's numbers for the answers that are not withdrawn. */
function countPoints(
  ballots: readonly NumbersBallot[],
  settings: MethodSettings,
  denominator: number,
  pointsOf: (ballot: NumbersBallot) => readonly number[] | undefined,
): PointsOutcome {
  const remaining = remainingAnswers(settings)
  const { groups, ...sorted } = sortBallots(ballots, settings, (ballot) => {
    const points = pointsOf(remaining.map((answer) => ballot[answer]!))
    return points && { ballot, points }
  })

  const sums = Array.from({ length: settings.answers }, () => 0n)
  for (const { content, count } of groups)
    for (const [i, answer] of remaining.entries()) sums[answer]! += BigInt(count) * BigInt(content.points[i]!)

  const ranking = groupByRank(remaining, (a, b) => Number(sums[b]! - sums[a]!))
  const points = sums.map((sum) => ({ numerator: sum, denominator: BigInt(denominator) }))
  const isMarked = (answer: number): boolean => groups.some(({ content }) => content.ballot[answer]! > 0)
  return { ...sorted, points, ...fillSeats(ranking, settings, isMarked) }
}
