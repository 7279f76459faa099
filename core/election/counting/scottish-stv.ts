/**
 * Counts rankings by single transferable vote (STV), as in Scotland's local elections (The Scottish Local
 * Government Elections Order 2007, schedule 1, rules 45 to 52).
 *
 * All answers that reach the quota are elected at once and receive no more votes. Then each round transfers
 * the largest surplus (an answer's votes above the quota). If no answer has a surplus, the answer with the
 * fewest votes drops out, and its votes are transferred. Transferred votes have five decimal places. A tie is
 * decided by the latest round in which the tied answers had different totals. If there is no such round, the
 * rules draw lots, and this code uses `tieOrder`.
 *
 * This code differs from the rules in one point: an answer that no ballot ranks takes no part in the count,
 * so it cannot win a seat that is left over.
 */
import type { RoundsSettings } from './preferences.ts'
import { type CountRound, pickAnswer, prepareRounds, type RoundsOutcome } from './transfers.ts'
import type { BrokenTie, NumbersBallot } from './types.ts'

/** The weight of a whole vote. Transferred votes have five decimal places, by rule 48 (3). */
const UNIT = 100_000n

/** Counts rankings by Scottish STV. Blank ballots do not raise the quota. */
export function countScottishStv(ballots: readonly NumbersBallot[], settings: RoundsSettings): RoundsOutcome {
  const { seats = 1 } = settings
  const { sorted, papers, ranked, tieOrder } = prepareRounds(ballots, settings, 'count-until', UNIT)

  const quota = Math.floor(sorted.valid / (seats + 1)) + 1
  const needed = BigInt(quota) * UNIT

  const open = new Set(tieOrder.filter((answer) => ranked.has(answer)))

  /** Elected answers whose surplus has not been transferred yet. */
  const waiting = new Set<number>()
  const rounds: CountRound[] = []
  const winners: number[] = []
  const ties: BrokenTie[] = []
  const electRemaining = (): readonly number[] => {
    const remaining = open.size <= seats - winners.length ? [...open] : []
    winners.push(...remaining)
    return remaining
  }

  while (winners.length < seats && open.size > 0) {
    const totals = papers.votes()
    const votes = totals.map((total, answer) =>
      open.has(answer) || waiting.has(answer) ? papers.fraction(total) : undefined,
    )

    const elected = [...open]
      .filter((answer) => totals[answer]! >= needed)
      .sort((a, b) => Number(totals[b]! - totals[a]!))
    for (const answer of elected) {
      open.delete(answer)
      if (totals[answer]! > needed) waiting.add(answer)
    }
    winners.push(...elected)
    const remaining = electRemaining()
    if (winners.length === seats || open.size === remaining.length) {
      rounds.push({ votes, elected, remaining })
      break
    }

    const isSurplus = waiting.size > 0
    const { answer, tie } = isSurplus
      ? pickAnswer('most', waiting, totals, tieOrder, rounds)
      : pickAnswer('fewest', open, totals, tieOrder, rounds)
    if (tie !== undefined) ties.push({ ...tie, about: isSurplus ? 'turn' : 'exclusion' })

    if (isSurplus) {
      waiting.delete(answer)
      const total = totals[answer]!
      const value = { numerator: total - needed, denominator: total }
      rounds.push({ votes, elected, remaining, transfer: papers.move(answer, open, value) })
      continue
    }

    open.delete(answer)
    // Rule 52 (2): if the last seats can be filled now, no more votes move.
    const last = electRemaining()
    const act = { votes, elected, remaining: last, excluded: answer }
    rounds.push(last.length > 0 ? act : { ...act, transfer: papers.move(answer, open) })
  }

  return { seats, ...sorted, quota, rounds, winners, ties }
}
