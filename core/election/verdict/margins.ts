/**
 * Tests whether a verdict on summed votes stands, although some ballots may be too many or missing.
 *
 * A verdict is the outcome of a motion, the set of winners, the seats of each list, and an open tie. The
 * order of winners or substitutes is no part of it.
 *
 * The test never lets a verdict stand that these ballots could change. It is exact for motions and seats if
 * each ballot has one vote and each base counts ballots. Otherwise it can refuse a close verdict that would
 * hold. Declared results depend on its answers, so a sharper test needs a new protocol version.
 */

import { sumBigInts } from '../../base/collections.ts'
import { abstentionsOf } from '../rules/base.ts'
import type { ListsRule, QuestionRule, SeatsRule, TieRule } from '../rules/types.ts'
import { isBudgetFirm } from './budget-margins.ts'
import { apportionSeats, countCandidates, type ListVotes } from './lists.ts'
import { electAnswers } from './seats.ts'
import { type BaseTotals, type MajorityHurdle, sizeOf } from './shares.ts'
import { staysAhead, type VoteRange } from './ties.ts'

/** The votes on a question. `lists` has each answer or list, with no votes if it cannot win. */
export interface SummedVotes {
  readonly totals: BaseTotals
  readonly lists: readonly ListVotes[]
}

export interface UncertainVotes extends SummedVotes {
  readonly hurdles: readonly MajorityHurdle[]
  /** The answers that have withdrawn or cannot win. */
  readonly out: readonly number[]
  /** The votes of each electorate with a surplus, and the maximum weight of the ballots that are too many. */
  readonly surpluses: readonly (SummedVotes & { readonly tooMany: bigint })[]
  /** Maximum weight of the ballots that the votes lack. */
  readonly tooFew: bigint
}

/** Also says whether the answer reaches the rule's majorities or minimum in every case, and in any case. */
interface Prospect extends VoteRange {
  readonly mustQualify: boolean
  readonly mayQualify: boolean
}

/** Whether a rule gives the same verdict, whatever the uncertain ballots say. It ignores lots. */
export function verdictStands(rule: QuestionRule, votes: UncertainVotes): boolean {
  if (rule.kind === 'none' || rule.kind === 'ranked') return true
  if (rule.kind === 'budget') {
    const surpluses = votes.surpluses.map(({ tooMany, lists }) => ({ tooMany, votes: votesIn(lists) }))
    return isBudgetFirm(rule, { votes: votesIn(votes.lists), withdrawn: votes.out }, { ...votes, surpluses })
  }

  const prospects = votes.lists.map((_, answer) => computeProspect(answer, rule, votes))
  switch (rule.kind) {
    case 'motion':
      return prospects[rule.yes]!.mustQualify || !prospects[rule.yes]!.mayQualify
    case 'seats':
      return seatsStand(rule, votes, prospects)
    case 'lists':
      return apportionmentStands(rule, votes, prospects) && candidatesStand(rule, votes)
  }
}

function boundVotes(index: number, votes: UncertainVotes, of: (votes: SummedVotes) => bigint): VoteRange {
  const lost = sumBigInts(votes.surpluses.map((part) => smaller(part.tooMany, of(part))))
  return { index, min: of(votes) - lost, max: of(votes) + votes.tooFew }
}

function computeProspect(answer: number, rule: QuestionRule, votes: UncertainVotes): Prospect {
  if (votes.out.includes(answer))
    return { index: answer, min: 0n, max: 0n, mustQualify: false, mayQualify: false }

  const range = boundVotes(answer, votes, ({ lists }) => lists[answer]!.votes)
  const margins = votes.hurdles.map((hurdle) => boundMargin(hurdle, range, rule, votes))
  return {
    ...range,
    mustQualify: range.min > 0n && margins.every(({ min }) => min >= 0n),
    mayQualify: range.max > 0n && margins.every(({ max }) => max >= 0n),
  }
}

/** Bounds a number that is negative exactly if the answer misses the hurdle. Ballots also move its base. */
function boundMargin(
  hurdle: MajorityHurdle,
  { index: answer, min, max }: VoteRange,
  rule: QuestionRule,
  { totals, surpluses, tooFew }: UncertainVotes,
): Omit<VoteRange, 'index'> {
  const size = (of: BaseTotals): bigint => sizeOf(hurdle.base, rule, { ...of, eligible: 0n })?.of ?? hurdle.of
  const sizeWithBallot = (answers: readonly number[], more: Partial<BaseTotals> = {}): bigint => {
    const chosen = new Set(answers)
    const votes = totals.votes.map((_, index) => (chosen.has(index) ? 1n : 0n))
    return size({ ...totals, votes, blank: 0n, invalid: 0n, ballots: 1n, ...more })
  }

  const abstentions = abstentionsOf(rule, totals.question)
  const rivals = [...totals.votes.keys()].filter((index) => index !== answer && !abstentions.includes(index))
  // The least that a ballot for the answer adds to the base, and the most that another ballot adds.
  const forAnswer = sizeWithBallot([answer])
  const forOthers = [
    sizeWithBallot([...rivals, ...abstentions].slice(0, totals.question.max ?? 1)),
    sizeWithBallot([], { blank: 1n }),
    sizeWithBallot([], { invalid: 1n }),
  ].reduce((max, size) => (size > max ? size : max))

  const othersLost = sumBigInts(
    surpluses.map((part) =>
      smaller(part.tooMany * forOthers, size(part.totals) - forAnswer * part.totals.votes[answer]!),
    ),
  )
  const rest = hurdle.of - forAnswer * totals.votes[answer]!

  const margin = (votes: bigint, others: bigint): bigint =>
    votes * BigInt(hurdle.denominator * hurdle.per) -
    (forAnswer * votes + others) * BigInt(hurdle.numerator) -
    (hurdle.comparison === 'more-than' ? 1n : 0n)
  return { min: margin(min, rest + tooFew * forOthers), max: margin(max, rest - othersLost) }
}

