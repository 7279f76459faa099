/** Rounds shares so that a percentage never seems to reach a threshold that it misses, or the reverse. */

/** A share that matters to the reader, as an exact fraction. */
export interface ShareThreshold {
  readonly numerator: number
  readonly denominator: number
}

/** The thresholds that readers look for, even if the election's rules name none. */
const USUAL: readonly ShareThreshold[] = [
  { numerator: 0, denominator: 1 },
  { numerator: 1, denominator: 2 },
  { numerator: 2, denominator: 3 },
  { numerator: 1, denominator: 1 },
]

/** Maximum decimal places of a percentage. A floating-point number cannot hold more. */
const DECIMALS_MAX = 13

/**
 * Rounds `part / whole` half up, to the fewest decimal places of a percentage that keep it on its side of
 * each threshold. Uses integers, because floating-point division can give slightly less than an exact half.
 */
export function roundShare(
  part: bigint,
  whole: bigint,
  thresholds: readonly ShareThreshold[],
): { readonly value: number; readonly places: number } {
  const unequal = [...USUAL, ...thresholds].filter((threshold) => sideOf(part, whole, threshold) !== 0)
  for (let places = 1; ; places++) {
    const unit = 100n * 10n ** BigInt(places)
    const rounded = (2n * part * unit + whole) / (2n * whole)
    const keepsSides = unequal.every(
      (threshold) => sideOf(rounded, unit, threshold) === sideOf(part, whole, threshold),
    )
    if (keepsSides || places === DECIMALS_MAX) return { value: Number(rounded) / Number(unit), places }
  }
}

/** Returns -1 if `part / whole` is below the threshold, 0 if it is exactly on it, and 1 if it is above. */
export function sideOf(part: bigint, whole: bigint, { numerator, denominator }: ShareThreshold): number {
  return Math.sign(Number(part * BigInt(denominator) - whole * BigInt(numerator)))
}
