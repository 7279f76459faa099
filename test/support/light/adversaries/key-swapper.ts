/** Shows true headers with wrong keys: its own ones, either as the current or as the next validators. */

import { keyOf } from '../../basics/parties.ts'
import type { LightChain } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'

/** Creates the peer. `which` names the keys that it replaces. */
export function keySwapper(chain: LightChain, which: 'validators' | 'nextValidators'): LightPeer {
  const own = ['own 1', 'own 2', 'own 3', 'own 4'].map(keyOf)
  return sending((request) => honestResponse(chain, request).map((block) => ({ ...block, [which]: own })))
}
