/** Shows another history, whose head has one signature fewer than a quorum. */
import { certify, viewOf } from '../client/certified-peers.ts'
import { aHistory, type Liar } from './scene.ts'

export function minority(): Liar {
  const chain = aHistory({ votes: [[2, [[1, 0]]]] })
  return { view: { ...viewOf(chain), head: certify(chain, chain.blocks.at(-1)!.header, [0, 1]) } }
}
