/** Turns the shares that rules demand into numbers of votes. */
import type { Base, Majority, Share } from '../rules/index.ts'

/** The number of votes in each base of a majority. */
export type Bases = Readonly<Record<Base, bigint>>

/** A majority with its figures: `needed` votes out of `of` reach it. */
export interface Hurdle extends Majority {
  readonly of: bigint
  readonly needed: bigint
}

/** Returns the fewest votes that reach a share of `whole`. It is at least 1, so nothing wins without votes. */
export function neededFor({ comparison, numerator, denominator }: Share, whole: bigint): bigint {
  const product = whole * BigInt(numerator)
  const roundedDown = product / BigInt(denominator)
  const isEnough = comparison === 'at-least' && product > 0n && product % BigInt(denominator) === 0n
  return isEnough ? roundedDown : roundedDown + 1n
}

/** Adds the figures to a majority whose base has `of` votes. */
export function hurdleOf(majority: Majority, of: bigint): Hurdle {
  return { ...majority, of, needed: neededFor(majority, of) }
}

/** Adds up votes or amounts. */
export function sumOf(values: readonly bigint[]): bigint {
  return values.reduce((sum, value) => sum + value, 0n)
}
