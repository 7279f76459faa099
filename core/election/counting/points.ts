/** The methods that add up points: Borda, score and approval. */
import { sortBallots } from './ballots.ts'
import { fillSeats, groupsOf } from './ties.ts'
import type { Ballot, Fraction, RankedOutcome, Settings } from './types.ts'

export interface ScoreSettings extends Settings {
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
export function countBorda(ballots: readonly Ballot[], settings: Settings): PointsOutcome {
  return countPoints(ballots, settings, 2, (ballot) => {
    const places = ballot.map((place) => (place === 0 ? Number.POSITIVE_INFINITY : place))
    return places.map(
      (place) =>
        2 * places.filter((other) => place < other).length +
        places.filter((other) => other === place).length -
        1,
    )
  })
}

/**
 * Adds up the points that ballots give. A ballot that exceeds the maximum for an answer is invalid. With a
 * maximum of 1, this is approval voting.
 */
export function countScore(ballots: readonly Ballot[], settings: ScoreSettings): PointsOutcome {
  return countPoints(ballots, settings, 1, (ballot) =>
    ballot.every((points) => points <= settings.most) ? ballot : undefined,
  )
}

function countPoints(
  ballots: readonly Ballot[],
  settings: Settings,
  denominator: number,
  pointsOf: (ballot: Ballot) => readonly number[] | undefined,
): PointsOutcome {
  const { groups, ...sorted } = sortBallots(ballots, settings, pointsOf)
  const sums = Array.from({ length: settings.answers }, () => 0)
  for (const { content, count } of groups)
    for (const [answer, points] of content.entries()) sums[answer]! += count * points
  const ranking = groupsOf(settings.answers, (one, other) => sums[other]! - sums[one]!)
  const points = sums.map((sum) => ({ numerator: BigInt(sum), denominator: BigInt(denominator) }))
  return { ...sorted, points, ...fillSeats(ranking, settings) }
}
