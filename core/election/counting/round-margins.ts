/**
 * Tests whether every course that a count in rounds can take has the same winners.
 *
 * It counts with intervals: the quota, each ballot's weight and the votes of each answer have a lower and
 * an upper bound. If the bounds allow several elections or exclusions, it follows each. An instant runoff has
 * the winner of STV with one seat.
 */

import { sumOf } from '../../base/collections.ts'
import type { BallotGroup } from './ballots.ts'
import { MAX_ROUND_STEPS } from './limits.ts'
import type { BallotUncertainty, CountMargin, CountOutcome } from './types.ts'

/** The weight of a whole vote. It is that of Scottish STV, so the bounds also enclose its rounded weights. */
const UNIT = 100_000

interface Interval {
  readonly min: number
  readonly max: number
}

/** Equal ballots, each with a weight in the interval. They count for the answer `content[at]`. */
interface Pile extends BallotGroup<readonly number[]>, Interval {
  readonly at: number
}

interface Stage {
  readonly piles: readonly Pile[]
  /** The answers that are neither elected nor excluded. */
  readonly open: readonly number[]
  /** The elected answers whose surplus has not moved yet. */
  readonly waiting: readonly number[]
  /** Together with `open`, it identifies the stage: the order of successive exclusions does not matter. */
  readonly history: string
}

interface Search extends BallotUncertainty {
  readonly winners: readonly number[]
  readonly quota: Interval
  /** Scottish STV elects all answers with a quota before it moves a surplus. */
  readonly isScottish: boolean
}

/** Bounds the votes that some answers have together. */
type VotesOf = (...answers: readonly number[]) => Interval

/**
 * Tests whether a rival can take a seat. The winners must fill all seats. The margin is unknown if the search
 * is too long. With several seats it is never called close, because each surplus widens the intervals so far
 * that most upsets cannot happen.
 */
export function testRounds(
  rankings: readonly BallotGroup<readonly number[]>[],
  { winners, valid, blank }: CountOutcome,
  rivals: readonly number[],
  isScottish: boolean,
  uncertainty: BallotUncertainty,
): CountMargin {
  const quotaWith = (more: number): number =>
    (Math.floor((valid + (isScottish ? 0 : blank) + more) / (winners.length + 1)) + 1) * UNIT
  const quota = { min: quotaWith(-uncertainty.tooMany), max: quotaWith(uncertainty.tooFew) }
  const search = { ...uncertainty, winners, quota, isScottish }
  const piles = rankings.map(({ content, count }) => ({ content, count, at: 0, min: UNIT, max: UNIT }))

  const seen = new Set<string>()
  let steps = 0
  const stands = (stage: Stage): boolean => {
    steps += stage.piles.length + stage.open.length ** 2
    const key = `${stage.history};${stage.open}`
    if (seen.has(key)) return true
    seen.add(key)
    if (steps > MAX_ROUND_STEPS) return false
    for (const next of listNextStages(stage, search)) if (next === 'upset' || !stands(next)) return false
    return true
  }

  if (stands({ piles, open: [...winners, ...rivals], waiting: [], history: '' })) return 'firm'
  return steps > MAX_ROUND_STEPS || winners.length > 1 ? 'unknown' : 'close'
}

