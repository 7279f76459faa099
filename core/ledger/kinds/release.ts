/** Lists the protocol versions that this release supports, with the kinds of transaction that each takes. */

import type { Release } from '../protocol-version.ts'
import { OLDEST_VERSION, VERSIONS } from '../protocol-version.ts'
import type { State } from '../state/state.ts'
import { createGenesisState } from '../state/state.ts'
import type { Genesis } from '../types.ts'
import { rulesOfKind } from './kinds.ts'

export const RELEASE: Release = {
  oldest: OLDEST_VERSION,
  versions: VERSIONS.map((version, i) => ({
    takes: (kind) => rulesOfKind(kind).since <= OLDEST_VERSION + i,
    ...version,
  })),
}

/** Returns the state before the first block. */
export function genesisState(genesis: Genesis, networkId: Uint8Array, release: Release = RELEASE): State {
  return createGenesisState(genesis, networkId, release)
}
