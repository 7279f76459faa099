/** Writes numbers of votes in the unit of the list of voters (`Rules.weightScale`). */
import type { Format } from './format.ts'

type Whole = number | bigint

const PLAIN: Pick<Format, 'number'> = { number: (value, places) => Number(value).toFixed(places) }

/** Writes `weight / scale` exactly: `125.50` for a power of ten, otherwise a fraction such as `4/3`. */
export function votesText(
  weight: Whole,
  scale: Whole = 1,
  { number }: Pick<Format, 'number'> = PLAIN,
): string {
  const places = /^1(0*)$/.exec(`${scale}`)?.[1]?.length
  if (places === 0) return number(weight)
  const votes = Number(weight) / Number(scale)
  return places !== undefined || Number.isInteger(votes) ? number(votes, places) : `${weight}/${scale}`
}
