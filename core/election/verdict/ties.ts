/** Gives seats to the strongest claims, and finds the tie for the last of them. */
import { groupsOf } from '../counting/ties.ts'
import type { TieRule } from '../rules/index.ts'

/** A tie: `answers` have equal claims to fewer `seats`. */
export interface SeatTie {
  readonly answers: readonly number[]
  readonly seats: number
  /** The answers that took the seats by the rule for ties. Missing if the tie is open. */
  readonly chosen?: readonly number[]
}

/** The answer that takes each seat. The seats of an open tie are not among them. */
export interface Seated {
  readonly seated: readonly number[]
  readonly tie?: SeatTie
}

/** Compares two numbers of votes for sorting, so that the greater comes first. */
export function compareVotes(one: bigint, other: bigint): number {
  return Math.sign(Number(other - one))
}

/** Groups the answers that have at least `minimum` votes by their votes, the most first. */
export function groupsByVotes(votes: readonly bigint[], minimum: bigint): readonly (readonly number[])[] {
  const groups = groupsOf([...votes.keys()], (one, other) => compareVotes(votes[one]!, votes[other]!))
  return groups.filter(([answer]) => votes[answer!]! >= minimum)
}

/** Fills seats from groups of answers with equal claims, the strongest group first. */
export function seatGroups(
  groups: Iterable<readonly number[]>,
  seats: number,
  { tieOrder }: TieRule,
): Seated {
  const seated: number[] = []
  for (const answers of groups) {
    const left = seats - seated.length
    if (left === 0) break
    if (answers.length > left) {
      const chosen = tieOrder?.filter((answer) => answers.includes(answer)).slice(0, left)
      return {
        seated: [...seated, ...(chosen ?? [])],
        tie: { answers, seats: left, ...(chosen && { chosen }) },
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
export function statusOf({ seated, tie }: Seated): 'elected' | 'tied' | 'nobody' {
  if (undecidedSeats(tie) > 0) return 'tied'
  return seated.length === 0 ? 'nobody' : 'elected'
}
