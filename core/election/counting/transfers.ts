/** Moves ballot papers between answers, for the methods that count in rounds. */

import { type BallotGroup, type SortedBallots, sortBallots } from './ballots.ts'
import { listPreferences, type MistakeRule } from './preferences.ts'
import { tieOrderOf } from './ties.ts'
import type { BrokenTie, CountOutcome, Fraction, MethodSettings, NumbersBallot } from './types.ts'

/** A transfer of votes from an answer that was elected or excluded. */
export interface VoteTransfer {
  readonly from: number
  /** The transfer value of each vote: less than 1 if only a surplus is transferred. */
  readonly value: Fraction
  /** The votes that each answer received. */
  readonly votes: readonly Fraction[]
  /**
   * The exhausted votes. They cannot be transferred, because every answer that their ballots rank is already
   * elected or excluded.
   */
  readonly ended: Fraction
}

export interface CountRound {
  /**
   * Each answer's votes at the start of the round; undefined for an answer that is no longer in the running.
   */
  readonly votes: readonly (Fraction | undefined)[]
  /** In an instant runoff: the ballots that still count in this round, and the smallest majority of them. */
  readonly majority?: { readonly needed: number; readonly of: number }
  /** The answers that reach the quota or the majority in this round. */
  readonly elected: readonly number[]
  /**
   * The answers that are elected without reaching the quota, because there are enough seats for all remaining
   * answers.
   */
  readonly remaining: readonly number[]
  /** The answer that drops out. */
  readonly excluded?: number
  readonly transfer?: VoteTransfer
}

export interface RoundsOutcome extends CountOutcome {
  /** The number of votes that guarantees a seat. */
  readonly quota: number
  readonly rounds: readonly CountRound[]
}

interface Pile {
  readonly ranking: readonly number[]
  readonly count: bigint
  /**
   * The index in `ranking` of the answer that these ballots currently count for. It is past the end once the
   * ballots are exhausted.
   */
  at: number
  weight: bigint
}

/**
 * Maximum denominator of the exact ballot weights. The denominator doubles in length with each surplus
 * transfer. Once it exceeds this limit, {@link BallotPiles.scale} rounds the weights down to
 * {@link KEPT_BITS} binary places.
 */
const MAX_UNIT: bigint = 1n << 4096n
const KEPT_BITS = 1024n

export class BallotPiles {
  readonly #piles: readonly Pile[]
  readonly #answers: number
  /** The weight of a whole vote. */
  unit: bigint

  constructor(rankings: readonly BallotGroup<readonly number[]>[], answers: number, unit: bigint) {
    this.#answers = answers
    this.unit = unit
    this.#piles = rankings.map(({ content, count }) => {
      return { ranking: content, count: BigInt(count), at: 0, weight: unit }
    })
  }

  /** Adds up the weights for each answer. */
  votes(): readonly bigint[] {
    const votes = new Array<bigint>(this.#answers).fill(0n)
    for (const { ranking, at, count, weight } of this.#piles) {
      const answer = ranking[at]
      if (answer !== undefined) votes[answer]! += count * weight
    }
    return votes
  }

  /**
   * Transfers each ballot that counts for the answer `from` to the ballot's next preference. Skips
   * preferences that are not `open`. Each ballot's weight is multiplied by `value`, and rounded down.
   */
  move(
    from: number,
    open: ReadonlySet<number>,
    value: Fraction = { numerator: 1n, denominator: 1n },
  ): VoteTransfer {
    const votes = new Array<bigint>(this.#answers).fill(0n)
    let ended = 0n
    for (const pile of this.#piles) {
      if (pile.ranking[pile.at] !== from) continue
      while (pile.at < pile.ranking.length && !open.has(pile.ranking[pile.at]!)) pile.at++
      pile.weight = (pile.weight * value.numerator) / value.denominator
      const answer = pile.ranking[pile.at]
      if (answer === undefined) ended += pile.count * pile.weight
      else votes[answer]! += pile.count * pile.weight
    }
    return { from, votes: votes.map((vote) => this.fraction(vote)), ended: this.fraction(ended), value }
  }

  /** Multiplies the unit and all weights by `factor`, so that a later division by `factor` is exact. */
  scale(factor: bigint): void {
    this.unit *= factor
    for (const pile of this.#piles) pile.weight *= factor
    if (this.unit <= MAX_UNIT) return
    for (const pile of this.#piles) pile.weight = (pile.weight << KEPT_BITS) / this.unit
    this.unit = 1n << KEPT_BITS
  }

  fraction(weight: bigint): Fraction {
    return { numerator: weight, denominator: this.unit }
  }
}

/**
 * Chooses the answer with the most or the fewest votes. Breaks ties by the votes in the `earlier` rounds,
 * latest round first, and then by `tieOrder`.
 */
export function pickAnswer(
  which: 'most' | 'fewest',
  among: Iterable<number>,
  votes: readonly bigint[],
  tieOrder: readonly number[],
  earlier: readonly CountRound[],
): { readonly answer: number; readonly tie?: Omit<BrokenTie, 'about'> } {
  const equal = selectExtremes(which, [...among], (answer) => votes[answer]!)
  if (equal.length === 1) return { answer: equal[0]! }

  let left = equal
  for (let round = earlier.length; round > 0; round--) {
    left = selectExtremes(which, left, (answer) => earlier[round - 1]!.votes[answer]?.numerator ?? 0n)
    if (left.length === 1) return { answer: left[0]!, tie: { answers: equal, chosen: left, by: { round } } }
  }

  const inOrder = tieOrder.filter((answer) => left.includes(answer))
  const answer = which === 'most' ? inOrder[0]! : inOrder.at(-1)!
  const narrowed = left.length < equal.length && { narrowed: left }
  return { answer, tie: { answers: equal, chosen: [answer], by: 'order', ...narrowed } }
}

function selectExtremes(
  which: 'most' | 'fewest',
  answers: readonly number[],
  votesOf: (answer: number) => bigint,
): readonly number[] {
  const isBetter = (a: bigint, b: bigint): boolean => (which === 'most' ? a > b : a < b)
  const best = answers.map(votesOf).reduce((a, b) => (isBetter(b, a) ? b : a))
  return answers.filter((answer) => votesOf(answer) === best)
}

/** What a count in rounds starts from. */
interface FirstRound {
  readonly sorted: Omit<SortedBallots<unknown>, 'groups'>
  readonly papers: BallotPiles
  /** The answers that some valid ballot ranks, in ascending order. */
  readonly ranked: Set<number>
  readonly tieOrder: readonly number[]
}

/** Sorts rankings into piles. `usualRule` applies if the settings have no rule for mistakes. */
export function prepareRounds(
  ballots: readonly NumbersBallot[],
  settings: MethodSettings & { readonly mistakes?: MistakeRule },
  usualRule: MistakeRule,
  unit: bigint,
): FirstRound {
  const { answers, mistakes = usualRule, withdrawn } = settings
  const { groups, ...sorted } = sortBallots(ballots, settings, (ballot) =>
    listPreferences(ballot, mistakes, withdrawn),
  )
  return {
    sorted,
    papers: new BallotPiles(groups, answers, unit),
    ranked: new Set(groups.flatMap(({ content }) => content).sort((a, b) => a - b)),
    tieOrder: tieOrderOf(settings),
  }
}
