/**
 * Counts rankings by single transferable vote (STV), as Belenios does.
 *
 * Each ballot counts for its best-ranked answer that is neither elected nor excluded. Each round elects at
 * most one answer that has reached the Droop quota. All of that answer's ballots then move to their next
 * preference. Their weights are reduced by the same factor, so that they add up to the surplus (the votes
 * above the quota). If no answer has reached the quota, the answer with the fewest votes drops out. If there
 * are enough seats for all remaining answers, they are all elected.
 *
 * Belenios uses floating-point numbers, so it can overlook a tie, or miss that an answer has exactly reached
 * the quota. This code differs: it keeps the weights exact for about the first eight surplus transfers, and
 * then rounds them down to 1,024 binary places.
 */
import { lowestTerms } from './fraction.ts'
import type { RoundsSettings } from './preferences.ts'
import {
  type BallotPiles,
  type CountRound,
  pickAnswer,
  prepareRounds,
  type RoundsOutcome,
} from './transfers.ts'
import type { BrokenTie, NumbersBallot } from './types.ts'

export interface StvSettings extends RoundsSettings {
  /**
   * Whether ties are first broken by the votes in earlier rounds, and only then by `tieOrder`. Belenios
   * ignores earlier rounds.
   */
  readonly looksBack?: boolean
}

/** Counts rankings by Belenios' STV. Blank ballots raise the quota. */
export function countStv(ballots: readonly NumbersBallot[], settings: StvSettings): RoundsOutcome {
  const { seats = 1, looksBack = false } = settings
  const { sorted, papers, ranked: open, tieOrder } = prepareRounds(ballots, settings, 'invalid', 1n)

  const quota = Math.floor((sorted.valid + sorted.blank) / (seats + 1)) + 1

  // An answer that no ballot ranks takes no part in the count.

  const rounds: CountRound[] = []
  const winners: number[] = []
  const ties: BrokenTie[] = []

  while (winners.length < seats && open.size > 0) {
    const totals = papers.votes()
    const votes = totals.map((total, answer) => (open.has(answer) ? papers.fraction(total) : undefined))
    if (open.size <= seats - winners.length) {
      rounds.push({ votes, elected: [], remaining: [...open] })
      winners.push(...open)
      break
    }

    const earlier = looksBack ? rounds : []
    const most = pickAnswer('most', open, totals, tieOrder, earlier)
    const isElected = totals[most.answer]! >= BigInt(quota) * papers.unit
    const { answer, tie } = isElected ? most : pickAnswer('fewest', open, totals, tieOrder, earlier)
    if (tie !== undefined) ties.push({ ...tie, about: isElected ? 'turn' : 'exclusion' })

    open.delete(answer)
    if (isElected) winners.push(answer)
    const act = isElected ? { elected: [answer] } : { elected: [], excluded: answer }

    if (winners.length === seats) rounds.push({ votes, remaining: [], ...act })
    else {
      const transfer = isElected
        ? moveSurplus(papers, answer, totals[answer]!, quota, open)
        : papers.move(answer, open)
      rounds.push({ votes, remaining: [], ...act, transfer })
    }
  }

  return { seats, ...sorted, quota, rounds, winners, ties }
}

function moveSurplus(
  papers: BallotPiles,
  from: number,
  total: bigint,
  quota: number,
  open: ReadonlySet<number>,
): NonNullable<CountRound['transfer']> {
  const surplus = total - BigInt(quota) * papers.unit
  const value = lowestTerms(surplus, total)
  papers.scale(value.denominator)
  return papers.move(from, open, value)
}
