/**
 * Claims a head at the largest possible height, signed by its own validators. It invents a block at each
 * height that the client asks for, so that the client's bisection could go on without reaching a trusted
 * block.
 */

import { MAX_HEIGHT } from '../../../../consensus/limits.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { validatorsRoot } from '../../../../core/ledger/state/state.ts'
import { keyOf } from '../../basics/parties.ts'
import { aSignedHeader, type LightChain, validatorNames } from '../chain.ts'
import { type LightPeer, sending } from '../peers.ts'

export function maze(chain: LightChain): LightPeer {
  const names = validatorNames(1, 2000)
  const root = validatorsRoot(names.map(keyOf))
  return sending(({ to }) => {
    const height = to === 0 ? MAX_HEIGHT : to
    const header = {
      ...chain.header(1),
      height,
      time: chain.genesis.time + height / 1e6 + 1e6,
      stateRoot: sha256(`maze ${height}`),
      validatorsRoot: root,
      nextValidatorsRoot: root,
    }
    return [aSignedHeader({ ...header, time: Math.floor(header.time) }, names, names)]
  })
}
