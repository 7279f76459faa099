/** Finds the weights and groups of voters for which an election has no exchange. */

import { votesText } from '../../../../../client/format/votes.ts'
import { countWhere, unique, without } from '../../../../../core/base/lists.ts'
import type { ExchangeTerms } from '../../../../../core/election/exchange/exchange.ts'
import { rescale, scaleOf } from '../../../importing/voters/scale.ts'
import type { ListedVoter } from '../../../importing/voters/voter-list.ts'
import { weightsOf } from '../../codes/weight-report.ts'

/**
 * Returns the voters' weights that have no exchange, smallest first. Returns an empty list if the election
 * has no exchanges at all.
 */
export function weightsWithoutExchange(
  exchanges: readonly Pick<ExchangeTerms, 'weight'>[],
  voters: readonly { readonly weight: bigint }[],
): readonly bigint[] {
  if (exchanges.length === 0) return []
  return without(unique(weightsOf(voters)), weightsOf(exchanges)).sort((a, b) => (a < b ? -1 : 1))
}

/** Names the numbers of votes that have no exchange, for a list in any scale. `scale` is the election's. */
export function votesWithoutExchange(
  exchanges: readonly Pick<ExchangeTerms, 'weight'>[],
  voters: readonly ListedVoter[],
  scale = 1n,
): readonly string[] {
  const offered = exchanges.map(({ weight }) => ({ weight, weightScale: scale }))
  const common = scaleOf([...offered, ...voters])
  return weightsWithoutExchange(rescale(offered, common), rescale(voters, common)).map((weight) =>
    votesText(weight, common),
  )
}

/** Returns each weight for which some groups have no exchange. `missing` is the number of such groups. */
export function groupsWithoutExchange(
  exchanges: readonly ExchangeTerms[],
): readonly { readonly weight: bigint; readonly groups: number; readonly missing: number }[] {
  return [...new Map(exchanges.map((exchange) => [exchange.weight, exchange.groups]))].flatMap(
    ([weight, groups]) => {
      const missing =
        groups - countWhere(exchanges, (exchange) => exchange.weight === weight && !exchange.isReserve)
      return missing > 0 ? [{ weight, groups, missing }] : []
    },
  )
}
