/**
 * Shares seats among lists in proportion to their votes.
 *
 * D'Hondt divides each list's votes by 1, 2, 3 and so on, and Sainte-Laguë by 1, 3, 5. The highest quotients
 * take the seats. The largest remainder method (Hare-Niemeyer) gives each list the whole part of its exact
 * share of the seats, and the other seats to the largest remainders. Lists below the threshold take no part.
 *
 * A list in an open tie for a seat has no substitutes yet.
 */

import { sumBigInts } from '../../base/collections.ts'
import type { ListsRule } from '../rules/types.ts'
import type { MajorityHurdle } from './shares.ts'
import {
  compareVotes,
  groupByVotes,
  type SeatAssignment,
  type SeatTie,
  seatGroups,
  statusOf,
  undecidedSeats,
  type WithLot,
} from './ties.ts'

export interface ListVotes {
  readonly votes: bigint
  /** The personal votes of each candidate. Missing if the ballot names no candidates. */
  readonly candidates?: readonly bigint[]
  /** The candidates that have withdrawn. The list keeps its votes. */
  readonly withdrawn?: readonly number[]
}

/** The outcome for one list. Candidates are numbered from 0 within their list. */
export interface ListSeats {
  /** The seats that the list has won, including those that stay empty because it lacks candidates. */
  readonly seats: number
  readonly elected: readonly number[]
  /**
   * The other candidates, in the order in which they move up. Empty if the list has no seat, or is in an open
   * tie, which may still elect one of them.
   */
  readonly substitutes: readonly number[]
  /** A tie of personal votes for the list's last seat. The order of the list decides it. */
  readonly tie?: SeatTie
}

export interface ListsVerdict {
  readonly kind: 'lists'
  readonly status: 'elected' | 'tied' | 'nobody'
  readonly lists: readonly ListSeats[]
  /** A tie between lists for the last seats. */
  readonly tie?: SeatTie
  /** The seats that no candidate takes, apart from those of an open tie. */
  readonly emptySeats: number
  /** The threshold, if the rule has one. */
  readonly hurdles: readonly MajorityHurdle[]
}

/** Shares the seats among lists, and each list's seats among its candidates. */
export function apportionSeats(
  rule: ListsRule & WithLot,
  lists: readonly ListVotes[],
  hurdles: readonly MajorityHurdle[],
): ListsVerdict {
  const admitted = lists.map(({ votes }) => (votes >= (hurdles[0]?.needed ?? 1n) ? votes : 0n))
  const sizes = countCandidates(rule, lists)
  const outcome =
    rule.unfilled === 'pass-on' ? apportionUpTo(rule, admitted, sizes) : apportion(rule, admitted)

  const seats = countSeatsByList(outcome, lists.length)
  const filled = seats.reduce((sum, won, list) => sum + Math.min(won, sizes[list]!), 0)
  const tied = undecidedSeats(outcome.tie) > 0 ? outcome.tie!.answers : []

  return {
    kind: 'lists',
    status: statusOf(outcome),
    lists: lists.map((votes, list) => ({
      ...seatCandidates(rule, votes, seats[list]!),
      ...(tied.includes(list) && { substitutes: [] }),
    })),
    ...(outcome.tie && { tie: outcome.tie }),
    emptySeats: rule.seats - filled - undecidedSeats(outcome.tie),
    hurdles,
  }
}

/**
 * Apportions seats so that no list gets more than its size. A list that would get more, even if only by
 * winning a tie, seats all its candidates. The other lists then share the other seats anew.
 */
function apportionUpTo(
  rule: ListsRule & WithLot,
  votes: readonly bigint[],
  sizes: readonly number[],
): SeatAssignment {
  const { tieOrder: _, lot: __, ...withOpenTies } = rule
  const outcome = apportion(withOpenTies, votes)
  const seats = countSeatsByList(outcome, votes.length)
  const tied = outcome.tie?.answers ?? []
  const full = [...votes.keys()].filter((list) => seats[list]! + Number(tied.includes(list)) > sizes[list]!)
  if (full.length === 0) return apportion(rule, votes)

  const taken = full.flatMap((list) => repeated(list, sizes[list]!))
  const others = votes.map((listVotes, list) => (full.includes(list) ? 0n : listVotes))
  const rest = apportionUpTo({ ...rule, seats: rule.seats - taken.length }, others, sizes)
  return { ...rest, seated: [...taken, ...rest.seated] }
}

function apportion(rule: ListsRule & WithLot, votes: readonly bigint[]): SeatAssignment {
  const total = sumBigInts(votes)
  if (total === 0n) return { seated: [] }
  if (rule.method !== 'largest-remainder')
    return seatGroups(iterateHighestQuotients(votes, rule.method === 'dhondt' ? 1n : 2n), rule.seats, rule)

  const claims = votes.map((listVotes) => listVotes * BigInt(rule.seats))
  const whole = claims.flatMap((claim, list) => repeated(list, Number(claim / total)))
  const remainders = claims.map((claim) => claim % total)
  const rest = seatGroups(groupByVotes(remainders, 1n), rule.seats - whole.length, rule)
  return { ...rest, seated: [...whole, ...rest.seated] }
}

/** Yields the lists with the highest quotient, then raises their divisors by `step`, and repeats forever. */
function* iterateHighestQuotients(votes: readonly bigint[], step: bigint): Generator<readonly number[]> {
  const lists = [...votes.keys()]
  const divisors = votes.map(() => 1n)
  const compare = (a: number, b: number): number =>
    compareVotes(votes[a]! * divisors[b]!, votes[b]! * divisors[a]!)
  while (true) {
    const best = lists.reduce((a, b) => (compare(a, b) <= 0 ? a : b))
    const equal = lists.filter((list) => compare(list, best) === 0)
    yield equal
    for (const list of equal) divisors[list]! += step
  }
}

function seatCandidates(rule: ListsRule, list: ListVotes, seats: number): ListSeats {
  const { candidates: votes = [], withdrawn = [] } = list
  if (seats === 0) return { seats, elected: [], substitutes: [] }

  const listOrder = [...votes.keys()]
  const ranked =
    rule.candidates === 'personal-votes' ? groupByVotes(votes, 0n) : listOrder.map((candidate) => [candidate])
  const groups = ranked
    .map((group) => group.filter((candidate) => !withdrawn.includes(candidate)))
    .filter(({ length }) => length > 0)
  const { seated, tie } = seatGroups(groups, seats, { tieOrder: listOrder })
  return { seats, elected: seated, substitutes: groups.flat().slice(seats), ...(tie && { tie }) }
}

function countSeatsByList({ seated }: SeatAssignment, lists: number): readonly number[] {
  const seats = repeated(0, lists)
  for (const list of seated) seats[list]! += 1
  return seats
}

function repeated(value: number, times: number): number[] {
  return Array.from({ length: times }, () => value)
}

/** Returns how many seats each list can fill. */
export function countCandidates(rule: ListsRule, lists: readonly ListVotes[]): readonly number[] {
  return lists.map(({ candidates, withdrawn = [] }) => (candidates?.length ?? rule.seats) - withdrawn.length)
}
