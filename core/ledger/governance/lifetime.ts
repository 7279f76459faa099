/** Measures how much a network has used of the limits that never free up (docs/reference/lifetime.md). */
import { toHex } from '../../base/bytes.ts'
import { MAX_AMENDMENTS, MAX_AMENDMENTS_EVER, MAX_QUOTA_EVER } from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { computeDecidedGenesis } from '../state/offices.ts'
import { nextVersionContextOf, type State } from '../state/state.ts'

/** The use of a limit that a busy network can reach. */
export interface LifetimeUsage {
  /** `amendments` of the genesis file, or `places` of one administrator's elections. */
  readonly limit: 'amendments' | 'places'
  /** The administrator's name, for `places`. */
  readonly name?: string
  readonly used: number
  readonly max: number
}

/** Returns how many amendments the state may have after the next block. */
export function maxLifetimeAmendments(state: State): number {
  return applies('moreAmendments', nextVersionContextOf(state)) ? MAX_AMENDMENTS_EVER : MAX_AMENDMENTS
}

/** Lists the limits that have a remedy. An administrator whose new key is decided is left out. */
export function measureNetworkLifetimeUsage(state: State): readonly LifetimeUsage[] {
  const { amendments, usedPlaces } = state.inside
  const places = computeDecidedGenesis(state).administrators.map(
    ({ name, publicKey }): LifetimeUsage => ({
      limit: 'places',
      name,
      used: usedPlaces.get(toHex(publicKey)) ?? 0,
      max: MAX_QUOTA_EVER,
    }),
  )
  const max = maxLifetimeAmendments(state)
  return max < MAX_AMENDMENTS_EVER
    ? [{ limit: 'amendments', used: amendments.length, max }, ...places]
    : places
}
