/** Shows a fork with fewer signatures than a quorum. */

import type { LightChain } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'
import { forkOf } from './two-faced.ts'

/** Creates the peer. `signers` is the number of validators that collude. */
export function minority(chain: LightChain, height: number, signers: number): LightPeer {
  const fork = forkOf(chain, height)
  return sending((request) =>
    honestResponse(fork, request).map(({ header }) =>
      header.height < height
        ? chain.light(header.height)
        : fork.light(header.height, fork.validators(header.height).slice(0, signers)),
    ),
  )
}