/** Yields each stage that can follow, and `upset` if a rival can be elected or a winner excluded. */
function* listNextStages(stage: Stage, search: Search): Generator<Stage | 'upset'> {
  const { open, waiting } = stage
  const { winners, quota, isScottish } = search
  const votes = boundVotes(stage, search)
  const due = open.filter((answer) => winners.includes(answer))
  const hasQuota = (answer: number): boolean => votes(answer).min >= quota.max
  const isOutOfReach = (answer: number): boolean =>
    votes(answer).min * due.length > votes(...waiting, ...without(open, [answer])).max
  if (due.length === open.length || due.every((answer) => hasQuota(answer) || isOutOfReach(answer))) return

  const mayLead = (among: readonly number[]): readonly number[] =>
    among.filter((candidate) => among.every((rival) => votes(candidate).max >= votes(rival).min))
  // An answer that takes the last seat with a quota would also outlast all others.
  const ignoresQuota = due.length === 1 && waiting.length === 0
  if (!ignoresQuota && (isScottish || waiting.length === 0)) {
    const certain = open.find(hasQuota)
    const next = isScottish ? (certain === undefined ? open : [certain]) : mayLead(open)
    for (const answer of next.filter((candidate) => votes(candidate).max >= quota.min))
      yield due.includes(answer) ? elect(stage, answer) : 'upset'
    if (certain !== undefined) return
  }

  for (const answer of mayLead(waiting)) yield moveSurplus(stage, answer, votes(answer), quota)
  if (waiting.length > 0) return

  const hopeless = findHopeless(open, due, votes, ignoresQuota ? Number.POSITIVE_INFINITY : quota.min)
  if (hopeless.length > 0) yield exclude(stage, hopeless)
  else
    for (const answer of open.filter((candidate) =>
      open.every((rival) => votes(candidate).min <= votes(rival).max),
    ))
      yield due.includes(answer) ? 'upset' : exclude(stage, [answer])
}

function boundVotes({ piles }: Stage, { tooMany, tooFew }: BallotUncertainty): VotesOf {
  const lower: number[] = []
  const upper: number[] = []
  for (const { content, at, count, min, max } of piles) {
    const answer = content[at]!
    lower[answer] = (lower[answer] ?? 0) + count * min
    upper[answer] = (upper[answer] ?? 0) + count * max
  }

  return (...answers) => {
    const sum = (votes: readonly number[]): number => sumOf(answers, (answer) => votes[answer] ?? 0)
    return { min: Math.max(0, sum(lower) - tooMany * UNIT), max: sum(upper) + tooFew * UNIT }
  }
}

/** Finds the most rivals that drop out next in any order: together they pass no answer, and elect none. */
function findHopeless(
  open: readonly number[],
  due: readonly number[],
  votes: VotesOf,
  quota: number,
): readonly number[] {
  const last = without(open, due).sort((a, b) => votes(a).max - votes(b).max)
  for (; last.length > 0; last.pop()) {
    const { max } = votes(...last)
    if (
      without(open, last).every(
        (candidate) => votes(candidate).min > max && votes(candidate).max + max < quota,
      )
    )
      break
  }
  return last
}

function elect({ piles, open, waiting, history }: Stage, answer: number): Stage {
  return {
    piles,
    open: without(open, [answer]),
    waiting: [...waiting, answer],
    history: `${history};${answer} of ${open}`,
  }
}

function exclude(stage: Stage, answers: readonly number[]): Stage {
  return transfer({ ...stage, open: without(stage.open, answers) }, answers, { min: UNIT, max: UNIT })
}

function moveSurplus(stage: Stage, answer: number, votes: Interval, quota: Interval): Stage {
  const share = (total: number, quotaVotes: number): number =>
    total <= quotaVotes ? 0 : Number((BigInt(total - quotaVotes) * BigInt(UNIT)) / BigInt(total))
  const value = { min: share(votes.min, quota.max), max: share(votes.max, quota.min) + 1 }
  const next = { ...stage, waiting: without(stage.waiting, [answer]), history: `${stage.history};${answer}` }
  return transfer(next, [answer], value)
}

/** Moves the ballots of some answers to their next open preferences, and drops the exhausted ones. */
function transfer(stage: Stage, from: readonly number[], value: Interval): Stage {
  const piles = stage.piles.map((pile) => {
    const { content, count, min, max } = pile
    if (!from.includes(content[pile.at]!)) return pile
    const at = content.findIndex((answer) => stage.open.includes(answer))
    return {
      content,
      count,
      at,
      min: Math.floor((min * value.min) / UNIT),
      max: Math.ceil((max * value.max) / UNIT),
    }
  })
  return { ...stage, piles: piles.filter(({ at }) => at >= 0) }
}

function without(answers: readonly number[], others: readonly number[]): number[] {
  return answers.filter((answer) => !others.includes(answer))
}
