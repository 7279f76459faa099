/** Gives seats to the strongest claims, and finds the tie for the last of them. */
import { groupByRank } from '../counting/ties.ts'
import type { TieRule } from '../rules/types.ts'

/** A tie: `answers` have equal claims to fewer `seats`. */
export interface SeatTie {
  readonly answers: readonly number[]
  readonly seats: number
  /** The answers that took the seats by the rule for ties. Missing if the tie is open. */
  readonly chosen?: readonly number[]
  /** Set if a lot chose them, because the rules leave the tie open. */
  readonly isByLot?: true
}

/** A rule, and the lot that was drawn for the ties which it leaves open. */
export interface WithLot extends TieRule {
  /**
   * Tied answers, in the order in which they win. It decides a tie only if it names all answers of that tie.
   */
  readonly lot?: readonly number[] | undefined
}

/** The answer that takes each seat. The seats of an open tie are not among them. */
export interface SeatAssignment {
  readonly seated: readonly number[]
  readonly tie?: SeatTie
}

/** Compares two numbers of votes for sorting, so that the greater comes first. */
export function compareVotes(a: bigint, b: bigint): number {
  return Math.sign(Number(b - a))
}

/** Groups the answers that have at least `minimum` votes by their votes, the most first. */
export function groupByVotes(votes: readonly bigint[], minimum: bigint): readonly (readonly number[])[] {
  const groups = groupByRank([...votes.keys()], (a, b) => compareVotes(votes[a]!, votes[b]!))
  return groups.filter(([answer]) => votes[answer!]! >= minimum)
}

/** Returns tied answers in the order in which they win; undefined if the tie stays open. */
export function winningOrder(
  answers: readonly number[],
  { tieOrder, lot }: WithLot,
): readonly number[] | undefined {
  const order = (tieOrder ?? lot)?.filter((answer) => answers.includes(answer))
  return answers.every((answer) => order?.includes(answer)) ? order : undefined
}

/** Returns the fields of a tie that these answers have won. */
export function wonBy(chosen: readonly number[], { tieOrder }: TieRule): Pick<SeatTie, 'chosen' | 'isByLot'> {
  return tieOrder === undefined ? { chosen, isByLot: true } : { chosen }
}

/** Fills seats from groups of answers with equal claims, the strongest group first. */
export function seatGroups(
  groups: Iterable<readonly number[]>,
  seats: number,
  rule: WithLot,
): SeatAssignment {
  const seated: number[] = []
  for (const answers of groups) {
    const left = seats - seated.length
    if (left === 0) break
    if (answers.length > left) {
      const chosen = winningOrder(answers, rule)?.slice(0, left)
      return {
        seated: [...seated, ...(chosen ?? [])],
        tie: { answers, seats: left, ...(chosen && wonBy(chosen, rule)) },
      }
    }
    seated.push(...answers)
  }
  return { seated }
}

/** Returns the number of seats that a tie leaves undecided. */
export function undecidedSeats(tie: SeatTie | undefined): number {
  return tie === undefined || tie.chosen !== undefined ? 0 : tie.seats
}

/** Returns the status of a count that fills seats. */
export function statusOf({ seated, tie }: SeatAssignment): 'elected' | 'tied' | 'nobody' {
  if (undecidedSeats(tie) > 0) return 'tied'
  return seated.length === 0 ? 'nobody' : 'elected'
}

/** The votes that an answer or a candidate can have. */
export interface VoteRange {
  readonly index: number
  readonly min: bigint
  readonly max: bigint
}

/** Whether `leader` comes before `rival` with any votes in their ranges. */
export function staysAhead(leader: VoteRange, rival: VoteRange, { tieOrder = [] }: TieRule): boolean {
  if (leader.min !== rival.max) return leader.min > rival.max
  return tieOrder.indexOf(leader.index) < tieOrder.indexOf(rival.index)
}
