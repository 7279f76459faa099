/** Sends the right light blocks in the wrong order. */
import type { LightChain } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'

export function shuffler(chain: LightChain): LightPeer {
  return sending((request) => [...honestResponse(chain, request)].reverse())
}