function allStayAhead(leaders: readonly VoteRange[], rivals: readonly VoteRange[], rule: TieRule): boolean {
  return leaders.every((leader) => rivals.every((rival) => staysAhead(leader, rival, rule)))
}

function seatsStand(
  rule: SeatsRule,
  { lists, hurdles }: UncertainVotes,
  prospects: readonly Prospect[],
): boolean {
  const { status, elected, tie, emptySeats } = electAnswers(rule, votesIn(lists), hurdles)
  const winners = elected.map((answer) => prospects[answer]!)
  const tied = status === 'tied' ? tie!.answers.map((answer) => prospects[answer]!) : []
  const ahead = [...winners, ...tied]
  const rivals = prospects.filter((prospect) => prospect.mayQualify && !ahead.includes(prospect))

  if (!ahead.every(({ mustQualify }) => mustQualify) || tied.some(({ min, max }) => min < max)) return false
  if (emptySeats > 0) return rivals.length === 0
  return allStayAhead(winners, tied, rule) && allStayAhead(ahead, rivals, rule)
}

/** Whether each list's claim to its last seat stays stronger than each other list's claim to one more. */
function apportionmentStands(rule: ListsRule, votes: UncertainVotes, sharing: readonly Prospect[]): boolean {
  const running = sharing.filter(({ mayQualify }) => mayQualify)
  if (running.length === 0 || rule.seats === 0) return true

  const lists = running.map(({ index }) => votes.lists[index]!)
  const { tieOrder: _, ...open } = rule
  const verdict = apportionSeats({ ...open, unfilled: 'stay-empty' }, lists, votes.hurdles)
  if (verdict.status !== 'elected') return false

  const seats = verdict.lists.map((list) => BigInt(list.seats))
  const total = boundTotal(running, votes)
  const keepsSeat = (i: number, j: number): boolean => {
    const fewest = running[i]!.min
    const most = running[j]!.max
    if (rule.method === 'largest-remainder') {
      const lead = seats[i]! - seats[j]! - 1n
      return BigInt(rule.seats) * (fewest - most) > lead * (lead > 0n ? total.max : total.min)
    }
    const step = rule.method === 'dhondt' ? 1n : 2n
    return fewest * (seats[j]! * step + 1n) > most * ((seats[i]! - 1n) * step + 1n)
  }

  const isFirm = running.every(
    ({ mustQualify }, i) =>
      seats[i] === 0n || (mustQualify && running.every((_, j) => i === j || keepsSeat(i, j))),
  )

  const sizes = countCandidates(rule, lists)
  const isFull = (i: number): boolean => rule.unfilled === 'pass-on' && seats[i]! > sizes[i]!
  const others = running.filter((_, i) => !isFull(i))
  if (!isFirm || others.length === running.length) return isFirm
  const left = sizes.reduce((rest, size, i) => rest - (isFull(i) ? size : 0), rule.seats)
  return apportionmentStands({ ...rule, seats: left }, votes, others)
}

/** Bounds the sum of the votes of those lists that reach the threshold. */
function boundTotal(running: readonly Prospect[], votes: UncertainVotes): Omit<VoteRange, 'index'> {
  const sum = (lists: readonly Prospect[]): bigint =>
    sumBigInts(lists.map(({ index }) => votes.lists[index]!.votes))
  const perBallot = BigInt(votes.totals.question.max ?? 1)
  const tooMany = sumBigInts(votes.surpluses.map((part) => part.tooMany))
  return {
    min: sum(running.filter(({ mustQualify }) => mustQualify)) - tooMany * perBallot,
    max: sum(running) + votes.tooFew * perBallot,
  }
}

function candidatesStand(rule: ListsRule, votes: UncertainVotes): boolean {
  if (rule.candidates === 'list-order') return true
  return apportionSeats(rule, votes.lists, votes.hurdles).lists.every(({ elected, substitutes }, list) => {
    const range = (candidate: number): VoteRange =>
      boundVotes(candidate, votes, ({ lists }) => lists[list]!.candidates![candidate]!)
    const tieOrder = [...(votes.lists[list]!.candidates ?? []).keys()]
    return allStayAhead(elected.map(range), substitutes.map(range), { tieOrder })
  })
}

function votesIn(lists: readonly ListVotes[]): readonly bigint[] {
  return lists.map(({ votes }) => votes)
}

function smaller(a: bigint, b: bigint): bigint {
  return a < b ? a : b
}
