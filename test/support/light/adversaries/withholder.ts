/** Never gives a hint about changes of the validator set: each response contains only the target. */
import type { LightChain } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'

export function withholder(chain: LightChain): LightPeer {
  return sending((request) => honestResponse(chain, request).slice(-1))
}
