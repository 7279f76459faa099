/**
 * Gives false hints about the heights at which the validator set changes: as many true but useless blocks as
 * fit.
 */
import { MAX_LIGHT_BLOCKS } from '../../../../network/limits.ts'
import type { LightChain } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'

export function misleader(chain: LightChain): LightPeer {
  return sending((request) => {
    const target = honestResponse(chain, request).at(-1)!
    const room = target.header.height - request.from - 1
    const count = Math.max(0, Math.min(room, MAX_LIGHT_BLOCKS - 1))
    const decoys = Array.from({ length: count }, (_, i) => chain.light(request.from + 1 + i))
    return [...decoys, target]
  })
}
