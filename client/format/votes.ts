/** Writes numbers of votes in the unit of the list of voters (`ElectionRules.weightScale`). */
import type { LocaleFormat } from './format.ts'

type Whole = number | bigint

const PLAIN: Pick<LocaleFormat, 'number'> = { number: (value, decimals) => Number(value).toFixed(decimals) }

/** Writes `weight / scale` exactly: `125.50` for a power of ten, otherwise a fraction such as `4/3`. */
export function votesText(
  weight: Whole,
  scale: Whole = 1,
  { number }: Pick<LocaleFormat, 'number'> = PLAIN,
): string {
  const decimals = /^1(0*)$/.exec(`${scale}`)?.[1]?.length
  if (decimals === 0) return number(weight)
  const votes = Number(weight) / Number(scale)
  return decimals !== undefined || Number.isInteger(votes) ? number(votes, decimals) : `${weight}/${scale}`
}
