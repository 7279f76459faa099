/**
 * Classifies a range as "exactly", "up to" or "between". A translated message needs this to choose its
 * wording, because ICU messages cannot compare two values.
 */

/** The parameters of a translated message that says how many answers a voter may choose. */
export interface RangeValues {
  readonly range: 'exact' | 'upTo' | 'between'
  readonly min: number
  readonly max: number
}

/** Returns the bounds together with the kind of range that they form. */
export function rangeValues(min: number, max: number): RangeValues {
  if (min === max) return { range: 'exact', min, max }
  return { range: min === 0 ? 'upTo' : 'between', min, max }
}
