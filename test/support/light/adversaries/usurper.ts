/** Shows heads that a full set of its own validators signed, with keys that its headers name. */
import { aLightChain, type LightChain, validatorNames } from '../chain.ts'
import { honestResponse, type LightPeer, sending } from '../peers.ts'

/** Creates the peer. Its own validators sign all blocks from `height` on. */
export function usurper(chain: LightChain, height: number): LightPeer {
  const own = aLightChain({
    length: chain.height,
    sets: [
      { from: 1, names: chain.validators(1) },
      { from: height, names: validatorNames(4, 1000) },
    ],
    forkOf: { chain, height },
  })
  return sending((request) =>
    honestResponse({ ...own, ends: () => [] }, request).map((block) =>
      block.header.height < height ? chain.light(block.header.height) : block,
    ),
  )
}
