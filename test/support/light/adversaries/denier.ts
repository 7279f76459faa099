/** Shows its newest head, and then refuses to show anything below it. */
import { NetworkError } from '../../../../network/network-error.ts'
import type { LightChain } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'

export function denier(chain: LightChain): LightPeer {
  return sending((request) => {
    if (request.to !== 0) throw new NetworkError('refused', 'not for you')
    return honestResponse(chain, request)
  })
}
