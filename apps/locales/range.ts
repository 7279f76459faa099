/** ICU messages cannot compare two values, so the code says which kind of range they make. */

/** The values of a message that says how many answers a voter may choose. */
export interface RangeValues {
  readonly range: 'exact' | 'upTo' | 'between'
  readonly min: number
  readonly max: number
}

/** Adds the kind of the range to its bounds. */
export function rangeValues(min: number, max: number): RangeValues {
  if (min === max) return { range: 'exact', min, max }
  return { range: min === 0 ? 'upTo' : 'between', min, max }
}
