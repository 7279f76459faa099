/** Chains of the newest protocol version, on which tests perform attacks. */
import { strict as assert } from 'node:assert'
import { toHex, unwrap } from '../../../core/base/index.ts'
import { loadState, NEWEST_VERSION, stateRoot } from '../../../core/ledger/index.ts'
import { aMotion, anApproval } from './governance-builders.ts'
import { aChain, aGenesis, extend, type TestChain } from './ledger-builders.ts'

/** Creates a chain that begins with the newest protocol version. */
export function aNewestChain(options: Parameters<typeof aGenesis>[0] = {}): TestChain {
  return aChain(aGenesis({ ...options, protocolVersion: NEWEST_VERSION }))
}

/** Creates a chain of version 3 that {@link upgradeToVersion4} can upgrade at once. */
export function aChainOfVersion3(): TestChain {
  return aChain(aGenesis({ protocolVersion: 3, noticeBlocks: 2 }))
}

/**
 * Lets the validators decide on version 4, and adds blocks until the next one is the first of that version.
 */
export function upgradeToVersion4(chain: TestChain): void {
  const motion = aMotion(chain, 'validator 1', { version: 4, from: chain.state.head.height + 3 })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  extend(chain, [])
}

/** Replaces the state by the one that a node loads from its disk, which must have the same root. */
export function restart(chain: TestChain): void {
  const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values()))
  assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(chain.state)))
  chain.state = loaded
}
