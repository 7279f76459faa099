/** Shows another history, certified by a head that one validator fewer than a quorum signed. */
import { certify, viewOf } from '../client/certified-peers.ts'
import { aHistory, type Liar } from './scene.ts'

export function minority(): Liar {
  const chain = aHistory({ votes: [[2, [[1, 0]]]] })
  return { view: { ...viewOf(chain), head: certify(chain, chain.blocks.at(-1)!.header, [0, 1]) } }
}
