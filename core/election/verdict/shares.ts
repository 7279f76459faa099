/** Turns the shares that rules demand into numbers of votes. */

import { sumBigInts } from '../../base/collections.ts'
import { abstentionsOf, type BaseQuestion, baseError, baseOf, majoritiesOf } from '../rules/base.ts'
import { BASE_PARTS } from '../rules/keywords.ts'
import type { Majority, QuestionRule, RequiredShare, StatedBase } from '../rules/types.ts'

/** The figures of a question from which each base follows. A figure is undefined if it is unknown. */
export interface BaseTotals {
  readonly question: BaseQuestion
  /** The votes of each answer or list, also if it has withdrawn. */
  readonly votes: readonly bigint[]
  /** The ballots that are marked as blank. */
  readonly blank: bigint
  readonly invalid: bigint | undefined
  /** All ballots, including blank and invalid ones. */
  readonly ballots: bigint | undefined
  readonly eligible: bigint
}

/** The size of a base is exactly `of / per`. `per` is 1, or the number of seats. */
export interface BaseSize {
  readonly of: bigint
  readonly per: number
}

/** A majority with the size of its base, and the fewest votes that reach it. */
export interface MajorityHurdle extends Majority, BaseSize {
  readonly needed: bigint
}

/** Computes the size of a base; undefined if the totals do not show it. */
export function sizeOf(stated: StatedBase, rule: QuestionRule, totals: BaseTotals): BaseSize | undefined {
  const { question, votes, ballots, invalid, eligible } = totals
  const { counts, plus } = baseOf(stated, rule.kind)
  if (baseError(stated, rule, question) !== undefined) return undefined
  if (counts === 'eligible') return { of: eligible, per: 1 }

  const isSingle = (question.max ?? 1) <= 1
  const abstentions = sumBigInts(abstentionsOf(rule, question).map((answer) => votes[answer]!))
  // An empty ballot is a blank one that is not marked as such.
  const blank = isSingle ? subtractParts(ballots, [invalid, sumBigInts(votes)]) : totals.blank
  const parts = { abstentions, blank, invalid }
  if (counts === 'ballots' && (!isSingle || plus.includes('blank'))) {
    const leftOut = BASE_PARTS.filter((part) => !plus.includes(part)).map((part) => parts[part])
    const of = subtractParts(ballots, leftOut)
    return of === undefined ? undefined : { of, per: 1 }
  }

  const per = counts === 'votes-per-seat' && 'seats' in rule ? rule.seats : 1
  let of = sumBigInts(votes) - abstentions
  for (const part of plus) {
    const size = parts[part]
    if (size === undefined) return undefined
    of += part === 'abstentions' ? size : size * BigInt(per)
  }
  return { of, per }
}

function subtractParts(
  whole: bigint | undefined,
  parts: readonly (bigint | undefined)[],
): bigint | undefined {
  return whole !== undefined && parts.every((part) => part !== undefined)
    ? whole - sumBigInts(parts)
    : undefined
}

/**
 * Returns the fewest votes that reach a share of `whole`. It is at least 1, so nothing wins without votes.
 */
export function neededFor({ comparison, numerator, denominator }: RequiredShare, whole: bigint): bigint {
  const product = whole * BigInt(numerator)
  const roundedDown = product / BigInt(denominator)
  const isEnough = comparison === 'at-least' && product > 0n && product % BigInt(denominator) === 0n
  return isEnough ? roundedDown : roundedDown + 1n
}

/** Adds the figures to each majority or threshold of a rule; undefined if the totals do not show a base. */
export function hurdlesOf(rule: QuestionRule, totals: BaseTotals): readonly MajorityHurdle[] | undefined {
  const hurdles = majoritiesOf(rule).map((majority) => {
    const size = sizeOf(majority.base, rule, totals)
    if (size === undefined) return undefined
    const needed = neededFor({ ...majority, denominator: majority.denominator * size.per }, size.of)
    return { ...majority, ...size, needed }
  })
  return hurdles.every((hurdle) => hurdle !== undefined) ? hurdles : undefined
}
