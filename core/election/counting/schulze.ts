/**
 * Counts rankings by Schulze's method, a Condorcet method that compares the answers in pairs (M. Schulze, "A
 * new monotonic, clone-independent, reversal symmetric, and Condorcet-consistent single-winner election
 * method", 2011). The strength of a pairwise defeat is the number of votes for its winner, as in Belenios and
 * Debian.
 *
 * If one answer beats all the others, it wins. Otherwise, the winner is found from chains of defeats, such as
 * "A beats C, and C beats B". A chain is as strong as its weakest defeat. Answer A is better than answer B if
 * the strongest chain from A to B is stronger than the strongest chain from B to A.
 */
import { ranksOf, remainingAnswers, sortBallots } from './ballots.ts'
import { fillSeats } from './ties.ts'
import type { MethodSettings, NumbersBallot, RankedOutcome } from './types.ts'

/**
 * The strength of a pairwise defeat: the winner's votes, then the loser's votes. If the winners of two
 * defeats have equal votes, the defeat with fewer votes for the loser is stronger.
 */
export type DefeatStrength = readonly [won: number, lost: number]

export interface PairsOutcome extends RankedOutcome {
  /** In row i and column j: how many ballots rank answer i before answer j. */
  readonly pairs: readonly (readonly number[])[]
  /**
   * In row i and column j: the strength of the strongest chain of defeats from answer i to answer j, or [0,
   * 0] if there is no chain.
   */
  readonly chains: readonly (readonly DefeatStrength[])[]
}

/**
 * Counts rankings by Schulze's method. Equal ranks and gaps are allowed. Unranked answers come after all
 * ranked answers.
 */
export function countSchulze(ballots: readonly NumbersBallot[], settings: MethodSettings): PairsOutcome {
  const remaining = remainingAnswers(settings)
  const { groups, ...sorted } = sortBallots(ballots, settings, ranksOf)
  const pairs = createMatrix(settings.answers, () => 0)
  for (const { content, count } of groups)
    for (const i of remaining)
      for (const j of remaining) if (content[i]! < content[j]!) pairs[i]![j]! += count

  const chains = findStrongestChains(pairs)
  const isRanked = (answer: number): boolean => groups.some(({ content }) => Number.isFinite(content[answer]))
  return { ...sorted, pairs, chains, ...fillSeats(rankByChains(remaining, chains), settings, isRanked) }
}

/** Finds the strongest chain between all answers. `adjust` can change the votes of each comparison first. */
export function findStrongestChains(
  pairs: PairsOutcome['pairs'],
  adjust: (votes: DefeatStrength) => DefeatStrength = (votes) => votes,
): PairsOutcome['chains'] {
  const answers = pairs.length
  const chains = createMatrix(answers, (i, j): DefeatStrength => {
    const [won, lost] = adjust([pairs[i]![j]!, pairs[j]![i]!])
    return won > lost ? [won, lost] : [0, 0]
  })

  for (let by = 0; by < answers; by++)
    for (let i = 0; i < answers; i++)
      for (let j = 0; j < answers; j++) {
        if (i === j) continue
        const weakest = weaker(chains[i]![by]!, chains[by]![j]!)
        if (isStronger(weakest, chains[i]![j]!)) chains[i]![j] = weakest
      }
  return chains
}

/**
 * Ranks the answers in groups, best first. Each step forms a group from the remaining answers that are not
 * beaten by any other remaining answer.
 */
function rankByChains(answers: readonly number[], chains: PairsOutcome['chains']): PairsOutcome['ranking'] {
  const ranking: (readonly number[])[] = []
  let left = answers
  while (left.length > 0) {
    const best = left.filter((i) => !left.some((j) => isStronger(chains[j]![i]!, chains[i]![j]!)))
    ranking.push(best)
    left = left.filter((answer) => !best.includes(answer))
  }
  return ranking
}

/** Whether the first defeat or chain is stronger than the second. */
export function isStronger([won, lost]: DefeatStrength, [otherWon, otherLost]: DefeatStrength): boolean {
  return won === otherWon ? lost < otherLost : won > otherWon
}

function weaker(a: DefeatStrength, b: DefeatStrength): DefeatStrength {
  return isStronger(a, b) ? b : a
}

function createMatrix<T>(size: number, value: (row: number, column: number) => T): T[][] {
  return Array.from({ length: size }, (_, i) => Array.from({ length: size }, (_, j) => value(i, j)))
}
