/**
 * Counts rankings by instant runoff. Each ballot counts for its best-ranked answer that is still in the
 * running. The answer with the fewest votes drops out, until one answer has more than half of the ballots
 * that still count.
 *
 * The winner is the same as by STV with one seat. But STV goes on until an answer has more than half of all
 * ballots, so its last round can include the votes of the runner-up.
 */

import { sumBigInts } from '../../base/collections.ts'
import type { StvSettings } from './stv.ts'
import { type CountRound, pickAnswer, prepareRounds, type RoundsOutcome } from './transfers.ts'
import type { BrokenTie, NumbersBallot } from './types.ts'

/** Counts rankings by instant runoff, for one seat. */
export function countInstantRunoff(ballots: readonly NumbersBallot[], settings: StvSettings): RoundsOutcome {
  const { looksBack = false } = settings
  const { sorted, papers, ranked: open, tieOrder } = prepareRounds(ballots, settings, 'invalid', 1n)

  const rounds: CountRound[] = []
  const ties: BrokenTie[] = []

  while (open.size > 0) {
    const totals = papers.votes()
    const votes = totals.map((total, answer) => (open.has(answer) ? papers.fraction(total) : undefined))
    const counting = Number(sumBigInts(totals))
    const majority = { needed: majorityOf(counting), of: counting }
    const elected = [...open].filter((answer) => totals[answer]! >= majority.needed)
    const round = { votes, majority, elected, remaining: [] }
    if (elected.length > 0) {
      rounds.push(round)
      break
    }

    const { answer: excluded, tie } = pickAnswer('fewest', open, totals, tieOrder, looksBack ? rounds : [])
    if (tie !== undefined) ties.push({ ...tie, about: 'exclusion' })
    open.delete(excluded)
    // The last two answers were tied. A transfer would show a majority that the winner never had.
    if (open.size === 1) {
      rounds.push({ ...round, excluded, remaining: [...open] })
      break
    }

    rounds.push({ ...round, excluded, transfer: papers.move(excluded, open) })
  }

  const winners = rounds.flatMap(({ elected, remaining }) => [...elected, ...remaining])
  return { seats: 1, ...sorted, quota: majorityOf(sorted.valid + sorted.blank), rounds, winners, ties }
}

function majorityOf(ballots: number): number {
  return Math.floor(ballots / 2) + 1
}
