/** Computes with exact numbers of votes, and writes them as decimals. */
import type { Fraction } from './types.ts'

/** Writes a non-negative fraction with `decimals` decimal places, rounded down. */
export function decimalText({ numerator, denominator }: Fraction, decimals: number): string {
  const digits = String((numerator * 10n ** BigInt(decimals)) / denominator).padStart(decimals + 1, '0')
  const point = digits.length - decimals
  return decimals === 0 ? digits : `${digits.slice(0, point)}.${digits.slice(point)}`
}

/** Compares two fractions for sorting, so that the smaller comes first. */
export function compareFractions(a: Fraction, b: Fraction): number {
  return Math.sign(Number(a.numerator * b.denominator - b.numerator * a.denominator))
}

/** Adds two fractions. The sum is in lowest terms. */
export function addFractions(a: Fraction, b: Fraction): Fraction {
  const numerator = a.numerator * b.denominator + b.numerator * a.denominator
  return lowestTerms(numerator, a.denominator * b.denominator)
}

/** Reduces a non-negative fraction, by Euclid's algorithm. */
export function lowestTerms(numerator: bigint, denominator: bigint): Fraction {
  let [divisor, rest] = [denominator, numerator]
  while (rest !== 0n) [divisor, rest] = [rest, divisor % rest]
  return { numerator: numerator / divisor, denominator: denominator / divisor }
}
