/**
 * Shows the other side of a fork that a quorum of validators signed. The client can notice it only by
 * comparing the two sides.
 */
import { aLightChain, type LightChain } from '../chain.ts'
import { honest, type LightPeer } from '../peers.ts'

/** Returns a chain that differs from `chain` from a height on. It can be longer. */
export function forkOf(chain: LightChain, height: number, length: number = chain.height): LightChain {
  const sets = [1, ...chain.ends(1, chain.height).map((end) => end + 1)].map((from) => {
    return { from, names: chain.validators(from) }
  })
  return aLightChain({ length, sets, forkOf: { chain, height } })
}

/** Serves the fork that {@link forkOf} creates. */
export function twoFaced(chain: LightChain, height: number, length?: number): LightPeer {
  return honest(forkOf(chain, height, length))
}
