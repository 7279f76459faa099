/** Writes exact numbers of votes as decimals. */
import type { Fraction } from './types.ts'

/** Writes a non-negative fraction with `places` decimal places, rounded down. */
export function decimalText({ numerator, denominator }: Fraction, places: number): string {
  const digits = String((numerator * 10n ** BigInt(places)) / denominator).padStart(places + 1, '0')
  const point = digits.length - places
  return places === 0 ? digits : `${digits.slice(0, point)}.${digits.slice(point)}`
}
