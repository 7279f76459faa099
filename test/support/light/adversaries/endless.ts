/** Sends an endless sequence of chunks, each of which is a valid light block. */

import { toSentLightBlock } from '../../../../client/light/light-block.ts'
import { encodeLightBlock } from '../../../../network/messages/blocks.ts'
import type { LightChain } from '../chain.ts'
import type { LightPeer } from '../peers.ts'

/** Creates the peer. `sent` counts the chunks. */
export function endless(chain: LightChain, sent: { chunks: number }): LightPeer {
  const block = encodeLightBlock(toSentLightBlock(chain.light(chain.height)))
  return async function* () {
    for (;;) {
      sent.chunks++
      yield block
    }
  }
}
