/** Elects the answers with the most votes. */
import type { SeatsRule } from '../rules/types.ts'
import type { MajorityHurdle } from './shares.ts'
import { groupByVotes, type SeatTie, seatGroups, statusOf, undecidedSeats, type WithLot } from './ties.ts'

export interface SeatsVerdict {
  readonly kind: 'seats'
  /** `tied` if a tie leaves a seat undecided, even if other seats are filled. */
  readonly status: 'elected' | 'tied' | 'nobody'
  /** The winners, in the order of their votes. */
  readonly elected: readonly number[]
  readonly tie?: SeatTie
  /** The seats for which no answer has enough votes. */
  readonly emptySeats: number
  /** The majority that each winner had to reach, if the rule has one. */
  readonly hurdles: readonly MajorityHurdle[]
}

/** Fills the seats from the votes for each answer. An answer without a vote is never elected. */
export function electAnswers(
  rule: SeatsRule & WithLot,
  votes: readonly bigint[],
  hurdles: readonly MajorityHurdle[],
): SeatsVerdict {
  const outcome = seatGroups(groupByVotes(votes, hurdles[0]?.needed ?? 1n), rule.seats, rule)
  const { seated, tie } = outcome
  return {
    kind: 'seats',
    status: statusOf(outcome),
    elected: seated,
    ...(tie && { tie }),
    emptySeats: rule.seats - seated.length - undecidedSeats(tie),
    hurdles,
  }
}
