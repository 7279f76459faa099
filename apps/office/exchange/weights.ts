/** Finds voters for whose number of votes the election has no exchange. */
import type { Exchange } from '../../../core/election/internal.ts'

/**
 * Returns the weights for which there is no exchange, the smallest first. None if the election has no
 * exchange at all.
 */
export function weightsWithoutExchange(
  exchanges: readonly Pick<Exchange, 'weight'>[],
  voters: readonly { readonly weight: bigint }[],
): readonly bigint[] {
  if (exchanges.length === 0) return []
  const known = new Set(exchanges.map(({ weight }) => weight))
  return [...new Set(voters.map(({ weight }) => weight))]
    .filter((weight) => !known.has(weight))
    .sort((a, b) => (a < b ? -1 : 1))
}

/** Returns each weight for which some groups have no exchange, with the number of these groups. */
export function groupsWithoutExchange(
  exchanges: readonly Exchange[],
): readonly { readonly weight: bigint; readonly groups: number; readonly missing: number }[] {
  return [...new Map(exchanges.map((one) => [one.weight, one.groups]))].flatMap(([weight, groups]) => {
    const missing = groups - exchanges.filter((one) => one.weight === weight && !one.isReserve).length
    return missing > 0 ? [{ weight, groups, missing }] : []
  })
}
